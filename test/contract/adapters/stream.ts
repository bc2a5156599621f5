import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Address } from '../../../src/core/ip/index.ts'
import type { Stream, StreamEvents, StreamPort } from '../../../src/ports/index.ts'

export interface StreamHosts {
  /** The host that dials. */
  readonly left: StreamPort
  /** The host that listens, at the address `at`. */
  readonly right: StreamPort
  readonly at: Address
  /** A port without a listener. */
  readonly closedPort: number
  readonly openPort: number
  /** Waits until the condition holds, and rejects if it never does. */
  readonly until: (condition: () => boolean) => Promise<unknown>
}

/** The events at one end, in order. */
class RecordedEvents implements StreamEvents {
  readonly events: string[] = []
  readonly bytes: number[] = []
  code: string | undefined
  connected(): void {
    this.events.push('connected')
  }
  data(bytes: Uint8Array): void {
    for (const byte of bytes) this.bytes.push(byte)
  }
  drained(): void {
    this.events.push('drained')
  }
  closed(message: string, code?: string): void {
    this.code = code
    assert.ok(message.length > 0, 'the reason is missing')
    this.events.push('closed')
  }
}

/** The tests for every StreamPort: the fake network and the Linux adapter. */
export function streamContract(name: string, open: () => Promise<StreamHosts>): void {
  const withPair = (title: string, run: (pair: Pair) => Promise<void>) =>
    test(`${name}: ${title}`, async () => {
      const hosts = await open()
      const [dialled, accepted] = [new RecordedEvents(), new RecordedEvents()]
      let answering: Stream | undefined
      const server = await hosts.right.listen({ address: hosts.at, port: hosts.openPort }, stream => {
        answering = stream
        return accepted
      })
      try {
        const stream = hosts.left.connect({ address: hosts.at, port: hosts.openPort }, dialled)
        assert.deepEqual(dialled.events, [], 'no event comes before connect has returned')
        await hosts.until(() => dialled.events.includes('connected') && answering !== undefined)
        await run({ ...hosts, stream, dialled, answering: answering!, accepted })
        stream.destroy()
      } finally {
        await server.close()
      }
    })

  withPair('both ends know both endpoints', async ({ stream, answering, at, openPort }) => {
    assert.deepEqual(stream.remote, { address: at, port: openPort })
    assert.deepEqual(answering.local, stream.remote)
    assert.deepEqual(answering.remote, stream.local)
  })

  withPair('bytes arrive in order, in both directions', async ({ stream, answering, dialled, accepted, until }) => {
    const bytes = Uint8Array.from({ length: 10_000 }, (_, index) => index % 251)
    stream.write(bytes.subarray(0, 4000))
    stream.write(bytes.subarray(4000))
    answering.write(bytes)
    await until(() => accepted.bytes.length === 10_000 && dialled.bytes.length === 10_000)
    assert.deepEqual([Uint8Array.from(accepted.bytes), Uint8Array.from(dialled.bytes)], [bytes, bytes])
  })

  withPair('end sends the written data, and only the peer gets the event `closed`', async pair => {
    const { stream, dialled, accepted, until } = pair
    stream.write(new Uint8Array(3000))
    stream.end()
    await until(() => accepted.events.includes('closed'))
    assert.deepEqual([accepted.bytes.length, accepted.events, dialled.events], [3000, ['closed'], ['connected']])
  })

  withPair('after destroy only the peer gets the event `closed`', async ({ answering, dialled, accepted, until }) => {
    answering.destroy()
    await until(() => dialled.events.includes('closed'))
    assert.deepEqual([dialled.events, accepted.events], [['connected', 'closed'], []])
  })

  withPair('no data is received after end', async ({ stream, answering, dialled, accepted, until }) => {
    answering.write(Uint8Array.of(1))
    stream.end()
    await until(() => accepted.events.includes('closed'))
    assert.deepEqual([dialled.bytes, dialled.events], [[], ['connected']])
  })

  withPair(
    'write returns false when the buffer is full, and `drained` follows',
    async ({ stream, accepted, dialled, until }) => {
      let sent = 0
      const block = new Uint8Array(65_536)
      while (stream.write(block)) sent++
      await until(() => dialled.events.includes('drained'))
      assert.equal(dialled.events.filter(event => event === 'drained').length, 1)
      await until(() => accepted.bytes.length === (sent + 1) * block.length)
    },
  )

  withPair('writing after end, and ending or destroying twice, have no effect', async ({ stream, accepted, until }) => {
    stream.end()
    stream.end()
    stream.write(Uint8Array.of(1))
    stream.destroy()
    stream.destroy()
    await until(() => accepted.events.includes('closed'))
    assert.deepEqual(accepted.bytes, [])
  })

  test(`${name}: connecting to a closed port reports \`closed\``, async () => {
    const { left, at, closedPort, until } = await open()
    const recorded = new RecordedEvents()
    left.connect({ address: at, port: closedPort }, recorded)
    assert.deepEqual(recorded.events, [])
    await until(() => recorded.events.length > 0)
    assert.deepEqual([recorded.events, recorded.code], [['closed'], 'ECONNREFUSED'])
  })

  test(`${name}: the listener can refuse a connection`, async () => {
    const { left, right, at, openPort, until } = await open()
    const server = await right.listen({ address: at, port: openPort }, () => undefined)
    const recorded = new RecordedEvents()
    left.connect({ address: at, port: openPort }, recorded)
    await until(() => recorded.events.includes('closed'))
    await server.close()
  })

  test(`${name}: an aborted attempt reports no event`, async () => {
    const { left, at, closedPort, until } = await open()
    const [given, later] = [new RecordedEvents(), new RecordedEvents()]
    left.connect({ address: at, port: closedPort }, given).end()
    left.connect({ address: at, port: closedPort }, later)
    await until(() => later.events.length > 0)
    assert.deepEqual(given.events, [])
  })

  test(`${name}: listening on a port in use fails`, async () => {
    const { right, at, openPort } = await open()
    const server = await right.listen({ address: at, port: openPort }, () => undefined)
    await assert.rejects(right.listen({ address: at, port: openPort }, () => undefined))
    await server.close()
  })
}

interface Pair extends StreamHosts {
  readonly stream: Stream
  readonly dialled: RecordedEvents
  readonly answering: Stream
  readonly accepted: RecordedEvents
}
