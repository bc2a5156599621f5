/** Turns the result of each election into events for the Service's clients. */
import {
  type Admitted,
  type ClusterState,
  PreviousOwnerPlanner,
  successorOf,
  whyNotForwarding,
} from '../../../../core/announcement/index.ts'
import { memoized } from '../../../../core/collections/memoized.ts'
import { formatAddress, type Mac } from '../../../../core/ip/index.ts'
import type { Reason } from '../../../../core/reasons/reason.ts'
import type { Clock } from '../../../../ports/index.ts'
import type { VerdictSource } from '../../../shared/node-verdict/index.ts'
import { DURATIONS } from './durations.ts'
import { RecentDeaths } from './recent-deaths.ts'
import { type AbsentOwners, type Event, type Facts, isStaying } from './state.ts'
import { isBecauseOf, previousOwnersOf } from './step.ts'
import type { ClientTracker } from './tracker.ts'
import { WatchedNodes } from './watched-nodes.ts'

export interface ElectionEventsOptions {
  readonly node: string
  readonly clients: ClientTracker
  readonly verdicts: VerdictSource
  /** The MACs that replies may name for a node whose speaker is absent. */
  readonly macsOf: (node: string) => readonly Mac[]
  /** `--quiet-takeover`. */
  readonly quietMs: number
  readonly clock: Clock
}

interface Loss {
  /** Another node is elected. */
  readonly hasOwner: boolean
  /** This node has announced the Service until now. */
  readonly wasAnnounced: boolean
}

/** Sends an event to the clients of one Service. */
type Send = (event: Event) => void

export class ElectionEvents {
  readonly #options: ElectionEventsOptions
  readonly #deaths = new RecentDeaths()
  readonly #watched: WatchedNodes
  #planner: PreviousOwnerPlanner | undefined

  constructor(options: ElectionEventsOptions) {
    this.#options = options
    this.#watched = new WatchedNodes(options.verdicts)
    this.#watched.listeners.add(() => options.clients.passRequests.notify())
  }

  /** Call it before each series of elections. */
  follow(state: ClusterState): void {
    this.#deaths.follow(state, this.#options.clock.monotonic())
    this.#planner = undefined
  }

  won(admitted: Admitted, state: ClusterState, isJoining: boolean): void {
    const send = this.#senderFor(admitted, { answers: false })
    this.#review(admitted, state, send)
    send({ kind: 'won', absentOwners: this.#absentOwners(admitted, state), isJoining })
  }

  /** This node has won a Service that it announces already. */
  kept(admitted: Admitted, state: ClusterState): void {
    const { node, clients } = this.#options
    const send = this.#senderFor(admitted, { answers: true })
    this.#review(admitted, state, send)
    const { wokeMs } = clients
    if (wokeMs === undefined) return
    const successor = successorOf(node, admitted, state)
    if (successor !== undefined && clients.tookOverInHang(successor)) send({ kind: 'woke', successor, wokeMs })
  }

  lost(admitted: Admitted, state: ClusterState, { hasOwner, wasAnnounced }: Loss): void {
    const { node } = this.#options
    const send = this.#senderFor(admitted, { answers: false })
    this.#review(admitted, state, send)
    send({ kind: 'lost', hasOwner, absentSpeakers: replacedSpeakers(state) })
    const successor = wasAnnounced && !state.nodes.has(node) ? successorOf(node, admitted, state) : undefined
    if (successor !== undefined) send({ kind: 'node deleted', successor, addresses: addressesOf(admitted) })
  }

  /** Probes the nodes without a speaker that have clients of these Services, and no others. */
  watchOwnersOf(services: readonly string[]): void {
    const all = services.map(service => this.#options.clients.of(service))
    this.#watched.set(new Set(all.filter(clients => isBecauseOf('absent speaker', clients)).flatMap(previousOwnersOf)))
  }

  #senderFor({ service }: Admitted, { answers }: Pick<Facts, 'answers'>): Send {
    return event => this.#options.clients.sendInPass(service.key, event, answers)
  }

  /** Finds out whether the nodes that have the clients are still fit for them. */
  #review(admitted: Admitted, state: ClusterState, send: Send): void {
    const { node: self, clients } = this.#options
    const staying = clients.of(admitted.service.key)
    if (!isStaying(staying)) return
    if (staying.why !== 'absent speaker') {
      const successor = successorOf(self, admitted, state)
      send({ kind: 'successor elected', successor, addresses: addressesOf(admitted) })
      return
    }
    const stopped = this.#stoppedBefore(admitted, state)
    for (const node of staying.with) {
      const reason = this.#watched.objectionTo(node) ?? (stopped.includes(node) ? undefined : whyNoOwner(node, state))
      if (reason !== undefined) send({ kind: 'owner failed', end: { ...reason, node } })
    }
  }

  #absentOwners(admitted: Admitted, state: ClusterState): AbsentOwners | undefined {
    const { clock, macsOf, quietMs } = this.#options
    const stops = this.#stoppedBefore(admitted, state).map(node => [node, state.absentSpeakers!.get(node)!] as const)
    // An address that comes long after a speaker's stop has another cause.
    const justStopped = stops.filter(([, stoppedMs]) => clock.monotonic() - stoppedMs < DURATIONS.handover)
    const elected = justStopped[0]?.[0]
    if (elected === undefined || this.#deaths.includeOwnerOf(admitted, state)) return undefined
    return {
      justStopped,
      // Clients may still use a node whose speaker stopped earlier.
      with: stops.sort(([, a], [, b]) => b - a).map(([node]) => node),
      untilMs: Math.min(...stops.map(([, stoppedMs]) => stoppedMs)) + quietMs,
      // Replies name the first of these nodes in the election. The later ones have only answered in its name.
      macs: macsOf(elected),
    }
  }

  #stoppedBefore(admitted: Admitted, state: ClusterState): string[] {
    this.#planner ??= new PreviousOwnerPlanner(state)
    return this.#planner.stoppedBefore(this.#options.node, admitted)
  }
}

/** The absent speakers whose addresses others have taken. That has not happened while the node may be pausing. */
const replacedSpeakers = memoized(
  ({ absentSpeakers = new Map(), silentNodes }: ClusterState): ClusterState['absentSpeakers'] =>
    new Map([...absentSpeakers].filter(([node]) => !silentNodes?.has(node))),
)

function addressesOf({ addresses }: Admitted): string {
  return addresses.map(formatAddress).join()
}

function whyNoOwner(node: string, { members, nodes, absentSpeakers }: ClusterState): Reason<string> {
  if (members?.has(node)) return { code: 'returned', message: 'its speaker is back' }
  const objection = whyNotForwarding(node, nodes.get(node))
  if (objection !== undefined) return objection
  if (!absentSpeakers?.has(node)) return { code: 'expired', message: '--quiet-takeover has passed, or the node died' }
  return { code: 'noCandidate', message: 'the node can no longer announce the service' }
}
