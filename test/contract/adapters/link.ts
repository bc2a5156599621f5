// The tests for every Link: the simulated one and packet sockets on a veth pair.
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { setTimeout as pause } from 'node:timers/promises'
import type { Link } from '../../../src/ports/index.ts'

export interface LinkPair {
  readonly left: Link
  readonly right: Link
  readonly rightMac: Uint8Array
}

const GIVE_UP_MS = 30_000

/** More frames than any receiver buffers. Packet sockets have room for about 21,800. */
export const LONG_BURST = 50_000

/** An ARP frame of 60 bytes. The last byte is `mark`. */
export function frameTo(destination: Uint8Array, mark: number): Uint8Array {
  const frame = new Uint8Array(60).map((_, index) => index)
  frame.set(destination)
  frame.set([2, 0, 0, 0, 0, 1, 8, 6], 6)
  frame[59] = mark
  return frame
}

export const EVERYONE = new Uint8Array(6).fill(0xff)

/** Waits for the next frame. */
export async function next(link: Link, room = 128): Promise<Uint8Array> {
  const buffer = new Uint8Array(room)
  const end = performance.now() + GIVE_UP_MS
  for (;;) {
    const length = link.receive(buffer)
    if (length >= 0) return buffer.slice(0, length)
    if (performance.now() > end) throw new Error(`no frame within ${GIVE_UP_MS} ms`)
    await pause(1)
  }
}

export function linkContract(
  name: string,
  open: (context: TestContext) => LinkPair,
  skip: string | false = false,
): void {
  const check = (what: string, body: (pair: LinkPair) => Promise<void>) =>
    test(`${name}: ${what}`, { skip }, async context => {
      const pair = open(context)
      await body(pair)
      pair.left.close()
      pair.right.close()
    })

  check('a frame arrives unchanged at the other end, and not at its sender', async ({ left, right }) => {
    left.send(frameTo(EVERYONE, 1))
    assert.deepEqual(await next(right), frameTo(EVERYONE, 1))
    assert.equal(left.receive(new Uint8Array(128)), -1)
  })

  check('a unicast frame to the other end arrives', async ({ left, right, rightMac }) => {
    left.send(frameTo(rightMac, 2))
    assert.deepEqual(await next(right), frameTo(rightMac, 2))
  })

  check('frames arrive in order, in both directions', async ({ left, right }) => {
    for (const mark of [1, 2, 3]) left.send(frameTo(EVERYONE, mark))
    for (const mark of [1, 2, 3]) assert.equal((await next(right))[59], mark)
    right.send(frameTo(EVERYONE, 4))
    assert.equal((await next(left))[59], 4)
  })

  check('sent frames do not change when the sender reuses its buffer', async ({ left, right }) => {
    const frame = frameTo(EVERYONE, 1)
    left.send(frame)
    left.send(frame.fill(9, 59))
    assert.deepEqual([(await next(right))[59], (await next(right))[59]], [1, 9])
  })

  check('receive returns -1 if there is no frame', async ({ left }) => {
    assert.equal(left.receive(new Uint8Array(128)), -1)
  })

  check('a frame longer than the buffer is truncated', async ({ left, right }) => {
    left.send(frameTo(EVERYONE, 1))
    left.send(frameTo(EVERYONE, 2))
    assert.deepEqual(await next(right, 20), frameTo(EVERYONE, 1).subarray(0, 20))
    assert.equal((await next(right))[59], 2)
  })

  check('frames are lost if an end is not read, and arrive again after reading', async ({ left, right }) => {
    for (let count = 0; count < LONG_BURST; count++) left.send(frameTo(EVERYONE, 7))
    let received = 0
    for (let mark = 7; mark !== 8; received++) {
      left.send(frameTo(EVERYONE, 8)) // there is no room for the first one
      mark = (await next(right))[59]!
    }
    assert.ok(received < LONG_BURST, `${received} of ${LONG_BURST}`)
    while (right.receive(new Uint8Array(128)) >= 0);
    left.send(frameTo(EVERYONE, 9)) // once this one has arrived, no frame is left for the next test
    while ((await next(right))[59] !== 9);
  })

  check('a closed end does not send', async ({ left }) => {
    left.close()
    assert.throws(() => left.send(frameTo(EVERYONE, 1)))
  })
}
