import {
  type Admitted,
  type ClusterState,
  PreviousOwnerPlanner,
  whyNotForwarding,
} from '../../../../core/announcement/index.ts'
import type { Mac } from '../../../../core/ip/index.ts'
import type { Reason } from '../../../../core/reason.ts'
import { type Counter, LAYER2_METRICS, type Logger, type Metrics, type PreviousOwner } from '../../../../ports/index.ts'
import type { VerdictSource } from '../../../shared/node-verdict/index.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'
import { NodeDeletion, type NodeDeletionOptions } from './node-deletion.ts'
import { OtherOwners } from './other-owners.ts'
import { WatchedNodes } from './watched-nodes.ts'

export interface TakeoverOptions extends NodeDeletionOptions {
  readonly metrics: Metrics
  readonly log: Logger
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe' | 'send'>
  readonly verdicts: VerdictSource
  /** Whether a speaker that starts asks the interim owners to release its addresses. */
  readonly reclaims: boolean
  /** The MACs that replies may name for a node whose speaker is absent. */
  readonly macsOf: (node: string) => readonly Mac[]
}

/** A log line, without the number of Services. */
interface Note {
  readonly event: 'quietTakeover' | 'quietTakeoverEnded'
  readonly node: string
  readonly reason?: string
  readonly msg: string
}

/** A takeover is quiet only within this time of a speaker's stop. An address that comes later has another cause. */
const FRESH_MS = 2000

/**
 * Which Services this node took over from nodes that may still forward. Gratuitous ARP for their addresses is
 * suppressed, so that clients stay with the former node and keep their connections. It is never suppressed again after
 * it was sent.
 */
export class QuietTakeovers {
  readonly #options: TakeoverOptions
  readonly #counter: Counter
  readonly #watched: WatchedNodes
  /** By Service: the previous owners whose speaker is absent, the last one first; never empty lists. */
  readonly #absentOwners = new Map<string, readonly string[]>()
  /** By Service: the node that answered while the speaker of this one was absent. */
  readonly #interimOwners = new Map<string, string>()
  /** By Service: the node that answered while this one had no Node object, and with which clients stay. */
  readonly #successors = new Map<string, string>()
  /** The Services for which this node is the interim owner, with the MACs of the node that their clients use. */
  readonly #previousMacs = new Map<string, readonly Mac[]>()
  /** Since the last report, by message. */
  readonly #notes = new Map<string, Note & { readonly services: number }>()
  readonly #otherOwners: OtherOwners
  readonly #deletion: NodeDeletion
  /** As in the last review. */
  #nodes: ClusterState['nodes'] = new Map()

  constructor(options: TakeoverOptions) {
    this.#options = options
    this.#otherOwners = new OtherOwners(options.clock, FRESH_MS)
    this.#deletion = new NodeDeletion(options)
    this.#watched = new WatchedNodes(options.verdicts)
    this.#counter = options.metrics.counter(LAYER2_METRICS.quietTakeovers)
  }

  /** For one state of the cluster. */
  review(state: ClusterState): TakeoverReview {
    this.#nodes = state.nodes
    this.#otherOwners.follow(state)
    const { lifecycle, reclaims } = this.#options
    const isReturning = reclaims && lifecycle.conduct.reclaims
    const isNeeded = isReturning || this.#absentOwners.size > 0 || (state.absentSpeakers?.size ?? 0) > 0
    const planner = isNeeded ? new PreviousOwnerPlanner(state) : undefined
    return {
      announces: (admitted, isNew) => {
        const { key } = admitted.service
        const before = this.previousOwnersOf(key).length
        if (!lifecycle.conduct.awaitsRelease) this.#interimOwners.delete(key)
        if (planner && isNew && isReturning) this.#reclaim(admitted, planner)
        if (planner && isNew) this.#takeOver(admitted, state, planner)
        else if (planner) this.#reviewOwners(admitted, state, planner)
        this.#reviewSuccessor(admitted, state, isNew)
        return this.previousOwnersOf(key).length !== before // owners are added only to a new Service
      },
      refuses: (admitted, wasAnnounced) => {
        const service = admitted.service.key
        this.#deletion.review(admitted, state)
        if (wasAnnounced) this.#deletion.noteWithdrawal(admitted, state)
        this.#otherOwners.noteRefusal(service, state)
        for (const node of this.#absentOwners.get(service) ?? []) this.#noteEnd(node, state)
        this.forget(service)
      },
    }
  }

  /** All Services have been reviewed for this state. */
  finish({ held }: ClusterState): void {
    const { lifecycle, node } = this.#options
    if (lifecycle.conduct.reclaims && !held?.has(node)) lifecycle.send('reclaimed all')
  }

  /** Previous owners of the Service's addresses, the last one first. */
  previousOwnersOf(service: string): readonly string[] {
    const last = this.#interimOwners.get(service) ?? this.#successors.get(service)
    const absent = this.#absentOwners.get(service) ?? []
    return last === undefined ? absent : [last, ...absent]
  }

  /** Whether a change of any node calls for a review of the Service, also if it does not change the election. */
  dependsOnAllNodes(service: string): boolean {
    return this.previousOwnersOf(service).length > 0 || this.#deletion.successorFor(service) !== undefined
  }

  /** Whether this node answers for the Service, and leaves its clients with another node. */
  leavesClients(service: string): boolean {
    return this.#previousMacs.has(service) || this.#successors.has(service)
  }

  /** Whether this node takes the Service back, and its clients are to stay with no other node. */
  isReclaimed(service: string): boolean {
    return this.#interimOwners.has(service) && !this.#absentOwners.has(service)
  }

  /** The previous owners of all Services. */
  previousOwners(): PreviousOwner[] {
    const nodes = new Set(
      [...this.#interimOwners.values(), ...this.#successors.values(), ...this.#absentOwners.values()].flat(),
    )
    return [...nodes].map(node => ({ node, addresses: this.#nodes.get(node)?.addresses ?? [] }))
  }

  forget(service: string): void {
    this.#absentOwners.delete(service)
    this.#interimOwners.delete(service)
    this.#successors.delete(service)
    this.#previousMacs.delete(service)
  }

  /** The MACs of the node for which this one is the Service's interim owner; undefined if there is no such node. */
  previousMacsOf(service: string): readonly Mac[] | undefined {
    return this.#previousMacs.get(service)
  }

  /** The responder has moved the node's clients. Returns the Services for which this node was its interim owner. */
  previousOwnerLost(node: string): string[] {
    const services = [...this.#previousMacs.keys()].filter(key => this.previousOwnersOf(key).includes(node))
    for (const key of services) this.#previousMacs.delete(key)
    return services
  }

  /** Called when a review is due although the cluster has not changed. */
  subscribe(listener: () => void): () => void {
    const { lifecycle } = this.#options
    const subscriptions = [
      lifecycle.subscribe(['awaitsRelease'], () => {
        if (!lifecycle.conduct.awaitsRelease) listener()
      }),
      this.#watched.listeners.add(listener),
      this.#deletion.subscribe(listener),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#watched.set(new Set())
    }
  }

  /** The responder has the changes. Logs one line for each node, however many Services it had. */
  committed(): void {
    this.#watched.set(new Set([...this.#absentOwners.values()].flat()))
    for (const note of this.#notes.values()) this.#options.log.info({ ...note })
    this.#notes.clear()
  }

  #reclaim(admitted: Admitted, planner: PreviousOwnerPlanner): void {
    const node = planner.interimOwnerOf(this.#options.node, admitted)
    if (node === undefined) return
    const { lifecycle } = this.#options
    if (!lifecycle.conduct.awaitsRelease) lifecycle.send('reclaim')
    this.#interimOwners.set(admitted.service.key, node)
    this.#note({ event: 'quietTakeover', node, msg: `took back from ${node}` })
  }

  #takeOver(admitted: Admitted, state: ClusterState, planner: PreviousOwnerPlanner): void {
    const { node: self, clock, macsOf } = this.#options
    const { key } = admitted.service
    const owners = planner.stoppedBefore(self, admitted)
    const justStopped = owners.filter(node => clock.monotonic() - stoppedAt(node, state) < FRESH_MS)
    // Replies name the first of these nodes in the election. The later ones have only answered in its name.
    const [elected] = justStopped
    if (elected === undefined || this.#otherOwners.mayHaveClients(admitted, justStopped, state)) return
    this.#previousMacs.set(key, macsOf(elected))
    owners.sort((a, b) => stoppedAt(b, state) - stoppedAt(a, state))
    // All previous owners are watched, because clients may still use one whose speaker stopped earlier.
    this.#absentOwners.set(key, owners)
    this.#counter.inc()
    for (const node of owners)
      this.#note({ event: 'quietTakeover', node, msg: `took over from ${node}, gratuitous ARP suppressed` })
  }

  /** Clients may use any of the previous owners, so all of them move when one no longer serves. */
  #reviewOwners(admitted: Admitted, state: ClusterState, planner: PreviousOwnerPlanner): void {
    const { key } = admitted.service
    const owners = this.#absentOwners.get(key)
    if (owners === undefined) return
    const stopped = planner.stoppedBefore(this.#options.node, admitted)
    const lost = owners.filter(node => !stopped.includes(node) || this.#watched.objectionTo(node) !== undefined)
    for (const node of lost) this.#noteEnd(node, state)
    if (lost.length > 0) this.forget(key)
  }

  #reviewSuccessor(admitted: Admitted, state: ClusterState, isNew: boolean): void {
    const { key } = admitted.service
    this.#deletion.review(admitted, state)
    const node = this.#deletion.successorFor(key)
    if (node === undefined) this.#successors.delete(key)
    else if (isNew) {
      this.#successors.set(key, node)
      this.#note({ event: 'quietTakeover', node, msg: `took back from ${node}, gratuitous ARP suppressed` })
    }
  }

  #noteEnd(node: string, state: ClusterState): void {
    const { code, message } = this.#watched.objectionTo(node) ?? whyEnded(node, state)
    const msg = `gratuitous ARP no longer suppressed for ${node}: ${message}`
    this.#note({ event: 'quietTakeoverEnded', node, reason: code, msg })
  }

  #note(note: Note): void {
    this.#notes.set(note.msg, { ...note, services: (this.#notes.get(note.msg)?.services ?? 0) + 1 })
  }
}

export interface TakeoverReview {
  /** This node announces the Service. Answers whether its previous owners changed. */
  announces(admitted: Admitted, isNew: boolean): boolean
  /** This node does not announce the Service. */
  refuses(admitted: Admitted, wasAnnounced: boolean): void
}

function stoppedAt(node: string, { absentSpeakers }: ClusterState): number {
  return absentSpeakers?.get(node) ?? 0
}

function whyEnded(node: string, { members, nodes, absentSpeakers }: ClusterState): Reason<string> {
  if (members?.has(node)) return { code: 'returned', message: 'its speaker is back' }
  const objection = whyNotForwarding(node, nodes.get(node))
  if (objection !== undefined) return objection
  if (!absentSpeakers?.has(node)) return { code: 'expired', message: '--quiet-takeover has passed, or the node died' }
  return { code: 'noCandidate', message: 'the node can no longer announce the service' }
}
