/** A DHCP message in UDP (RFC 768), IPv4 (RFC 791) and Ethernet. The kernel would not send from a Service's address. */
import { type Address, BROADCAST, type Mac } from '../../core/ip/index.ts'
import { DecodeError, internetChecksum, Reader, Writer } from '../bytes/index.ts'
import { decodeFrame, ETHERTYPE_IPV4, ipFrame } from '../ethernet/index.ts'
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
const NO_ADDRESS: Address = { family: 'ipv4', value: 0n }

/** The source address is the message's `clientAddress`, or else 0.0.0.0: RFC 2131 section 4.1. */
export function encodeDhcpFrame(message: Message, source: Mac, to: Destination = EVERYONE): Uint8Array {
  const payload = encodeMessage(message)
  const length = UDP_HEADER + payload.length
  const [from, port] = isFromServer(message.type) ? [SERVER_PORT, CLIENT_PORT] : [CLIENT_PORT, SERVER_PORT]
  const datagram = new Writer(length).u16(from).u16(port).u16(length).u16(0).put(payload).finish()
  const macs = { source, destination: to.mac }
  return ipFrame({ macs, source: message.clientAddress ?? NO_ADDRESS, destination: to.address }, 'UDP', datagram)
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
