import assert from 'node:assert/strict'
import { createServer, type Socket } from 'node:net'
import { describe, test } from 'node:test'
import { linuxStreams } from '../../../src/adapters/linux/sockets/tcp.ts'
import { systemStreams } from '../../../src/adapters/system/tcp.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import type { StreamEvents, StreamPort } from '../../../src/ports/index.ts'
import { FakeStreams } from '../../../src/testing/network/fake-stream.ts'
import { freePort } from '../../../src/testing/network/free-port.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { FakeRandom } from '../../../src/testing/system/fake-random.ts'
import { isolateLoopback } from '../../framework/lab/loopback.ts'
import { whyNoLinux } from '../../framework/skip.ts'
import { streamContract } from './stream.ts'

const skip = whyNoLinux()

isolateLoopback()

streamContract('fake network', async () => {
  const clock = new FakeClock()
  const network = new FakeStreams(clock, new FakeRandom())
  const at = parseAddress('192.0.2.1')!
  const until = async (condition: () => boolean) => clock.advanceUntil(condition, 10_000)
  const left = network.host(parseAddress('192.0.2.10')!)
  return { left, right: network.host(at), at, closedPort: 1, openPort: 179, until }
})

function loopbackContract(name: string, streams: StreamPort): void {
  for (const text of ['127.0.0.1', '::1'])
    streamContract(`${name} on ${text}`, async () => {
      const [closedPort, openPort] = [await freePort(text), await freePort(text)]
      return { left: streams, right: streams, at: parseAddress(text)!, closedPort, openPort, until: waitFor }
    })
}

loopbackContract('Node', systemStreams)
describe('the streams of Linux', { skip }, () => loopbackContract('Linux', linuxStreams))

const LOOPBACK = parseAddress('127.0.0.1')!
const quiet: StreamEvents = { connected() {}, data() {}, drained() {}, closed() {} }

for (const text of ['127.0.0.1', '::1'])
  test(`TCP MD5 over ${text}: only the right password connects`, { skip }, async () => {
    const address = parseAddress(text)!
    const port = await freePort(text)
    const keys = [{ address, md5Password: 'secret' }]
    const server = await linuxStreams.listen({ address, port, keys }, () => quiet)
    const outcomes: string[] = []
    const dial = (md5Password: string) => {
      const events = {
        ...quiet,
        connected: () => void outcomes.push(md5Password),
        closed: () => void outcomes.push('closed'),
      }
      return linuxStreams.connect({ address, port, md5Password }, events)
    }
    const wrong = dial('guess')
    const right = dial('secret')
    await waitFor(() => outcomes.length > 0)
    wrong.destroy()
    right.destroy()
    await server.close()
    assert.deepEqual(outcomes, ['secret']) // segments with a wrong signature are dropped
  })

test('TTL security: a connection with a TTL of 254 is not accepted', { skip }, async () => {
  const port = await freePort('127.0.0.1')
  const accepted: number[] = []
  const server = await linuxStreams.listen({ address: LOOPBACK, port, minTtl: 255 }, stream => {
    accepted.push(stream.remote.port)
    return quiet
  })
  const far = linuxStreams.connect({ address: LOOPBACK, port, ttl: 254 }, quiet)
  const near = linuxStreams.connect({ address: LOOPBACK, port, ttl: 255 }, quiet)
  await waitFor(() => accepted.length > 0)
  assert.deepEqual(accepted, [near.local?.port])
  for (const stream of [far, near]) stream.destroy()
  await server.close()
})

test('source address and interface are used, and errors of socket options are reported', { skip }, async () => {
  const port = await freePort('127.0.0.1')
  const sources: bigint[] = []
  const server = await linuxStreams.listen({ address: LOOPBACK, port }, stream => {
    sources.push(stream.remote.address.value)
    return quiet
  })
  const source = parseAddress('127.0.0.9')!
  const bound = linuxStreams.connect({ address: LOOPBACK, port, source, device: 'lo' }, quiet)
  await waitFor(() => sources.length > 0)
  assert.deepEqual(sources, [source.value])
  bound.destroy()
  const errors: string[] = []
  const failing = { ...quiet, closed: (message: string) => void errors.push(message) }
  linuxStreams.connect({ address: LOOPBACK, port, device: 'nosuch0' }, failing)
  linuxStreams.connect({ address: LOOPBACK, port, source: parseAddress('192.0.2.77')! }, failing)
  linuxStreams.connect({ address: LOOPBACK, port, md5Password: 'x'.repeat(81) }, failing)
  await waitFor(() => errors.length === 3)
  assert.deepEqual(errors, ['setsockopt: ENODEV', 'bind: EADDRNOTAVAIL', 'setsockopt: EINVAL'])
  await server.close()
})

test('end resets the connection if the peer does not read', { skip }, async t => {
  const port = await freePort('127.0.0.1')
  let held: Socket | undefined
  const notReading = createServer(socket => {
    held = socket.pause()
  })
  t.after(() => {
    held?.destroy()
    notReading.close()
  })
  await new Promise<void>(resolve => notReading.listen(port, '127.0.0.1', resolve))
  const stream = linuxStreams.connect({ address: LOOPBACK, port }, quiet)
  await waitFor(() => stream.local !== undefined)
  await waitFor(() => held !== undefined)
  for (let n = 0; n < 200; n++) stream.write(new Uint8Array(65_536))
  let reset = false
  held!.once('error', () => {
    reset = true
  })
  stream.end()
  await waitFor(() => {
    if (!reset) held!.write('?') // a peer that does not read notices the reset when it writes
    return reset
  })
})
