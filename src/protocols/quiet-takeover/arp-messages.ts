/**
 * Takeover messages in ARP. The target's hardware address has no meaning in a request (RFC 826). Here it holds a mark,
 * the number of the request and, in a release, the fingerprint of the last requester that was answered. Senders give
 * their own IP address and never the one that is taken over, so other hosts learn nothing wrong.
 */
import { fnv1a } from '../../core/collections/fnv.ts'
import { BROADCAST, type Mac, macBytes, macFromBytes } from '../../core/ip/index.ts'
import {
  arpOffset,
  int32,
  REPLY,
  REQUEST,
  SENDER_IP,
  SENDER_MAC,
  TARGET_IP,
  TARGET_MAC,
  writeHeader,
  writeInt32,
} from '../arp/index.ts'
import { HEADER_LENGTH, type InterfaceIdentity, MINIMUM_FRAME } from '../ethernet/index.ts'
import type { Release, TakeoverMessages } from './messages.ts'

/** Takes the place of the fingerprint in an early request. */
const EARLY = 1
/** "MH", the first two bytes of the target's hardware address in takeover messages. Four bytes of data follow. */
const MARK = 0x4d48

export const arpTakeoverMessages: TakeoverMessages<number> = {
  earlyMs: 0, // broadcasts reach every host at once
  request: (key, to, { id, isEarly }, from) => marked(REQUEST, key, to, { id, last: isEarly ? EARLY : 0 }, from),
  readRequest: (frame, length) => {
    const read = readMarked(frame, length, REQUEST)
    return (
      read && { id: read.mark >>> 24, isEarly: (read.mark & 0xffffff) === EARLY, from: macFromBytes(frame, read.at) }
    )
  },
  ownerQuery: (key, from) => marked(REQUEST, key, BROADCAST, { id: 0, last: EARLY }, from),
  release: (key, to, release, from) => marked(REPLY, key, to, release, from),
  readRelease: (frame, length) => {
    const read = readMarked(frame, length, REPLY)
    if (read === undefined) return undefined
    const { mark, target: key, at } = read
    return { key, from: macFromBytes(frame, at), id: mark >>> 24, last: mark & 0xffffff }
  },
  onBehalfOf: (mac, packet) => {
    const copy = Uint8Array.from(packet)
    copy.set(macBytes(mac), HEADER_LENGTH + SENDER_MAC)
    return copy
  },
  fallback: reply => reply, // ARP has no such form. Linux keeps the first of two replies (`locktime` in arp(7)).
  fingerprint,
}

function marked(
  operation: number,
  key: number,
  to: Mac,
  { id, last }: Release,
  { mac, ipv4 = 0 }: InterfaceIdentity,
): Uint8Array {
  const frame = new Uint8Array(MINIMUM_FRAME)
  frame.set(macBytes(to))
  writeHeader(mac, operation, frame)
  writeInt32(frame, HEADER_LENGTH + SENDER_IP, ipv4)
  frame[HEADER_LENGTH + TARGET_MAC] = MARK >> 8
  frame[HEADER_LENGTH + TARGET_MAC + 1] = MARK & 255
  writeInt32(frame, HEADER_LENGTH + TARGET_MAC + 2, (id << 24) | last)
  writeInt32(frame, HEADER_LENGTH + TARGET_IP, key)
  return frame
}

/** The data of a takeover message, and the offset of its sender's hardware address; undefined for other frames. */
function readMarked(
  frame: Uint8Array,
  length: number,
  operation: number,
): { mark: number; target: number; at: number } | undefined {
  const at = arpOffset(frame, length)
  if (at < 0 || frame[at + 7] !== operation || frame[at + 6] !== 0) return undefined
  if (((frame[at + TARGET_MAC]! << 8) | frame[at + TARGET_MAC + 1]!) !== MARK) return undefined
  return { mark: int32(frame, at + TARGET_MAC + 2), target: int32(frame, at + TARGET_IP), at: at + SENDER_MAC }
}

/** A hash (FNV-1a) of the sender's addresses, 1 to 2^24 - 1. */
function fingerprint(frame: Uint8Array, length: number): number {
  const at = arpOffset(frame, length)
  const hash = fnv1a(frame, at + SENDER_MAC, at + TARGET_MAC)
  return ((hash >>> 8) ^ (hash & 0xff)) & 0xffffff || 1
}
