import { type ServiceResource, services as serviceType } from '../../../api/kubernetes/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import {
  type AddressClaim,
  type AddressClaims,
  type Clock,
  type Counter,
  type EventRecorder,
  eventTarget,
  type Informer,
  type Interfaces,
  LAYER2_METRICS,
  type Logger,
  type Members,
  type Metrics,
  type SpeakerLookup,
  type Task,
  type Timer,
  type Watches,
} from '../../../ports/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import { type ClientTracker, DURATIONS } from './clients/index.ts'
import { facesClients } from './local-links.ts'
import type { Ownership } from './ownership/index.ts'
import type { Layer2Protocol } from './protocol.ts'

export interface ConflictWatchOptions {
  readonly node: string
  readonly layer2: Pick<Layer2Protocol, 'announcedOn'>
  readonly ownership: Pick<Ownership, 'entries' | 'withdrawals'>
  readonly claims: Pick<AddressClaims, 'onClaim'>
  readonly clients: Pick<ClientTracker, 'send' | 'expectsClaim'>
  /** Tells whether a MAC belongs to another speaker. */
  readonly membership: SpeakerLookup & Members
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'onAnnounceAgain' | 'send'>
  readonly interfaces: Pick<Interfaces, 'current'>
  readonly watches: Pick<Watches, 'isBehind'>
  readonly services: Informer<ServiceResource>
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
}

/**
 * During a takeover both speakers claim the address, for up to a second. So a claim is no conflict if this node got the
 * address less than this time ago, or loses it within this time.
 */
export const TAKEOVER_MS = DURATIONS.handover
/** A lasting conflict is reported once in this time. */
export const REPEAT_MS = 60_000
/** No event says that the watches have caught up, so an answer that waits for them looks this often. */
const RECHECK_MS = 500
/** The most pairs of address and MAC that are tracked at a time. */
const MAX_CONFLICTS = 1000
/** For each address, at most this many MACs get their own time series in the metric. */
const MAX_CLAIMANTS = 16

interface Conflict {
  /** The latest claim, with the count of all since the last report. */
  claim: AddressClaim
  /** The speaker that had the MAC at the time of the latest claim. */
  heardFrom: string | undefined
  /** First waits for a possible takeover, then for the next report. */
  timer: Timer
  /** The claim came from another speaker, and this one kept the address for longer than a takeover lasts. */
  isContested?: boolean
  claimedMs: number
  /** When the claim was first reported as that of a speaker. */
  firstReportMs?: number
}

/**
 * Reports when another host or speaker claims an address that this node announces. Whether gratuitous packets follow is
 * decided in `clients/`.
 */
export class ConflictWatch implements Task {
  readonly name = 'address conflicts'
  readonly #options: ConflictWatchOptions
  readonly #detected: Counter
  readonly #claims: Counter
  /** By address: the MACs that have their own time series. */
  readonly #claimants = new Map<string, Set<string>>()
  readonly #conflicts = new Map<string, Conflict>()
  readonly #subscriptions = new Subscriptions()

  constructor(options: ConflictWatchOptions) {
    this.#options = options
    this.#detected = options.metrics.counter(LAYER2_METRICS.conflictsDetected)
    this.#claims = options.metrics.counter(LAYER2_METRICS.conflicts)
  }

  start(): void {
    const { ownership, claims, lifecycle } = this.#options
    this.#subscriptions.add(
      ownership.withdrawals.add(address => this.#release(formatAddress(address))),
      claims.onClaim(claim => this.#receive(claim)),
      lifecycle.onAnnounceAgain(() => this.#restartConflictsWithSpeakers()),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    for (const { timer } of this.#conflicts.values()) timer.cancel()
    this.#conflicts.clear()
  }

  #servicesOf(ip: string): readonly string[] {
    return this.#options.ownership.entries.get(parseAddress(ip)!)?.services ?? []
  }

  /**
   * Announcing everything again has answered the claims of other speakers. Their next claim may come from a new fault,
   * so it must not wait for `REPEAT_MS`.
   */
  #restartConflictsWithSpeakers(): void {
    const { clock } = this.#options
    for (const [key, conflict] of this.#conflicts) {
      if (this.#speakerOf(conflict) === undefined) continue
      conflict.claim = { ...conflict.claim, count: 0 }
      conflict.timer.cancel()
      conflict.timer = clock.after(TAKEOVER_MS, () => this.#timeout(key))
    }
  }

  #release(ip: string): void {
    for (const mac of this.#claimants.get(ip) ?? []) this.#claims.remove({ ip, mac })
    this.#claimants.delete(ip)
    const ended = [...this.#conflicts].filter(([, { claim }]) => claim.ip === ip)
    for (const [key, conflict] of ended) {
      conflict.timer.cancel()
      this.#conflicts.delete(key)
    }
    // Clients may have heard this node last, and the other speaker does not learn that this one gives up. This comes
    // last, because the lifecycle may call back at once.
    if (ended.some(([, { isContested }]) => isContested)) this.#options.lifecycle.send('reannounce all speakers')
  }

  /** Another network may use the same address. */
  #isOnAnnouncedLink({ ip, interface: name }: AddressClaim): boolean {
    const links = this.#servicesOf(ip).map(service => this.#options.layer2.announcedOn(service))
    return links.some(names => names === 'all' || names?.includes(name))
  }

  /**
   * This node has lost the other speakers, and hears one of them on another network than that of the clients. So that
   * speaker lives, and this node's link to the clients may be broken. Defending the address would draw them into it.
   */
  #showsOwnFault({ ip, mac, interface: name }: AddressClaim): boolean {
    const { lifecycle, membership, interfaces } = this.#options
    const { isCutOff, isolation } = lifecycle.conduct
    if (!(isCutOff || isolation.fromPeers) || membership.speakerOf?.(mac) === undefined) return false
    return !facesClients(interfaces, name, parseAddress(ip)!)
  }

  #receive(claim: AddressClaim): void {
    const { ownership, membership, clients, clock } = this.#options
    const state = ownership.entries.get(parseAddress(claim.ip)!)?.state
    if (state?.at !== 'answering' || clock.monotonic() - state.sinceMs < TAKEOVER_MS) return
    if (!this.#isOnAnnouncedLink(claim) || this.#showsOwnFault(claim)) return
    const heardFrom = membership.speakerOf?.(claim.mac)
    if (heardFrom === undefined && !this.#hasMemberWithoutMacs())
      clients.send(this.#servicesOf(claim.ip), { kind: 'host claimed', mac: claim.mac })
    const key = `${claim.ip} ${claim.mac}`
    const known = this.#conflicts.get(key)
    if (known !== undefined) this.#renew(known, claim, heardFrom)
    else if (this.#conflicts.size < MAX_CONFLICTS) {
      const timer = clock.after(TAKEOVER_MS, () => this.#timeout(key))
      this.#conflicts.set(key, { claim, heardFrom, claimedMs: clock.monotonic(), timer })
    }
  }

  /**
   * A speaker that hears nothing takes this one for dead, and repeats its claims at growing intervals. It may not hear
   * the clients either, so each such repetition is reported at once.
   */
  #renew(conflict: Conflict, claim: AddressClaim, heardFrom: string | undefined): void {
    const { clock, watches } = this.#options
    const nowMs = clock.monotonic()
    const { claimedMs, firstReportMs = -Infinity, isContested } = conflict
    const isRepetition = nowMs - claimedMs >= TAKEOVER_MS && nowMs - firstReportMs <= DURATIONS.series
    conflict.claim = { ...claim, count: conflict.claim.count + claim.count }
    conflict.heardFrom = heardFrom
    conflict.claimedMs = nowMs
    if (isContested && isRepetition && !watches.isBehind()) this.#reportRival(conflict)
  }

  /** The time for a takeover is over, or the pause after a report. */
  #timeout(key: string): void {
    const conflict = this.#conflicts.get(key)!
    const { claim } = conflict
    const speaker = this.#speakerOf(conflict)
    if (claim.count === 0 || (speaker !== undefined && this.#isFromHang(claim.ip, speaker))) {
      this.#conflicts.delete(key)
      return
    }
    const { membership, watches, clock } = this.#options
    conflict.isContested = speaker !== undefined
    // The other speaker may have newer objects and be right. So this one defends the address only when its own watches
    // have caught up.
    const waits = speaker !== undefined && watches.isBehind() && membership.members()?.has(speaker)
    conflict.timer = clock.after(waits ? RECHECK_MS : REPEAT_MS, () => this.#timeout(key))
    if (waits) return
    conflict.claim = { ...claim, count: 0 }
    // After a network partition two speakers may have announced it. Then announcing it again is enough.
    if (speaker === undefined) this.#report(claim)
    if (speaker !== undefined || this.#hasMemberWithoutMacs()) this.#reportRival(conflict)
  }

  /**
   * A speaker's MACs may arrive after its claim. They may also be unknown again by now: while that speaker restarts,
   * after it has been forgotten, and while this one stops.
   */
  #speakerOf({ claim, heardFrom }: Conflict): string | undefined {
    return this.#options.membership.speakerOf?.(claim.mac) ?? heardFrom
  }

  #isFromHang(ip: string, speaker: string): boolean {
    return this.#servicesOf(ip).every(service => this.#options.clients.expectsClaim(service, speaker))
  }

  /** Upstream's speakers publish no MACs, so while one of them is a member, any host may be that speaker. */
  #hasMemberWithoutMacs(): boolean {
    const { node: self, membership } = this.#options
    return [...(membership.members() ?? [])].some(node => node !== self && membership.macsOf?.(node).length === 0)
  }

  #reportRival(conflict: Conflict): void {
    const { clients, clock } = this.#options
    const { ip, mac } = conflict.claim
    const speaker = this.#speakerOf(conflict) ?? mac
    const isFirst = conflict.firstReportMs === undefined
    conflict.firstReportMs ??= clock.monotonic()
    clients.send(this.#servicesOf(ip), { kind: 'speaker claimed', speaker, isFirst })
  }

  #report({ ip, mac, interface: name, count }: AddressClaim): void {
    const { node, log } = this.#options
    const services = this.#servicesOf(ip)
    this.#detected.inc({ ip }, count)
    this.#claims.inc({ ip, mac: this.#claimant(ip, mac) }, count)
    const msg = 'another host claims a service IP that this node announces'
    log.warn({ event: 'addressConflict', ip, interface: name, senderMAC: mac, count, services, msg })
    const message = `another host, ${mac}, claims ${ip} on interface "${name}" of node "${node}", which announces it`
    for (const key of services) this.#event(key, message)
  }

  /** MACs can be made up, so only the first ones of an address have their own series. */
  #claimant(ip: string, mac: string): string {
    const known = this.#claimants.getOrInsertComputed(ip, () => new Set<string>())
    const shown = known.has(mac) || known.size < MAX_CLAIMANTS ? mac : 'other'
    known.add(shown)
    return shown
  }

  #event(key: string, message: string): void {
    const [namespace, name] = key.split('/') as [string, string]
    const service = this.#options.services.get({ namespace, name })
    if (service === undefined) return
    this.#options.recorder.event(eventTarget(serviceType, service.metadata), 'Warning', 'addressConflict', message)
  }
}
