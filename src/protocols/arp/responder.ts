/**
 * Whether a received frame is answered, and with what. Runs once a packet, so it reads and writes bytes in place and
 * allocates nothing. The test compares it with the codec of `packet.ts`. The kernel filter of the packet socket has
 * already dropped frames that are neither for this host nor broadcast.
 */
import { type Mac, macFromBytes } from '../../core/ip/index.ts'
import {
  type AnnouncedOn,
  ETHERTYPE_ARP,
  HEADER_LENGTH,
  type InterfaceIdentity,
  isSentTo,
  MINIMUM_FRAME,
  matches,
  payloadOffset,
} from '../ethernet/index.ts'
import { PACKET_LENGTH, REPLY, REQUEST } from './packet.ts'

/** Keys are addresses as signed 32-bit numbers, which need no allocation. */
export type AnnouncedAddresses = ReadonlyMap<number, AnnouncedOn>

export type DropReason =
  /** Too short, or not IPv4 over Ethernet: code 2 of upstream. */
  | 'malformed'
  /** Code 3. */
  | 'notRequest'
  /** Neither broadcast nor this interface's MAC: code 6. */
  | 'ethernetDestination'
  /** This node does not announce the address: code 7. */
  | 'notAnnounced'
  /** Announced, but not on this interface: code 8. */
  | 'notMatchInterface'

const FIXED = Uint8Array.of(8, 6, 0, 1, 8, 0, 6, 4)
export const SENDER_MAC = 8
export const SENDER_IP = 14
export const TARGET_MAC = 18
export const TARGET_IP = 24

/** Writes `reply` (60 bytes) if the verdict is 'answer'. Bytes of `frame` after `length` are ignored. */
export function answer(
  frame: Uint8Array,
  length: number,
  on: InterfaceIdentity,
  addresses: AnnouncedAddresses,
  reply: Uint8Array,
): 'answer' | DropReason {
  const at = arpOffset(frame, length)
  if (at < 0) return 'malformed'
  if (frame[at + 6] !== 0 || frame[at + 7] !== REQUEST) return 'notRequest'
  if (!isBroadcast(frame) && !isSentTo(frame, on.mac)) return 'ethernetDestination'
  const address = addresses.get(int32(frame, at + TARGET_IP))
  if (address === undefined) return 'notAnnounced'
  if (!matches(address, on.name)) return 'notMatchInterface'
  writeReply(frame, at, on.mac, reply)
  return 'answer'
}

/**
 * The announced address that the sender of the frame claims as its own (RFC 5227 section 2.4). The
 * caller checks whether the sender is another interface of this node.
 */
export function claimedAddress(frame: Uint8Array, length: number, addresses: AnnouncedAddresses): number | undefined {
  const at = arpOffset(frame, length)
  if (at < 0) return undefined
  const sender = int32(frame, at + SENDER_IP)
  return addresses.has(sender) ? sender : undefined
}

/** Which address the sender of a reply says it has; undefined for other frames. */
export function readReply(frame: Uint8Array, length: number): { target: number; mac: Mac } | undefined {
  const at = arpOffset(frame, length)
  if (at < 0 || frame[at + 6] !== 0 || frame[at + 7] !== REPLY) return undefined
  return { target: int32(frame, at + SENDER_IP), mac: macFromBytes(frame, at + SENDER_MAC) }
}

/** The requested address, from a reply that `answer` wrote. */
export function requestedAddress(reply: Uint8Array): number {
  return int32(reply, HEADER_LENGTH + SENDER_IP)
}

/** A gratuitous packet: a broadcast that says who has the address. Writes 60 bytes. */
export function writeGratuitous(operation: number, mac: Uint8Array, ip: number, into: Uint8Array): void {
  into.fill(0xff, 0, 6)
  writeHeader(mac, operation, into)
  writeInt32(into, HEADER_LENGTH + SENDER_IP, ip)
  into.fill(0xff, HEADER_LENGTH + TARGET_MAC, HEADER_LENGTH + TARGET_IP)
  writeInt32(into, HEADER_LENGTH + TARGET_IP, ip)
}

/** The reply goes to the hardware address in the ARP packet, which may differ from the frame's source. */
function writeReply(frame: Uint8Array, at: number, mac: Uint8Array, reply: Uint8Array): void {
  for (let index = 0; index < 6; index++) reply[index] = frame[at + SENDER_MAC + index]!
  writeHeader(mac, REPLY, reply)
  for (let index = 0; index < 4; index++) reply[HEADER_LENGTH + SENDER_IP + index] = frame[at + TARGET_IP + index]!
  for (let index = 0; index < 10; index++) reply[HEADER_LENGTH + TARGET_MAC + index] = frame[at + SENDER_MAC + index]!
}

/** Source, type, fixed fields, operation, sender MAC and the padding. */
export function writeHeader(mac: Uint8Array, operation: number, into: Uint8Array): void {
  for (let index = 0; index < 6; index++) into[6 + index] = into[HEADER_LENGTH + SENDER_MAC + index] = mac[index]!
  for (let index = 0; index < 8; index++) into[12 + index] = FIXED[index]!
  into[20] = 0
  into[21] = operation
  into.fill(0, HEADER_LENGTH + PACKET_LENGTH, MINIMUM_FRAME)
}

/** Where the ARP packet begins; -1 if the frame has none for IPv4 over Ethernet. */
export function arpOffset(frame: Uint8Array, length: number): number {
  const at = payloadOffset(frame, length, ETHERTYPE_ARP)
  if (at < 0 || length < at + PACKET_LENGTH) return -1
  const hardware = frame[at + 1]
  if (frame[at] !== 0 || (hardware !== 1 && hardware !== 6)) return -1
  return frame[at + 2] === 8 && frame[at + 3] === 0 && frame[at + 4] === 6 && frame[at + 5] === 4 ? at : -1
}

function isBroadcast(frame: Uint8Array): boolean {
  for (let index = 0; index < 6; index++) if (frame[index] !== 0xff) return false
  return true
}

export function int32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
}

export function writeInt32(bytes: Uint8Array, at: number, value: number): void {
  for (let index = 0; index < 4; index++) bytes[at + index] = value >>> (24 - 8 * index)
}
