/** A SYN in an Ethernet frame, and the answer to it (RFC 9293 section 3.1). */
import { type Address, addressBytes } from '../../core/ip/index.ts'
import { Writer } from '../bytes/index.ts'
import { HEADER_LENGTH, ipFrame } from '../ethernet/index.ts'
import { type Flow, isTooBig } from './packet.ts'

const TCP_HEADER = 20
const ICMP = 1
/** After 8 bytes of its own, an error quotes the IPv4 header and the first eight bytes of the segment (RFC 792). */
const QUOTED_SEQUENCE = 32
const SYN = 0x02
const RST = 0x04
const ACK = 0x10

export interface SynPacket extends Flow {
  readonly sequence: number
  /**
   * Length of the IP packet. What exceeds the headers is zeros, which the receiver ignores until the connection is
   * open.
   */
  readonly length?: number
}

/** Routers may fragment the packet. */
export function synFrame(packet: SynPacket): Uint8Array {
  return segmentFrame(packet, SYN)
}

/** Ends the connection that the SYN has begun. */
export function resetFrame(syn: SynPacket): Uint8Array {
  return segmentFrame({ ...syn, sequence: syn.sequence + 1, length: 0 }, RST)
}

function segmentFrame(packet: SynPacket, flags: number): Uint8Array {
  const { source, sourcePort, port, sequence, length = 0 } = packet
  const payload = Math.max(0, length - (source.family === 'ipv4' ? 20 : 40) - TCP_HEADER)
  const segment = new Writer(TCP_HEADER + payload)
    .u16(sourcePort)
    .u16(port)
    .u32(sequence)
    .u32(0)
    .u8((TCP_HEADER / 4) << 4)
    .u8(flags)
    .u16(0xffff) // window
    .u32(0) // checksum and urgent pointer
    .padTo(TCP_HEADER + payload)
    .finish()
  return ipFrame(packet, 'TCP', segment)
}

/**
 * What the frame answers to the SYN. `refused`: by a reset, or as too long. `returned`: it is the SYN itself. Undefined
 * for any other frame.
 */
export function answerIn(
  frame: Uint8Array,
  { source, destination, port, sourcePort, sequence }: SynPacket,
): 'accepted' | 'refused' | 'returned' | undefined {
  const at = HEADER_LENGTH + (source.family === 'ipv4' ? (frame[HEADER_LENGTH]! & 15) * 4 : 40)
  if (frame.length < at + TCP_HEADER) return undefined
  const view = new DataView(frame.buffer, frame.byteOffset + at)
  if (source.family === 'ipv4' && frame[HEADER_LENGTH + 9] === ICMP) {
    const isQuoted = frame.length >= at + QUOTED_SEQUENCE + 4 && view.getUint32(QUOTED_SEQUENCE) === sequence
    return isQuoted && isTooBig(frame.subarray(at), 'ipv4') ? 'refused' : undefined
  }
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
