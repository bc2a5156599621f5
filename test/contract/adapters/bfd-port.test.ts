/** If two programs share a UDP port, Linux delivers all packets to the one that was started last. */
import assert from 'node:assert/strict'
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { type TestContext, test } from 'node:test'
import { BfdReceivers } from '../../../src/adapters/linux/bfd/receivers.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { isolateLoopback } from '../../framework/lab/loopback.ts'
import { whyNoLinux } from '../../framework/skip.ts'

const skip = whyNoLinux()

isolateLoopback()

const PORT = 3784
const ANY_DEVICE = { peer: parseAddress('127.0.0.1')!, multihop: false }
const ON_LOOPBACK = { ...ANY_DEVICE, interface: 'lo' }

function receivers(t: TestContext, takesPorts = false) {
  const refused: string[] = []
  const open = new BfdReceivers((_, error) => void refused.push(error.code), takesPorts)
  t.after(() => open.close())
  return { open, refused }
}

/** Another BFD daemon, which sets SO_REUSEADDR as FRR's bfdd does. */
async function daemon(t: TestContext, options: { reusePort?: boolean } = {}): Promise<Socket> {
  const end = new AbortController()
  t.after(() => end.abort())
  const socket = createSocket({ type: 'udp4', reuseAddr: true, ...options, signal: end.signal })
  socket.bind(PORT)
  await once(socket, 'listening')
  return socket
}

async function sendPacket(t: TestContext): Promise<void> {
  const sender = createSocket('udp4')
  t.after(() => sender.close())
  sender.bind(0)
  await once(sender, 'listening')
  sender.setTTL(255)
  await new Promise(resolve => sender.send(Uint8Array.of(1), PORT, '127.0.0.1', resolve))
}

test('the port can be taken from a daemon, and is not shared with a later one', { skip }, async t => {
  await daemon(t)
  const { open } = receivers(t, true)
  assert.equal(open.provide([ANY_DEVICE]), true)
  await assert.rejects(daemon(t), { code: 'EADDRINUSE' })
  await sendPacket(t)
  assert.deepEqual(open.list()[0]!.receive()?.bytes[0], 1)
})

test('a BFD daemon that starts later does not get the port', { skip }, async t => {
  const { open, refused } = receivers(t)
  for (const targets of [[ANY_DEVICE], [ANY_DEVICE, ON_LOOPBACK]]) {
    assert.equal(open.provide(targets), true)
    for (const options of [{}, { reusePort: true }]) await assert.rejects(daemon(t, options), { code: 'EADDRINUSE' })
  }
  assert.deepEqual(refused, [])
})

test('a BFD daemon that was started first keeps the port, and the conflict is reported', { skip }, async t => {
  const other = await daemon(t)
  const { open, refused } = receivers(t)
  assert.equal(open.provide([ANY_DEVICE, ON_LOOPBACK]), false)
  assert.deepEqual(refused, ['EADDRINUSE', 'EADDRINUSE'])
  const closed = once(other, 'close')
  other.close()
  await closed
  assert.equal(open.provide([ANY_DEVICE, ON_LOOPBACK]), true, 'the port is available after the other daemon has ended')
})

test('a packet is delivered to our socket for its interface, not to the one for any interface', { skip }, async t => {
  const { open } = receivers(t)
  open.provide([ON_LOOPBACK, ANY_DEVICE])
  await sendPacket(t)
  const [device, any] = open.list()
  assert.deepEqual([device!.receive()?.interface, any!.receive()], ['lo', undefined])
})
