/** Keeps the state of each address, sends events through `step`, and performs the effects. */
import type { AnnouncedAs, Layer2Decision } from '../../../../core/announcement/index.ts'
import { Listeners } from '../../../../core/collections/listeners.ts'
import { type Address, formatAddress } from '../../../../core/ip/index.ts'
import type { Clock, Logger, Task } from '../../../../ports/index.ts'
import { Alarm } from '../../../shared/alarm.ts'
import type { PendingGratuitous } from '../pending-gratuitous.ts'
import { Entries, type Entry } from './entries.ts'
import { Observer, type ObserverOptions } from './observer.ts'
import { Queries, type QueryOptions } from './queries.ts'
import { type Chance, type Effect, type Event, type Lost, NO_NODES, STANDBY, type State, type Won } from './state.ts'
import { nextLookMs, step } from './step.ts'

export interface OwnershipOptions extends ObserverOptions, Pick<QueryOptions, 'scans' | 'excludes'> {
  readonly gratuitous: Pick<PendingGratuitous, 'reannounce'>
  readonly clock: Clock
  readonly log: Logger
}

/** Thousands of addresses may each have their own time, and every alarm looks at all of them. */
const BETWEEN_ALARMS_MS = 20
const GONE: Lost = { kind: 'lost', canServe: false, chance: 'none' }

export class Ownership implements Task {
  readonly name = 'ownership of addresses'
  /** Called with the Services that have to be decided again. Without any, only the responder's table has changed. */
  readonly outdated = new Listeners<readonly string[]>()
  /** Called with each address for which this node no longer answers as its owner. */
  readonly withdrawals = new Listeners<Address>()
  readonly entries = new Entries()
  readonly observer: Observer
  readonly #options: OwnershipOptions
  readonly #queries: Queries
  readonly #alarm: Alarm
  /** The entries that wait for something: a time, the result of a query, or the agent. */
  readonly #waiting = new Set<Entry>()
  /** Whether the responder has the current states. */
  #table: 'current' | 'outdated' | 'updating' = 'current'
  #alarmMs = Infinity
  #isStopped = false

  constructor(options: OwnershipOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#ring())
    this.observer = new Observer(options, {
      toAll: event => this.send(this.entries.all(), event),
      toWaiting: event => this.send([...this.#waiting], event),
      toAddress: (address, event) => this.sendTo(address, event),
    })
    this.#queries = new Queries({
      ...options,
      speakerOf: this.observer.speakerOf,
      report: (entry, result) => this.send([entry], result),
      isCommitted: () => this.#table === 'current',
      nextRoutineQuery: () => this.#ring(),
    })
  }

  start(): void {
    this.observer.start()
  }

  stop(): void {
    this.observer.stop()
    this.#isStopped = true
    this.#alarm.set(undefined)
  }

  /** Takes the result of an election, and returns the state of each address as it holds for the Service. */
  decide(service: string, addresses: readonly AnnouncedAs[], decision: Layer2Decision, isJoining: boolean): State[] {
    const { announces, candidates, isFit, canServe, ownerAmong, whyRetain } = decision
    this.observer.hasSeenRecord ||= decision.hasRecord
    const chance = this.observer.hasSeenRecord ? chanceOf(decision) : 'none'
    // Most Services are another node's. They get no entry, unless a takeover may depend on their past.
    if (!announces && chance === 'none' && !this.#options.agent && this.entries.of(service).length === 0) return []
    const result: Won | Lost = announces
      ? { kind: 'won', candidates, isFit, isJoining }
      : { kind: 'lost', canServe, ownerAmong, chance, whyRetain, waitsOutPause: decision.code === 'ownerMayBePausing' }
    return this.#decideAll(service, addresses, result)
  }

  /** The Service is announced. After a failover that was prepared, that happens without an election. */
  announced(service: string, addresses: readonly AnnouncedAs[]): void {
    const answered = this.statesOf(service).filter(({ at }) => at === 'answering')
    if (answered.length >= addresses.filter(({ failure }) => !failure).length) this.look(service)
    else this.#decideAll(service, addresses, { kind: 'won', candidates: NO_NODES, isJoining: false })
  }

  forget(service: string): void {
    this.#decideAll(service, [], GONE)
  }

  look(service: string): void {
    this.send(this.entries.of(service), { kind: 'look' })
  }

  /** The states of the addresses that this node can serve for the Service. */
  statesOf(service: string): State[] {
    return this.entries.of(service).flatMap(({ services, state }) => (services.includes(service) ? state : []))
  }

  /** Whether a change of any node can change one of the states, whatever its place in the election. */
  dependsOnAll(states: readonly State[]): boolean {
    const mayRetain = (state: State) => this.#options.agent && state.at === 'standby' && state.handover?.hasClients
    return states.some(state => state.reason || mayRetain(state))
  }

  outdateTable(): void {
    this.#table = 'outdated'
  }

  /** Calls `update` if the responder's table is outdated. If that rejects, the table stays so. */
  async commit(update: () => Promise<void>): Promise<void> {
    if (this.#table !== 'outdated') return
    this.#table = 'updating'
    await update().catch(error => {
      this.outdateTable()
      throw error
    })
    if (this.#table === 'updating') this.#table = 'current'
    this.#ring()
  }

  handedOver(): Address[] {
    return [...this.#waiting].flatMap(({ address, state }) => (state.at === 'standby' && state.handover ? address : []))
  }

  sendTo(address: Address, event: Event): void {
    const entry = this.entries.get(address)
    if (entry !== undefined) this.send([entry], event)
  }

  send(entries: Iterable<Entry>, event: Event): void {
    const due = new Map<Effect, Entry[]>()
    for (const entry of entries) {
      const facts = this.observer.facts(entry.services)
      const [state, effects] = step(entry.state, event, facts)
      entry.state = state
      this.#schedule(entry, facts.nowMs)
      for (const effect of effects) due.getOrInsertComputed(effect, () => []).push(entry)
    }
    // Effects come last, because they can cause further events.
    for (const [effect, concerned] of due) this.#perform(effect, concerned)
  }

  #decideAll(service: string, addresses: readonly AnnouncedAs[], result: Won | Lost): State[] {
    const lost = this.entries.assign(
      service,
      addresses.map(({ address }) => address),
    )
    for (const entry of lost) this.#decide(entry, service, GONE)
    return this.entries.of(service).map((entry, index) => {
      const { interfaces, failure } = addresses[index]!
      entry.interfaces = interfaces
      const unable = result.kind === 'lost' ? { ...result, canServe: false, chance: GONE.chance } : GONE
      return this.#decide(entry, service, failure ? unable : result)
    })
  }

  /** A Service that this node cannot serve has no say about an address that it shares with one that it can. */
  #decide(entry: Entry, service: string, result: Won | Lost): State {
    const canServe = result.kind === 'won' || result.canServe
    if (canServe !== entry.services.includes(service))
      entry.services = canServe ? entry.services.concat(service) : entry.services.filter(other => other !== service)
    if (!canServe && entry.services.length > 0) return STANDBY
    this.send([entry], result)
    return entry.state
  }

  #schedule(entry: Entry, nowMs: number): void {
    const { query, wait, doubt } = entry.state
    const lookMs = nextLookMs(entry.state)
    if (query || wait || doubt || lookMs < Infinity) this.#waiting.add(entry)
    else this.#waiting.delete(entry)
    // A look that is overdue waits for a fact to change.
    const dueMs = Math.min(lookMs > nowMs ? lookMs : Infinity, this.#queries.dueMs(entry))
    if (dueMs >= this.#alarmMs || this.#isStopped) return
    this.#alarmMs = dueMs
    this.#alarm.set(dueMs)
  }

  #ring(): void {
    if (this.#isStopped) return
    const nowMs = this.#options.clock.monotonic()
    const due = [...this.#waiting].filter(({ state }) => nextLookMs(state) <= nowMs)
    this.send(due, { kind: 'look' })
    this.#queries.send([...this.#waiting], nowMs)
    this.#alarmMs = Infinity
    for (const entry of this.#waiting) this.#schedule(entry, nowMs)
    if (this.#alarmMs < nowMs + BETWEEN_ALARMS_MS) this.#alarm.set(nowMs + BETWEEN_ALARMS_MS)
  }

  #perform(effect: Effect, entries: readonly Entry[]): void {
    const { agent, gratuitous, lifecycle, log } = this.#options
    if (effect === 'update table') this.outdateTable()
    else if (effect === 'commit') this.outdated.notify([])
    else if (effect === 'decide again') this.outdated.notify(entries.flatMap(({ services }) => services))
    else if (effect === 'ask agent') agent?.request('move')
    else if (effect === 'verify watches') lifecycle.send('verify watches')
    else if (effect === 'check all owners') this.send([...this.#waiting], { kind: 'owner missing' })
    else if (effect === 'announce') for (const { address } of entries) gratuitous.reannounce(address)
    else if (effect === 'end conflicts') for (const { address } of entries) this.withdrawals.notify(address)
    else
      for (const { address, state } of entries) {
        const [owner] = state.ownerAmong ?? []
        log.warn({ event: state.reason?.code, ip: formatAddress(address), owner, msg: state.reason?.message })
      }
  }
}

/** It is likely if only the recorded owner comes before this node, because the record may name a failed node by now. */
function chanceOf({ losesElection, winsWithoutRecord }: Layer2Decision): Chance {
  if (!losesElection) return 'none'
  return winsWithoutRecord ? 'likely' : 'possible'
}
