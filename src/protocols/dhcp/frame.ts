/** A DHCP message in UDP (RFC 768), IPv4 (RFC 791) and Ethernet. The kernel would not send from a Service's address. */
import { type Address, addressBytes, BROADCAST, type Mac } from '../../core/ip/index.ts'
import { DecodeError, internetChecksum, Reader, Writer } from '../bytes/index.ts'
import { decodeFrame, ETHERTYPE_IPV4, encodeFrame } from '../ethernet/index.ts'
import { decodeMessage, encodeMessage, isFromServer, type Message } from './message.ts'

const SERVER_PORT = 67
const CLIENT_PORT = 68
const UDP = 17
const IP_HEADER = 20
const UDP_HEADER = 8
/** The flag "more fragments" and the offset. */
const FRAGMENT = 0x3fff

export interface Destination {
  readonly mac: Mac
  readonly address: Address
}

const EVERYONE: Destination = { mac: BROADCAST, address: { family: 'ipv4', value: 0xffffffffn } }

/** The source address is the message's `clientAddress`, or else 0.0.0.0: RFC 2131 section 4.1. */
export function encodeDhcpFrame(message: Message, source: Mac, to: Destination = EVERYONE): Uint8Array {
  const payload = encodeMessage(message)
  const length = UDP_HEADER + payload.length
  const addresses = new Writer(8)
    .u32(Number(message.clientAddress?.value ?? 0n))
    .put(addressBytes(to.address))
    .finish()
  const [from, port] = isFromServer(message.type) ? [SERVER_PORT, CLIENT_PORT] : [CLIENT_PORT, SERVER_PORT]
  const udp = new Writer(6).u16(from).u16(port).u16(length).finish()
  const pseudoHeader = new Writer(12).put(addresses).u16(UDP).u16(length).finish()
  const ip = new Writer(10)
    .u16(0x4500) // version 4, a header of 5 words
    .u16(IP_HEADER + length)
    .u32(0) // not fragmented
    .u8(64) // TTL
    .u8(UDP)
    .finish()
  const packet = new Writer(IP_HEADER + length)
    .put(ip)
    .u16(internetChecksum(ip, addresses))
    .put(addresses)
    .put(udp)
    .u16(internetChecksum(pseudoHeader, udp, payload) || 0xffff) // 0 would mean that there is none
    .put(payload)
    .finish()
  return encodeFrame({ destination: to.mac, source, etherType: ETHERTYPE_IPV4, payload: packet })
}

/**
 * The UDP checksum is not checked. A server on the same machine, in a container or a virtual machine, leaves it to a
 * network card that the packet never passes. @throws DecodeError
 */
export function decodeDhcpFrame(bytes: Uint8Array): { readonly message: Message; readonly source: Mac } {
  const { source, etherType, payload } = decodeFrame(bytes)
  const reader = new Reader(payload)
  const first = payload[0] ?? 0
  const header = reader.take(Math.max(IP_HEADER, 4 * (first & 15)))
  if (etherType !== ETHERTYPE_IPV4 || first >> 4 !== 4 || header[9] !== UDP) throw malformed('not UDP over IPv4')
  if (internetChecksum(header) !== 0) throw malformed('wrong checksum of the IP header')
  if ((new Reader(header, 6).u16() & FRAGMENT) !== 0) throw malformed('a fragment')
  reader.skip(2)
  const port = reader.u16()
  const length = reader.u16()
  reader.skip(2)
  const message = decodeMessage(reader.take(length - UDP_HEADER))
  if (port !== (isFromServer(message.type) ? CLIENT_PORT : SERVER_PORT)) throw malformed(`sent to port ${port}`)
  return { message, source }
}

function malformed(what: string): DecodeError {
  return new DecodeError('MALFORMED', `DHCP: ${what}`, 0)
}
