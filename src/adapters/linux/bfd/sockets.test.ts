import assert from 'node:assert/strict'
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Random } from '../../../ports/index.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { BfdSender } from './sockets.ts'

/** RFC 5881 section 4 */
const FIRST = 49_152
const PORTS = 16_384

/** Loopback addresses for this process only. */
const NEIGHBORS = [1, 2].map(last => `127.88.${process.pid & 255}.${2 * ((process.pid >> 8) & 63) + last}`)

async function receiver(address: string): Promise<Socket> {
  const socket = createSocket('udp4')
  socket.bind(3784, address)
  await once(socket, 'listening')
  return socket
}

test('two sessions from one address have different source ports, even if a random number comes twice', {
  skip: whyNoLinux(),
}, async t => {
  const chance = new FakeRandom(process.pid)
  let repeated = false
  const ports: number[] = []
  /** The second session first gets the port number of the first one. */
  const random: Random = {
    bytes: length => chance.bytes(length),
    next: () => {
      const [taken] = ports
      if (taken === undefined || repeated) return chance.next()
      repeated = true
      return (taken - FIRST + 0.5) / PORTS
    },
  }
  for (const address of NEIGHBORS) {
    const socket = await receiver(address)
    const sender = new BfdSender({ peer: parseAddress(address)!, multihop: false }, random)
    t.after(() => {
      sender.close()
      socket.close()
    })
    const heard = once(socket, 'message')
    sender.send(Uint8Array.of(1))
    const [, { port }] = await heard
    ports.push(port)
    assert.ok(port >= FIRST, `port ${port} is of the range of RFC 5881 section 4`)
  }
  assert.notEqual(ports[0], ports[1])
  assert.ok(repeated)
})
