/**
 * With `--no-fail-back`, a speaker without the API server may have an outdated record of an owner. It then elects
 * another node while the others elect this one, and nobody answers. So it asks on the link for the addresses that it
 * could own, and takes those without an answer. `Yielding` gives them up again if another speaker claims them.
 */
import type { ServiceResource } from '../../../api/kubernetes/index.ts'
import type { Admitted, Layer2Decision } from '../../../core/announcement/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Address, formatAddress, isInSubnet } from '../../../core/ip/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import {
  type AddressScans,
  type Clock,
  HANDOVER_MS,
  type Informer,
  type Interfaces,
  type Logger,
  type Members,
  type Reannouncement,
  sleep,
  type Watches,
} from '../../../ports/index.ts'
import { DURATIONS, type Lifecycle } from '../lifecycle/index.ts'
import { UNANSWERED } from './role.ts'

export interface UnansweredOptions {
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe' | 'send'>
  readonly watches: Pick<Watches, 'roundTrip'>
  readonly scans: AddressScans
  readonly interfaces: Pick<Interfaces, 'current'>
  readonly services: Informer<ServiceResource>
  readonly membership: Members & Reannouncement
  readonly clock: Clock
  readonly log: Logger
}

/** An address must be unanswered so many times, because a frame may be lost or its owner may be busy. */
const SCANS = 3
/** A speaker that has just returned is no missing owner. It has this long to catch up, and to wait for its agent. */
const RETURN_MS = DURATIONS.search + HANDOVER_MS.agent

/** A Service whose election this node loses, and could win with another record. */
interface Candidacy {
  readonly service: string
  address: Address
  interfaces: Layer2Decision['interfaces']
  /**
   * Only the recorded owner comes before this node. If the record now names a failed node, the others elect this one.
   */
  winsWithoutRecord: boolean
  /** This node has announced the Service, so the controller may have recorded it as owner without its knowledge. */
  wasOwner?: boolean
  isTaken?: boolean
}

export class UnansweredAddresses {
  readonly #options: UnansweredOptions
  /** By Service. */
  readonly #candidacies = new Map<string, Candidacy>()
  #hasSeenRecord = false
  #returnedMs = -Infinity
  #hasChanged = false
  #isChecking = false
  #isSampling = false
  #listener = () => {}

  constructor(options: UnansweredOptions) {
    this.#options = options
  }

  /** Call it with each decision. `isAnnounced`: this node has announced the Service until now. */
  note({ service: { key }, addresses }: Admitted, decision: Layer2Decision, isAnnounced: boolean): void {
    const { hasRecord, losesElection, winsWithoutRecord, interfaces } = decision
    this.#hasSeenRecord ||= hasRecord
    if (!this.#hasSeenRecord || !losesElection) return void this.#candidacies.delete(key)
    const current = { service: key, address: addresses[0]!, interfaces, winsWithoutRecord }
    this.#candidacies.set(key, Object.assign(this.#candidacies.get(key) ?? { wasOwner: isAnnounced }, current))
  }

  has(service: string): boolean {
    return this.#candidacies.get(service)?.isTaken === true
  }

  /** Starts the checks, and calls the listener when the Services have to be decided again. */
  subscribe(listener: () => void): () => void {
    const { lifecycle, membership, services, clock } = this.#options
    this.#listener = listener
    const subscriptions = new Subscriptions()
    subscriptions.add(
      membership.onReunion?.(who => {
        if (who === 'all speakers') this.#returnedMs = clock.monotonic()
      }),
      membership.subscribe(() => void this.#checkAfterChanges()),
      lifecycle.subscribe(['name'], () => void Promise.all([this.#checkAfterChanges(), this.#sample()])),
      lifecycle.subscribe(['mayTakeUnanswered'], () => this.#giveBack()),
      services.subscribe(({ kind, object }) => {
        if (kind === 'deleted') this.#candidacies.delete(objectKey(object.metadata))
      }),
    )
    return () => subscriptions.end()
  }

  /** A change among the speakers may have made this node the owner in the eyes of the others. */
  async #checkAfterChanges(): Promise<void> {
    const { lifecycle, watches, clock } = this.#options
    this.#hasChanged = true
    if (this.#isChecking || !this.#hasSeenRecord) return
    this.#isChecking = true
    while (this.#hasChanged) {
      this.#hasChanged = false
      const takeover = sleep(clock, DURATIONS.takeover)
      const reachesApi = !lifecycle.conduct.isBehind && (await Promise.race([watches.roundTrip(), takeover]))
      await takeover
      const likely = [...this.#candidacies.values()].filter(one => one.winsWithoutRecord || one.wasOwner)
      if (likely.length === 0) continue
      if (reachesApi || (await this.#verifyWatches())) for (const one of likely) one.wasOwner = false
      else await this.#takeUnanswered(likely)
    }
    this.#isChecking = false
  }

  /** Reopens the watches, which report no change meanwhile. Returns whether they have caught up in time. */
  async #verifyWatches(): Promise<boolean> {
    const { lifecycle, clock } = this.#options
    const sinceMs = clock.monotonic()
    while (!lifecycle.conduct.isBehind && lifecycle.conduct.verifiedMs < sinceMs) {
      if (lifecycle.conduct.name === 'Stopping') break
      lifecycle.send('verify watches')
      await sleep(clock, DURATIONS.catchUp)
    }
    return !lifecycle.conduct.isBehind
  }

  /**
   * An isolated speaker does not see changes in the API server, such as a removed record. So it keeps asking on the
   * link who has its candidate addresses, one at a time.
   */
  async #sample(): Promise<void> {
    const { lifecycle, membership, clock } = this.#options
    const isIsolated = () => lifecycle.conduct.name === 'Isolated(API)'
    if (this.#isSampling || !this.#hasSeenRecord) return
    this.#isSampling = true
    while (isIsolated()) {
      await sleep(clock, DURATIONS.betweenSampleRounds)
      for (const one of this.#candidacies.values()) {
        if (!isIsolated() || one.isTaken) continue
        if (await this.#takeUnanswered([one])) void this.#checkAfterChanges()
        await sleep(clock, DURATIONS.samplePerSpeaker * (membership.members()?.size ?? 1))
      }
    }
    this.#isSampling = false
  }

  /** Returns whether it took any. */
  async #takeUnanswered(candidacies: readonly Candidacy[]): Promise<boolean> {
    const { lifecycle, clock, log } = this.#options
    const mayTake = (one: Candidacy) =>
      lifecycle.conduct.mayTakeUnanswered && !one.isTaken && this.#candidacies.get(one.service) === one
    const waitMs = () => this.#returnedMs + RETURN_MS - clock.monotonic()
    while (waitMs() > 0) await sleep(clock, waitMs())
    let silent = candidacies.filter(mayTake)
    for (let count = 0; count < SCANS && silent.length > 0; count++) {
      if (count > 0) await sleep(clock, DURATIONS.betweenQueries)
      silent = (await this.#scan(silent)).filter(mayTake)
    }
    if (waitMs() > 0) return false
    for (const one of silent) {
      one.isTaken = true
      const { code: event, message: msg } = UNANSWERED
      log.warn({ event, service: one.service, ip: formatAddress(one.address), msg })
    }
    if (silent.length > 0) this.#listener()
    return silent.length > 0
  }

  /**
   * Returns the candidacies whose address nobody answers for. It asks only on a working link in the subnet of the
   * address, because no answer can be expected elsewhere.
   */
  async #scan(candidacies: readonly Candidacy[]): Promise<Candidacy[]> {
    const { interfaces, scans } = this.#options
    const working = interfaces.current().filter(link => link.carrier && !link.isSilent)
    const links = candidacies.map(({ address, interfaces: names }) =>
      working.find(link => (names === 'all' || names.has(link.name)) && isInSubnet(address, link)),
    )
    const results = [...new Set(links)].map(link => {
      const addresses = candidacies.filter((_, i) => links[i] === link).map(({ address }) => address)
      return link === undefined ? [] : scans.findUnanswered(addresses, link.index)
    })
    const unanswered = new Set((await Promise.all(results)).flat().map(formatAddress))
    return candidacies.filter(({ address }) => unanswered.has(formatAddress(address)))
  }

  #giveBack(): void {
    const taken = [...this.#candidacies.values()].filter(({ isTaken }) => isTaken)
    for (const one of taken) one.isTaken = false
    if (taken.length > 0) this.#listener()
  }
}
