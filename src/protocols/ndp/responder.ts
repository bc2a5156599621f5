/** Whether a received frame is answered, and with what. */
import { type Mac, macFromBytes } from '../../core/ip/index.ts'
import {
  type AnnouncedOn,
  decodeFrame,
  ETHERTYPE_IPV6,
  encodeFrame,
  type Frame,
  type InterfaceIdentity,
  matches,
} from '../ethernet/index.ts'
import { ALL_NODES, groupMac, solicitedNode, UNSPECIFIED } from './address.ts'
import { type InvalidReason, reasonOf } from './errors.ts'
import { decodePacket, encodePacket, type NdpPacket } from './packet.ts'

export type AnnouncedIpv6Addresses = ReadonlyMap<bigint, AnnouncedOn>

export type NdpDropReason =
  /** Not a valid neighbor message: code 2 of upstream, which checks less. */
  | InvalidReason
  /** Code 4. */
  | 'notSolicitation'
  /** To a group and without the sender's link-layer address (RFC 4861 section 7.2.2): code 5. */
  | 'noSourceLinkLayer'
  /** Neither a group nor this interface's MAC. */
  | 'ethernetDestination'
  /** This node does not announce the address: code 7. */
  | 'notAnnounced'
  /** Announced, but not on this interface: code 8. */
  | 'notMatchInterface'

export interface Received {
  readonly frame: Frame
  readonly packet: NdpPacket
}

/** Undefined if the frame holds no valid neighbor message. */
export function readFrame(bytes: Uint8Array): Received | undefined {
  const received = receivedOrWhyNot(bytes)
  return typeof received === 'string' ? undefined : received
}

function receivedOrWhyNot(bytes: Uint8Array): Received | InvalidReason {
  try {
    const frame = decodeFrame(bytes)
    return frame.etherType === ETHERTYPE_IPV6 ? { frame, packet: decodePacket(frame.payload) } : 'malformed'
  } catch (error) {
    return reasonOf(error)
  }
}

export function answerNdp(
  bytes: Uint8Array,
  on: InterfaceIdentity,
  addresses: AnnouncedIpv6Addresses,
): Uint8Array | NdpDropReason {
  const received = receivedOrWhyNot(bytes)
  if (typeof received === 'string') return received
  const { frame, packet } = received
  const { source, destination, message } = packet
  if (message.kind !== 'solicitation') return 'notSolicitation'
  if (!frame.destination.startsWith('33:33:') && frame.destination !== macFromBytes(on.mac))
    return 'ethernetDestination'
  const address = addresses.get(message.target)
  if (address === undefined) return 'notAnnounced'
  if (!matches(address, on.name)) return 'notMatchInterface'
  // Duplicate address detection is answered to all nodes (RFC 4862 section 5.4.3).
  if (source === UNSPECIFIED) return isProbe(packet) ? gratuitousNdp(message.target, on) : 'invalidProbe'
  const toGroup = destination >> 120n === 0xffn
  if (toGroup && message.linkLayer === undefined) return 'noSourceLinkLayer'
  const flags = { solicited: true, override: true } // without override a cached MAC stays: RFC 4861 section 7.2.5
  return advertisement(message.target, flags, source, message.linkLayer ?? frame.source, on)
}

/** An unsolicited advertisement to all nodes. */
export function gratuitousNdp(target: bigint, on: InterfaceIdentity): Uint8Array {
  return advertisement(target, { solicited: false, override: true }, ALL_NODES, groupMac(ALL_NODES), on)
}

/** A solicitation to the host at `to`, or to the target's solicited-node group (RFC 4861 sections 7.2.2 and 7.3.3). */
export function requestNdp(target: bigint, on: InterfaceIdentity, to?: Mac): Uint8Array {
  const mac = macFromBytes(on.mac)
  const destination = to === undefined ? solicitedNode(target) : target
  const message = { kind: 'solicitation', target, linkLayer: mac } as const
  const payload = encodePacket({ source: on.linkLocal!, destination, message })
  return encodeFrame({ destination: to ?? groupMac(destination), source: mac, etherType: ETHERTYPE_IPV6, payload })
}

/** The solicitation of duplicate address detection, which changes no host's cache (RFC 4862 section 5.4.2). */
export function ndpProbe(target: bigint, source: Mac): Uint8Array {
  const destination = solicitedNode(target)
  const payload = encodePacket({ source: UNSPECIFIED, destination, message: { kind: 'solicitation', target } })
  return encodeFrame({ destination: groupMac(destination), source, etherType: ETHERTYPE_IPV6, payload })
}

function advertisement(
  target: bigint,
  flags: { solicited: boolean; override: boolean },
  to: bigint,
  toMac: Mac,
  on: InterfaceIdentity,
): Uint8Array {
  const mac = macFromBytes(on.mac)
  const message = { kind: 'advertisement', target, router: false, ...flags, linkLayer: mac } as const
  const payload = encodePacket({ source: on.linkLocal!, destination: to, message })
  return encodeFrame({ destination: toMac, source: mac, etherType: ETHERTYPE_IPV6, payload })
}

/** The announced address that the sender advertises, or checks before it configures it. */
export function claimedAddressNdp(bytes: Uint8Array, addresses: AnnouncedIpv6Addresses): bigint | undefined {
  const packet = readFrame(bytes)?.packet
  if (packet === undefined || !(packet.message.kind === 'advertisement' || isProbe(packet))) return undefined
  const { target } = packet.message
  return addresses.has(target) ? target : undefined
}

/** A solicitation of duplicate address detection (RFC 4862 section 5.4.3), valid by RFC 4861 section 7.1.1. */
function isProbe({ source, destination, message }: NdpPacket): boolean {
  const { kind, target, linkLayer } = message
  if (kind !== 'solicitation' || source !== UNSPECIFIED) return false
  return destination === solicitedNode(target) && linkLayer === undefined
}

/** From the link-layer option if there is one, else the frame's source. */
export function senderMac({ frame, packet }: Received): Mac {
  return packet.message.linkLayer ?? frame.source
}
