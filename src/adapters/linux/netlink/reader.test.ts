import assert from 'node:assert/strict'
import { endianness } from 'node:os'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { NetlinkReader } from './reader.ts'
import type { Netlink, NetlinkSocket } from './socket.ts'

const LITTLE = endianness() === 'LE'
const [NEW_LINK, NEW_ADDRESS, DELETED_ADDRESS, DONE] = [16, 20, 21, 3]
const INTERRUPTED = 0x10

function message(type: number, body: number[], flags = 0): Uint8Array {
  const bytes = new Uint8Array(16 + body.length)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, bytes.length, LITTLE)
  view.setUint16(4, type, LITTLE)
  view.setUint16(6, flags, LITTLE)
  bytes.set(body, 16)
  return bytes
}
const number = (value: number, bytes: 2 | 4) => {
  const view = new DataView(new ArrayBuffer(bytes))
  if (bytes === 2) view.setUint16(0, value, LITTLE)
  else view.setUint32(0, value, LITTLE)
  return [...new Uint8Array(view.buffer)]
}
/** e2 for index 2. */
const link = (index: number, flags = 0) =>
  message(
    NEW_LINK,
    [0, 0, ...number(1, 2), ...number(index, 4), ...number(0x10043, 4), ...number(0, 4)].concat(
      ...[number(7, 2), number(3, 2), [0x65, 0x30 + index, 0, 0]],
    ),
    flags,
  )
const address = (text: string, type = NEW_ADDRESS, flags = 0) => {
  const { value } = parseAddress(text)!
  const bytes = [24n, 16n, 8n, 0n].map(shift => Number((value >> shift) & 255n))
  return message(type, [2, 32, 0x80, 0, ...number(2, 4), ...number(8, 2), ...number(2, 2), ...bytes], flags)
}
const done = message(DONE, [0, 0, 0, 0])

/** A fake kernel with dumps in order, each a list of datagrams, and notifications. */
class Kernel implements Netlink {
  readonly notifications: (Uint8Array | 'lost')[] = []
  readonly dumps: Uint8Array[][]
  /** The requested dumps. */
  readonly dumped: string[] = []
  open = 0

  constructor(...dumps: Uint8Array[][]) {
    this.dumps = dumps
  }

  subscribe(): NetlinkSocket {
    return this.#socket(this.notifications)
  }

  dump(what: 'links' | 'addresses'): NetlinkSocket {
    this.dumped.push(what)
    return this.#socket(this.dumps.shift() ?? [done])
  }

  #socket(waiting: (Uint8Array | 'lost')[]): NetlinkSocket {
    this.open++
    return { fd: 7, receive: () => waiting.shift() ?? 'none', close: () => void this.open-- }
  }
}

const addresses = (reader: NetlinkReader) =>
  reader.current().flatMap(one => one.addresses.map(each => formatAddress(each.address)))
/** Reads until nothing is left. Returns the number of reads. */
function settle(reader: NetlinkReader, kernel: Kernel, nowMs: number): number {
  for (let turns = 0; ; turns++) {
    if (kernel.notifications.length === 0 && nowMs < reader.readAt) return turns
    reader.read(nowMs)
  }
}

test('an interrupted dump is read again', () => {
  const kernel = new Kernel(
    [link(2), done],
    [address('10.0.0.1'), address('10.0.0.3', NEW_ADDRESS, INTERRUPTED), address('10.0.0.4'), done],
    [link(2), done],
    [address('10.0.0.1'), address('10.0.0.2'), address('10.0.0.3'), done],
  )
  const reader = new NetlinkReader(kernel)
  assert.deepEqual(addresses(reader).sort(), ['10.0.0.1', '10.0.0.2', '10.0.0.3'])
  assert.equal(kernel.open, 1)
})

test('with constant changes the start does not fail, and everything is read again later', () => {
  const busy = () => [[link(2, INTERRUPTED), done]]
  const kernel = new Kernel(...Array.from({ length: 10 }, busy).flat())
  const reader = new NetlinkReader(kernel)
  assert.equal(reader.current().length, 1)
  kernel.dumps.push([link(2), link(3), done], [done])
  settle(reader, kernel, 1000)
  assert.equal(reader.current().length, 2)
  assert.equal(reader.readAt, Infinity)
})

test('after lost messages everything is read again in parts, after the waiting notifications', () => {
  const kernel = new Kernel([link(2), done], [address('10.0.0.1'), address('10.0.0.2'), done])
  const reader = new NetlinkReader(kernel)
  kernel.notifications.push('lost', address('10.0.0.3')) // the lost messages removed this address and 10.0.0.1
  kernel.dumps.push([link(2), done], [address('10.0.0.2'), address('10.0.0.4'), done])
  reader.read(1000)
  assert.deepEqual(kernel.dumped, ['links', 'addresses', 'links'])
  for (let part = 0; part < 3; part++) reader.read(1000) // the link, the end of its dump, and 10.0.0.2
  kernel.notifications.push(address('10.0.0.4', DELETED_ADDRESS), address('10.0.0.5'))
  settle(reader, kernel, 1000)
  assert.deepEqual(
    addresses(reader),
    ['10.0.0.2', '10.0.0.5'],
    'notifications since the start of the dump take precedence',
  )
  assert.equal(kernel.open, 1)
})

test('a burst of 20,000 addresses is read in small parts, and reported ten times a second', () => {
  const kernel = new Kernel([link(2), done])
  const reader = new NetlinkReader(kernel)
  reader.takeChanges(0)
  for (let index = 0; index < 20_000; index++) kernel.notifications.push(address(`10.1.${index >> 8}.${index & 255}`))
  let reports = 0
  let largest = 0
  for (let now = 1000; kernel.notifications.length > 0; now++) {
    const before = kernel.notifications.length
    reader.read(now)
    largest = Math.max(largest, before - kernel.notifications.length)
    if (now < reader.changesAt) continue
    reader.takeChanges(now)
    reports++
  }
  assert.ok(largest <= 64, `${largest} in one part`)
  assert.equal(reports, Math.ceil(20_000 / 64 / 100))
  assert.equal(addresses(reader).length, 20_000)
})

test('a changed link is reported at once, together with earlier changes of addresses', () => {
  const kernel = new Kernel([link(2), done])
  const reader = new NetlinkReader(kernel)
  assert.equal(reader.takeChanges(1000).length, 1)
  kernel.notifications.push(address('10.0.0.1'))
  reader.read(1010)
  assert.equal(reader.changesAt, 1100)
  kernel.notifications.push(link(3))
  reader.read(1020)
  assert.equal(reader.changesAt, -Infinity)
  assert.deepEqual(
    reader.takeChanges(1020).map(({ kind }) => kind),
    ['address', 'link'],
  )
  kernel.notifications.push(link(3), link(2), address('10.0.0.1'))
  reader.read(2000)
  assert.equal(reader.changesAt, Infinity)
})
