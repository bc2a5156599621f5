/**
 * Frames that are not replies: for each interface the most urgent first, and no more than its switch port and its link
 * can take.
 */
import type { Random } from '../../ports/index.ts'
import { FrameLimit } from './frame-limit.ts'
import { type Due, GratuitousSchedule } from './gratuitous-schedule.ts'
import { FEW_ADDRESSES, InspectionLimit, MAX_FRAMES } from './inspection-limit.ts'
import { LateRepetitions } from './late-repetitions.ts'

/** Frames that gratuitous packets leave for messages to other speakers during a takeover. */
const SPARE = 2

/**
 * Repetitions leave at 1,000 frames a second. A switch or a router that drops the end of a burst would drop the same
 * addresses in every round if each round were a burst too.
 */
const REPETITIONS = { frames: 20, windowMs: 20 }

/** How long sending on an interface pauses when the kernel's queue for it is full. */
const FULL_PAUSE_MS = 1
/** A queue that takes no frame for so long is not waited for: the link is stuck, or a filter drops the frames. */
const FULL_LIMIT_MS = 1000

export interface OutboxOptions {
  /** Packets of one gratuitous announcement. */
  readonly frames: number
  readonly refreshMs: number
  readonly framesPerSecond: number
  /**
   * Whether gratuitous packets and scans count against `framesPerSecond`, as other queries always do. If not, all
   * frames are under the `InspectionLimit`.
   */
  readonly limitsGratuitous: boolean
  /** How many addresses the node has. */
  readonly addresses: () => number
  readonly random: Random
}

interface Port<K> {
  readonly link: number
  readonly schedule: GratuitousSchedule<K>
  readonly late: LateRepetitions<K>
  readonly limit: FrameLimit
  readonly inspection: InspectionLimit | undefined
  readonly repetitions: FrameLimit
  /** The packet that the kernel had no room for, and when to try it again. */
  retry?: { readonly due: Due<K>; readonly atMs: number } | undefined
  /** Since when the kernel has had no room for any packet. */
  fullSinceMs?: number | undefined
}

export class Outbox<K> {
  readonly #options: OutboxOptions
  readonly #ports = new Map<number, Port<K>>()

  constructor(options: OutboxOptions) {
    this.#options = options
  }

  add(link: number, key: K, nowMs: number): void {
    this.#port(link).schedule.add(link, key, nowMs)
  }

  remove(link: number, key: K): void {
    const port = this.#ports.get(link)
    port?.schedule.remove(link, key)
    if (port?.retry?.due.key === key) port.retry = undefined
  }

  restart(link: number, nowMs: number, key?: K): void {
    this.#ports.get(link)?.schedule.restart(link, nowMs, key)
  }

  /** Announces the addresses once more, when nothing else is due. Those still in their rounds are left out. */
  repeat(link: number, keys: readonly K[], nowMs: number): void {
    this.#ports.get(link)?.late.request(keys, nowMs)
  }

  /** Ends the rounds that began before now, after their first announcement. */
  dropRepetitions(nowMs: number): void {
    for (const { schedule } of this.#ports.values()) schedule.dropRepetitions(nowMs)
  }

  removeInterface(link: number): void {
    this.#ports.delete(link)
  }

  /** The next gratuitous packet that may be sent now. Call `count` if it was sent. */
  take(nowMs: number, isTakingOver: boolean): Due<K> | undefined {
    for (const port of this.#ports.values()) {
      if (this.#freeAt(port, isTakingOver) > nowMs) continue
      const due = takeFrom(port, nowMs) ?? this.#takeLate(port, nowMs, isTakingOver)
      if (due !== undefined) return due
    }
    return undefined
  }

  /** When `take` has something to send; undefined for never. */
  nextAt(isTakingOver: boolean): number | undefined {
    let next: number | undefined
    for (const port of this.#ports.values()) {
      const dueAt = port.retry?.atMs ?? port.schedule.nextAt()
      if (dueAt !== undefined) next = Math.min(next ?? Infinity, Math.max(dueAt, this.#freeAt(port, isTakingOver)))
      if (!port.late.isEmpty) next = Math.min(next ?? Infinity, this.#lateFreeAt(port, isTakingOver))
    }
    return next
  }

  count(link: number, nowMs: number): void {
    const port = this.#port(link)
    port.fullSinceMs = undefined
    if (this.#options.limitsGratuitous) port.limit.count(nowMs)
    port.inspection?.count(nowMs)
  }

  /** The kernel had no room for the packet. Answers whether `take` will return it again. */
  putBack(due: Due<K>, nowMs: number): boolean {
    const port = this.#port(due.link)
    port.fullSinceMs ??= nowMs
    if (nowMs - port.fullSinceMs >= FULL_LIMIT_MS) return false
    port.retry = { due, atMs: nowMs + FULL_PAUSE_MS }
    return true
  }

  /** Whether a message to another speaker or its node may be sent now. It is then counted as sent. */
  mayRequest(link: number, nowMs: number): boolean {
    const { schedule, limit, inspection } = this.#port(link)
    // A quiet takeover may end at any moment, and its addresses are then announced.
    const unannounced = this.#options.addresses() - schedule.countOn(link)
    if (limit.freeAt() > nowMs || (inspection !== undefined && inspection.freeAt(unannounced) > nowMs)) return false
    limit.count(nowMs)
    inspection?.count(nowMs)
    return true
  }

  /** The same for a probe. Clients wait for first announcements, so those go before it. */
  mayProbe(link: number, nowMs: number, isTakingOver: boolean): boolean {
    const { schedule, limit } = this.#port(link)
    if (schedule.hasFirstAnnouncement || limit.freeAt(isTakingOver ? SPARE : 0) > nowMs) return false
    return this.mayRequest(link, nowMs)
  }

  /**
   * The same for a request of a scan for so many `addresses`. The node may take them all, so by default a scan for many
   * does not wait. A query for a single one leaves room for the first gratuitous packets of all.
   */
  mayScan(link: number, addresses: number, nowMs: number, isTakingOver: boolean): boolean {
    const { inspection, schedule } = this.#port(link)
    if (inspection === undefined) return this.mayProbe(link, nowMs, isTakingOver)
    const spare = addresses === 1 ? this.#options.addresses() - schedule.countOn(link) : 0
    if (addresses <= FEW_ADDRESSES && inspection.freeAt(spare) > nowMs) return false
    // A scan that exceeds the limit by itself would only delay the urgent requests that follow it.
    if (addresses <= MAX_FRAMES) inspection.count(nowMs)
    return true
  }

  /**
   * The same for a query for the new owner of one of so many `handedOver` addresses. No client waits for it, so it
   * leaves room for a takeover. If the node had many addresses a moment ago, the default limit does not apply to it.
   */
  mayQueryOwner(link: number, handedOver: number, nowMs: number): boolean {
    const { inspection } = this.#port(link)
    if (inspection === undefined) return this.mayProbe(link, nowMs, true)
    if (this.#options.addresses() + handedOver > FEW_ADDRESSES) return true
    if (inspection.freeAt(FEW_ADDRESSES) > nowMs) return false
    inspection.count(nowMs)
    return true
  }

  /** When the limit of frames allows the next gratuitous packet. */
  #allowedAt({ link, schedule, limit, inspection }: Port<K>, isTakingOver: boolean): number {
    if (inspection === undefined) return limit.freeAt(isTakingOver ? SPARE : 0)
    if (schedule.hasFirstPacket) return inspection.freeAt(0)
    // The rest of a first announcement leaves room for further addresses, and a repetition for a restart of all.
    return inspection.freeAt(FEW_ADDRESSES - (schedule.hasFirstAnnouncement ? schedule.countOn(link) : 0))
  }

  /** When the interface may send its next gratuitous packet. */
  #freeAt(port: Port<K>, isTakingOver: boolean): number {
    const { schedule, repetitions, retry } = port
    const allowedAt = this.#allowedAt(port, isTakingOver)
    if (retry !== undefined) return Math.max(allowedAt, retry.atMs)
    return schedule.hasFirstAnnouncement ? allowedAt : Math.max(allowedAt, repetitions.freeAt())
  }

  /** Late repetitions use half of the limit at most, so that the next takeover or query does not wait for them. */
  #lateFreeAt(port: Port<K>, isTakingOver: boolean): number {
    const { limitsGratuitous, framesPerSecond } = this.#options
    const allowedAt = limitsGratuitous ? port.limit.freeAt(Math.floor(framesPerSecond / 2)) : 0
    return Math.max(0, allowedAt, this.#freeAt(port, isTakingOver))
  }

  #takeLate(port: Port<K>, nowMs: number, isTakingOver: boolean): Due<K> | undefined {
    if (port.late.isEmpty || this.#lateFreeAt(port, isTakingOver) > nowMs) return undefined
    const due = port.late.take(
      nowMs,
      key => port.schedule.isPastRounds(port.link, key, nowMs),
      port.inspection?.applies,
    )
    if (due !== undefined) port.repetitions.count(nowMs)
    return due
  }

  #port(link: number): Port<K> {
    const known = this.#ports.get(link)
    if (known !== undefined) return known
    const { frames, refreshMs, framesPerSecond, limitsGratuitous, addresses, random } = this.#options
    const port = {
      link,
      schedule: new GratuitousSchedule<K>(refreshMs, random, frames),
      late: new LateRepetitions<K>(link, frames),
      limit: new FrameLimit(framesPerSecond),
      inspection: limitsGratuitous ? undefined : new InspectionLimit(addresses),
      repetitions: new FrameLimit(REPETITIONS.frames, REPETITIONS.windowMs),
    }
    this.#ports.set(link, port)
    return port
  }
}

function takeFrom<K>(port: Port<K>, nowMs: number): Due<K> | undefined {
  const { schedule, inspection, repetitions, retry } = port
  port.retry = undefined
  if (retry !== undefined) return retry.due
  const isRepetition = !schedule.hasFirstAnnouncement
  const due = schedule.take(nowMs, inspection?.applies)
  if (due !== undefined && isRepetition) repetitions.count(nowMs)
  return due
}
