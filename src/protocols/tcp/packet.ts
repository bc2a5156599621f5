/** A TCP segment, an empty UDP datagram or a ping in an Ethernet frame (RFC 791, RFC 8200, RFC 768). */
import { type Address, addressBytes, type Mac } from '../../core/ip/index.ts'
import { internetChecksum, Writer } from '../bytes/index.ts'
import { ETHERTYPE_IPV6, encodeFrame } from '../ethernet/index.ts'

const ETHERTYPE_IPV4 = 0x0800
const TTL = 64
const UDP_HEADER = 8
const ECHO_HEADER = 8
const PROTOCOLS = {
  TCP: { number: 6, checksumAt: 16 },
  UDP: { number: 17, checksumAt: 6 },
  ICMP: { number: 1, checksumAt: 2 },
  ICMPv6: { number: 58, checksumAt: 2 },
} as const
export const ECHO = { ipv4: { request: 8, reply: 0 }, ipv6: { request: 128, reply: 129 } } as const

interface Ends {
  readonly macs: { readonly source: Mac; readonly destination: Mac }
  readonly source: Address
  readonly destination: Address
}

export interface Flow extends Ends {
  readonly sourcePort: number
  readonly port: number
}

/** `id` is the identification of IPv4, or the flow label of IPv6. */
export function datagramFrame(flow: Flow, id: number): Uint8Array {
  const datagram = new Writer(UDP_HEADER).u16(flow.sourcePort).u16(flow.port).u16(UDP_HEADER).u16(0).finish()
  return ipFrame(flow, 'UDP', datagram, id)
}

/** RFC 792, RFC 4443 section 4.1. The checksum is left zero, and so are the data that fill `length`. */
export function echoRequest(
  family: Address['family'],
  identifier: number,
  sequence: number,
  length = ECHO_HEADER,
): Uint8Array {
  const header = new Writer(length).u8(ECHO[family].request).u8(0).u16(0).u16(identifier).u16(sequence)
  return header.put(new Uint8Array(length - ECHO_HEADER)).finish()
}

export function echoFrame(ends: Ends, identifier: number, sequence: number): Uint8Array {
  const { family } = ends.source
  return ipFrame(ends, family === 'ipv4' ? 'ICMP' : 'ICMPv6', echoRequest(family, identifier, sequence))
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

/** Whether the ICMP message asks for shorter packets (RFC 1191 section 4, RFC 4443 section 3.2). */
export function isTooBig([type, code]: Uint8Array, family: Address['family']): boolean {
  return family === 'ipv4' ? type === 3 && code === 4 : type === 2
}
