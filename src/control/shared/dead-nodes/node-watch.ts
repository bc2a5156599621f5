/** Watches the nodes whose speaker is missing, and keeps the list of those that have failed. */
import { type NodeResource, parseNode } from '../../../api/index.ts'
import type { Clock, Informer, Logger, Members } from '../../../ports/index.ts'
import { hasFailed, type NodeVerdict, type VerdictSource } from '../node-verdict/index.ts'
import { isDueForRenewal, type Report } from './report.ts'

export interface NodeWatchOptions {
  readonly node: string
  readonly membership: Members
  readonly nodes: Informer<NodeResource>
  readonly verdicts: VerdictSource
  readonly clock: Clock
  readonly log: Logger
}

/** After this time the speaker was probably removed from the node for good. */
const GIVE_UP_MS = 600_000
const OP = 'fastEndpointRemoval'

export class NodeWatch {
  readonly #options: NodeWatchOptions
  readonly #changed: () => void
  /** By node: ends the watch. */
  readonly #watches = new Map<string, () => void>()
  readonly #failed = new Map<string, number>()
  readonly #unsubscribe: readonly (() => void)[]

  /** Starts at once. `changed` is called when the report has changed. */
  constructor(options: NodeWatchOptions, changed: () => void) {
    const { membership, nodes } = options
    this.#options = options
    this.#changed = changed
    this.#unsubscribe = [
      membership.subscribe(({ node }) => {
        if (membership.members()?.has(node)) this.#forget(node)
        else this.#watch(node)
      }),
      nodes.subscribe(({ object: { metadata } }) => {
        if (this.#watches.has(metadata.name) && !this.#isReady(metadata.name)) this.#forget(metadata.name)
      }),
    ]
  }

  get report(): Report {
    return this.#failed
  }

  stop(): void {
    for (const end of [...this.#unsubscribe, ...this.#watches.values()]) end()
  }

  /** If a Node is not ready, Kubernetes has removed its endpoints itself. */
  #isReady(name: string): boolean {
    const node = this.#options.nodes.get({ name })
    return node !== undefined && parseNode(node).ready
  }

  #watch(node: string): void {
    const { verdicts, clock } = this.#options
    if (this.#watches.has(node) || !this.#isReady(node)) return
    const endMs = clock.monotonic() + GIVE_UP_MS
    const end = verdicts.watch(node, verdict => {
      if (clock.monotonic() > endMs) this.#forget(node)
      else if (hasFailed(verdict)) this.#report(node, verdict)
      else this.#withdraw(node)
    })
    this.#watches.set(node, end)
  }

  #report(node: string, { code, message }: NodeVerdict): void {
    const { clock, log } = this.#options
    const reportedMs = this.#failed.get(node)
    if (reportedMs === undefined)
      log.warn({ op: OP, node, reason: code, msg: `no heartbeat, and ${message}: reporting it as unreachable` })
    else if (!isDueForRenewal(reportedMs, clock.now())) return
    this.#failed.set(node, clock.now())
    this.#changed()
  }

  #withdraw(node: string): void {
    if (!this.#failed.delete(node)) return
    this.#options.log.info({ op: OP, node, msg: 'no longer reporting the node as unreachable' })
    this.#changed()
  }

  #forget(node: string): void {
    this.#watches.get(node)?.()
    this.#watches.delete(node)
    this.#withdraw(node)
  }
}
