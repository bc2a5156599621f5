/** The path from a client to a Pod and back, and the one form in which every test reports on it. */
import type { Rejection } from '../../../ports/index.ts'
import type { Counted, NextHop, Obstacle } from '../../../speaker-api/index.ts'

/** What a connection goes through, in order. A flow skips what it does not need, such as a second node. */
export const HOPS = [
  'client',
  'sent', // the request leaves the client
  'router', // the request is at the last router before the nodes
  'arpRequest', // the ARP or NDP request arrives on the announcing node
  'arpReply', // the reply leaves that node
  'link', // the sender has the MAC, and sends the request
  'node', // the request arrives on the announcing node
  'forwarded', // the request leaves with the address of an endpoint
  'podNode', // the request arrives on the node of the Pod
  'pod', // the request is passed to the Pod
  'podReply', // the reply leaves the Pod
  'podNodeReply', // the reply leaves the node of the Pod
  'nodeReply', // the reply arrives on the announcing node
  'replySent', // the reply leaves that node
  'clientReply', // the reply arrives at the sender
  'data', // the program reacts after the handshake
  'fullSize', // packets of the full MTU pass
] as const

export type Hop = (typeof HOPS)[number]

export const indexOf = (hop: Hop): number => HOPS.indexOf(hop)

/** If two tests show the same loss, the test that comes first in this list is reported. */
export const TESTS = [
  'arp', // nodes ask who has the address, or the next hop of its route
  'trace', // numbered packets, which every node looks for
  'router', // packets that nodes send to their BGP routers
  'local', // a node connects to its own endpoint
  'syn', // a node sends a SYN to the announcing node, and waits for the reply
  'remote', // a node connects to an endpoint elsewhere
  'proxy', // a node connects to the Service
  'reset', // a host outside resets a test connection
  'ping', // a node pings a host outside from its own address
  'roundTrip', // a node pings a host outside from the Service's address
  'capture', // speakers listen for a real client
  'connect', // metallbctl runs on the client, and connects
] as const

export type Test = (typeof TESTS)[number]

/** The `count` of a packet that was sent again before it was given up. One lost packet is no loss. */
export const REPEATED = 2

/** What became of some packets of a series. */
export interface Ending {
  readonly count: number
  /**
   * `passed`: the reply came back, or a datagram got to its endpoint. `network`, `node`, `pod`: the place of the loss.
   * `diverted`: the packet was sent to a host that is no endpoint. `unknown`: it went where no trace can follow.
   */
  readonly end: 'passed' | 'unknown' | 'network' | 'node' | 'pod' | 'untranslated' | 'diverted' | 'unmasqueraded'
  /** With `unknown`: the last hop at which the packet was seen. */
  readonly reached?: Hop
  /** The last node that saw the packet, and the interface by which the packet came or left. */
  readonly node?: string
  readonly interface?: string
  /** The node that should have seen the packet next. */
  readonly next?: string
  readonly isAnswer?: true
  /** The source of the request when it was seen last, and its destination after translation. */
  readonly source?: string
  readonly to?: { readonly address: string; readonly port?: number }
  /** The interface by which the request came to `node`. */
  readonly arrivedOn?: string
  readonly nextHop?: NextHop
  /** The MAC of the next hop does not belong to the node that has the next hop's address. */
  readonly hasWrongMac?: true
  readonly obstacle?: Obstacle
  /** The packet was not seen to leave untranslated: the node only asks who has the Service's address. */
  readonly isInferred?: true
  /** `interface` is a bridge or bond, and the packet left by none of its ports. */
  readonly isHeld?: boolean
  /** The node's drop counters that grew during the test. */
  readonly counted?: readonly Counted[]
  readonly rejection?: Rejection
  /** The node at which the client's own reset arrived, and whether it went on to the endpoint. */
  readonly abort?: { readonly node: string; readonly isForwarded: boolean }
}

/** The result of one test flow: the last hop that it reached, and the first hop at which it was missed. */
export interface Observation extends Partial<Ending> {
  readonly test: Test
  /** The host whose address is the source of the flow. */
  readonly sender: 'client' | 'gateway' | 'node'
  /** The announcing node injected the flow into its own kernel. Such a flow from a node's address is the control. */
  readonly isSpoofed?: boolean
  /** The name of the sending node, or the address of a host outside. */
  readonly from: string
  /** The announcing node. Like the following fields and `to`, it is absent if it is not known. */
  readonly through?: string
  /** The address whose MAC the sender needs. */
  readonly via?: string
  readonly address?: string
  readonly port?: number
  readonly protocol?: string
  /** The index of the packet series. A sender sends one series to each MAC that has answered its ARP request. */
  readonly series?: number

  readonly start: Hop
  readonly reached: Hop
  /** The first hop at which the flow was not seen. Absent if the flow got as far as its test can see. */
  readonly missed?: Hop
  readonly count: number
  /** Why a loss of this flow proves nothing: clients may be treated differently, or they do not need that path. */
  readonly doubt?: 'notRepresentative' | 'notNeeded'

  /** The error of a connection. */
  readonly why?: string
  /** With `fullSize`: the packet length that is lost, and the greatest length that passes. */
  readonly loses?: number
  readonly passes?: number
}

/** Flows that are lost in the same way. The inherited fields describe the gravest and most frequent flow. */
export interface Loss extends Observation {
  readonly missed: Hop
  readonly all: readonly Observation[]
  /** The nodes that saw the packets last. */
  readonly nodes: readonly string[]
  readonly lost: number
  /** How many packets took the same path and were not lost. */
  readonly passed: number
  /** What the loss means for clients. */
  readonly status: 'fail' | 'unknown' | 'warn' | 'pass'
}

/** The hops that packets may fail to reach. */
export interface Span {
  readonly first: Hop
  readonly last: Hop
  /** The finding concerns only packets of hosts outside the cluster. */
  readonly isExternal?: boolean
  /** Packets were seen to end at these hops. Otherwise the finding is a setting or state that would end them. */
  readonly isLoss?: true
}

export function spanOf({ reached, missed, sender }: Loss): Span {
  return { first: HOPS[indexOf(reached) + 1]!, last: missed, isExternal: sender !== 'node', isLoss: true }
}

/** Whether the flow may have been lost just before the hop. */
export function mayEndAt({ reached, missed }: Observation, hop: Hop): boolean {
  return missed !== undefined && indexOf(reached) < indexOf(hop) && indexOf(hop) <= indexOf(missed)
}

export function crosses({ start, reached }: Observation, from: Hop, to: Hop): boolean {
  return indexOf(start) <= indexOf(from) && indexOf(to) <= indexOf(reached)
}

export function countOf(all: readonly Observation[]): number {
  return all.reduce((sum, { count }) => sum + count, 0)
}
