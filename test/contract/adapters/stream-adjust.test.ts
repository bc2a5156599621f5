/** Changes of keys and TTL checks during a connection. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { beforeEach, test } from 'node:test'
import { linuxStreams } from '../../../src/adapters/linux/sockets/tcp.ts'
import type { TcpAoKey } from '../../../src/core/config/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import type { Stream, StreamAdjustment, StreamEvents } from '../../../src/ports/index.ts'
import { freePort } from '../../../src/testing/network/free-port.ts'
import { isolateLoopback } from '../../framework/lab/loopback.ts'
import { whyNoTcpAo } from '../../framework/lab/tcp-ao.ts'
import { whyNoLinux } from '../../framework/skip.ts'

const skip = whyNoLinux()

/** The kernel counts dropped segments per network namespace, and connections of earlier tests may still retransmit. */
beforeEach(isolateLoopback)

const OTHER = parseAddress('127.0.0.2')!
const quiet: StreamEvents = { connected() {}, data() {}, drained() {}, closed() {} }
const signatureFaults = linuxStreams.signatureFaults!

/** Segments dropped for their TTL. */
function droppedForTtl(): number {
  const [names = '', values = ''] = readFileSync('/proc/thread-self/net/netstat', 'utf8').split('\n')
  return Number(values.split(' ')[names.split(' ').indexOf('TCPMinTTLDrop')])
}

class End {
  received = 0
  closed: string | undefined
  readonly events: StreamEvents = {
    ...quiet,
    data: bytes => {
      this.received += bytes.length
    },
    closed: message => {
      this.closed = message
    },
  }
}

/** A connection on loopback, and what both ends received. */
async function connected(
  t: { after: (end: () => Promise<void>) => void },
  text: string,
  listening: StreamAdjustment,
  dialling: StreamAdjustment = listening,
) {
  const address = parseAddress(text)!
  const port = await freePort(text)
  const [dialled, accepted] = [new End(), new End()]
  let answering: Stream | undefined
  const server = await linuxStreams.listen({ address, port, keys: [{ address, ...listening }] }, stream => {
    answering = stream
    return accepted.events
  })
  const stream = linuxStreams.connect({ address, port, ...dialling }, dialled.events)
  t.after(async () => {
    stream.destroy()
    await server.close()
  })
  await waitFor(() => answering !== undefined)
  return { address, port, server, stream, answering: answering!, dialled, accepted }
}

for (const text of ['127.0.0.1', '::1'])
  test(`${text}: the password changes at one end, then at the other, and the connection continues`, {
    skip,
  }, async t => {
    const { stream, answering, accepted, dialled } = await connected(t, text, { md5Password: 'old' })
    stream.write(Uint8Array.of(1))
    await waitFor(() => accepted.received === 1)
    const before = signatureFaults().wrong
    assert.equal(stream.adjust?.({ md5Password: 'new' }), undefined)
    stream.write(Uint8Array.of(2))
    await waitFor(() => signatureFaults().wrong > before)
    assert.equal(accepted.received, 1, 'data with the new signature is dropped')
    assert.equal(answering.adjust?.({ md5Password: 'new' }), undefined)
    await waitFor(() => accepted.received === 2)
    answering.write(Uint8Array.of(3))
    await waitFor(() => dialled.received === 1)
    assert.deepEqual([dialled.closed, accepted.closed], [undefined, undefined])
  })

test('a password can be added and removed during a connection', { skip }, async t => {
  const { stream, answering, accepted } = await connected(t, '127.0.0.1', {})
  for (const [count, to] of [{ md5Password: 'x' }, {}].entries()) {
    for (const end of [stream, answering]) assert.equal(end.adjust?.(to), undefined)
    stream.write(Uint8Array.of(1))
    await waitFor(() => accepted.received === count + 1)
  }
})

test('segments dropped for their signature are counted by reason', { skip }, async t => {
  const { address, port, stream, answering } = await connected(t, '127.0.0.1', { md5Password: 'right' })
  const counted = async (reason: 'missing' | 'wrong' | 'unexpected', cause: () => Stream) => {
    const before = signatureFaults()[reason]
    const attempt = cause()
    await waitFor(() => signatureFaults()[reason] > before)
    attempt.destroy()
  }
  await counted('wrong', () => linuxStreams.connect({ address, port, md5Password: 'guess' }, quiet))
  await counted('missing', () => linuxStreams.connect({ address, port }, quiet))
  await counted('unexpected', () => {
    assert.equal(answering.adjust?.({}), undefined)
    stream.write(Uint8Array.of(1))
    return stream
  })
})

test('the keys of a listener can be replaced and removed', { skip }, async t => {
  const { address, port, server } = await connected(t, '127.0.0.1', { md5Password: 'old' })
  const dial = async (md5Password: string | undefined, expected: 'connected' | 'dropped') => {
    let isConnected = false
    const connected = () => {
      isConnected = true
    }
    const before = JSON.stringify(signatureFaults())
    const stream = linuxStreams.connect({ address, port, md5Password }, { ...quiet, connected })
    await waitFor(() => isConnected || (expected === 'dropped' && JSON.stringify(signatureFaults()) !== before))
    stream.destroy()
    assert.equal(isConnected, expected === 'connected')
  }
  assert.equal(server.adjust?.({ keys: [{ address, md5Password: 'new' }] }), undefined)
  await dial('new', 'connected')
  await dial('old', 'dropped')
  assert.equal(server.adjust?.({ keys: [] }), undefined)
  await dial(undefined, 'connected')
  await dial('new', 'dropped')
  const problem = server.adjust?.({
    keys: [
      { address, md5Password: 'x'.repeat(81) },
      { address: OTHER, md5Password: 'y' },
    ],
  })
  assert.equal(problem, 'keys of 127.0.0.1: setsockopt: EINVAL')
})

test('TTL security can be turned on and off during a connection', { skip }, async t => {
  const { stream, answering, accepted } = await connected(t, '127.0.0.1', {})
  assert.equal(answering.adjust?.({ ttl: 255, minTtl: 255 }), undefined)
  const before = droppedForTtl()
  stream.write(Uint8Array.of(1)) // sent with the default TTL of 64
  await waitFor(() => droppedForTtl() > before)
  assert.equal(accepted.received, 0)
  assert.equal(stream.adjust?.({ ttl: 255, minTtl: 255 }), undefined)
  await waitFor(() => accepted.received === 1)
  assert.equal(stream.adjust?.({}), undefined)
  const later = droppedForTtl()
  stream.write(Uint8Array.of(1))
  await waitFor(() => droppedForTtl() > later)
  assert.equal(accepted.received, 1, 'it is sent with a TTL of 64 again')
  assert.equal(answering.adjust?.({}), undefined)
  await waitFor(() => accepted.received === 2)
})

test('adjusting a closed connection or listener returns an error', { skip }, async t => {
  const { stream, answering, accepted, server } = await connected(t, '127.0.0.1', {})
  stream.destroy()
  await waitFor(() => accepted.closed !== undefined)
  const gone = 'the connection is gone'
  assert.deepEqual([stream.adjust?.({ ttl: 1 }), answering.adjust?.({ ttl: 1 })], [gone, gone])
  await server.close()
  assert.equal(server.adjust?.({}), gone)
})

const KEYS: TcpAoKey[] = [
  { sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'first' },
  { sendId: 2, receiveId: 2, algorithm: 'aes-128-cmac-96', secret: 'second' },
]

test('TCP-AO keys are replaced without interruption', { skip }, async t => {
  const lacking = await whyNoTcpAo()
  if (lacking !== undefined) return t.skip(lacking)
  const { stream, answering, accepted } = await connected(t, '127.0.0.1', { aoKeys: KEYS.slice(0, 1) })
  for (const [count, aoKeys] of [KEYS, KEYS.toReversed(), KEYS.slice(1)].entries()) {
    for (const end of [stream, answering]) assert.equal(end.adjust?.({ aoKeys }), undefined)
    stream.write(Uint8Array.of(1))
    await waitFor(() => accepted.received === count + 1)
  }
})
