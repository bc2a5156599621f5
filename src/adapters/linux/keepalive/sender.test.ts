/** Both sides of a shared socket in one thread, over loopback, with a main thread whose state the test makes up. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { type TestContext, test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { linuxStreams } from '../sockets/tcp.ts'
import { uptimeMs } from '../threads/uptime.ts'
import { KeepaliveSender, type ThreadState } from './sender.ts'
import { keepaliveMemory } from './shared-socket.ts'

const skip = whyNoLinux()
const MESSAGE = Buffer.from('k'.repeat(19))
const INTERVAL_MS = 3000
const STARVED: ThreadState = { isRunnable: true, cpuMs: 0 }

async function connect(t: TestContext, mainThread = STARVED) {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const accepted = once(server, 'connection')
  const connected = Promise.withResolvers<void>()
  const drained = Promise.withResolvers<void>()
  const stream = linuxStreams.connect(
    { address: parseAddress('127.0.0.1')!, port: (server.address() as AddressInfo).port },
    { connected: connected.resolve, drained: drained.resolve, data() {}, closed() {} },
  )
  const [[peer]] = (await Promise.all([accepted, connected.promise])) as [[Socket], unknown]
  t.after(() => {
    stream.destroy()
    peer.destroy()
    server.close()
  })
  const sender = new KeepaliveSender(keepaliveMemory(), () => mainThread)
  stream.keepAlive!(MESSAGE, INTERVAL_MS)
  return {
    stream,
    peer,
    sender,
    drained: drained.promise,
    turnAfter: (ms: number) => sender.turn(uptimeMs() + ms),
    /** Ends the connection, and returns all that the peer got. */
    async received(): Promise<string> {
      stream.end()
      return Buffer.concat(await peer.toArray()).toString()
    },
  }
}

test('a keepalive that is late is sent once, and further ones are due after a third of the interval', {
  skip,
}, async t => {
  const { stream, sender, turnAfter, received } = await connect(t)
  turnAfter(INTERVAL_MS)
  assert.equal(stream.keptAliveAgoMs!(), Infinity)
  const dueMs = sender.nextMs
  sender.turn(dueMs)
  sender.turn(dueMs + 1)
  assert.equal(sender.nextMs, dueMs + INTERVAL_MS / 3)
  assert.ok(stream.keptAliveAgoMs!() < 1000)
  stream.write(Buffer.from('u'))
  turnAfter(0)
  assert.ok(sender.nextMs < uptimeMs() + INTERVAL_MS / 2)
  assert.equal(await received(), `${MESSAGE}u`)
})

for (const [what, mainThread] of [
  ['sleeps', { isRunnable: false, cpuMs: 0 }],
  ['has had CPU time', { isRunnable: true, cpuMs: 1e9 }],
] as const)
  test(`no keepalive is sent for a main thread that ${what}`, { skip }, async t => {
    const { turnAfter, received } = await connect(t, mainThread)
    turnAfter(2 * INTERVAL_MS)
    assert.equal(await received(), '')
  })

test('a keepalive never lands in a message that is half sent', { skip }, async t => {
  const { stream, peer, drained, turnAfter } = await connect(t)
  const long = Buffer.alloc(32 << 20, 'u')
  assert.equal(stream.write(long), false)
  const chunks: Buffer[] = []
  peer.on('data', (chunk: Buffer) => {
    chunks.push(chunk)
    turnAfter(chunks.length * 2 * INTERVAL_MS) // the kernel's queue is empty at times, and Node's is not
  })
  await drained
  stream.end()
  await once(peer, 'end')
  assert.ok(Buffer.concat(chunks).subarray(0, long.length).equals(long))
})

for (const how of ['end', 'destroy', 'keepAlive'] as const)
  test(`no byte follows after ${how === 'keepAlive' ? 'an interval of 0' : how}`, { skip }, async t => {
    const { stream, sender, turnAfter, received } = await connect(t)
    stream[how]!(MESSAGE, 0)
    turnAfter(2 * INTERVAL_MS)
    assert.equal(sender.nextMs, Infinity)
    assert.equal(await received(), '')
  })

test('no byte follows after the peer has closed, although the main thread has not noticed', { skip }, async t => {
  const { stream, peer, turnAfter } = await connect(t)
  peer.destroy()
  turnAfter(2 * INTERVAL_MS)
  assert.equal(stream.keptAliveAgoMs!(), Infinity)
})

test('connections that follow each other share a slot', { skip }, async t => {
  await (await connect(t)).received()
  const { byteLength } = keepaliveMemory()
  const { turnAfter, received } = await connect(t)
  turnAfter(2 * INTERVAL_MS)
  assert.equal(await received(), MESSAGE.toString())
  assert.equal(keepaliveMemory().byteLength, byteLength)
})
