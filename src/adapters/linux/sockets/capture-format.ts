/**
 * Which packets a capture takes, as a program for the kernel, and how to read them. Packets begin at their ARP or IP
 * header. IPv4 options and IPv6 extension headers would move the ports, and such packets are not captured.
 */
import {
  type Address,
  addressBytes,
  addressFromBytes,
  type Family,
  type Mac,
  sameAddress,
} from '../../../core/ip/index.ts'
import type { CapturedPacket, CaptureFilter } from '../../../ports/index.ts'
import { ALL_NODES } from '../../../protocols/ndp/index.ts'
import type { Instruction } from './packet-socket.ts'

/** Enough for an ICMPv6 error with the headers that it quotes. */
export const CAPTURED_BYTES = 96

export const ETHERTYPE = { arp: 0x0806, ipv4: 0x0800, ipv6: 0x86dd } as const
export const PROTOCOL = { ICMP: 1, TCP: 6, UDP: 17, ICMPV6: 58 } as const
/** Offsets in the headers of RFC 791, RFC 8200 and RFC 826. */
export const IP = {
  ipv4: { protocol: 9, source: 12, destination: 16, payload: 20 },
  ipv6: { protocol: 6, source: 8, destination: 24, payload: 40 },
} as const
const ARP = { operation: 6, sender: 14, target: 24 } as const
const ARP_REQUEST = 1
const ARP_REPLY = 2
/** RFC 4861 sections 4.3 and 4.4. */
const NDP_TARGET = IP.ipv6.payload + 8
const SOLICITATION = 135
const ADVERTISEMENT = 136
/** RFC 9293 section 3.1. */
export const TCP_FLAGS = 13
export const SYN = 0x02
export const RST = 0x04
export const ACK = 0x10

/** What the kernel knows beside the bytes: SKF_AD_PROTOCOL and SKF_AD_PKTTYPE. */
export const AT_ETHERTYPE = 0xfffff000
const AT_PACKET_TYPE = 0xfffff004
/** For this host, broadcast, multicast. Frames for other hosts, which a bridge passes on, are left out. */
const ARRIVING = [0, 1, 2]
export const OUTGOING = 4

const LOAD = { 1: 0x30, 2: 0x28, 4: 0x20 } as const
const AND = 0x54
const JUMP_EQUAL = 0x15
const RETURN = 0x06

/** A field must have one of the values. */
export interface Condition {
  readonly at: number
  readonly bytes: 1 | 2 | 4
  readonly mask?: number
  readonly oneOf: readonly number[]
}

export function captureProgram(filter: CaptureFilter): Instruction[] {
  const rules = filter.addresses.flatMap(address => [
    ...neighborRules(address),
    ...transportRules(address, 'TCP', filter),
    ...transportRules(address, 'UDP', filter),
  ])
  return programOf(rules)
}

/** A packet passes if it meets all conditions of any rule. */
export function programOf(rules: readonly (readonly Condition[])[]): Instruction[] {
  return [...rules.flatMap(compile), [RETURN, 0, 0, 0]]
}

/** A condition that fails jumps over all that follows in its rule. */
function compile([first, ...others]: readonly Condition[]): Instruction[] {
  if (first === undefined) return [[RETURN, 0, 0, CAPTURED_BYTES]]
  const { at, bytes, mask, oneOf } = first
  const rest = compile(others)
  const comparisons = oneOf.map((value, index): Instruction => {
    const remaining = oneOf.length - 1 - index
    return [JUMP_EQUAL, remaining, remaining === 0 ? rest.length : 0, value]
  })
  const masking: Instruction[] = mask === undefined ? [] : [[AND, 0, 0, mask]]
  return [[LOAD[bytes], 0, 0, at], ...masking, ...comparisons, ...rest]
}

export function field(at: number, bytes: Condition['bytes'], ...oneOf: number[]): Condition {
  return { at, bytes, oneOf }
}

export function addressAt(at: number, address: Address): Condition[] {
  const bytes = addressBytes(address)
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return Array.from({ length: bytes.length / 4 }, (_, word) => field(at + 4 * word, 4, view.getUint32(4 * word)))
}

const ARRIVES = field(AT_PACKET_TYPE, 4, ...ARRIVING)
const LEAVES = field(AT_PACKET_TYPE, 4, OUTGOING)
export const PASSES = field(AT_PACKET_TYPE, 4, ...ARRIVING, OUTGOING)

function neighborRules(address: Address): Condition[][] {
  if (address.family === 'ipv4') {
    const isArp = field(AT_ETHERTYPE, 4, ETHERTYPE.arp)
    return [
      [isArp, ARRIVES, field(ARP.operation, 2, ARP_REQUEST), ...addressAt(ARP.target, address)],
      [isArp, PASSES, field(ARP.operation, 2, ARP_REPLY), ...addressAt(ARP.sender, address)],
    ]
  }
  const isIcmp = [field(AT_ETHERTYPE, 4, ETHERTYPE.ipv6), field(IP.ipv6.protocol, 1, PROTOCOL.ICMPV6)]
  return [
    [...isIcmp, ARRIVES, field(IP.ipv6.payload, 1, SOLICITATION), ...addressAt(NDP_TARGET, address)],
    [...isIcmp, PASSES, field(IP.ipv6.payload, 1, ADVERTISEMENT), ...addressAt(NDP_TARGET, address)],
  ]
}

/** A header of 20 bytes, and no later fragment. */
export const PLAIN_IPV4: readonly Condition[] = [field(0, 1, 0x45), { at: 6, bytes: 2, mask: 0x1fff, oneOf: [0] }]

function transportRules(address: Address, protocol: 'TCP' | 'UDP', filter: CaptureFilter): Condition[][] {
  const { family } = address
  const { client, ports } = filter
  if (ports[protocol].length === 0 || (client !== undefined && client.family !== family)) return []
  const ip = IP[family]
  const between = (own: number, remote: number, ownPort: number) => [
    field(AT_ETHERTYPE, 4, ETHERTYPE[family]),
    ...addressAt(own, address),
    ...(client === undefined ? [] : addressAt(remote, client)),
    ...(family === 'ipv4' ? PLAIN_IPV4 : []),
    field(ip.protocol, 1, PROTOCOL[protocol]),
    field(ownPort, 2, ...ports[protocol]),
  ]
  const flags = (mask: number, ...oneOf: number[]): Condition[] =>
    protocol === 'TCP' ? [{ at: ip.payload + TCP_FLAGS, bytes: 1, mask, oneOf }] : []
  return [
    [...between(ip.destination, ip.source, ip.payload + 2), ARRIVES, ...flags(SYN | ACK | RST, SYN)],
    [...between(ip.source, ip.destination, ip.payload), LEAVES, ...flags(SYN | RST, SYN, RST)],
  ]
}

/** From struct sockaddr_ll. */
export interface PacketOrigin {
  readonly etherType: number
  readonly isOutgoing: boolean
  readonly interfaceIndex: number
  readonly mac: Mac
}

/** For packets that the program has passed. Undefined for those in which a host only announces the address. */
export function readCaptured(packet: Uint8Array, origin: PacketOrigin): CapturedPacket | undefined {
  const { etherType, isOutgoing, interfaceIndex, mac } = origin
  const family: Family = etherType === ETHERTYPE.ipv6 ? 'ipv6' : 'ipv4'
  const addressIn = (at: number) => addressFromBytes(packet.subarray(at, at + (family === 'ipv4' ? 4 : 16)))!
  const isReply =
    etherType === ETHERTYPE.arp
      ? packet[ARP.operation + 1] === ARP_REPLY
      : packet[IP[family].protocol] === PROTOCOL.ICMPV6 && packet[IP.ipv6.payload] === ADVERTISEMENT
  const kind = !isReply ? 'neighborRequest' : isOutgoing ? 'neighborReply' : 'neighborFound'
  const ownAndRemote = <T>(source: T, destination: T) =>
    isOutgoing || isReply ? [source, destination] : [destination, source]
  const neighbor = (address: Address, remote: Address): CapturedPacket | undefined =>
    isAnnouncement(address, remote) ? undefined : { kind, address, remote, interfaceIndex, mac }
  const ip = IP[family]
  const [source, destination] = etherType === ETHERTYPE.arp ? [ARP.sender, ARP.target] : [ip.source, ip.destination]
  const [address, remote] = ownAndRemote(source, destination).map(addressIn) as [Address, Address]
  if (etherType === ETHERTYPE.arp) return neighbor(address, remote)
  if (packet[ip.protocol] === PROTOCOL.ICMPV6) return neighbor(addressIn(NDP_TARGET), remote)
  const portIn = (at: number) => (packet[at]! << 8) | packet[at + 1]!
  const [port, remotePort] = ownAndRemote(ip.payload, ip.payload + 2).map(portIn) as [number, number]
  const protocol = packet[ip.protocol] === PROTOCOL.TCP ? 'TCP' : 'UDP'
  const isReset = protocol === 'TCP' && (packet[ip.payload + TCP_FLAGS]! & RST) !== 0
  const outgoing = isReset ? 'reset' : 'answer'
  return { kind: isOutgoing ? outgoing : 'request', protocol, address, port, remote, remotePort, interfaceIndex }
}

/** Gratuitous ARP and probes (RFC 5227 section 2), and unsolicited advertisements (RFC 4861 section 7.2.6). */
function isAnnouncement(address: Address, remote: Address): boolean {
  return remote.value === 0n || remote.value === ALL_NODES || sameAddress(address, remote)
}
