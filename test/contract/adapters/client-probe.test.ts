import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { test } from 'node:test'
import { LinuxClientProbe } from '../../../src/adapters/linux/index.ts'
import { systemRandom } from '../../../src/adapters/system/random.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { whyNoLinux } from '../../framework/skip.ts'

const skip = whyNoLinux()

function send(address: string, port: number) {
  const probe = new LinuxClientProbe(new FakeClock(), systemRandom)
  return probe.datagram(parseAddress(address)!, port, Uint8Array.of(7))
}

test('a datagram gets the reply of a server, and is refused when the server has ended', { skip }, async () => {
  const server = createSocket('udp4', (message, { port, address }) => server.send(message, port, address))
  await once(server.bind(0, '127.0.0.1'), 'listening')
  const { port } = server.address()
  const reply = await send('127.0.0.1', port)
  await once(server.close(), 'close')
  assert.deepEqual([reply, await send('127.0.0.1', port)], [Buffer.of(7), 'refused'])
})

test('a datagram that the kernel will not send gets no reply, and throws nothing', { skip }, async () => {
  assert.equal(await send('127.255.255.255', 9), undefined)
})
