/** Socket options of TCP and UDP that Node does not offer: ip(7), ipv6(7), tcp(7), socket(7). */
import { endianness } from 'node:os'
import { type Address, addressBytes, addressFromBytes, type Family } from '../../../core/ip/index.ts'
import type { StreamTraits } from '../../../ports/index.ts'
import { AF_INET, AF_INET6, setsockopt } from '../ffi.ts'

const SOL_SOCKET = 1
const SO_SNDBUF = 7
const SO_SNDBUFFORCE = 32
const SO_RCVBUF = 8
const SO_KEEPALIVE = 9
const SO_BINDTODEVICE = 25
const SO_RCVBUFFORCE = 33
const IPPROTO_TCP = 6
const TCP_KEEPIDLE = 4
const TCP_KEEPINTVL = 5
const TCP_DEFER_ACCEPT = 9
const TCP_USER_TIMEOUT = 18
const TCP_RTO_MAX_MS = 44
const DEFAULT_RTO_MAX_MS = 120_000
/** The longest time between segments to a silent peer. */
const PROBE_SECONDS = 10

interface Names {
  readonly level: number
  readonly trafficClass: number
  readonly ttl: number
  readonly minTtl: number
}
const NAMES: Readonly<Record<Family, Names>> = {
  ipv4: { level: 0, trafficClass: 1, ttl: 2, minTtl: 21 },
  ipv6: { level: 41, trafficClass: 67, ttl: 16, minTtl: 73 },
}

export function domainOf(family: Family): number {
  return family === 'ipv4' ? AF_INET : AF_INET6
}

/** @throws SystemError ENODEV where the device is absent */
export function applyTraits(fd: number, family: Family, traits: StreamTraits): void {
  const { device, ttl, minTtl, trafficClass, userTimeoutMs } = traits
  const names = NAMES[family]
  if (device !== undefined) setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, Buffer.from(`${device}\0`))
  if (ttl !== undefined) setsockopt(fd, names.level, names.ttl, int32(ttl))
  if (minTtl !== undefined) setsockopt(fd, names.level, names.minTtl, int32(minTtl))
  if (trafficClass !== undefined) setsockopt(fd, names.level, names.trafficClass, int32(trafficClass))
  if (userTimeoutMs !== undefined) setUserTimeout(fd, userTimeoutMs)
}

/**
 * A peer that has rebooted resets the connection only when it gets a segment (RFC 9293 section 3.5.1), so keep-alives
 * and retransmissions are frequent. That needs the timeout: without it, Linux gives up after a number of them.
 */
function setUserTimeout(fd: number, ms: number): void {
  const hasTimeout = ms > 0
  setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, int32(ms))
  setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, int32(PROBE_SECONDS))
  setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, int32(PROBE_SECONDS))
  setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, int32(Number(hasTimeout)))
  try {
    setsockopt(fd, IPPROTO_TCP, TCP_RTO_MAX_MS, int32(hasTimeout ? PROBE_SECONDS * 1000 : DEFAULT_RTO_MAX_MS))
  } catch {
    // Linux has this option from 6.15 on.
  }
}

/** struct sockaddr_in or sockaddr_in6. `scope` is the index of the interface of a link-local address. */
export function socketAddress({ family, value }: Address, port: number, scope = 0): Buffer {
  const address = Buffer.alloc(family === 'ipv4' ? 16 : 28)
  const view = new DataView(address.buffer, address.byteOffset)
  view.setUint16(0, domainOf(family), endianness() === 'LE')
  address.writeUInt16BE(port, 2)
  address.set(addressBytes({ family, value }), family === 'ipv4' ? 4 : 8)
  if (family === 'ipv6') view.setUint32(24, scope, endianness() === 'LE')
  return address
}

/** The address in a struct sockaddr_in or sockaddr_in6. */
export function addressIn(struct: Uint8Array, family: Family): Address {
  return addressFromBytes(family === 'ipv4' ? struct.subarray(4, 8) : struct.subarray(8, 24))!
}

/** The values of a new socket. */
const DEFAULTS = { ttl: -1, minTtl: 0, trafficClass: 0, userTimeoutMs: 0 }

/** Changes an open socket. Absent options get the system's default again. @throws SystemError */
export function changeTraits(fd: number, family: Family, traits: Omit<StreamTraits, 'device'>): void {
  const { ttl, minTtl, trafficClass, userTimeoutMs } = { ...DEFAULTS, ...traits }
  applyTraits(fd, family, { ttl, minTtl, trafficClass, userTimeoutMs })
}

/** The listening socket reports a connection when its first data has arrived, or after a second. */
export function deferAccept(fd: number): void {
  setsockopt(fd, IPPROTO_TCP, TCP_DEFER_ACCEPT, int32(1))
}

/** Sets the receive buffer. Without CAP_NET_ADMIN it is at most twice net.core.rmem_max (socket(7)). */
export function growReceiveBuffer(fd: number, bytes: number): void {
  growBuffer(fd, bytes, SO_RCVBUFFORCE, SO_RCVBUF)
}

/** The same for the send buffer and net.core.wmem_max. */
export function growSendBuffer(fd: number, bytes: number): void {
  growBuffer(fd, bytes, SO_SNDBUFFORCE, SO_SNDBUF)
}

function growBuffer(fd: number, bytes: number, forced: number, limited: number): void {
  try {
    setsockopt(fd, SOL_SOCKET, forced, int32(bytes))
  } catch {
    setsockopt(fd, SOL_SOCKET, limited, int32(bytes))
  }
}

export function int32(value: number): Uint8Array {
  return new Uint8Array(Int32Array.of(value).buffer)
}
