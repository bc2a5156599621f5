/**
 * Heartbeats can make a healthy node look broken, if a filter drops their port or some paths have failed. The node
 * still counts itself, so its addresses would get a second owner. A speaker therefore sends such a node a ping of
 * memberlist, and an answer makes it count.
 */
import type { Clock, Timer } from '../../../ports/index.ts'
import { mustProveReception } from './member-status.ts'
import type { MemberlistMembership } from './memberlist.ts'
import type { Known, View } from './view.ts'

/** A ping is not repeated sooner, because the view changes many times while the speakers report a silence. */
const ANSWER_WAIT_MS = 200
/** More pings at a time, as in a partition, would delay the failover. */
const MAX_CONCURRENT_PINGS = 8

export interface LivenessPingsOptions {
  readonly memberlist: Pick<MemberlistMembership, 'ping'>
  readonly clock: Clock
  /** Asks for another `update`, because a node has answered, or it is the turn of further nodes. */
  readonly onChange: () => void
}

export class LivenessPings {
  readonly #options: LivenessPingsOptions
  readonly #sentMs = new Map<string, number>()
  readonly #answeredMs = new Map<string, number>()
  #nextTurn: Timer | undefined

  constructor(options: LivenessPingsOptions) {
    this.#options = options
  }

  /** By node, when the last ping was sent that it has answered. A node's answer is forgotten when it is dropped. */
  get answeredMs(): ReadonlyMap<string, number> {
    return this.#answeredMs
  }

  update({ statuses }: Pick<View, 'statuses'>, known: Known): void {
    const { direct, nowMs } = known
    for (const times of [this.#sentMs, this.#answeredMs])
      for (const node of times.keys()) if (!statuses.has(node)) times.delete(node)
    // A suspect is pinged too, so that its answer arrives before its addresses would move.
    const isInDoubt = (node: string) =>
      statuses.get(node) === 'silent' || direct.get(node)?.state === 'suspect' || mustProveReception(node, known)
    const waitedMs = (node: string) => nowMs - (this.#sentMs.get(node) ?? Number.MIN_SAFE_INTEGER)
    const inDoubt = [...statuses.keys()].filter(isInDoubt)
    // The node that has waited longest comes first, so that dead nodes do not keep the others from their turn.
    const due = inDoubt.filter(node => waitedMs(node) >= ANSWER_WAIT_MS).sort((a, b) => waitedMs(b) - waitedMs(a))
    const free = Math.max(0, MAX_CONCURRENT_PINGS - (inDoubt.length - due.length))
    for (const node of due.slice(0, free)) this.#ping(node, nowMs)
    this.#nextTurn?.cancel()
    if (due.length > free) this.#nextTurn = this.#options.clock.after(ANSWER_WAIT_MS, this.#options.onChange)
  }

  stop(): void {
    this.#nextTurn?.cancel()
  }

  #ping(node: string, nowMs: number): void {
    this.#sentMs.set(node, nowMs)
    this.#options.memberlist.ping(node, () => {
      this.#answeredMs.set(node, nowMs)
      this.#options.onChange()
    })
  }
}
