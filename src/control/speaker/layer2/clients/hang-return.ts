/**
 * While a node hangs, other nodes take its addresses over: its successors. When it wakes, it answers for them again.
 * Gratuitous packets would reset the connections that clients have opened through a successor, so they wait for as long
 * as that node is as fit for the traffic as this one.
 */
import { type Admitted, type ClusterState, successorOf } from '../../../../core/announcement/index.ts'
import { Listeners } from '../../../../core/listeners.ts'
import type { AddressClaims, Clock, Logger, Members, SpeakerLookup, Task } from '../../../../ports/index.ts'
import { Alarm } from '../../../shared/alarm.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'

export interface HangReturnOptions {
  readonly node: string
  readonly claims: Pick<AddressClaims, 'onClaim'>
  readonly membership: Members & SpeakerLookup
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'onAnnounceAgain'>
  /** How long clients may stay with a successor; 0 for not at all. */
  readonly limitMs: number
  readonly clock: Clock
  readonly log: Logger
}

const TICK_MS = 1000
/**
 * A pause of this length counts as a hang. After a shorter one, gratuitous packets bring the clients back at once,
 * because their connections through this node may still be open.
 */
const HANG_MS = 5000
/** Within this time of waking, the other speakers have found this one, and have asked it to announce again. */
const WAKING_MS = 10_000

export class HangReturn implements Task {
  readonly name = 'return from a hang'
  /** Called with a Service whose clients are to come back now. */
  readonly recalls = new Listeners<string>()
  readonly #options: HangReturnOptions
  readonly #alarm: Alarm
  readonly #reviewListeners = new Listeners()
  /** The speakers whose gratuitous packets arrived during the hang. Such a packet proves that clients have moved. */
  readonly #claimants = new Set<string>()
  /** By Service: the successor with which its clients stay. */
  readonly #successors = new Map<string, string>()
  #nextTickMs = Infinity
  #wokeMs = -Infinity
  #subscriptions: (() => void)[] = []

  constructor(options: HangReturnOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#tick())
  }

  start(): void {
    const { claims, membership, lifecycle, limitMs } = this.#options
    if (limitMs === 0) return
    this.#subscriptions = [
      claims.onClaim(({ mac }) => this.#noteClaim(membership.speakerOf?.(mac))),
      // A node that was cut off may have announced any address.
      membership.subscribe(({ kind, node }) => {
        if (kind !== 'NodeUpdate') this.#end(`the speaker of ${node} has joined or left`)
      }),
      lifecycle.onAnnounceAgain(() => {
        if (!this.#isWaking) this.#end('another node may have announced the addresses')
      }),
    ]
    this.#tick()
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#alarm.set(undefined)
  }

  ready(): true {
    return true
  }

  /** Called when all Services are to be reviewed. */
  subscribe(listener: () => void): () => void {
    return this.#reviewListeners.add(listener)
  }

  /** Call it after each decision that this node goes on announcing the Service. */
  review(admitted: Admitted, state: ClusterState): void {
    const { key } = admitted.service
    const before = this.#successors.get(key)
    if (before === undefined && !this.#isWaking) return
    const successor = successorOf(this.#options.node, admitted, state)
    const hasChanged = before !== undefined && successor !== before
    if (successor !== undefined && this.#claimants.has(successor) && !hasChanged) this.#successors.set(key, successor)
    else if (this.#successors.delete(key)) this.recalls.notify(key)
  }

  forget(service: string): void {
    this.#successors.delete(service)
  }

  /** Whether gratuitous packets for the Service wait. */
  suppresses(service: string): boolean {
    return this.#successors.has(service)
  }

  /** Whether the speaker has claimed the Service's addresses only because this one hung. That is no conflict. */
  explainsClaim(service: string, speaker: string): boolean {
    return this.#isWaking && this.#successors.get(service) === speaker
  }

  get #isWaking(): boolean {
    return this.#options.clock.monotonic() - this.#wokeMs < WAKING_MS
  }

  #tick(): void {
    const { clock, lifecycle, limitMs } = this.#options
    const nowMs = clock.monotonic()
    const { staleness } = lifecycle.conduct
    if (nowMs - this.#nextTickMs >= HANG_MS) this.#wokeMs = nowMs
    if (staleness !== undefined) this.#end(staleness.message)
    if (nowMs - this.#wokeMs >= limitMs) this.#end('--quiet-takeover has passed')
    this.#nextTickMs = nowMs + TICK_MS
    this.#alarm.set(this.#nextTickMs)
  }

  #noteClaim(node: string | undefined): void {
    this.#tick() // the event loop may deliver a claim before the overdue timer
    if (node === undefined || !this.#isWaking || this.#claimants.has(node)) return
    this.#claimants.add(node)
    const msg = `${node} took over while this speaker hung, gratuitous ARP suppressed`
    this.#options.log.info({ event: 'quietReturn', node, msg })
    this.#reviewListeners.notify()
  }

  #end(reason: string): void {
    this.#wokeMs = -Infinity
    if (this.#claimants.size === 0) return
    this.#claimants.clear()
    this.#options.log.info({ event: 'quietReturnEnded', msg: `gratuitous ARP no longer suppressed: ${reason}` })
    this.#reviewListeners.notify()
  }
}
