/** A SYN in an Ethernet frame, and the answer to it (RFC 9293 section 3.1, RFC 791, RFC 8200). */
import { type Address, addressBytes, type Mac } from '../../core/ip/index.ts'
import { internetChecksum, Writer } from '../bytes/index.ts'
import { ETHERTYPE_IPV6, encodeFrame, HEADER_LENGTH } from '../ethernet/index.ts'

const ETHERTYPE_IPV4 = 0x0800
const TCP = 6
const TTL = 64
const TCP_HEADER = 20
const SYN = 0x02
const RST = 0x04
const ACK = 0x10

export interface SynPacket {
  readonly macs: { readonly source: Mac; readonly destination: Mac }
  readonly source: Address
  readonly destination: Address
  readonly sourcePort: number
  readonly port: number
  readonly sequence: number
  /**
   * Length of the IP packet. What exceeds the headers is zeros, which the receiver ignores until the connection is
   * open.
   */
  readonly length?: number
}

/** Routers may fragment the packet. */
export function synFrame(packet: SynPacket): Uint8Array {
  const { macs, source, destination, sourcePort, port, sequence, length = 0 } = packet
  const isIPv4 = source.family === 'ipv4'
  const payload = Math.max(0, length - (isIPv4 ? 20 : 40) - TCP_HEADER)
  const segment = new Writer(TCP_HEADER + payload)
    .u16(sourcePort)
    .u16(port)
    .u32(sequence)
    .u32(0)
    .u8((TCP_HEADER / 4) << 4)
    .u8(SYN)
    .u16(0xffff) // window
    .u32(0) // checksum and urgent pointer
    .padTo(TCP_HEADER + payload)
    .finish()
  const ends = [addressBytes(source), addressBytes(destination)] as const
  const pseudoHeader = new Writer(40).put(ends[0]).put(ends[1]).u32(segment.length).u32(TCP).finish()
  const checksum = internetChecksum(pseudoHeader, segment)
  segment.set([checksum >> 8, checksum & 255], 16)
  const header = isIPv4 ? ipv4Header(ends, segment.length) : ipv6Header(ends, segment.length)
  const body = new Writer(header.length + segment.length).put(header).put(segment).finish()
  return encodeFrame({ ...macs, etherType: isIPv4 ? ETHERTYPE_IPV4 : ETHERTYPE_IPV6, payload: body })
}

type Ends = readonly [source: Uint8Array, destination: Uint8Array]

function ipv4Header([source, destination]: Ends, length: number): Uint8Array {
  const header = new Writer(20)
    .u16(0x4500)
    .u16(20 + length)
    .u32(0)
    .u8(TTL)
    .u8(TCP)
    .u16(0)
    .put(source)
    .put(destination)
    .finish()
  const checksum = internetChecksum(header)
  header.set([checksum >> 8, checksum & 255], 10)
  return header
}

function ipv6Header([source, destination]: Ends, length: number): Uint8Array {
  return new Writer(40).u32(0x60000000).u16(length).u8(TCP).u8(TTL).put(source).put(destination).finish()
}

/** What the frame answers to the SYN. `returned`: it is the SYN itself. Undefined for any other frame. */
export function answerIn(
  frame: Uint8Array,
  { source, destination, port, sourcePort, sequence }: SynPacket,
): 'accepted' | 'refused' | 'returned' | undefined {
  const at = HEADER_LENGTH + (source.family === 'ipv4' ? (frame[HEADER_LENGTH]! & 15) * 4 : 40)
  if (frame.length < at + TCP_HEADER) return undefined
  const view = new DataView(frame.buffer, frame.byteOffset + at)
  // With another destination it has been translated, and is on its way to a Pod of this node.
  if (view.getUint16(0) === sourcePort && view.getUint32(4) === sequence && isFor(destination, frame)) return 'returned'
  const isAnswer = view.getUint16(0) === port && view.getUint16(2) === sourcePort
  const flags = view.getUint8(13)
  if (!isAnswer || (flags & ACK) === 0 || view.getUint32(8) < sequence + 1) return undefined
  if ((flags & RST) !== 0) return 'refused'
  return (flags & SYN) !== 0 ? 'accepted' : undefined
}

function isFor(destination: Address, frame: Uint8Array): boolean {
  const at = HEADER_LENGTH + (destination.family === 'ipv4' ? 16 : 24)
  return addressBytes(destination).every((byte, index) => frame[at + index] === byte)
}
