/**
 * Synchronous netlink requests (netlink(7)). The kernel handles a request before `send` returns, so nothing here waits.
 */
import { endianness } from 'node:os'
import { AF_NETLINK, close, ERRNO, errno, MSG_DONTWAIT, recv, SOCK_RAW, SystemError, send, socket } from '../ffi.ts'
import { growSendBuffer } from '../sockets/socket-options.ts'
import { aligned, parseAttributes } from './message.ts'

export const NETLINK_ROUTE = 0
export const NETLINK_NETFILTER = 12
export const NLM_F_REPLACE = 0x100
export const NLM_F_CREATE = 0x400
export const NLM_F_APPEND = 0x800

const NLM_F_REQUEST = 0x1
export const NLM_F_DUMP = 0x300
const NLMSG_ERROR = 2
const NLMSG_DONE = 3
export const NLA_F_NESTED = 0x8000
const HEADER = 16
const BUFFER_BYTES = 65536
const LITTLE = endianness() === 'LE'

export type Attribute = readonly [type: number, value: Uint8Array | string | readonly Attribute[]]

/** struct nlmsghdr, the header of the type, and attributes, each aligned to four bytes. */
export function encodeRequest(type: number, header: Uint8Array, attributes: readonly Attribute[], flags = 0): Buffer {
  const bytes = Buffer.alloc(HEADER + header.length + sizeOf(attributes))
  const view = viewOf(bytes)
  view.setUint32(0, bytes.length, LITTLE)
  view.setUint16(4, type, LITTLE)
  view.setUint16(6, NLM_F_REQUEST | flags, LITTLE)
  bytes.set(header, HEADER)
  writeAttributes(bytes, view, HEADER + header.length, attributes)
  return bytes
}

function sizeOf(value: Attribute[1]): number {
  if (typeof value === 'string') return Buffer.byteLength(value) + 1
  if (value instanceof Uint8Array) return value.length
  return value.reduce((sum, [, inner]) => sum + 4 + aligned(sizeOf(inner)), 0)
}

function writeAttributes(bytes: Buffer, view: DataView, start: number, attributes: readonly Attribute[]): void {
  let at = start
  for (const [type, value] of attributes) {
    const length = 4 + sizeOf(value)
    view.setUint16(at, length, LITTLE)
    view.setUint16(at + 2, Array.isArray(value) ? type | NLA_F_NESTED : type, LITTLE)
    if (typeof value === 'string') bytes.write(value, at + 4)
    else if (value instanceof Uint8Array) bytes.set(value, at + 4)
    else writeAttributes(bytes, view, at + 4, value)
    at += aligned(length)
  }
}

export function attributesOf(bytes: Uint8Array = new Uint8Array(), start = 0): Map<number, Uint8Array> {
  return parseAttributes(viewOf(bytes), start, LITTLE)
}

/**
 * Splits records that begin with a 16-bit length: attributes of a list, or next hops of a route. Each keeps its header.
 */
export function recordsOf(bytes: Uint8Array = new Uint8Array()): Uint8Array[] {
  const records: Uint8Array[] = []
  for (let at = 0; at + 4 <= bytes.length;) {
    const length = viewOf(bytes).getUint16(at, LITTLE)
    if (length < 4) break
    records.push(bytes.subarray(at, at + length))
    at += aligned(length)
  }
  return records
}

/** In the machine's byte order. 0 for an attribute that is absent or too short. */
export function readUint32(bytes: Uint8Array | undefined, at = 0): number {
  return bytes === undefined || bytes.length < at + 4 ? 0 : viewOf(bytes).getUint32(at, LITTLE)
}

export function readText(bytes: Uint8Array = new Uint8Array()): string {
  return Buffer.from(bytes.subarray(0, -1)).toString()
}

/** In the machine's byte order. */
export function uint32(value: number): Uint8Array {
  return new Uint8Array(Uint32Array.of(value).buffer)
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

export class NetlinkClient {
  readonly fd: number
  readonly #buffer = Buffer.allocUnsafeSlow(BUFFER_BYTES)

  constructor(protocol: number) {
    this.fd = socket(AF_NETLINK, SOCK_RAW, protocol)
  }

  /** Sends requests that have no answer unless they fail. @throws SystemError that begins with `what` */
  change(what: string, requests: Uint8Array): void {
    if (requests.length > BUFFER_BYTES) growSendBuffer(this.fd, requests.length)
    Array.from(this.#exchange(what, requests))
  }

  /** The bodies of all messages of a dump. @throws SystemError that begins with `what` */
  dump(what: string, type: number, header: Uint8Array, attributes: readonly Attribute[] = []): Generator<Uint8Array> {
    return this.#exchange(what, encodeRequest(type, header, attributes, NLM_F_DUMP))
  }

  /** Like `dump`, for a request that is encoded once and sent often. */
  answersTo(what: string, request: Uint8Array): Uint8Array[] {
    return [...this.#exchange(what, request)]
  }

  close(): void {
    close(this.fd)
  }

  *#exchange(what: string, request: Uint8Array): Generator<Uint8Array> {
    while (this.#receive(what) !== undefined); // discards the rest of an answer whose reader stopped early
    if (send(this.fd, request, request.length, 0) < 0) throw new SystemError(what, errno())
    yield* this.waiting(what)
  }

  /** The bodies of the messages that have arrived. @throws SystemError that begins with `what` */
  *waiting(what: string): Generator<Uint8Array> {
    for (let datagram = this.#receive(what); datagram !== undefined; datagram = this.#receive(what))
      for (let at = 0; at + HEADER <= datagram.length; at += aligned(readUint32(datagram, at))) {
        const type = viewOf(datagram).getUint16(at + 4, LITTLE)
        const body = datagram.subarray(at + HEADER, at + readUint32(datagram, at))
        if (type !== NLMSG_ERROR && type !== NLMSG_DONE) yield body
        else if (readUint32(body) !== 0) throw new SystemError(what, -(readUint32(body) | 0))
      }
  }

  #receive(what: string): Uint8Array | undefined {
    const length = recv(this.fd, this.#buffer, this.#buffer.length, MSG_DONTWAIT)
    if (length >= 0) return new Uint8Array(this.#buffer.subarray(0, length))
    if (errno() === ERRNO.EAGAIN) return undefined
    throw new SystemError(what, errno())
  }
}
