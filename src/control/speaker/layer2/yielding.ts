import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import { type Address, formatAddress, type Mac, parseAddress } from '../../../core/ip/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type {
  AddressClaim,
  AddressClaims,
  ApiIsolation,
  Clock,
  Interfaces,
  Joining,
  Logger,
  Members,
  SpeakerLookup,
  Task,
  Timer,
  Watches,
} from '../../../ports/index.ts'
import { DURATIONS, type Lifecycle, yieldsTo } from '../lifecycle/index.ts'
import { facesClients } from './local-links.ts'

export interface YieldingOptions {
  readonly node: string
  readonly claims: AddressClaims
  readonly membership: ApiIsolation & Members & SpeakerLookup & Pick<Joining, 'starting'>
  readonly watches: Pick<Watches, 'isBehind'>
  readonly interfaces: Pick<Interfaces, 'current'>
  /** The time since this node has decided to announce the address; undefined if it does not announce it. */
  readonly announcedForMs: (ip: string) => number | undefined
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe' | 'send'>
  readonly clock: Clock
  readonly log: Logger
}

/** If a node has stopped answering for this many yielded addresses in a row, it has probably given up all. */
const GIVEN_UP = 3
/** If a node answers the queries for this many addresses in a row, its other claims need no query. */
const CONFIRMED = 10
/** When a node is back, all others give up together what they took over. So they count as one for `GIVEN_UP`. */
const ALL_SUCCESSORS = '*'

/** An address of this node that another speaker claimed. */
interface Contested {
  /** The interface on which the claim arrived. */
  readonly interface: string
  readonly claimedMs: number
  readonly claimant?: string
  /** A claimant that gets the address without a query, because clients use it already. */
  incumbent?: string
  /** The claim came while this node lacked its memberlist address. */
  readonly duringAddressLoss?: boolean
  /** The claim came while the link was paused after a fault. */
  readonly onPausedLink?: boolean
  /** When to ask who answers for it. */
  queryAtMs: number
  /** The node that this one leaves the address to. */
  owner?: string
}

const isResumed = ({ claimant, owner }: Contested) => claimant === undefined && owner === undefined

/**
 * A speaker that has lost the API server or its memberlist address is isolated: it decides on stale information. If
 * another speaker answers for one of its addresses too, it leaves the address to that speaker, and queries regularly
 * whether that one still answers. The lifecycle decides both; this class keeps the addresses, and sends the queries.
 */
export class Yielding implements Task {
  readonly name = 'API server outage'
  readonly #options: YieldingOptions
  readonly #contested = new Map<string, Contested>()
  readonly #listeners = new Listeners()
  readonly #subscriptions = new Subscriptions()
  #timer: Timer | undefined
  #isQuerying = false
  #lastWasResumed = false
  /** The node that was last found not to answer, and for how many addresses in a row. */
  #silent = { node: '', count: 0 }
  /** The node to which an address was last yielded, and how many addresses it has got in a row. */
  #answering = { node: '', count: 0 }

  constructor(options: YieldingOptions) {
    this.#options = options
  }

  start(): void {
    const { claims, membership, lifecycle } = this.#options
    this.#subscriptions.add(
      claims.onClaim(claim => this.#remember(claim)),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeLeave') this.#resume(({ owner }) => owner === node)
      }),
      lifecycle.subscribe(['staleness'], () => this.#endYielding()),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    this.#timer?.cancel()
  }

  /** Why this node does not answer for the address; undefined if it may. */
  reasonAgainst(address: Address): Reason | undefined {
    if (this.#contested.size === 0) return undefined
    const ip = formatAddress(address)
    const owner = this.#contested.get(ip)?.owner
    if (owner === undefined || this.#staleness === undefined) return undefined
    const { code, message } = this.#staleness
    return { code, message: `node ${owner} answers for ${ip}, and ${message}` }
  }

  /** Called when `reasonAgainst` has changed for some address. */
  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  #remember({ ip, mac, interface: name }: AddressClaim): void {
    const { node, clock, lifecycle, interfaces } = this.#options
    const claimant = this.#speakerOf(mac)
    if (claimant === undefined || claimant === node || this.#contested.has(ip)) return
    if (!facesClients(interfaces, name, parseAddress(ip)!) || this.#isOrdinaryTakeover(ip)) return
    const nowMs = clock.monotonic()
    const onPausedLink = lifecycle.conduct.pausedLinks.includes(name)
    this.#contested.set(ip, {
      interface: name,
      onPausedLink,
      claimedMs: nowMs,
      claimant,
      duringAddressLoss: this.#hasLostAddress,
      queryAtMs: nowMs + DURATIONS.takeover,
      incumbent: onPausedLink || this.#hasLostAddress ? claimant : undefined,
    })
    if (this.#contested.size === 1) this.#scheduleTick()
  }

  /**
   * The former owner learns of a takeover a moment later, and claims the address until then. That is no reason to
   * reopen the watches, which would delay the next change. If it goes on announcing, further claims follow.
   */
  #isOrdinaryTakeover(ip: string): boolean {
    const { announcedForMs, watches } = this.#options
    const isUpToDate = this.#staleness === undefined && !watches.isBehind()
    return isUpToDate && (announcedForMs(ip) ?? Infinity) < DURATIONS.takeover
  }

  #tick(): void {
    this.#forgetReleased()
    if (!this.#options.watches.isBehind() && this.#staleness === undefined) this.#checkWatches()
    if (this.#staleness !== undefined) {
      this.#yieldToIncumbents()
      void this.#queryNext()
    }
    this.#scheduleTick()
  }

  #scheduleTick(): void {
    this.#timer?.cancel()
    if (this.#contested.size > 0) this.#timer = this.#options.clock.after(DURATIONS.betweenQueries, () => this.#tick())
  }

  get #staleness(): Reason | undefined {
    return this.#options.lifecycle.conduct.staleness
  }

  /** Without its memberlist address, this node does not learn of speakers that return or join. */
  get #hasLostAddress(): boolean {
    return this.#options.lifecycle.conduct.isolation.fromAddress
  }

  /** While this node cannot learn of new speakers, any unknown MAC counts as one, with the MAC as its name. */
  #speakerOf(mac: Mac): string | undefined {
    return this.#options.membership.speakerOf?.(mac) ?? (this.#hasLostAddress ? mac : undefined)
  }

  /** The contested addresses that this node has not yielded, and whose takeover should be over. */
  #overdue(): [string, Contested][] {
    const nowMs = this.#options.clock.monotonic()
    return [...this.#contested].filter(([, { owner, queryAtMs }]) => owner === undefined && queryAtMs <= nowMs)
  }

  #forgetReleased(): void {
    for (const [ip] of this.#overdue()) if (this.#options.announcedForMs(ip) === undefined) this.#contested.delete(ip)
  }

  /**
   * If two speakers answer for an address, one has missed a change. This one reopens its watches to rule itself out.
   */
  #checkWatches(): void {
    const { lifecycle } = this.#options
    this.#waitForStartingClaimants()
    for (const [ip, { claimedMs }] of this.#overdue())
      if (claimedMs <= lifecycle.conduct.verifiedMs) this.#contested.delete(ip)
    if (this.#overdue().length > 0) lifecycle.send('verify watches')
  }

  /** A starting speaker claims its addresses before it becomes active, and only then does this one give them up. */
  #waitForStartingClaimants(): void {
    const { membership, clock } = this.#options
    const starting = membership.starting?.()
    for (const contested of this.#contested.values())
      if (starting?.has(contested.claimant ?? ''))
        contested.queryAtMs = clock.monotonic() + DURATIONS.betweenQueries + DURATIONS.takeover
  }

  #endYielding(): void {
    if (this.#staleness !== undefined || this.#contested.size === 0) return
    this.#contested.clear()
    this.#scheduleTick()
    this.#listeners.notify()
  }

  #yieldToIncumbents(): void {
    const yielded = this.#overdue().filter(([, { incumbent }]) => incumbent !== undefined)
    for (const [ip, contested] of yielded) {
      contested.owner = contested.incumbent
      this.#log(ip, contested.owner)
    }
    if (yielded.length > 0) this.#listeners.notify()
  }

  /** Asks about the address that has waited longest. Resumed ones can be many, so they take turns with the rest. */
  async #queryNext(): Promise<void> {
    const { claims, clock } = this.#options
    const due = [...this.#contested].filter(([, { queryAtMs }]) => queryAtMs <= clock.monotonic())
    due.sort(([, a], [, b]) => a.queryAtMs - b.queryAtMs)
    const next = due.find(([, one]) => isResumed(one) !== this.#lastWasResumed) ?? due[0]
    if (this.#isQuerying || next === undefined) return
    const [ip, contested] = next
    this.#lastWasResumed = isResumed(contested)
    this.#isQuerying = true
    const macs = await claims.whoHas(parseAddress(ip)!, contested.interface)
    this.#isQuerying = false
    if (this.#contested.get(ip) !== contested || this.#staleness === undefined) return
    const owner = macs.flatMap(mac => this.#speakerOf(mac) ?? []).find(node => this.#yieldsTo(node, contested))
    contested.queryAtMs = clock.monotonic() + DURATIONS.queryAgain
    if (owner === undefined) this.#contested.delete(ip)
    if (owner !== undefined) this.#silent = { node: '', count: 0 }
    if (owner === contested.owner) return
    this.#log(ip, owner)
    const before = contested.owner
    contested.owner = owner
    this.#listeners.notify()
    if (owner === undefined) this.#countSilence(before!, contested)
    else this.#countAnswer(owner)
  }

  #countAnswer(node: string): void {
    this.#answering = { node, count: this.#answering.node === node ? this.#answering.count + 1 : 1 }
    if (this.#answering.count < CONFIRMED) return
    this.#answering.count = 0
    for (const contested of this.#contested.values()) if (contested.claimant === node) contested.incumbent = node
  }

  #countSilence(owner: string, { duringAddressLoss, onPausedLink }: Contested): void {
    const node = onPausedLink ? ALL_SUCCESSORS : owner
    this.#silent = { node, count: this.#silent.node === node ? this.#silent.count + 1 : 1 }
    // When the memberlist address is back, all other speakers give up at the same time what they took over.
    if (duringAddressLoss && !this.#hasLostAddress) this.#resume(one => one.duringAddressLoss === true)
    else if (this.#silent.count >= GIVEN_UP)
      this.#resume(one => (onPausedLink ? one.onPausedLink === true : one.owner === node))
  }

  #yieldsTo(other: string, { owner }: Contested): boolean {
    const { node, membership, lifecycle } = this.#options
    const rival = {
      node: other,
      isMember: membership.members()?.has(other) === true,
      isIsolated: membership.isolated?.().has(other) === true,
      hasAddress: other === owner,
    }
    return yieldsTo(rival, node, lifecycle.conduct.isolation)
  }

  /** Answers at once for these yielded addresses, and checks soon whether another speaker answers for them. */
  #resume(isFree: (contested: Contested) => boolean): void {
    const nowMs = this.#options.clock.monotonic()
    const left = [...this.#contested].filter(([, one]) => one.owner !== undefined && isFree(one))
    for (const [ip, contested] of left) {
      this.#contested.set(ip, {
        interface: contested.interface,
        claimedMs: nowMs,
        queryAtMs: nowMs + DURATIONS.newOwner,
      })
      this.#log(ip, undefined)
    }
    if (left.length > 0) this.#listeners.notify()
  }

  #log(ip: string, owner: string | undefined): void {
    const { code, message } = this.#staleness!
    const msg =
      owner === undefined
        ? 'no other speaker answers for the service IP any more'
        : `another speaker answers for the service IP too, and ${message}: leaving it to that speaker`
    this.#options.log.warn({ event: code, ip, ...(owner !== undefined && { owner }), msg })
  }
}
