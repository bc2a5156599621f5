import type { Minority, NodeReport, SilentNode } from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { type Address, type Mac, parseAddress } from '../../../core/ip/index.ts'
import type {
  Clock,
  DirectEvidence,
  Heartbeats,
  Logger,
  MemberEvent,
  Membership,
  PeerFacts,
  Reannouncers,
  SpeakerLiveness,
  Standing,
  Task,
} from '../../../ports/index.ts'
import type { Changes, Snapshot } from './changes.ts'
import { LiveView } from './live-view.ts'
import { LivenessPings } from './liveness-pings.ts'
import type { Majority } from './majority.ts'
import type { MemberStatus } from './member-status.ts'
import type { MemberlistMembership } from './memberlist.ts'
import { Notifier } from './notifier.ts'
import { OwnStatus } from './own-status.ts'
import { keepSet } from './unchanged.ts'
import { UnheardSpeakers } from './unheard.ts'
import { type Known, livenessOf, type Observations, type View } from './view.ts'

export interface CombinedOptions {
  readonly node: string
  readonly memberlist: MemberlistMembership
  /** Absent if heartbeats are off. */
  readonly heartbeats?: Heartbeats | undefined
  /** How long missing heartbeats count although memberlist still reaches the node: a few of its probes. */
  readonly trustMs: number
  /** How long a node whose speaker is absent is remembered; default 0, not at all. */
  readonly absenceMs?: number
  readonly pauseWaitMs?: Known['pauseWaitMs']
  /** Absent if a minority may announce. */
  readonly majority?: Majority
  readonly clock: Clock
  readonly log: Logger
}

const REJOIN_EVERY_MS = 500
const NO_EVIDENCE: ReadonlyMap<string, DirectEvidence> = new Map()

/** Combines memberlist with the direct heartbeats, which detect a crash within half a second. */
export class CombinedMembership implements Membership, Task {
  readonly name = 'membership'
  readonly #options: CombinedOptions
  readonly #notifier: Notifier
  readonly #reunions = new Listeners<Reannouncers>()
  readonly #overdue = new Listeners<string>()
  readonly #unheard: UnheardSpeakers | undefined
  readonly #pings: LivenessPings
  readonly #own: OwnStatus
  readonly #view: LiveView
  #pinned: Observations | undefined
  #held: ReadonlySet<string> = new Set()
  #rejoinedMs = Number.NEGATIVE_INFINITY
  #unfollow = () => {}

  constructor(options: CombinedOptions) {
    this.#options = options
    const { node, clock, log } = options
    this.#notifier = new Notifier(node, log)
    this.#view = new LiveView({
      node,
      clock,
      gather: () => this.#gather(),
      notify: (latest, changes) => this.#notify(latest, changes),
    })
    this.#own = new OwnStatus(options.memberlist, options.heartbeats)
    this.#pings = new LivenessPings({ memberlist: options.memberlist, clock, onChange: () => this.#view.outdate() })
    this.#unheard = options.heartbeats && new UnheardSpeakers()
  }

  async start(): Promise<void> {
    const { memberlist, heartbeats, majority } = this.#options
    memberlist.subscribe(({ node }) => this.#notifier.noteLogged(node))
    memberlist.watch(() => this.#view.outdate())
    heartbeats?.watch(() => {
      memberlist.heartbeatsChanged()
      this.#view.outdate()
    })
    memberlist.evidenceOf = node => heartbeats?.evidence().get(node)
    this.#unfollow = majority?.subscribe(() => this.#view.outdate()) ?? (() => {})
    void memberlist.whenJoined().then(() => this.#view.outdate())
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
    this.#view.freeze()
    this.#unfollow()
    this.#pings.stop()
    await Promise.all([heartbeats?.stop(), memberlist.stop()])
  }

  ready(): true | string {
    return this.#options.memberlist.ready()
  }

  members(): ReadonlySet<string> {
    return this.#view.current().members
  }

  /** Every node that memberlist lists as alive or suspect, and why it counts or does not. */
  statuses(): ReadonlyMap<string, MemberStatus> {
    return this.#view.current().statuses
  }

  livenessOf(node: string): SpeakerLiveness {
    return livenessOf(node, this.#view.current())
  }

  isBlocked(check: 'heartbeats' | 'ping', node: string): boolean {
    const { heartbeats, clock } = this.#options
    if (check === 'ping') return heartbeats?.evidence().get(node)?.answersPing === false
    return this.#unheard?.has(node, clock.monotonic()) ?? false
  }

  onOverdue(listener: (node: string) => void): () => void {
    return this.#overdue.add(listener)
  }

  /** The addresses of the speakers that are silent, and may only be pausing. */
  silentAddresses(): Address[] {
    const { overdue, missedSinceMs, silences, listed } = this.#view.current()
    const members = [...new Set([...overdue, ...missedSinceMs.keys()])].flatMap(node => listed.get(node) ?? [])
    return [...members, ...silences.values()].flatMap(({ address }) => parseAddress(address) ?? [])
  }

  silentNodes(): ReadonlyMap<string, SilentNode> {
    return new Map([...this.#view.current().silences].map(([node, { last }]) => [node, last]))
  }

  absentSpeakers(): ReadonlyMap<string, number> {
    return this.#view.current().absentSpeakers
  }

  held(): ReadonlySet<string> {
    const { node } = this.#options
    const view = this.#view.current()
    const held = new Set(view.held)
    if (this.#own.current.held) held.add(node)
    else held.delete(node)
    this.#held = keepSet(this.#held, held)
    return this.#held
  }

  minority(): Minority | undefined {
    return this.#view.current().minority
  }

  interfaces(): View['interfaces'] {
    return this.#view.current().interfaces
  }

  get joined(): boolean {
    return this.#options.memberlist.joined
  }

  whenJoined(): Promise<void> {
    return this.#options.memberlist.whenJoined()
  }

  subscribe(listener: (event: MemberEvent) => void): () => void {
    return this.#notifier.listeners.add(listener)
  }

  rejoin(): void {
    this.#options.memberlist.rejoin()
    this.#options.heartbeats?.rejoin()
  }

  activate(): void {
    this.#own.change({ joining: false })
  }

  starting(): ReadonlySet<string> {
    return new Set([...this.statuses()].flatMap(([node, status]) => (status === 'joining' ? node : [])))
  }

  publish(interfaces: readonly string[]): void {
    if (this.#own.setInterfaces(interfaces)) this.#view.outdate()
  }

  reports(): ReadonlyMap<string, NodeReport> {
    return this.#view.current().reports
  }

  report(report: NodeReport): void {
    if (this.#own.setReport(report)) this.#view.ownReportChanged()
  }

  /** The subnets are published as part of this node's report. */
  publishSubnets(subnets: readonly string[], withoutNdp: readonly string[]): void {
    if (this.#own.setSubnets(subnets, withoutNdp)) this.#view.ownReportChanged()
  }

  publishAddresses(addresses: readonly string[]): void {
    if (this.#own.setAddresses(addresses)) this.#view.ownReportChanged()
  }

  publishKeeping(keepsConnections: boolean): void {
    if (this.#own.setAgent({ keepsConnections })) this.#view.ownReportChanged()
  }

  publishAgentSilence(isSilent: boolean): void {
    if (this.#own.setAgent({ isSilent })) this.#view.ownReportChanged()
  }

  peers(): PeerFacts {
    return this.#view.current().peers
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
    this.#view.outdate()
  }

  identify(macs: readonly Mac[]): void {
    if (macs.join() !== this.#own.current.macs.join()) this.#own.change({ macs })
  }

  setStanding(standing: Standing): void {
    this.#own.change(standing)
  }

  isolated(): ReadonlySet<string> {
    const present = [...this.#options.memberlist.present()]
    return new Set(present.flatMap(([node, { isolated }]) => (isolated ? node : [])))
  }

  speakerOf(mac: Mac): string | undefined {
    return this.observations().speakers.get(mac)
  }

  macsOf(node: string): Mac[] {
    return [...this.observations().speakers].flatMap(([mac, speaker]) => (speaker === node ? mac : []))
  }

  onReunion(listener: (who: Reannouncers) => void): () => void {
    return this.#reunions.add(listener)
  }

  /** The others act when this value changes. It is the time, because a counter would repeat after a restart. */
  requestReannouncement(): void {
    this.#own.change({ announceRequest: Math.floor(this.#options.clock.now()).toString(36) })
  }

  #gather(): Known {
    const { memberlist, majority, node: self, clock, trustMs, absenceMs = 0, pauseWaitMs } = this.#options
    return {
      self,
      own: this.#own.current,
      ...this.observations(),
      discoveredOthers: memberlist.discoveredOthers,
      areProbesFailing: memberlist.health > 0,
      refutedMs: memberlist.refutedMs,
      answeredMs: this.#pings.answeredMs,
      majority,
      nowMs: clock.monotonic(),
      trustMs,
      absenceMs,
      pauseWaitMs,
    }
  }

  /** Joins again if heartbeats arrive from a node that is not a member, for example after a partition. */
  #rejoinMissing({ direct, listed }: Known): void {
    const missing = [...direct.keys()].filter(node => direct.get(node)!.state === 'alive' && !listed.has(node))
    if (missing.length === 0) return
    const now = this.#options.clock.monotonic()
    if (now - this.#rejoinedMs < REJOIN_EVERY_MS) return
    this.#rejoinedMs = now
    this.#options.memberlist.rejoin(true)
    // A join needs TCP, which a filter may drop.
    for (const node of missing) this.#options.memberlist.askToRefute(node)
  }

  #notify({ view, known }: Snapshot, { events, reannouncers, hasMinorityChanged }: Changes): void {
    this.#rejoinMissing(known)
    this.#unheard?.update(known)
    this.#pings.update(view, known)
    for (const node of view.overdue) this.#overdue.notify(node)
    for (const who of reannouncers) this.#reunions.notify(who)
    this.#notifier.members(events, view)
    if (hasMinorityChanged) this.#notifier.noteMinorityChange()
    // Before the first join no other speaker is known, so the majority rule does not apply.
    if (this.joined) this.#notifier.minority(this.minority())
  }
}
