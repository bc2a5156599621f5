/** Watches the nodes whose speaker is missing, until it is back or Kubernetes has removed their endpoints. */
import { parseNode } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Clock, Members } from '../../../ports/index.ts'
import type { VerdictSource } from './node-verdicts.ts'
import type { NodeSource } from './retained-nodes.ts'
import { hasFailed, type NodeVerdict } from './verdict.ts'

export interface MissingNodesOptions {
  readonly membership: Members
  readonly nodes: NodeSource
  readonly verdicts: VerdictSource
  readonly clock: Clock
}

/** Gets the verdict of each probe of a failed node, and otherwise undefined; and since when its speaker is missing. */
export type FailureListener = (node: string, failure: NodeVerdict | undefined, sinceMs?: number) => void

/** After this time without a failure, the speaker was probably removed from the node for good. */
const GIVE_UP_MS = 600_000

export class MissingNodes {
  readonly #options: MissingNodesOptions
  readonly #listener: FailureListener
  readonly #lingerMs: number
  /** By node. */
  readonly #watches = new Map<string, { readonly end: () => void; readyMs: number }>()
  readonly #subscriptions = new Subscriptions()

  /** Starts at once. A watch goes on for `lingerMs` after the Node has ceased to be ready. */
  constructor(options: MissingNodesOptions, listener: FailureListener, lingerMs = 0) {
    const { membership, nodes } = options
    this.#options = options
    this.#listener = listener
    this.#lingerMs = lingerMs
    this.#subscriptions.add(
      membership.subscribe(({ node }) => {
        if (membership.members()?.has(node)) this.#forget(node)
        else this.#watch(node)
      }),
      nodes.subscribe(({ object }) => this.#followReadiness(object.metadata.name)),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    for (const { end } of this.#watches.values()) end()
  }

  /** If a Node is not ready, Kubernetes removes its endpoints itself. */
  #isReady(name: string): boolean {
    const node = this.#options.nodes.get({ name })
    return node !== undefined && parseNode(node).ready
  }

  #followReadiness(node: string): void {
    const watch = this.#watches.get(node)
    if (watch === undefined) return
    const nowMs = this.#options.clock.monotonic()
    if (this.#isReady(node)) watch.readyMs = nowMs
    else if (nowMs - watch.readyMs >= this.#lingerMs) this.#forget(node)
  }

  #watch(node: string): void {
    const { verdicts, clock } = this.#options
    if (this.#watches.has(node) || !this.#isReady(node)) return
    const startMs = clock.monotonic()
    const end = verdicts.watch(node, verdict => {
      if (hasFailed(verdict)) this.#listener(node, verdict, startMs)
      else if (clock.monotonic() - startMs > GIVE_UP_MS) this.#forget(node)
      else this.#listener(node, undefined)
      this.#followReadiness(node)
    })
    this.#watches.set(node, { end, readyMs: startMs })
  }

  #forget(node: string): void {
    this.#watches.get(node)?.end()
    if (this.#watches.delete(node)) this.#listener(node, undefined)
  }
}
