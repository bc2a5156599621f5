/** A TCP segment, an empty UDP datagram or a ping in an Ethernet frame (RFC 791, RFC 8200, RFC 768). */
import type { Address } from '../../core/ip/index.ts'
import { Writer } from '../bytes/index.ts'
import { type Ends, ipFrame } from '../ethernet/index.ts'

const UDP_HEADER = 8
const ECHO_HEADER = 8

export const ECHO = { ipv4: { request: 8, reply: 0 }, ipv6: { request: 128, reply: 129 } } as const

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

/** Whether the ICMP message asks for shorter packets (RFC 1191 section 4, RFC 4443 section 3.2). */
export function isTooBig([type, code]: Uint8Array, family: Address['family']): boolean {
  return family === 'ipv4' ? type === 3 && code === 4 : type === 2
}
