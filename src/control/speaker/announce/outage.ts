import { type Address, formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { Listeners, type Subscribe } from '../../../core/listeners.ts'
import type { Reason } from '../../../core/reason.ts'
import {
  type AddressClaim,
  type AddressClaims,
  atNextEvent,
  type Clock,
  type Logger,
  type Membership,
  type Task,
  type Timer,
  withinASecond,
} from '../../../ports/index.ts'

export interface OutageRuleOptions {
  readonly node: string
  readonly claims: AddressClaims
  readonly membership: Membership
  /** Whether requests to the API server fail at the moment. */
  readonly isCutOff: () => boolean
  /** Reports that `isCutOff` may have become true. */
  readonly onCutOff?: Subscribe
  readonly clock: Clock
  readonly log: Logger
}

/** The API server must be away, or back, for this long. */
const OUTAGE_MS = 5000
/** Speakers that only missed each other's packets agree again within this time. */
const PATIENCE_MS = 10_000
/** It can take a minute to notice that the API server is away. The new owner may have claimed the address before. */
const REMEMBER_MS = 120_000
/** A former owner that yielded answers again this soon after the new owner gives the address up. */
const ASK_AGAIN_MS = 500
/** Between questions about different addresses. Each is a broadcast, and switches limit ARP frames. */
const PAUSE_MS = 200
/**
 * After so many addresses in a row that a node no longer answers for, it has probably given up all that were left to
 * it.
 */
const GIVEN_UP = 3
/** Another node may take over from a failed owner within this time. */
const NEW_OWNER_MS = 1000

/** An address of this node that another speaker claimed. */
interface Contested {
  /** The interface on which the claim arrived. */
  readonly interface: string
  claimedMs: number
  /** When to ask who answers for it. */
  askMs: number
  /** The node that this one leaves the address to. */
  owner?: string
}

/**
 * A speaker that has lost the API server decides by old rules. If another speaker answers for one of its addresses too,
 * it leaves the address to that speaker, and asks regularly whether that one still answers. Of two speakers without the
 * API server, the one whose node name comes first keeps the address.
 */
export class OutageRule implements Task {
  readonly name = 'API server outage'
  readonly #options: OutageRuleOptions
  readonly #contested = new Map<string, Contested>()
  readonly #listeners = new Listeners()
  #subscriptions: (() => void)[] = []
  #timer: Timer | undefined
  #cutOff = false
  /** Since when `#cutOff` has its value. */
  #sinceMs = 0
  #isolated = false
  #isAsking = false
  /** The node that was last found not to answer, and for how many addresses in a row. */
  #silent = { node: '', count: 0 }

  constructor(options: OutageRuleOptions) {
    this.#options = options
  }

  start(): void {
    const { claims, membership } = this.#options
    this.#subscriptions = [
      claims.onClaim(claim => this.#remember(claim)),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeLeave') this.#resume(node)
      }),
    ]
    this.#tick()
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#timer?.cancel()
  }

  ready(): true {
    return true
  }

  /** Why this node does not answer for the address; undefined if it may. */
  reasonAgainst(address: Address): Reason | undefined {
    if (this.#contested.size === 0) return undefined
    const ip = formatAddress(address)
    const owner = this.#contested.get(ip)?.owner
    if (owner === undefined) return undefined
    const why = 'this speaker has lost the API server and may have missed a change'
    return { code: 'apiServerLost', message: `node ${owner} answers for ${ip}, and ${why}` }
  }

  /** Called when `reasonAgainst` has changed for some address. */
  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  #remember({ ip, mac, interface: name }: AddressClaim): void {
    const { node, membership, clock } = this.#options
    const claimant = membership.speakerOf?.(mac)
    if (claimant === undefined || claimant === node) return
    const nowMs = clock.monotonic()
    const known = this.#contested.get(ip)
    const wasIdle = this.#isIdle
    if (known !== undefined) known.claimedMs = nowMs
    else this.#contested.set(ip, { interface: name, claimedMs: nowMs, askMs: nowMs + PATIENCE_MS })
    if (wasIdle) this.#scheduleTick()
  }

  get #isIdle(): boolean {
    return !this.#cutOff && !this.#isolated && this.#contested.size === 0
  }

  #tick(): void {
    this.#checkApiServer()
    if (this.#isolated) void this.#askNext()
    else this.#forget()
    this.#scheduleTick()
  }

  #scheduleTick(): void {
    const { clock, onCutOff } = this.#options
    const again = () => this.#tick()
    this.#timer?.cancel()
    if (this.#isIdle) this.#timer = atNextEvent(onCutOff, clock, again)
    else if (this.#isolated && this.#contested.size > 0) this.#timer = clock.after(PAUSE_MS, again)
    else this.#timer = withinASecond(clock, again)
  }

  #checkApiServer(): void {
    const { isCutOff, clock, membership } = this.#options
    const [cutOff, nowMs] = [isCutOff(), clock.monotonic()]
    if (cutOff !== this.#cutOff) this.#sinceMs = nowMs
    this.#cutOff = cutOff
    if (cutOff === this.#isolated || nowMs - this.#sinceMs < OUTAGE_MS) return
    this.#isolated = cutOff
    membership.setIsolated?.(cutOff)
    if (cutOff) return
    this.#contested.clear()
    this.#listeners.notify()
  }

  #forget(): void {
    const nowMs = this.#options.clock.monotonic()
    for (const [ip, { claimedMs }] of this.#contested) if (nowMs - claimedMs > REMEMBER_MS) this.#contested.delete(ip)
  }

  /** Asks about the address that has waited longest. */
  async #askNext(): Promise<void> {
    const { claims, clock, membership } = this.#options
    const [next] = [...this.#contested].sort(([, a], [, b]) => a.askMs - b.askMs)
    if (this.#isAsking || next === undefined || next[1].askMs > clock.monotonic()) return
    const [ip, contested] = next
    this.#isAsking = true
    const macs = await claims.whoHas(parseAddress(ip)!, contested.interface)
    this.#isAsking = false
    if (this.#contested.get(ip) !== contested) return
    const owner = macs.flatMap(mac => membership.speakerOf?.(mac) ?? []).find(node => this.#yieldsTo(node, contested))
    contested.askMs = clock.monotonic() + ASK_AGAIN_MS
    if (owner === undefined) this.#contested.delete(ip)
    if (owner !== undefined) this.#silent = { node: '', count: 0 }
    if (owner === contested.owner) return
    this.#log(ip, owner)
    const before = contested.owner
    contested.owner = owner
    this.#listeners.notify()
    if (owner === undefined) this.#countSilence(before!)
  }

  #countSilence(node: string): void {
    this.#silent = { node, count: this.#silent.node === node ? this.#silent.count + 1 : 1 }
    if (this.#silent.count >= GIVEN_UP) this.#resume(node)
  }

  #yieldsTo(other: string, { owner }: Contested): boolean {
    const { node, membership } = this.#options
    if (other === node || !membership.members()?.has(other)) return false
    return other === owner || !membership.isolated?.().has(other) || other < node
  }

  /**
   * Answers at once for all addresses left to the node. Soon after, this speaker asks whether another one answers for
   * them.
   */
  #resume(node: string): void {
    const nowMs = this.#options.clock.monotonic()
    const left = [...this.#contested].filter(([, { owner }]) => owner === node)
    for (const [ip, contested] of left) {
      this.#contested.set(ip, { interface: contested.interface, claimedMs: nowMs, askMs: nowMs + NEW_OWNER_MS })
      this.#log(ip, undefined)
    }
    if (left.length > 0) this.#listeners.notify()
  }

  #log(ip: string, owner: string | undefined): void {
    const msg =
      owner === undefined
        ? 'no other speaker answers for the service IP any more'
        : 'another speaker answers for the service IP too, ' +
          'and this one has lost the API server: leaving it to that speaker'
    this.#options.log.warn({ event: 'apiServerLost', ip, ...(owner !== undefined && { owner }), msg })
  }
}
