/** How far a change has come. The JSON output has the same field names. */
import { formatAddress } from '../../core/ip/index.ts'
import { counted, shortList } from '../../core/text/words.ts'
import type { Situation } from './situation.ts'

/** A Service that gets another layer 2 owner. */
export interface Move {
  readonly service: string
  readonly addresses: readonly string[]
  /** The nodes that announced it before the change. */
  readonly from: readonly string[]
  readonly to: string
}

/** A Service that a drained node goes on announcing by layer 2. */
export interface Stay {
  readonly service: string
  readonly addresses: readonly string[]
  readonly why: string
}

/** A BGP route that gets or loses the community GRACEFUL_SHUTDOWN. */
export interface RouteChange {
  readonly prefix: string
  readonly gracefulShutdown: boolean
  /** No other node sends a preferred route, so routers go on using this one. */
  readonly staysInUse: boolean
}

/** A Service whose ready Pods are all on one node. */
export interface OnOneNode {
  readonly service: string
  readonly node: string
  readonly pods: number
}

/** Clients' TCP connections that pass through a node. */
export interface OpenConnections {
  readonly address: string
  readonly services: readonly string[]
  readonly count: number
}

export interface Outcome {
  /** `blocked`: waiting would not help. `unknown`: it cannot be found out whether it is done. */
  readonly kind: 'done' | 'waiting' | 'blocked' | 'unknown'
  /** With `waiting`: what for. */
  readonly message: string
}

export interface Progress {
  readonly moves: readonly Move[]
  readonly stays: readonly Stay[]
  readonly routes: readonly RouteChange[]
  /** Once a node is drained, if connections are kept and could be counted. */
  readonly connections?: readonly OpenConnections[]
  /** Once a node is undrained. Kubernetes does not move back the Pods that `kubectl drain` has moved. */
  readonly onOneNode?: readonly OnOneNode[]
  readonly outcome: Outcome
}

export function nothingMoves(outcome: Outcome): Progress {
  return { moves: [], stays: [], routes: [], outcome }
}

/** The Services, among `keys`, that had another announcer than the owner that they should have now. */
export function movesOf(keys: readonly string[], before: Situation, now: Situation): Move[] {
  return keys.flatMap(service => {
    const from = before.announcersOf(service)
    const to = now.ownerOf(service)
    if (to === undefined || from.join() === to) return []
    return { service, addresses: addressesOf(service, now), from, to }
  })
}

export function addressesOf(key: string, { services }: Situation): string[] {
  return services.get(key)?.addresses.map(formatAddress) ?? []
}

/** Undefined if each of the Services is announced by its owner and by no other node. */
export function pendingMoves(keys: readonly string[], now: Situation): Outcome | undefined {
  const pending = keys.filter(key => now.announcersOf(key).join() !== (now.ownerOf(key) ?? ''))
  if (pending.length === 0) return undefined
  const placeOf = (key: string) => `${key} (on ${now.announcersOf(key).join(' and ') || 'no node'})`
  const listOf = (some: readonly string[]) => shortList(some.map(placeOf))
  const retained = pending.filter(key => now.ownerWithSilentAgent(key) !== undefined)
  if (retained.length === 0)
    return { kind: 'waiting', message: `${counted(pending.length, 'Service')} to move: ${listOf(pending)}` }
  const nodes = shortList([...new Set(retained.flatMap(key => now.ownerOf(key) ?? []))])
  const why = `a move would reset the connections of ${listOf(retained)}`
  return { kind: 'waiting', message: `the node agent on ${nodes} to answer, because ${why}` }
}
