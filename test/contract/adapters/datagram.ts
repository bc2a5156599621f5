import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Datagram, DatagramSocket } from '../../../src/ports/index.ts'

export interface DatagramPair {
  readonly left: DatagramSocket
  readonly right: DatagramSocket
  readonly leftAt: { address: string; port: number }
  readonly rightAt: { address: string; port: number }
  /** Waits until the condition holds, and rejects if it never does. */
  readonly until: (condition: () => boolean) => Promise<unknown>
}

/** The tests for every DatagramSocket: the fake network and the loopback adapter. */
export function datagramContract(name: string, open: () => Promise<DatagramPair>): void {
  const withPair = (title: string, run: (pair: DatagramPair, received: Datagram[]) => Promise<void>) =>
    test(`${name}: ${title}`, async () => {
      const pair = await open()
      const received: Datagram[] = []
      pair.right.receive(datagram => received.push(datagram))
      try {
        await run(pair, received)
      } finally {
        await pair.left.close()
        await pair.right.close()
      }
    })

  withPair(
    'a datagram arrives unchanged, with the address of its sender',
    async ({ left, leftAt, rightAt, until }, received) => {
      const data = Uint8Array.from({ length: 1400 }, (_, index) => index & 255)
      left.send(data, rightAt.address, rightAt.port)
      await until(() => received.length === 1)
      assert.deepEqual(received, [{ data, from: leftAt.address, port: leftAt.port }])
    },
  )

  withPair('datagrams are not merged, and empty ones arrive too', async ({ left, rightAt, until }, received) => {
    for (const length of [3, 0, 5]) left.send(new Uint8Array(length), rightAt.address, rightAt.port)
    await until(() => received.length === 3)
    assert.deepEqual(received.map(({ data }) => data.length).sort(), [0, 3, 5])
  })

  withPair(
    'received data does not change when the sender reuses its buffer',
    async ({ left, rightAt, until }, received) => {
      const data = Uint8Array.of(1, 2, 3)
      left.send(data, rightAt.address, rightAt.port)
      await until(() => received.length === 1)
      data.fill(9)
      assert.deepEqual(received[0]?.data, Uint8Array.of(1, 2, 3))
    },
  )

  withPair(
    'the socket still works after sending to a closed port',
    async ({ left, right, rightAt, until }, received) => {
      const other: Datagram[] = []
      left.receive(datagram => other.push(datagram))
      left.send(Uint8Array.of(1), rightAt.address, 9)
      left.send(Uint8Array.of(2), rightAt.address, rightAt.port)
      await until(() => received.length === 1)
      right.send(Uint8Array.of(3), received[0]!.from, received[0]!.port)
      await until(() => other.length === 1)
    },
  )

  withPair('a closed socket neither sends nor receives', async ({ left, right, leftAt, rightAt, until }, received) => {
    const back: Datagram[] = []
    left.receive(datagram => back.push(datagram))
    await right.close()
    await right.close()
    right.send(Uint8Array.of(1), leftAt.address, leftAt.port)
    left.send(Uint8Array.of(2), rightAt.address, rightAt.port)
    left.send(Uint8Array.of(3), leftAt.address, leftAt.port)
    await until(() => back.length > 0) // the datagram to itself
    assert.deepEqual([received, back.map(({ data }) => data[0])], [[], [3]])
  })
}
