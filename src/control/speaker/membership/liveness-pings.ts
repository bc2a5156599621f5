/**
 * Heartbeats can make a healthy node look broken, if a filter drops their port or some paths have failed. The node
 * still counts itself, so its addresses would get a second owner. A speaker therefore sends such a node a ping of
 * memberlist, and an answer makes it count.
 */
import { mustProveReception } from './member-status.ts'
import type { MemberlistMembership } from './memberlist.ts'
import type { Known, View } from './view.ts'

/** The view changes many times while the speakers report a silence. */
const MIN_INTERVAL_MS = 200
/** With more nodes in doubt, as in a partition, the pings would only delay the failover. */
const MAX_NODES = 8

export class LivenessPings {
  readonly #memberlist: Pick<MemberlistMembership, 'ping'>
  readonly #onAnswer: () => void
  readonly #sentMs = new Map<string, number>()
  readonly #answeredMs = new Map<string, number>()

  constructor(memberlist: Pick<MemberlistMembership, 'ping'>, onAnswer: () => void) {
    this.#memberlist = memberlist
    this.#onAnswer = onAnswer
  }

  /** By node, when the last ping was sent that it has answered. A node's answer is forgotten when it is dropped. */
  get answeredMs(): ReadonlyMap<string, number> {
    return this.#answeredMs
  }

  update({ statuses }: View, known: Known): void {
    const { direct, nowMs } = known
    for (const times of [this.#sentMs, this.#answeredMs])
      for (const node of times.keys()) if (!statuses.has(node)) times.delete(node)
    // A suspect is pinged too, so that its answer arrives before its addresses would move.
    const isInDoubt = (node: string) =>
      statuses.get(node) === 'silent' || direct.get(node)?.state === 'suspect' || mustProveReception(node, known)
    const inDoubt = [...statuses.keys()].filter(isInDoubt)
    if (inDoubt.length > MAX_NODES) return
    for (const node of inDoubt) this.#ping(node, nowMs)
  }

  #ping(node: string, nowMs: number): void {
    if (nowMs - (this.#sentMs.get(node) ?? -Infinity) < MIN_INTERVAL_MS) return
    this.#sentMs.set(node, nowMs)
    this.#memberlist.ping(node, () => {
      this.#answeredMs.set(node, nowMs)
      this.#onAnswer()
    })
  }
}
