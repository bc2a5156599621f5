/**
 * Finds the /64 prefixes that the routers of a link advertise. One advertisement may be false, so it changes nothing by
 * itself: the routers are solicited, and a change counts when the same router repeats it.
 *
 * Advertisements are not authenticated, so a host that keeps answering in the router's name is believed. Only RA Guard
 * on the switch (RFC 6105) prevents that.
 */
import { PREFIX_LENGTH } from '../../core/link-prefix/index.ts'
import type { PrefixInformation } from './prefix-option.ts'
import {
  decodeRouterFrame,
  type RouterInterface,
  SOLICIT_EVERY_MS,
  SOLICITATIONS,
  solicitation,
} from './router-frame.ts'

/** Advertisements within this time count as one: duplicates, or the parts of a long one (RFC 4861 section 6.2.3). */
const BURST_MS = 1000
/**
 * Between solicitations for a confirmation, less than RFC 4861 section 6.3.7 asks of a starting host. A router waits
 * 3 s between multicast advertisements (section 6.2.6), and radvd may drop a solicitation in that time. The second one
 * comes just after it.
 */
export const CONFIRM_EVERY_MS = 2100
/** A router that has not answered by then is unreachable (RFC 4861 section 6.3.7). */
const ANSWER_MS = BURST_MS + SOLICITATIONS * SOLICIT_EVERY_MS
/** A lifetime that counts down is rounded to seconds (RFC 4861 section 6.2.1), and frames are read with a delay. */
const ROUNDING_MS = 2000
/** How long a prefix is still listed after its valid lifetime, so that readers learn of its end. */
const LISTED_MS = 600_000
export const MAX_PREFIXES = 16

export interface KnownPrefix {
  readonly network: bigint
  readonly router: bigint
  /** False if the router has deprecated it, leaves it out, or does not answer. */
  readonly isAdvertised: boolean
  /** When that last changed. */
  readonly sinceMs: number
  /** It is valid at least until then. This is raised only when half of the lifetime is over, so it seldom changes. */
  readonly validUntilMs: number
}

/** What a router says about a prefix. */
interface Statement {
  readonly isAdvertised: boolean
  readonly validUntilMs: number
  readonly preferredUntilMs: number
}

interface Entry {
  readonly network: bigint
  readonly router: bigint
  /** When it was last in an advertisement. */
  heardMs: number
  /** Both are absent until the router has confirmed the prefix. */
  accepted?: Statement
  listed?: KnownPrefix
  /** A different statement that waits for confirmation. */
  pending?: (Statement & { readonly sinceMs: number }) | undefined
}

export class PrefixDiscovery {
  readonly #self: RouterInterface
  readonly #completeAtMs: number
  #entries: Entry[] = []
  #isComplete = false
  #solicitedMs = Number.NEGATIVE_INFINITY

  constructor(self: RouterInterface, nowMs: number) {
    this.#self = self
    this.#completeAtMs = nowMs + SOLICITATIONS * SOLICIT_EVERY_MS
  }

  /** An element stays the same object until it changes. */
  get prefixes(): KnownPrefix[] {
    return this.#entries.flatMap(({ listed }) => listed ?? [])
  }

  /** Whether all routers have had time to answer the first solicitations. */
  get isComplete(): boolean {
    return this.#isComplete
  }

  /** Whether an answer of a router is expected. */
  get isSoliciting(): boolean {
    return !this.#isComplete || this.#entries.some(({ pending }) => pending !== undefined)
  }

  /** Frames that are due. */
  tick(nowMs: number): Uint8Array[] {
    this.#isComplete = nowMs >= this.#completeAtMs
    for (const entry of this.#entries) expire(entry, nowMs)
    this.#entries = this.#entries.filter(
      ({ accepted, pending }) => pending !== undefined || (accepted && nowMs < accepted.validUntilMs + LISTED_MS),
    )
    const needsAnswer = this.#entries.some(({ pending }) => pending && nowMs >= pending.sinceMs + BURST_MS)
    const pauseMs = needsAnswer ? CONFIRM_EVERY_MS : SOLICIT_EVERY_MS
    if ((this.#isComplete && !needsAnswer) || nowMs < this.#solicitedMs + pauseMs) return []
    this.#solicitedMs = nowMs
    return [solicitation(this.#self)]
  }

  /** @throws DecodeError for what RFC 4861 section 6.1.2 discards */
  receive(frame: Uint8Array, nowMs: number): void {
    const { source: router, message } = decodeRouterFrame(frame)
    if (message.kind !== 'router advertisement' || router === this.#self.address) return
    const before = this.prefixes
    for (const option of message.prefixes?.filter(isUsable) ?? []) {
      const entry = this.#entryOf(router, option.network, nowMs)
      if (entry === undefined) continue
      entry.heardMs = nowMs
      weigh(entry, statementOf(option, nowMs), nowMs)
    }
    // A router that has restarted does not know its old prefix, and cannot withdraw it (RFC 8978 section 1).
    for (const entry of this.#entries)
      if (entry.router === router && nowMs >= entry.heardMs + BURST_MS) weighAbsence(entry, nowMs)
    const isNew = (one: KnownPrefix) => !before.some(old => old.isAdvertised && isSameEntry(old, one))
    // The new prefix may be that of a router which has replaced the others.
    if (this.prefixes.some(one => one.isAdvertised && isNew(one)))
      for (const entry of this.#entries) if (nowMs >= entry.heardMs + BURST_MS) doubt(entry, nowMs)
  }

  /** Undefined if there is no room. Entries that are not confirmed make room first, then those that are withdrawn. */
  #entryOf(router: bigint, network: bigint, nowMs: number): Entry | undefined {
    const entry = { router, network, heardMs: nowMs }
    const known = this.#entries.find(other => isSameEntry(other, entry))
    if (known !== undefined) return known
    if (this.#entries.length === MAX_PREFIXES) {
      const spare =
        this.#entries.find(({ accepted }) => accepted === undefined) ??
        this.#entries.find(({ accepted }) => !accepted?.isAdvertised)
      if (spare === undefined) return undefined
      this.#entries.splice(this.#entries.indexOf(spare), 1)
    }
    this.#entries.push(entry)
    return entry
  }
}

function isSameEntry(a: Pick<Entry, 'router' | 'network'>, b: Pick<Entry, 'router' | 'network'>): boolean {
  return a.router === b.router && a.network === b.network
}

/** RFC 4862 section 5.5.3 b) to d). Multicast and `::/64` are no prefixes of a link either. */
function isUsable({ network, length, onLink, autonomous, validLifetime, preferredLifetime }: PrefixInformation) {
  const isSpecial = network === 0n || network >> 118n === 0x3fan || network >> 120n === 0xffn
  return length === PREFIX_LENGTH && (onLink || autonomous) && !isSpecial && preferredLifetime <= validLifetime
}

function statementOf({ validLifetime, preferredLifetime }: PrefixInformation, nowMs: number): Statement {
  return {
    isAdvertised: preferredLifetime > 0, // RFC 4862 section 5.5.4
    validUntilMs: nowMs + 1000 * validLifetime,
    preferredUntilMs: nowMs + 1000 * preferredLifetime,
  }
}

/** Accepts a statement that is no news, or that repeats the news of an earlier advertisement. */
function weigh(entry: Entry, statement: Statement, nowMs: number): void {
  const { accepted, pending } = entry
  const isCutShort = statement.isAdvertised && statement.validUntilMs < (accepted?.validUntilMs ?? 0) - ROUNDING_MS
  const isNews = statement.isAdvertised !== accepted?.isAdvertised || isCutShort
  const sinceMs = pending?.isAdvertised === statement.isAdvertised ? pending.sinceMs : nowMs
  if (isNews && nowMs < sinceMs + BURST_MS) entry.pending = { ...statement, sinceMs }
  else accept(entry, statement, nowMs)
}

/** The router has left the prefix out. Its lifetimes run on. */
function weighAbsence(entry: Entry, nowMs: number): void {
  const { accepted, pending } = entry
  if (accepted === undefined) entry.pending = undefined
  else weigh(entry, { ...(pending?.isAdvertised === false ? pending : accepted), isAdvertised: false }, nowMs)
}

/** The prefix counts as withdrawn unless its router confirms it. */
function doubt(entry: Entry, nowMs: number): void {
  if (entry.accepted?.isAdvertised) entry.pending ??= { ...entry.accepted, isAdvertised: false, sinceMs: nowMs }
}

function expire(entry: Entry, nowMs: number): void {
  const { accepted, pending } = entry
  if (accepted !== undefined && nowMs >= accepted.preferredUntilMs) doubt(entry, nowMs)
  if (pending === undefined || nowMs < pending.sinceMs + ANSWER_MS) return
  if (accepted?.isAdvertised) accept(entry, { ...pending, isAdvertised: false }, nowMs)
  else entry.pending = undefined
}

function accept(entry: Entry, statement: Statement, nowMs: number): void {
  const { network, router, listed } = entry
  const { isAdvertised, validUntilMs } = statement
  entry.accepted = statement
  entry.pending = undefined
  if (listed?.isAdvertised !== isAdvertised) {
    entry.listed = { network, router, isAdvertised, sinceMs: nowMs, validUntilMs }
    return
  }
  const isShorter = validUntilMs < listed.validUntilMs - ROUNDING_MS
  const isHalfOver = validUntilMs > nowMs && listed.validUntilMs - nowMs < (validUntilMs - nowMs) / 2
  if (isShorter || isHalfOver) entry.listed = { ...listed, validUntilMs }
}
