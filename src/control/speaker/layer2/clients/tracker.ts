/** Keeps the value of each Service, sends events through `step`, and asks the responder for gratuitous packets. */
import type { ServiceResource } from '../../../../api/index.ts'
import { Listeners, Subscriptions } from '../../../../core/collections/listeners.ts'
import type { Address } from '../../../../core/ip/index.ts'
import { objectKey } from '../../../../core/kubernetes/object.ts'
import type {
  AddressClaims,
  ApiIsolation,
  FailureDetector,
  GratuitousRepetitions,
  Informer,
  Layer2Responder,
  MemberEvent,
  Members,
  SpeakerLookup,
  Task,
} from '../../../../ports/index.ts'
import type { ClientsView } from '../../../../speaker-api/index.ts'
import type { Alarm } from '../../../shared/alarm.ts'
import type { Lifecycle, PauseDetector } from '../../lifecycle/index.ts'
import type { PreviousOwners } from '../ownership/index.ts'
import { DURATIONS } from './durations.ts'
import { type RepetitionOptions, RepetitionPolicy } from './repetitions.ts'
import { ClientsReport, type ReportOptions, viewOf } from './report.ts'
import { type Clients, type Event, HERE, isStaying, type Moving } from './state.ts'
import { isBecauseOf, previousOwnersOf, step } from './step.ts'

export interface TrackerOptions extends RepetitionOptions, ReportOptions {
  readonly responder: Pick<AddressClaims, 'onClaim' | 'reannounce'> &
    GratuitousRepetitions &
    Pick<Layer2Responder, 'onPreviousOwnerLost'>
  readonly membership: Members & FailureDetector & SpeakerLookup & ApiIsolation
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'onAnnounceAgain'>
  readonly pauses: PauseDetector
  readonly services: Pick<Informer<ServiceResource>, 'subscribe'>
  readonly announcedServices: () => readonly string[]
  /** Empty if this node does not answer for the Service. */
  readonly addressesOf: (service: string) => readonly Address[]
  /** How long clients may stay with the node that took over in a hang or a deletion; 0 for not at all. */
  readonly successorLimitMs: number
}

const NO_PREVIOUS_OWNERS: PreviousOwners = { previousOwners: [], previousMacs: [] }

export class ClientTracker implements Task {
  readonly name = 'layer 2 clients'
  readonly report: ClientsReport
  /** Called with a Service whose previous owners have changed, and with them the responder's table. */
  readonly tableChanges = new Listeners<string>()
  /** Called when all Services are to be decided again. */
  readonly passRequests = new Listeners()
  readonly #options: TrackerOptions
  readonly #alarm: Pick<Alarm, 'set'>
  readonly #repetitions: RepetitionPolicy
  /** By Service. Clients that are here have no entry. */
  readonly #clients = new Map<string, Clients>()
  /** The Services whose value changes with time. */
  readonly #timed = new Set<string>()
  /** By node: when its first gratuitous packet arrived after a hang. Such a packet proves that clients have moved. */
  readonly #claimedMs = new Map<string, number>()
  readonly #subscriptions = new Subscriptions()
  /** When the last pause ended. */
  #resumedMs = -Infinity
  /** When the last pause ended that was long enough to be a hang. */
  #wokeMs = -Infinity

  constructor(options: TrackerOptions) {
    this.#options = options
    this.report = new ClientsReport(options)
    this.#alarm = options.pauses.alarm(() => this.#tick())
    this.#repetitions = new RepetitionPolicy(options, matches => this.#repeat(matches))
  }

  start(): void {
    const { responder, membership, lifecycle, pauses, services, announcedServices, successorLimitMs } = this.#options
    this.#subscriptions.add(
      responder.onClaim(({ mac }) => this.#noteClaim(membership.speakerOf?.(mac))),
      responder.onPreviousOwnerLost(node => {
        const end = { node, code: 'unreachable', message: 'the node answers on no link' }
        this.send(announcedServices(), { kind: 'owner failed', end })
      }),
      membership.subscribe(event => this.#followMember(event)),
      lifecycle.onAnnounceAgain(() => this.#announceAgain()),
      pauses.subscribe(pauseMs => this.#notePause(pauseMs)),
      services.subscribe(({ kind, object }) => {
        if (kind === 'deleted') this.#forget(objectKey(object.metadata))
      }),
    )
    if (successorLimitMs > 0) this.#scheduleTick()
  }

  stop(): void {
    this.#subscriptions.end()
    this.#alarm.set(undefined)
  }

  of(service: string): Clients {
    return this.#clients.get(service) ?? HERE
  }

  /** For an address that Services share, gratuitous packets are suppressed only for the previous owners of all. */
  previousOwnersOf(services: readonly string[]): PreviousOwners {
    const all = services.map(service => this.of(service))
    if (all.length === 0 || !all.every(isStaying)) return NO_PREVIOUS_OWNERS
    return {
      previousOwners: inAll(all.map(previousOwnersOf)),
      previousMacs: inAll(all.map(({ macs = [] }) => macs)),
    }
  }

  viewOf(service: string): ClientsView {
    return viewOf(this.of(service), this.#options.clock.monotonic())
  }

  /** When this node woke from a hang; undefined unless that was a moment ago. */
  get wokeMs(): number | undefined {
    return this.#options.clock.monotonic() - this.#wokeMs < DURATIONS.waking ? this.#wokeMs : undefined
  }

  tookOverInHang(node: string): boolean {
    return (this.#claimedMs.get(node) ?? -Infinity) >= (this.wokeMs ?? Infinity)
  }

  /** Whether the speaker has claimed the Service's addresses only because this one hung. That is no conflict. */
  expectsClaim(service: string, speaker: string): boolean {
    const clients = this.of(service)
    return this.tookOverInHang(speaker) && isStaying(clients) && clients.with.includes(speaker)
  }

  /** For an event that a pass causes. The pass then writes the table and the log. */
  sendInPass(service: string, event: Event, answers: boolean): void {
    if (this.#step(service, event, answers)) this.#announce([service])
  }

  /** For any other event. Returns how many addresses are announced again. */
  send(services: readonly string[], event: Event): number {
    const { addressesOf } = this.#options
    const quiet = services.filter(service => previousOwnersOf(this.of(service)).length > 0)
    const count = this.#announce(
      services.filter(service => this.#step(service, event, addressesOf(service).length > 0)),
    )
    if (quiet.some(service => previousOwnersOf(this.of(service)).length === 0)) this.passRequests.notify()
    this.report.flush()
    return count
  }

  /** Returns whether the Service is to be announced again. */
  #step(service: string, event: Event, answers: boolean): boolean {
    const { clock, lifecycle, membership, successorLimitMs } = this.#options
    const before = this.of(service)
    const result = step(before, event, {
      nowMs: clock.monotonic(),
      answers,
      isWaking: this.wokeMs !== undefined,
      staleness: lifecycle.conduct.staleness,
      isAnotherIsolated: () => Boolean(membership.isolated?.().size),
      successorLimitMs,
    })
    this.#set(service, result.clients)
    this.report.addStep(before, event, result)
    if (answers && previousOwnersOf(before).length !== previousOwnersOf(result.clients).length)
      this.tableChanges.notify(service)
    return result.announcesAgain
  }

  #set(service: string, clients: Clients): void {
    if (clients.at === 'here') {
      this.#forget(service)
      return
    }
    this.#clients.set(service, clients)
    if (isBecauseOf('election', clients)) {
      this.#timed.delete(service)
      return
    }
    if (this.#subscriptions.isActive && this.#timed.size === 0) this.#scheduleTick()
    this.#timed.add(service)
  }

  #forget(service: string): void {
    this.#clients.delete(service)
    this.#timed.delete(service)
  }

  #announce(services: readonly string[]): number {
    const addresses = this.#addressesOfAll(services)
    for (const address of addresses) this.#options.responder.reannounce(address)
    return addresses.length
  }

  #repeat(matches: (move: Moving) => boolean): void {
    const due = [...this.#moves()].filter(([, move]) => matches(move)).map(([service]) => service)
    this.send(due, { kind: 'repeated' })
    this.#options.responder.repeat(this.#addressesOfAll(due))
  }

  /** An address that Services share is listed once. */
  #addressesOfAll(services: readonly string[]): Address[] {
    const addresses = services.flatMap(service => this.#options.addressesOf(service))
    return [...new Map(addresses.map(address => [address.value, address])).values()]
  }

  #moves(): Map<string, Moving> {
    const moves = new Map<string, Moving>()
    for (const service of this.#timed) {
      const clients = this.of(service)
      if (clients.at === 'moving') moves.set(service, clients)
    }
    return moves
  }

  #scheduleTick(): void {
    this.#alarm.set(this.#options.clock.monotonic() + DURATIONS.tick)
  }

  /** Where clients may stay with a successor, ticks never end, because only an overdue alarm shows a hang. */
  #tick(): void {
    this.#scheduleTick()
    this.send([...this.#timed], { kind: 'tick' })
    if (this.#timed.size > 0) this.#repetitions.tick([...this.#moves().values()], this.#resumedMs)
    if (this.#timed.size === 0 && this.#options.successorLimitMs === 0) this.#alarm.set(undefined)
  }

  #notePause(pauseMs: number): void {
    const nowMs = this.#options.clock.monotonic()
    if (pauseMs >= DURATIONS.pause) this.#resumedMs = nowMs
    if (pauseMs >= DURATIONS.hang) this.#wokeMs = nowMs
  }

  #noteClaim(speaker: string | undefined): void {
    this.#options.pauses.detect()
    if (speaker === undefined || this.wokeMs === undefined || this.tookOverInHang(speaker)) return
    this.#claimedMs.set(speaker, this.#options.clock.monotonic())
    this.passRequests.notify()
  }

  #followMember({ kind, node }: MemberEvent): void {
    const { membership, announcedServices } = this.#options
    if (kind === 'NodeUpdate') return
    this.#wokeMs = -Infinity // claims no longer prove where the clients are
    const hasDied = membership.livenessOf(node) === 'dead'
    if (kind === 'NodeJoin') this.#repetitions.memberJoined(node)
    else this.#repetitions.memberLost(node, hasDied)
    this.send(announcedServices(), { kind: 'members changed', node, hasDied })
  }

  #announceAgain(): void {
    const { announcedServices, log } = this.#options
    const addresses = this.send(announcedServices(), { kind: 'announce again' })
    const msg = 'another node may have announced service IPs of this one, announcing them again'
    if (addresses > 0) log.info({ event: 'announcedAgain', addresses, msg })
  }
}

function inAll<T>(lists: readonly (readonly T[])[]): readonly T[] {
  return lists.reduce((common, list) => common.filter(element => list.includes(element)))
}
