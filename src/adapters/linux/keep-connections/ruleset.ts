/**
 * The nftables rules that pass a packet on to another node if this node does not know its connection. Service addresses
 * and next hops change often, so the rules look them up in sets and maps, and need not be rewritten.
 */
import { addressBytes, type Family, parseAddress } from '../../../core/ip/index.ts'
import { type PassingEvent, PROBE_SOURCES } from '../../../ports/index.ts'
import {
  ECHO_ADDRESS_OFFSET,
  EVIDENCE_MS,
  foreignProbeLength,
  headerOf,
  MAGIC,
  MAX_HOPS,
  type MessageType,
} from '../../../protocols/holders/index.ts'
import {
  accept,
  addressField,
  type Direction,
  destinationIn,
  drop,
  goto,
  iif,
  LOOPBACK,
  type Statement,
} from '../nftables/expressions.ts'
import { byName } from '../nftables/interfaces.ts'
import { isLeased, leaseSet, renewLease } from '../nftables/lease.ts'
import * as nft from '../nftables/packets.ts'
import { type Chain, concatenation, HOOKS, type NftSet, TYPES } from '../nftables/table.ts'

/**
 * Packets are passed on only while the node agent renews this lease. Without the agent, nothing would remove a next hop
 * that dies, and its clients would hang. The lease is long enough for the pull of a new image, and for kubelet's
 * back-off of 10, 20 and 40 s. It is renewed every 10 s, so at least 60 s are left.
 */
const LEASE_MS = 70_000
const MAX_HELD = 65_536
/** While packets are passed on, the rules say so once in this time. */
const PASSING_MS = 1000

/**
 * The TTL marks a passed packet and counts its hops: the first node sets it to 192. Hosts begin with 64, 128 or 255, so
 * no client's packet arrives with a TTL from 129 to 191. After `MAX_HOPS` a packet is not passed any further.
 */
const START_TTL = 192
const MIN_PASSED_TTL = 129
/** A packet that conntrack finds outside the window counts its hops from here, where those of the others end. */
const OUT_OF_WINDOW_TTL = START_TTL - MAX_HOPS
/** By default, conntrack keeps the entry of a closed connection for this time, and that of an open one for longer. */
const TIME_WAIT_MS = 120_000
/** A message that arrives with this TTL has crossed no router (RFC 5082). */
export const ON_LINK_TTL = 255

/** After conntrack (-200), and before the return path (-140) and kube-proxy's DNAT (-100). */
const PREROUTING = { type: 'filter', number: HOOKS.prerouting, priority: -150 } as const
/** Before conntrack, and before firewalls that check TCP flags in the table `raw` (-300). */
const EARLY_PREROUTING = { ...PREROUTING, priority: -350 } as const
/** After the node's firewall (0). */
const OUTPUT = { type: 'filter', number: HOOKS.output, priority: 150 } as const
const EARLY_OUTPUT = { ...OUTPUT, priority: -350 } as const
/** A set to which the rules add interfaces. */
const SEEN_LINKS = { key: TYPES.interface, dynamicSize: 4096 } as const
/** The sets for the results of `outputTestChains`. Their elements expire before the next test begins. */
const OUTPUT_TESTS = { ...SEEN_LINKS, timeoutMs: 3000 } as const

const TCP = { fin: 0x01, syn: 0x02, rst: 0x04, ack: 0x10 } as const
/** The flags that conntrack goes by. */
const CONTROL_FLAGS = TCP.fin | TCP.syn | TCP.rst | TCP.ack
const isPlainAck = nft.tcpFlags(CONTROL_FLAGS, '==', TCP.ack)
const TCP_FLAGS_OFFSET = 13
/**
 * Moves the bit of the ACK flag to the unused urgent pointer, or back, which leaves the checksum right. To update the
 * checksum instead, the rule would have to write the header's length with the flags, which newer kernels refuse.
 */
const flipAck = nft.flipBits(TCP_FLAGS_OFFSET, Uint8Array.of(TCP.ack, 0, 0, 0, 0, 0, TCP.ack))
/** RFC 1191 section 4, RFC 4443 section 3.2 */
const TOO_BIG = {
  ipv4: [nft.protocol('icmp'), nft.field(nft.transport(0, 2), '==', Uint8Array.of(3, 4))],
  ipv6: [nft.protocol('icmpv6'), nft.field(nft.transport(0, 1), '==', Uint8Array.of(2))],
}

const beginsWith = (bytes: Uint8Array): Statement => nft.field(nft.transport(nft.UDP_HEADER, bytes.length), '==', bytes)
const hasType = (type: MessageType): Statement => beginsWith(headerOf(type))

export const isPassed = (family: Family): Statement => nft.ttl(family, MIN_PASSED_TTL, START_TTL - 1)
const isPassedOutOfWindow = (family: Family): Statement => nft.ttl(family, MIN_PASSED_TTL, OUT_OF_WINDOW_TTL - 1)

export function setsOf(family: Family): NftSet[] {
  const address = TYPES[family]
  const key = concatenation(TYPES.interface, address)
  return [
    { name: 'addresses', key: address },
    { name: 'links', key: TYPES.interface },
    { name: byName('held'), key, dynamicSize: MAX_HELD },
    // The keys of first_hop, because Linux before 6.5 cannot use a map as a set.
    { name: 'moved', key },
    { name: byName('first_hop'), key, value: address },
    { name: byName('next_hop'), key, value: address },
    { name: 'with_clients', ...SEEN_LINKS, timeoutMs: EVIDENCE_MS },
    { name: 'passing', ...SEEN_LINKS, timeoutMs: PASSING_MS },
    { name: 'output_tested', ...OUTPUT_TESTS },
    { name: 'output_open', ...OUTPUT_TESTS },
    leaseSet(LEASE_MS),
  ]
}

export interface ChainOptions {
  readonly port: number
  readonly resetsUnknown: boolean
  /** The rules log a packet for each event, to the group with the number of the port. That needs the module nft_log. */
  readonly logsEvents: boolean
}

export function chainsOf(family: Family, options: ChainOptions): Chain[] {
  const { port } = options
  const toPort = nft.toPort('udp', port)
  const isProbe = [hasType('echo'), nft.ttl(family, ON_LINK_TTL, ON_LINK_TTL)]
  const probeSource = addressBytes(parseAddress(PROBE_SOURCES[family])!)
  const udpLength = Uint8Array.of(0, nft.UDP_HEADER + foreignProbeLength(family))
  const isForeignProbe = [toPort, ...isProbe, nft.field(nft.transport(4, 2), '==', udpLength)]
  const isForService = [destinationIn(family, 'addresses'), nft.isIn(nft.KEYS.interface, 'links')]
  const restoreAck = [isPassedOutOfWindow(family), ...isForService, nft.tcpFlags(CONTROL_FLAGS, '==', 0), flipAck]
  const prerouting = [
    [toPort, beginsWith(Uint8Array.from(MAGIC)), goto('message')],
    [...isForService, goto('service')],
  ]
  return [
    { name: 'before_conntrack', hook: EARLY_PREROUTING, rules: [restoreAck] },
    { name: 'prerouting', hook: PREROUTING, rules: prerouting },
    { name: 'output', hook: OUTPUT, rules: [[...isForeignProbe, nft.setAddress(family, 'saddr', probeSource)]] },
    { name: 'message', rules: messageRules(family, isProbe) },
    ...passingChains(family, options),
    ...outputTestChains(family, port, probeSource),
  ]
}

/**
 * Tests whether the node's firewall lets passed packets out. They leave as untracked copies, which a firewall drops if
 * it admits only new and established connections. These chains turn a SYN from the node agent into such a copy, record
 * its interface before and after the firewall, and then drop it.
 */
function outputTestChains(family: Family, port: number, foreign: Uint8Array): Chain[] {
  const isTest = [nft.toPort('tcp', port), nft.fromPort(port)]
  const isCopy = [...isTest, nft.field(addressField(family, 'daddr'), '==', foreign)]
  const copy = [
    ...isTest,
    // The next hop is kept in the source field until the copy is routed, because the destination is overwritten.
    nft.setAddress(family, 'saddr', addressField(family, 'daddr')),
    nft.setAddress(family, 'daddr', foreign),
    nft.duplicateToSource(family),
    drop,
  ]
  const recordIn = (set: string) => nft.store('update', set, nft.KEYS.outputInterface)
  const begin = [...isCopy, nft.setAddress(family, 'saddr', foreign), recordIn('output_tested'), accept]
  return [
    { name: 'before_firewall', hook: EARLY_OUTPUT, rules: [begin, copy] },
    { name: 'after_firewall', hook: OUTPUT, rules: [[...isCopy, recordIn('output_open'), drop]] },
  ]
}

function messageRules(family: Family, isProbe: readonly Statement[]): Chain['rules'] {
  const isFromLink = [nft.ttl(family, ON_LINK_TTL, ON_LINK_TTL), nft.isIn(nft.KEYS.interface, 'links')]
  const echo = (way: Direction) => [
    ...isProbe,
    nft.isIn(nft.KEYS.interface, 'links'),
    nft.turnAround(family, way, nft.UDP_HEADER + ECHO_ADDRESS_OFFSET),
    nft.duplicate(family),
    drop,
  ]
  return [
    [iif('==', LOOPBACK), hasType('renewal'), renewLease, drop],
    [iif('==', LOOPBACK), hasType('query'), isLeased, nft.toSourcePort, accept],
    // The kernel sends a probe back itself, so probes are answered also while the node agent restarts.
    echo('original'),
    // Conntrack takes a probe for a reply if this node has probed its sender first.
    echo('reply'),
    [hasType('echo'), nft.ttl(family, ON_LINK_TTL - 1, ON_LINK_TTL - 1), accept],
    [hasType('claim'), ...isFromLink, accept],
    [hasType('request'), ...isFromLink, accept],
    [drop],
  ]
}

function passingChains(family: Family, { port, resetsUnknown, logsEvents }: ChainOptions): Chain[] {
  const key = nft.KEYS.interfaceAndDestination(family)
  const passTo = (map: string) => [nft.duplicate(family, byName(map)), nft.counter, drop]
  const report = (event: PassingEvent) => (logsEvents ? [nft.log(port, event)] : [])
  const isTranslated = [nft.state('established'), nft.protocol('tcp'), nft.translated]
  const notePassing = [
    nft.isIn(key, 'moved'),
    nft.isNotIn(nft.KEYS.interface, 'passing'),
    nft.store('add', 'passing', nft.KEYS.interface),
    ...report('passed'),
  ]
  const service = [
    // Only an open connection takes a packet that was outside the window of another node. Conntrack may also let it
    // through to the Pod of a closed one, which would answer with a reset.
    [isPassedOutOfWindow(family), isPlainAck, nft.state('new'), goto('out_of_window')],
    [isPassedOutOfWindow(family), isPlainAck, nft.expiresWithin(TIME_WAIT_MS), goto('out_of_window')],
    [...isTranslated, nft.isIn(key, byName('held')), accept],
    // Records the node's first connection to the address. The node agent tells the other nodes.
    [...isTranslated, nft.store('add', byName('held'), key), ...report('held'), accept],
    [nft.state('new'), nft.store('update', 'with_clients', nft.KEYS.interface)],
    // Conntrack calls an ACK of an unknown connection `new`, and one outside the window of a known one `invalid`.
    [nft.state('new'), nft.tcpFlags(TCP.syn | TCP.ack, '==', TCP.ack), goto('unknown')],
    [nft.state('invalid'), isPlainAck, goto('out_of_window')],
    [nft.state('invalid'), nft.tcpFlags(TCP.fin | TCP.rst, '!=', 0), goto('unknown')],
    [nft.state('invalid'), ...TOO_BIG[family], goto('unknown')],
    // An invalid packet gets no DNAT, so it would be routed back to the node that has passed it on.
    [nft.state('invalid'), isPassed(family), drop],
  ]
  const unknown = [
    notePassing,
    [isPassed(family), goto('passed')],
    [isLeased, nft.isIn(key, 'moved'), nft.setTtl(family, START_TTL), ...passTo('first_hop')],
  ]
  const passed = [
    [isLeased, nft.ttl(family, START_TTL - MAX_HOPS + 1, START_TTL), ...passTo('next_hop')],
    ...(resetsUnknown ? [[nft.state('new'), nft.counter, nft.reset]] : []),
    [drop],
  ]
  // An ACK is outside the window if the client has reused the ports of a closed connection for one through another
  // node. But it may also be a stray packet of a living connection, so no node may answer it with a reset. It travels
  // without its ACK flag, and the node that receives it restores the flag.
  const markOutOfWindow = [nft.setTtl(family, OUT_OF_WINDOW_TTL), flipAck]
  const outOfWindow = [
    notePassing,
    [isLeased, nft.ttl(family, MIN_PASSED_TTL + 1, OUT_OF_WINDOW_TTL - 1), flipAck, ...passTo('next_hop')],
    // An earlier node has passed it on as unknown.
    [isLeased, nft.ttl(family, OUT_OF_WINDOW_TTL, START_TTL - 1), ...markOutOfWindow, ...passTo('next_hop')],
    [isPassed(family), drop],
    [isLeased, nft.isIn(key, 'moved'), ...markOutOfWindow, ...passTo('first_hop')],
  ]
  return [
    { name: 'service', rules: service },
    { name: 'out_of_window', rules: outOfWindow },
    { name: 'unknown', rules: unknown },
    { name: 'passed', rules: passed },
  ]
}
