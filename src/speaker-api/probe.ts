/** The answers at /debug/v1/probe. */

import * as z from 'zod/mini'
import type { ReservedAs } from '../core/ip/index.ts'
import type { Rejection } from '../ports/index.ts'
import { count, fields, flag, renamed, type TypeOf, text, texts, word } from './fields.ts'
import { addressPing, series } from './trace.ts'

/** Who answered for an address on one interface. */
const neighborAnswer = fields({
  ip: text,
  interface: text,
  /** Whether the address lies in a subnet of the interface. */
  onLink: flag,
  /** The subnet of the interface, if the address is outside it. */
  subnet: z.optional(text),
  /** If it is the last or the first address of that subnet, to which hosts open no connections. */
  reserved: z.optional(word<ReservedAs>()),
  /** Every other host that answered, with its node if the MAC is that of a speaker. */
  answers: z.array(fields({ mac: text, node: z.optional(text) })),
})
export type NeighborAnswer = TypeOf<typeof neighborAnswer>

/** A connection that was tried from the node. */
const connection = fields({
  address: text,
  port: count,
  to: word<'endpoint' | 'clusterIP' | 'address'>(),
  /** Absent: TCP. An endpoint counts as open to UDP unless its host says that nobody listens. */
  protocol: z.optional(word<'UDP'>()),
  /** The node of the endpoint. */
  on: z.optional(text),
  isOpen: flag,
  /** Whether an endpoint of UDP port 53 has replied to a DNS query. */
  answersDns: z.optional(flag),
  /** If there was a connection to an endpoint: the node's route to it. */
  interface: z.optional(text),
  gateway: z.optional(text),
  /** Why there was no connection. */
  why: z.optional(text),
  isRefused: z.optional(flag),
  /** A firewall has answered with "administratively prohibited". Only IPv6 tells that from a missing host. */
  isProhibited: z.optional(flag),
  /** The endpoint neither sends anything nor closes a connection that the node has closed. */
  isIgnored: z.optional(flag),
  /** The node's routing table leads nowhere for the address, so no packet was sent. */
  hasNoRoute: z.optional(flag),
  /** If there was no connection to an endpoint: whether it answers a ping. */
  answersPing: z.optional(flag),
  /** The default gateway, if there was no connection and the node has no better route to the endpoint. */
  defaultGateway: z.optional(text),
  /** The interface of the route to an endpoint that gave no answer. */
  leavesBy: z.optional(text),
  /** Packets of this length to the endpoint, or the answers to them, are lost, and short ones are not. */
  loses: z.optional(count),
  /** With `loses`: the longest usual MTU that passes. */
  passes: z.optional(count),
})
export type Connection = TypeOf<typeof connection>

/** What became of a client's first packet, which another node should forward to the endpoints. */
const clientAttempt = fields({
  /** The address for whose MAC the node asked: the Service's own by layer 2; by BGP a node's or a router's. */
  via: text,
  address: text,
  port: count,
  /** `returned`: a router has sent the packet back, because the querying node is a next hop for the address. */
  answer: word<'accepted' | 'refused' | 'returned' | 'none'>(),
  /** Packets of this length are lost, and short ones are not. */
  loses: z.optional(count),
  /** With `loses`: the longest usual MTU that passes. */
  passes: z.optional(count),
})
export type ClientAttempt = TypeOf<typeof clientAttempt>

/** An interface by which clients reach the node. */
const facingInterface = fields({
  name: text,
  mac: z.optional(text),
  carrier: flag,
  /** A bridge on which netfilter translates addresses before the frame is bridged (`bridge-nf-call-iptables`). */
  isFilteredBridge: z.optional(flag),
  /** The Service has an IPv6 address, and the interface no link-local one, which NDP needs. */
  lacksLinkLocal: z.optional(flag),
  /** ARP and NDP are turned off. */
  noArp: z.optional(flag),
  mtu: z.optional(count),
  /** The larger of `all` and of the interface's own: 1 strict, 2 loose. */
  rpFilter: count,
  /** Without an IPv4 address on the interface, the loose filter is as strict as the strict one. */
  lacksIpv4: z.optional(flag),
  isForwarding: flag,
  /** Some Wi-Fi drivers drop broadcasts. */
  dropsBroadcasts: flag,
  /** `excludel2.yaml` keeps the speaker from answering there. */
  isExcluded: z.optional(flag),
})
export type FacingInterface = TypeOf<typeof facingInterface>

/** Whether packets of a client that come in by the interface are accepted. */
const clientPath = fields({
  client: text,
  interface: text,
  isAccepted: flag,
  /** The interface by which replies would leave. Absent if there is no route. */
  back: z.optional(text),
  /** The route or rule that drops the replies, as `blackhole route 192.0.2.0/24`. */
  rejectedBy: z.optional(text),
})
export type ClientPath = TypeOf<typeof clientPath>

/** How the node reaches a host outside the cluster. */
export const reach = fields({
  /** The client that the user has named, a BGP router, or an example of what is behind the default route. */
  to: word<'client' | 'router' | 'default'>(),
  address: text,
  interface: text,
  /** Absent if the address is on the link. */
  gateway: z.optional(text),
  /** For a client whose route has another gateway. */
  defaultGateway: z.optional(text),
  /** The gateway, or else the host itself, answers neither a ping nor ARP or NDP. */
  isNextHopMissing: z.optional(flag),
  answersPing: z.optional(flag),
  /** The ICMP error that has come instead of an answer. */
  error: z.optional(fields({ from: text, kind: word<Rejection>() })),
  gatewayAnswersPing: z.optional(flag),
  /** If no ping returns: the hosts that answer ARP or NDP for the next hop. */
  nextHopMacs: z.optional(texts),
  /** Pings of this length are lost, and short ones are not. With `default` they went to the gateway. */
  loses: z.optional(count),
  /** With `loses`: the longest usual MTU that passes. */
  passes: z.optional(count),
})
export type Reach = TypeOf<typeof reach>

/** The answer without a query: what the kernel does with packets of clients. */
export const nodeFacts = fields({
  node: text,
  interfaces: z.array(renamed('dropsBroadcasts', 'isDeaf', facingInterface)),
  clients: z.array(clientPath),
  /** `metallb return-path` has its rules on the node, so replies do not follow `back`. */
  hasReturnPath: z.optional(flag),
})
export type NodeFacts = TypeOf<typeof nodeFacts>

/** The answer to `?ip=ADDRESS`. */
export const addressProbe = fields({
  node: text,
  neighbors: z.array(neighborAnswer),
  /** By address that the node announces by layer 2: how many requests have arrived since. */
  requests: z.record(text, count),
})
export type AddressProbe = TypeOf<typeof addressProbe>

/** The answer to `?service=NAMESPACE/NAME`. */
export const probeAnswer = fields({
  ...addressProbe.shape,
  ...nodeFacts.shape,
  connections: z.array(connection),
  reach: z.optional(z.array(reach)),
  /**
   * Endpoints that the speaker may not connect to. If there are any, it has not tried the Service's addresses either.
   */
  untested: z.optional(texts),
  /** An address of the Service is on this interface, or the interface (or `all`) has proxy_arp or proxy_ndp. */
  kernelAnswers: z.optional(z.array(fields({ ip: text, interface: text, isProxy: z.optional(flag) }))),
  /** Why kube-proxy does not say that it is healthy. `isAbsent`: nobody listens on its health port. */
  proxyProblem: z.optional(fields({ why: text, isAbsent: flag })),
  /** The Service has an IPv6 address, and `disable_ipv6` is set on this interface of the IPv4 default route. */
  withoutIpv6: z.optional(text),
  /** The Service's `healthCheckNodePort` counts no endpoint on the node. */
  proxyKnowsNoEndpoint: z.optional(flag),
  /** The interfaces with an address that are tunnels. */
  tunnels: z.optional(texts),
  /** Connections that the kernel tracks, and how many it can. New ones are dropped if the table is full. */
  tracked: z.optional(fields({ count, most: count })),
})
export type ProbeAnswer = TypeOf<typeof probeAnswer>

/** The answer to `?service=NAMESPACE/NAME&via=ADDRESS`. */
export const clientAnswer = fields({
  node: text,
  attempts: z.array(clientAttempt),
  /** With `&id=` of a trace. */
  series: z.optional(z.array(series)),
  pings: z.optional(z.array(addressPing)),
  /** The addresses in `via` that are on a link of the node, and do not answer ARP or NDP. */
  unresolved: z.optional(texts),
})
export type ClientAnswer = TypeOf<typeof clientAnswer>
