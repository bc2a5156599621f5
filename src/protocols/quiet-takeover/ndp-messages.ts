/**
 * Takeover messages in NDP: ordinary messages with an option of experimental type (RFC 4727 section 5.3), which other
 * hosts skip like every option they do not know (RFC 4861 section 4.6). A request is a solicitation for the address,
 * sent to one host. A release advertises the sender's own link-local address, and the option names the released
 * address. So other hosts learn nothing wrong.
 */
import { fnv1a } from '../../core/collections/fnv.ts'
import { type Mac, macFromBytes } from '../../core/ip/index.ts'
import { Writer } from '../bytes/index.ts'
import { ETHERTYPE_IPV6, encodeFrame, type InterfaceIdentity, payloadOffset } from '../ethernet/index.ts'
import {
  ADVERTISEMENT,
  addressAt,
  bytesOf,
  encodeNdp,
  encodePacket,
  groupMac,
  mayBe,
  type NdpMessage,
  readFrame,
  SOLICITATION,
  sealPacket,
  senderMac,
  solicitedNode,
} from '../ndp/index.ts'
import type { Release, TakeoverMessages } from './messages.ts'

const EXPERIMENT = 253
/** "MH", as in ARP. */
const MARK = 0x4d48
/** Offset in the IPv6 packet, after the target and the link-layer option. */
const OPTION = 72
/** Length of the option in units of eight bytes: a request has no address in it, a release has one. */
const REQUEST_UNITS = 1
const RELEASE_UNITS = 3
/** Takes the place of the fingerprint in an early request. */
const EARLY = 1

export const ndpTakeoverMessages: TakeoverMessages<bigint> = {
  /**
   * A switch with MLD snooping forwards packets for a group only after the new member's report, which Linux sends after
   * two timer ticks.
   */
  earlyMs: 50,
  request: (key, to, { id, isEarly }, on) => {
    const message = { kind: 'solicitation', target: key, linkLayer: macFromBytes(on.mac) } as const
    return marked(message, solicitedNode(key), to, option(REQUEST_UNITS, { id, last: isEarly ? EARLY : 0 }), on)
  },
  readRequest: (frame, length) => {
    const read = readOption(frame, length, SOLICITATION, REQUEST_UNITS)
    return read && { id: read.id, isEarly: read.last === EARLY, from: macFromBytes(frame, 6) }
  },
  ownerQuery: (key, on) => ndpTakeoverMessages.request(key, groupMac(solicitedNode(key)), { id: 0, isEarly: true }, on),
  release: (key, to, release, on) => {
    const flags = { router: false, solicited: false, override: false }
    const message = { kind: 'advertisement', target: on.linkLocal!, ...flags, linkLayer: macFromBytes(on.mac) } as const
    return marked(message, solicitedNode(key), to, option(RELEASE_UNITS, release, key), on)
  },
  readRelease: (frame, length) => {
    const read = readOption(frame, length, ADVERTISEMENT, RELEASE_UNITS)
    const received = read && readFrame(frame.subarray(0, length))
    if (read === undefined || received === undefined) return undefined
    const key = addressAt(frame.subarray(read.at + 8, read.at + 24))
    return { key, from: senderMac(received), id: read.id, last: read.last }
  },
  onBehalfOf: (mac, packet) => changed(packet, { linkLayer: mac }),
  fallback: reply => changed(reply, { override: false }), // RFC 4861 section 7.2.5
  fingerprint,
}

function changed(advertisement: Uint8Array, change: { linkLayer: Mac } | { override: boolean }): Uint8Array {
  const { frame, packet } = readFrame(advertisement)!
  return encodeFrame({ ...frame, payload: encodePacket({ ...packet, message: { ...packet.message, ...change } }) })
}

/**
 * The IPv6 destination is the solicited-node group of the address, which both nodes are members of, and the frame goes
 * to one node. If the destination was the address itself, the receiving kernel would forward the packet.
 */
function marked(
  message: NdpMessage,
  destination: bigint,
  to: Mac,
  mark: Uint8Array,
  on: InterfaceIdentity,
): Uint8Array {
  const body = new Writer(56).put(encodeNdp(message)).put(mark).finish()
  const payload = sealPacket({ source: on.linkLocal!, destination, body })
  return encodeFrame({ destination: to, source: macFromBytes(on.mac), etherType: ETHERTYPE_IPV6, payload })
}

function option(length: number, { id, last }: Release, key?: bigint): Uint8Array {
  const writer = new Writer(8 * length)
    .u8(EXPERIMENT)
    .u8(length)
    .u16(MARK)
    .u32(id * 0x1000000 + last)
  if (key !== undefined) writer.put(bytesOf(key))
  return writer.finish()
}

/** The offset of the option and its data. Called for each request during a takeover, so it reads in place. */
function readOption(
  frame: Uint8Array,
  length: number,
  type: number,
  units: number,
): (Release & { at: number }) | undefined {
  if (!mayBe(frame, length, type)) return undefined
  const at = payloadOffset(frame, length, ETHERTYPE_IPV6) + OPTION
  if (length < at + 8 * units || frame[at] !== EXPERIMENT || frame[at + 1] !== units) return undefined
  if (((frame[at + 2]! << 8) | frame[at + 3]!) !== MARK) return undefined
  return { at, id: frame[at + 4]!, last: (frame[at + 5]! << 16) | (frame[at + 6]! << 8) | frame[at + 7]! }
}

/** A hash (FNV-1a) of the sender's MAC and address, 1 to 2^24 - 1. */
function fingerprint(frame: Uint8Array, length: number): number {
  const source = payloadOffset(frame, length, ETHERTYPE_IPV6) + 8
  const ofMac = fnv1a(frame, 6, 12)
  const hash = fnv1a(frame, source, source + 16, ofMac)
  return ((hash >>> 8) ^ (hash & 0xff)) & 0xffffff || 1
}
