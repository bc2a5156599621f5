/** Ethernet II frames (RFC 894), with the VLAN tags of IEEE 802.1Q and 802.1ad skipped. */
import { type Mac, macBytes, macFromBytes } from '../../core/ip/index.ts'
import { Reader, Writer } from '../bytes/index.ts'

export const ETHERTYPE_IPV4 = 0x0800
export const ETHERTYPE_ARP = 0x0806
export const ETHERTYPE_IPV6 = 0x86dd
const VLAN = 0x8100
const PROVIDER_VLAN = 0x88a8

/** The shortest frame the wire carries, without its checksum (IEEE 802.3 section 3.2.8). */
export const MINIMUM_FRAME = 60
export const HEADER_LENGTH = 14

export interface Frame {
  readonly destination: Mac
  readonly source: Mac
  /** After the VLAN tags, if there are any. */
  readonly etherType: number
  /** Includes padding, which only the payload's own length fields can reveal. */
  readonly payload: Uint8Array
}

/** @throws DecodeError TRUNCATED */
export function decodeFrame(bytes: Uint8Array): Frame {
  const reader = new Reader(bytes)
  const destination = macFromBytes(reader.take(6))
  const source = macFromBytes(reader.take(6))
  let etherType = reader.u16()
  while (etherType === VLAN || etherType === PROVIDER_VLAN) {
    reader.skip(2)
    etherType = reader.u16()
  }
  return { destination, source, etherType, payload: reader.rest() }
}

/** Untagged, zero-padded to the minimum length. */
export function encodeFrame(frame: Frame): Uint8Array {
  return new Writer(MINIMUM_FRAME)
    .put(macBytes(frame.destination))
    .put(macBytes(frame.source))
    .u16(frame.etherType)
    .put(frame.payload)
    .padTo(MINIMUM_FRAME)
    .finish()
}

/** Offset of the payload, without allocating; -1 if the frame is too short or of another type. */
export function payloadOffset(bytes: Uint8Array, length: number, etherType: number): number {
  for (let at = 12; at + 2 <= length; at += 4) {
    const type = (bytes[at]! << 8) | bytes[at + 1]!
    if (type === etherType) return at + 2
    if (type !== VLAN && type !== PROVIDER_VLAN) return -1
  }
  return -1
}

/** The lowest bit of the first byte marks broadcast and multicast (IEEE 802.3 section 3.2.3). */
export function isUnicast(frame: Uint8Array): boolean {
  return (frame[0]! & 1) === 0
}

export function isSentTo(frame: Uint8Array, mac: Uint8Array): boolean {
  for (let index = 0; index < 6; index++) if (frame[index] !== mac[index]) return false
  return true
}
