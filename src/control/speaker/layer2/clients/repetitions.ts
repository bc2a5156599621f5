/**
 * A client that misses all gratuitous packets of a takeover stays with the former node until its cache expires, which
 * takes hours on some routers. The fault that caused the takeover, such as a failed switch, can hide those packets too.
 * So the owner repeats them for two minutes.
 */
import type { ServiceResource } from '../../../../api/kubernetes/index.ts'
import { objectKey } from '../../../../core/object.ts'
import type {
  Clock,
  FailureDetector,
  GratuitousRepetitions,
  Informer,
  MemberEvent,
  Members,
  Task,
  Watches,
} from '../../../../ports/index.ts'
import { Alarm } from '../../../shared/alarm.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'
import type { HangReturn } from './index.ts'
import type { Layer2Protocol } from '../protocol.ts'

export interface RepetitionsOptions {
  readonly layer2: Layer2Protocol
  readonly hangReturn: Pick<HangReturn, 'suppresses'>
  readonly responder: GratuitousRepetitions
  readonly membership: Members & FailureDetector
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'onAnnounceAgain'>
  readonly services: Pick<Informer<ServiceResource>, 'subscribe'>
  readonly watches: Pick<Watches, 'roundTrip'>
  readonly clock: Clock
}

/** Milliseconds after a takeover or a conflict. The responder's own rounds end at 4.4 s. */
const SERIES_MS = [7000, 11_000, 16_000, 24_000, 36_000, 54_000, 80_000, 120_000]
/** The responder gets some time to send the last repetition. */
const SERIES_END_MS = 130_000
/**
 * Upstream needs 5 to 8 s to notice a dead speaker, and then announces all its addresses for 4.4 s. To be no worse, all
 * addresses are repeated at every tick in this period after a loss. Even a speaker that cannot verify its ownership
 * does so: it may be the last of two, or the API server may have been on the lost node.
 */
const AFTER_LOSS = { fromMs: 2000, untilMs: 13_000 }
const TICK_MS = 1000
/**
 * A tick that is this late sends nothing: the process was paused, and others may have taken its addresses. `HangReturn`
 * cannot tell that, because it notices only pauses of seconds, and can be turned off.
 */
const STALL_MS = 400
/**
 * After a pause or a network fault, a speaker finds the others one by one, and still holds their addresses. So its
 * `certainty` must have been `sure` for this long before it repeats anything.
 */
const SURE_MS = 3000

/** The key of a series that covers all Services. */
const ALL = Symbol('all Services')

interface Series {
  readonly startMs: number
  repeatedMs: number
}

export class Repetitions implements Task {
  readonly name = 'repetitions of gratuitous packets'
  readonly #options: RepetitionsOptions
  readonly #alarm: Alarm
  readonly #series = new Map<string | typeof ALL, Series>()
  /** Services whose clients use another node. */
  readonly #elsewhere = new Set<string>()
  /** By node, when its speaker fell silent. */
  readonly #lostMs = new Map<string, number>()
  #tickMs = 0
  #doubtedMs = -Infinity
  #isVerifying = false
  #subscriptions: (() => void)[] = []

  constructor(options: RepetitionsOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#tick())
  }

  start(): void {
    const { layer2, membership, lifecycle, services } = this.#options
    this.#subscriptions = [
      layer2.onAnnouncedElsewhere(service => this.#elsewhere.add(service)),
      layer2.onChange(service => this.#followService(service)),
      services.subscribe(({ kind, object }) => {
        if (kind === 'deleted') this.#elsewhere.delete(objectKey(object.metadata))
      }),
      membership.subscribe(event => this.#followMember(event)),
      lifecycle.onAnnounceAgain(() => this.begin(ALL)),
    ]
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#alarm.set(undefined)
  }

  ready(): true {
    return true
  }

  /** Starts a series of repetitions, because clients of the Service may have learned the MAC of another host. */
  begin(service: string | typeof ALL): void {
    this.#series.set(service, { startMs: this.#options.clock.monotonic(), repeatedMs: -Infinity })
    if (!this.#alarm.armed) this.#scheduleTick()
  }

  /** After a quiet takeover, the series begins only when the clients are to move. */
  #followService(service: string): void {
    const { layer2 } = this.#options
    if (layer2.addressesOf(service).length === 0) this.#series.delete(service)
    else if (!layer2.leavesClients(service) && this.#elsewhere.delete(service)) this.begin(service)
  }

  /**
   * All addresses are repeated after a speaker dies. It may have been cut off from the other speakers first, and have
   * drawn their clients to itself without their noticing.
   */
  #followMember({ kind, node }: MemberEvent): void {
    const { membership, clock } = this.#options
    if (kind === 'NodeJoin') this.#lostMs.delete(node)
    if (kind !== 'NodeLeave' || membership.livenessOf(node) !== 'dead') return
    this.#lostMs.set(node, clock.monotonic())
    this.begin(ALL)
  }

  #tick(): void {
    const nowMs = this.#options.clock.monotonic()
    for (const [node, ms] of this.#lostMs) if (nowMs - ms > AFTER_LOSS.untilMs) this.#lostMs.delete(node)
    for (const [service, { startMs }] of this.#series) if (nowMs - startMs > SERIES_END_MS) this.#series.delete(service)
    if (nowMs - this.#tickMs < STALL_MS) this.#repeat(nowMs)
    else this.#doubtedMs = nowMs
    if (this.#series.size > 0) this.#scheduleTick()
  }

  #scheduleTick(): void {
    this.#tickMs = this.#options.clock.monotonic() + TICK_MS
    this.#alarm.set(this.#tickMs)
  }

  /** A repetition that is due while the speaker is not sure waits until it is. */
  #repeat(nowMs: number): void {
    const { responder, lifecycle } = this.#options
    const { certainty, isCutOff } = lifecycle.conduct
    const isAfterLoss = [...this.#lostMs.values()].some(ms => nowMs - ms >= AFTER_LOSS.fromMs)
    if (certainty !== 'sure') this.#doubtedMs = nowMs
    if (isAfterLoss && certainty !== 'changing' && !isCutOff) {
      this.#takeDue(nowMs)
      responder.repeat('all')
    } else if (nowMs - this.#doubtedMs >= SURE_MS) {
      responder.repeat([])
      if ([...this.#series.values()].some(series => isDue(series, nowMs))) void this.#verifyAndRepeat(nowMs)
    }
  }

  /** A broken watch cannot be told from one without changes, so a request to the API server must succeed first. */
  async #verifyAndRepeat(startMs: number): Promise<void> {
    const { layer2, hangReturn, responder, lifecycle, watches, clock } = this.#options
    if (this.#isVerifying) return
    this.#isVerifying = true
    const isAnswered = await watches.roundTrip()
    this.#isVerifying = false
    const nowMs = clock.monotonic()
    if (!isAnswered || nowMs - startMs > TICK_MS || lifecycle.conduct.certainty !== 'sure') return
    const due = this.#takeDue(nowMs)
    const services = due.includes(ALL) ? layer2.announcedServices() : due.filter(service => service !== ALL)
    const wanted = services.filter(service => !hangReturn.suppresses(service))
    responder.repeat(wanted.flatMap(service => layer2.addressesOf(service)))
  }

  #takeDue(nowMs: number): (string | typeof ALL)[] {
    const due = [...this.#series].filter(([, series]) => isDue(series, nowMs))
    for (const [, series] of due) series.repeatedMs = nowMs
    return due.map(([service]) => service)
  }
}

function isDue({ startMs, repeatedMs }: Series, nowMs: number): boolean {
  return SERIES_MS.some(ms => repeatedMs < startMs + ms && startMs + ms <= nowMs)
}
