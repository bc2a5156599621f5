/**
 * Two speakers that miss a node drop it, although only their paths to it may be broken. The node and the speakers that
 * still hear it then elect other owners. So a speaker pings the node through those, and an answer makes it count again.
 */
import type { MemberlistMembership } from './memberlist.ts'
import type { Known, View } from './view.ts'

/** The view changes many times while the speakers report a silence. */
const MIN_INTERVAL_MS = 200
/** With more silent nodes, as in a partition, the pings would only delay the failover. */
const MAX_NODES = 8

export class RelayedPings {
  readonly #memberlist: Pick<MemberlistMembership, 'pingThroughRelays'>
  readonly #onAnswer: () => void
  readonly #sentMs = new Map<string, number>()
  readonly #answeredMs = new Map<string, number>()

  constructor(memberlist: Pick<MemberlistMembership, 'pingThroughRelays'>, onAnswer: () => void) {
    this.#memberlist = memberlist
    this.#onAnswer = onAnswer
  }

  /** By node, when the last ping was sent that it has answered. */
  get answeredMs(): ReadonlyMap<string, number> {
    return this.#answeredMs
  }

  update({ statuses }: View, { nowMs }: Known): void {
    for (const times of [this.#sentMs, this.#answeredMs])
      for (const node of times.keys()) if (!statuses.has(node)) times.delete(node)
    const silent = [...statuses.keys()].filter(node => statuses.get(node) === 'silent')
    if (silent.length > MAX_NODES) return
    for (const node of silent) this.#ping(node, nowMs)
  }

  #ping(node: string, nowMs: number): void {
    if (nowMs - (this.#sentMs.get(node) ?? -Infinity) < MIN_INTERVAL_MS) return
    this.#sentMs.set(node, nowMs)
    this.#memberlist.pingThroughRelays(node, () => {
      this.#answeredMs.set(node, nowMs)
      this.#onAnswer()
    })
  }
}
