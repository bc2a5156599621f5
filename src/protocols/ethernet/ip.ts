/** An IPv4 or IPv6 packet in an Ethernet frame (RFC 791, RFC 8200), for what the kernel would not send. */
import { type Address, addressBytes, type Mac } from '../../core/ip/index.ts'
import { internetChecksum, Writer } from '../bytes/index.ts'
import { ETHERTYPE_IPV4, ETHERTYPE_IPV6, encodeFrame } from './frame.ts'

const TTL = 64
const PROTOCOLS = {
  TCP: { number: 6, checksumAt: 16 },
  UDP: { number: 17, checksumAt: 6 },
  ICMP: { number: 1, checksumAt: 2 },
  ICMPv6: { number: 58, checksumAt: 2 },
} as const

export interface Ends {
  readonly macs: { readonly source: Mac; readonly destination: Mac }
  readonly source: Address
  readonly destination: Address
}

/** Fills in the checksum of the segment. */
export function ipFrame(flow: Ends, protocol: keyof typeof PROTOCOLS, segment: Uint8Array, id = 0): Uint8Array {
  const { number, checksumAt } = PROTOCOLS[protocol]
  const ends = new Writer(32).put(addressBytes(flow.source)).put(addressBytes(flow.destination)).finish()
  const pseudoHeader = new Writer(40).put(ends).u32(segment.length).u32(number).finish()
  const summed = protocol === 'ICMP' ? [segment] : [pseudoHeader, segment]
  const checksum = internetChecksum(...summed) || 0xffff // in UDP, zero means that there is none
  segment.set([checksum >> 8, checksum & 255], checksumAt)
  const isIPv4 = flow.source.family === 'ipv4'
  const header = (isIPv4 ? ipv4Header : ipv6Header)(ends, number, segment.length, id)
  const payload = new Writer(header.length + segment.length).put(header).put(segment).finish()
  return encodeFrame({ ...flow.macs, etherType: isIPv4 ? ETHERTYPE_IPV4 : ETHERTYPE_IPV6, payload })
}

function ipv4Header(ends: Uint8Array, protocol: number, length: number, id: number): Uint8Array {
  const header = new Writer(20)
    .u16(0x4500)
    .u16(20 + length)
    .u16(id)
    .u16(0)
    .u8(TTL)
    .u8(protocol)
    .u16(0)
    .put(ends)
    .finish()
  const checksum = internetChecksum(header)
  header.set([checksum >> 8, checksum & 255], 10)
  return header
}

function ipv6Header(ends: Uint8Array, protocol: number, length: number, id: number): Uint8Array {
  return new Writer(40).u16(0x6000).u16(id).u16(length).u8(protocol).u8(TTL).put(ends).finish()
}
