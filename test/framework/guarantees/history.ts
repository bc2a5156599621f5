/** What was seen from outside during a run. The file has one JSON value a line: the header, then the events. */
import { readFileSync } from 'node:fs'
import type { Fault } from '../faults/kinds.ts'
import type { Options } from '../faults/scenario.ts'

export interface WatchedService {
  readonly name: string
  readonly protocol: 'layer2' | 'bgp'
  readonly policy: 'Cluster' | 'Local'
  readonly addresses: readonly string[]
  /** What a move takes from its clients, although connections are kept. Only in a simulation. */
  readonly loses?: 'affinity' | 'UDP flows'
  /** A Service with policy Local and other Pods on the same address. The history has only its endpoints. */
  readonly sharer?: { readonly name: string; readonly isOlder: boolean }
}

export interface Header {
  /** The arguments that repeat the run, with the seed. */
  readonly command: string
  readonly options: Options
  readonly services: readonly WatchedService[]
  /** The node of the API server, if it runs on one. */
  readonly apiNode?: string
  /** Only in a simulation, which watches some of its addresses. */
  readonly simulated?: { readonly addresses: number }
}

/** One of the paths among which router and kube-proxy spread new connections. */
export interface Path {
  /** The next hop of router or client. */
  readonly via: string
  /** The node of the Pod. Absent if kube-proxy has no rule or no endpoint on the next hop. */
  readonly pod?: string
  readonly works: boolean
}

/** States are recorded when they change. */
export type Observation =
  | { readonly kind: 'fault' | 'repair'; readonly fault: Fault }
  /** `replaced`: a rollout or an administrator ends the speaker's Pod. */
  | { readonly kind: 'speaker'; readonly node: string; readonly state: 'started' | 'replaced' | 'ended' }
  /** Only in a simulation: the node's speaker has closed its watches, and asks the API server for new ones. */
  | { readonly kind: 'watches-reopened'; readonly node: string }
  /** The nodes that reply to an ARP or NDP request, or the router's next hops. */
  | { readonly kind: 'announcers'; readonly address: string; readonly nodes: readonly string[] }
  | { readonly kind: 'gratuitous'; readonly address: string; readonly node: string }
  /** Whether new connections succeed. */
  | { readonly kind: 'connects'; readonly address: string; readonly succeeds: boolean }
  /** Only in a simulation. */
  | { readonly kind: 'paths'; readonly address: string; readonly paths: readonly Path[] }
  /** The end of a connection that the client kept open. A simulation names the node that did not know it, if any. */
  | { readonly kind: 'reset'; readonly address: string; readonly by?: string }
  | { readonly kind: 'assigned'; readonly service: string; readonly addresses: readonly string[] }
  | { readonly kind: 'deleted'; readonly service: string }
  /** The nodes that have a ready endpoint of each family. */
  | { readonly kind: 'endpoints'; readonly service: string; readonly nodes: readonly string[] }
  /** A thread of the node's speaker, or else the client, has waited for a processor, until now. */
  | { readonly kind: 'stall'; readonly node?: string; readonly ms: number; readonly delaysHeartbeats: boolean }
  /** Only in a simulation: an error that nothing has handled. */
  | { readonly kind: 'error'; readonly stack: string }
  | { readonly kind: 'status'; readonly isClean: boolean; readonly output: string }
  | { readonly kind: 'end' }

/** `at` is in milliseconds of Unix time, like the daemons' logs. */
export type Event = Observation & { readonly at: number }
export type Recorder = (observation: Observation & { readonly at?: number }) => void

export interface History extends Header {
  /** In the order of time. */
  readonly events: readonly Event[]
}

export function readHistory(file: string): History {
  const [header, ...events] = readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
  return { ...header, events: events.sort((a, b) => a.at - b.at) }
}

/** Returns a function that records an observation only if it differs from the last one with the same key. */
export function onlyChanges(record: Recorder): (key: string, observation: Observation, at?: number) => void {
  const last = new Map<string, string>()
  return (key, observation, at = Date.now()) => {
    const text = JSON.stringify(observation)
    if (last.get(key) !== text) record({ ...observation, at })
    last.set(key, text)
  }
}

export function hasHeartbeats({ options: { without, closedPorts } }: Header): boolean {
  return !without?.includes('heartbeats') && !closedPorts?.includes('heartbeats')
}
