import type { Minority, NodeReport } from '../../../core/announcement/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import { Listeners } from '../../../core/listeners.ts'
import type {
  Clock,
  DirectEvidence,
  Heartbeats,
  Logger,
  MemberEvent,
  Membership,
  Task,
  Timer,
} from '../../../ports/index.ts'
import { AnnounceAgain, hasRequest, hasReunion } from './announce-again.ts'
import { HoldDown, hasStable } from './hold-down.ts'
import type { Published } from './interfaces.ts'
import { logMinority, type Majority, sameMinority } from './majority.ts'
import type { MemberStatus } from './member-status.ts'
import type { MemberlistMembership } from './memberlist.ts'
import { OwnStatus } from './own-status.ts'
import {
  changesOf,
  firstView,
  isSettled,
  type Known,
  nextReviewMs,
  type Observations,
  type View,
  viewOf,
} from './view.ts'

export interface CombinedOptions {
  readonly node: string
  readonly memberlist: MemberlistMembership
  /** Absent if heartbeats are off. */
  readonly heartbeats?: Heartbeats | undefined
  /** How long missing heartbeats count although memberlist still reaches the node: a few of its probes. */
  readonly trustMs: number
  /** How long a node whose speaker stopped gracefully is remembered; default 0, not at all. */
  readonly gracefulStopMs?: number
  /** How long a node that returns leaves its addresses to others; default 0, not at all. */
  readonly holdDownMs?: number
  /** Absent if a minority may announce. */
  readonly majority?: Majority
  readonly clock: Clock
  readonly log: Logger
}

const REJOIN_EVERY_MS = 500
/** Time between notifications, because a partition among a hundred nodes changes the evidence every millisecond. */
const NOTIFY_INTERVAL_MS = 5
/** This node takes its addresses back, which needs some milliseconds, before it tells the others to release them. */
const RELEASE_DELAY_MS = 50
const NO_EVIDENCE: ReadonlyMap<string, DirectEvidence> = new Map()

/**
 * Combines memberlist with the direct heartbeats, which detect a crash within half a second. A packet marks the view as
 * outdated, and the next reader makes a new one (`view.ts`). Listeners are notified once per turn of the event loop of
 * every node that changed. That includes nodes that changed back: a reader may have decided by the state in between.
 */
export class CombinedMembership implements Membership, Task {
  readonly name = 'membership'
  readonly #options: CombinedOptions
  readonly #listeners = new Listeners<MemberEvent>()
  readonly #holdDown: HoldDown | undefined
  readonly #announceAgain: AnnounceAgain
  readonly #own: OwnStatus
  #view: View
  /** The input of the current view; undefined before the first. */
  #known: Known | undefined
  #pinned: Observations | undefined
  /** Changes that listeners do not know yet, the latest of each node. */
  readonly #changes = new Map<string, MemberEvent>()
  #minorityChanged = false
  #loggedMinority: Minority | undefined
  /** Something has changed since the view was made. */
  #isOutdated = true
  #notifyTimer: Timer | undefined
  #notifiedMs = Number.NEGATIVE_INFINITY
  #review: Timer | undefined
  #releaseTimer: Timer | undefined
  /** Nodes whose change memberlist has logged itself. */
  readonly #reported = new Set<string>()
  #rejoinedMs = Number.NEGATIVE_INFINITY
  #unfollow = () => {}
  #stopping = false

  constructor(options: CombinedOptions) {
    this.#options = options
    this.#view = firstView(options.node)
    this.#own = new OwnStatus(options.memberlist, options.heartbeats)
    const { holdDownMs = 0, clock } = options
    if (holdDownMs > 0) this.#holdDown = new HoldDown(holdDownMs, clock, () => this.#notifyHold())
    // The time, unlike a count, also differs from the requests before a restart.
    const askOthers = () => this.#own.change({ announceRequest: Math.floor(clock.now()).toString(36) })
    this.#announceAgain = new AnnounceAgain(clock, askOthers, () => this.isSettled())
  }

  async start(): Promise<void> {
    const { memberlist, heartbeats, majority } = this.#options
    memberlist.subscribe(({ node }) => this.#reported.add(node))
    memberlist.watch(() => this.#changed())
    heartbeats?.watch(() => {
      memberlist.heartbeatsChanged()
      this.#changed()
    })
    memberlist.hasHeartbeat = node => {
      const evidence = heartbeats?.evidence().get(node)
      return evidence?.state === 'alive' && !evidence.cannotHearOthers
    }
    this.#unfollow = majority?.subscribe(() => this.#changed()) ?? (() => {})
    void memberlist.whenJoined().then(() => {
      this.#holdDown?.joined(hasStable(memberlist.present()))
      this.#changed()
    })
    await memberlist.start()
    try {
      await heartbeats?.start()
    } catch (error) {
      await memberlist.stop()
      throw error
    }
  }

  /**
   * Heartbeats announce the stop at once; memberlist informs upstream's speakers. The view is frozen: a speaker that
   * stops listening must not consider the others dead and announce their addresses in its last moments.
   */
  async stop(): Promise<void> {
    const { memberlist, heartbeats } = this.#options
    this.#current()
    this.#stopping = true
    this.#unfollow()
    this.#holdDown?.stop()
    this.#announceAgain.cancel()
    for (const timer of [this.#notifyTimer, this.#review, this.#releaseTimer]) timer?.cancel()
    await Promise.all([heartbeats?.stop(), memberlist.stop()])
  }

  ready(): true | string {
    return this.#options.memberlist.ready()
  }

  members(): ReadonlySet<string> {
    return this.#current().members
  }

  /** Every node that memberlist lists as alive or suspect, and why it counts or does not. */
  statuses(): ReadonlyMap<string, MemberStatus> {
    return this.#current().statuses
  }

  gracefullyStopped(): ReadonlyMap<string, number> {
    return this.#current().gracefullyStopped
  }

  held(): ReadonlySet<string> {
    const { node } = this.#options
    const view = this.#current()
    const held = new Set(view.held)
    if (this.#holdDown?.isHeldWith(view.members.size, this.#meetsStableNodes(view))) held.add(node)
    else held.delete(node)
    return held
  }

  /** A single other speaker that misses all the rest was alone too, even if gossip still calls it stable. */
  #meetsStableNodes({ members, listed }: View): boolean {
    return hasStable(listed) && (members.size > 2 || !this.isSettled())
  }

  minority(): Minority | undefined {
    return this.#current().minority
  }

  interfaces(): Published {
    return this.#current().interfaces
  }

  get joined(): boolean {
    return this.#options.memberlist.joined
  }

  whenJoined(): Promise<void> {
    return this.#options.memberlist.whenJoined()
  }

  subscribe(listener: (event: MemberEvent) => void): () => void {
    return this.#listeners.add(listener)
  }

  rejoin(): void {
    this.#options.memberlist.rejoin()
    this.#options.heartbeats?.rejoin()
  }

  activate(): void {
    this.#own.change({ joining: false })
  }

  publish(interfaces: readonly string[]): void {
    if (!this.#own.setInterfaces(interfaces)) return
    this.#holdDown?.setUsableInterfaces(interfaces)
    this.#changed()
  }

  reports(): ReadonlyMap<string, NodeReport> {
    return this.#current().reports
  }

  report(report: NodeReport): void {
    if (!this.#own.setReport(report)) return
    this.#noteOwnChange()
    this.#changed()
  }

  isCutOff(): boolean {
    return this.#current().isCutOff
  }

  isSettled(): boolean {
    return isSettled(this.observations())
  }

  observations(): Observations {
    const { memberlist, heartbeats } = this.#options
    if (this.#pinned !== undefined) return this.#pinned
    return {
      listed: memberlist.present(),
      gone: memberlist.gone(),
      direct: heartbeats?.evidence() ?? NO_EVIDENCE,
      speakers: memberlist.speakers(),
    }
  }

  /** Uses these observations in place of the current ones, until it is called with undefined. */
  pin(observations: Observations | undefined): void {
    this.#pinned = observations
    this.#changed()
  }

  identify(macs: readonly Mac[]): void {
    if (macs.join() !== this.#own.current.macs.join()) this.#own.change({ macs })
  }

  setIsolated(isolated: boolean): void {
    this.#own.change({ isolated })
  }

  isolated(): ReadonlySet<string> {
    const present = [...this.#options.memberlist.present()]
    return new Set(present.flatMap(([node, { isolated }]) => (isolated ? node : [])))
  }

  speakerOf(mac: Mac): string | undefined {
    return this.observations().speakers.get(mac)
  }

  onAnnounceAgain(listener: () => void): () => void {
    return this.#announceAgain.listeners.add(listener)
  }

  askToAnnounceAgain(): void {
    if (!this.#stopping) this.#announceAgain.schedule('all speakers')
  }

  /** Listeners are notified once per turn of the event loop, however many packets arrive. */
  #changed(): void {
    if (this.#stopping) return
    this.#isOutdated = true
    const { clock } = this.#options
    const inMs = Math.max(0, this.#notifiedMs + NOTIFY_INTERVAL_MS - clock.monotonic())
    this.#notifyTimer ??= clock.after(inMs, () => this.#notify())
  }

  /** Returns the current view, and makes a new one if necessary. Only `#notify` notifies listeners. */
  #current(): View {
    if (!this.#isOutdated || this.#stopping) return this.#view
    this.#isOutdated = false
    const [before, known] = [this.#view, this.#gather()]
    this.#known = known
    this.#view = viewOf(known, before)
    for (const event of changesOf(before, this.#view, known.self)) this.#changes.set(event.node, event)
    if (!sameMinority(before.minority, this.#view.minority)) this.#minorityChanged = true
    if (before.isCutOff !== this.#view.isCutOff) this.#noteOwnChange()
    this.#announceIfNeeded(before, this.#view)
    return this.#view
  }

  #noteOwnChange(): void {
    const { node } = this.#options
    this.#changes.set(node, { kind: 'NodeUpdate', node, address: '' })
  }

  /** A speaker that is starting meets all others for the first time, and has announced nothing. */
  #announceIfNeeded(before: View, after: View): void {
    if (this.#own.current.joining) return
    if (hasReunion(before, after)) this.#announceAgain.schedule('all speakers')
    else if (hasRequest(before, after, this.#options.node)) this.#announceAgain.schedule('this speaker')
  }

  /** Schedules the next update for changes that depend only on time. */
  #scheduleReview(known: Known, view: View): void {
    const { clock } = this.#options
    const inMs = nextReviewMs(known, view)
    this.#review?.cancel()
    if (inMs === undefined) return
    this.#review = clock.after(Math.max(0, known.nowMs + inMs - clock.monotonic()), () => this.#changed())
  }

  #gather(): Known {
    const { majority, node: self, clock, trustMs, gracefulStopMs = 0 } = this.#options
    return {
      self,
      own: this.#own.current.interfaces,
      ...this.observations(),
      majority,
      nowMs: clock.monotonic(),
      trustMs,
      gracefulStopMs,
    }
  }

  /** Joins again if heartbeats arrive from a node that is not a member, for example after a partition. */
  #rejoinMissing({ direct, listed }: Known): void {
    if (![...direct].some(([node, { state }]) => state === 'alive' && !listed.has(node))) return
    const now = this.#options.clock.monotonic()
    if (now - this.#rejoinedMs < REJOIN_EVERY_MS) return
    this.#rejoinedMs = now
    this.#options.memberlist.rejoin()
  }

  #notify(): void {
    this.#notifyTimer = undefined
    this.#notifiedMs = this.#options.clock.monotonic()
    const view = this.#current()
    if (this.#known !== undefined) {
      this.#rejoinMissing(this.#known)
      this.#scheduleReview(this.#known, view)
    }
    this.#holdDown?.setSpeakerCount(view.members.size, this.#meetsStableNodes(view))
    const changes = [...this.#changes.values()]
    this.#changes.clear()
    for (const event of changes) {
      this.#logChange(event, view)
      this.#listeners.notify(event)
    }
    this.#reported.clear()
    this.#notifyMinority()
  }

  /** Logs changes that memberlist has not logged itself. */
  #logChange({ kind, node, address }: MemberEvent, { statuses }: View): void {
    if (kind === 'NodeUpdate' || this.#reported.has(node)) return
    const fields = { 'node addr': address, 'node name': node, 'node event': kind }
    this.#options.log.info({ msg: 'node event - forcing sync', ...fields, standing: statuses.get(node) })
  }

  #notifyHold(): void {
    const { node, log, clock } = this.#options
    const { hold } = this.#holdDown!
    this.#releaseTimer?.cancel()
    if (hold.held) this.#own.change(hold)
    else this.#releaseTimer = clock.after(RELEASE_DELAY_MS, () => this.#own.change(hold))
    const msg = hold.held
      ? 'hold-down: this node leaves its addresses to others for now'
      : 'hold-down has ended: this node takes part in elections'
    log.info({ op: 'holdDown', held: hold.held, settled: hold.stable, msg })
    this.#listeners.notify({ kind: 'NodeUpdate', node, address: '' })
  }

  /** Before the first join no other speaker is known, so the majority rule does not apply. */
  #notifyMinority(): void {
    const { memberlist, node, log } = this.#options
    if (!memberlist.joined || !this.#minorityChanged) return
    this.#minorityChanged = false
    if (!sameMinority(this.#view.minority, this.#loggedMinority)) logMinority(log, this.#view.minority)
    this.#loggedMinority = this.#view.minority
    this.#listeners.notify({ kind: 'NodeUpdate', node, address: '' })
  }
}
