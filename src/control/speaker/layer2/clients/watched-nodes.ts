import { Listeners } from '../../../../core/collections/listeners.ts'
import type { NodeVerdict, VerdictSource } from '../../../shared/node-verdict/index.ts'

/** Follows the probes of the nodes that clients still use although their speaker is absent. */
export class WatchedNodes {
  /** Called when a probe fails to show that a node serves, so that its clients have to move. */
  readonly listeners = new Listeners()
  readonly #verdicts: VerdictSource
  readonly #watches = new Map<string, { readonly end: () => void; objection?: NodeVerdict }>()

  constructor(verdicts: VerdictSource) {
    this.#verdicts = verdicts
  }

  /** Why clients are to leave the node; undefined if they may stay. */
  objectionTo(node: string): NodeVerdict | undefined {
    return this.#watches.get(node)?.objection
  }

  /** Watches these nodes, and forgets all others. */
  set(nodes: ReadonlySet<string>): void {
    for (const [node, { end }] of this.#watches) {
      if (nodes.has(node)) continue
      end()
      this.#watches.delete(node)
    }
    for (const node of nodes) if (!this.#watches.has(node)) this.#watch(node)
  }

  #watch(node: string): void {
    const end = this.#verdicts.watch(node, verdict => {
      if (verdict.code === 'serving') return
      this.#watches.set(node, { end, objection: verdict })
      this.listeners.notify()
    })
    this.#watches.set(node, { end })
  }
}
