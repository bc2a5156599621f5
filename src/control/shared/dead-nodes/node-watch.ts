/** Probes the nodes whose speaker is missing, and keeps the list of those that do not answer. */
import { type NodeResource, parseNode } from '../../../api/index.ts'
import { type Address, parseAddress } from '../../../core/ip/index.ts'
import type { Clock, Informer, Logger, Members, StreamPort } from '../../../ports/index.ts'
import { WorkQueue } from '../queue.ts'
import { kernelAnswers, PROBED_PORTS } from './kernel-probe.ts'
import { isDueForRenewal, type Report } from './report.ts'

export interface NodeWatchOptions {
  readonly node: string
  readonly membership: Members
  readonly nodes: Informer<NodeResource>
  readonly streams: StreamPort
  readonly clock: Clock
  readonly log: Logger
}

/** The pause between two probes of a node without a speaker. Such a node can die without any membership event. */
const PAUSE_MS = 500
/** After this time the speaker was probably removed from the node for good. */
const GIVE_UP_MS = 600_000
/** The pause between two probes of a member that does not answer. */
const RETRY_MS = 60_000
const PARALLEL_PROBES = 64
const OP = 'fastEndpointRemoval'

/**
 * Every node is probed once when its speaker joins. Only a node that answered then is ever reported: behind a firewall
 * that drops the probes, a stopped speaker would look like a dead node.
 */
export class NodeWatch {
  readonly #options: NodeWatchOptions
  readonly #changed: () => void
  readonly #queue: WorkQueue
  /** Whether each node answered when it was a member. */
  readonly #answeredAsMember = new Map<string, boolean>()
  /** Monotonic milliseconds. */
  readonly #missingSince = new Map<string, number>()
  readonly #unreachable = new Map<string, number>()
  readonly #unsubscribe: readonly (() => void)[]

  /** Starts at once. `changed` is called when the report has changed. */
  constructor(options: NodeWatchOptions, changed: () => void) {
    const { membership, nodes, clock, log } = options
    this.#options = options
    this.#changed = changed
    const handle = async (node: string) => {
      const againMs = await this.#check(node)
      if (againMs !== undefined) this.#queue.addAfter(node, againMs)
      return 'done' as const
    }
    this.#queue = new WorkQueue({ name: 'node probes', clock, log, handle, workers: PARALLEL_PROBES })
    this.#unsubscribe = [
      membership.subscribe(({ kind, node }) => {
        if (kind !== 'NodeUpdate') this.#queue.add(node)
      }),
      nodes.subscribe(change => {
        const isSame = change.kind === 'updated' && parseNode(change.before).ready === parseNode(change.object).ready
        if (!isSame) this.#queue.add(change.object.metadata.name)
      }),
    ]
    this.#queue.start()
  }

  get report(): Report {
    return this.#unreachable
  }

  stop(): Promise<void> {
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
    return this.#queue.stop()
  }

  /** Returns the milliseconds until the next check; undefined if only an event makes one necessary. */
  async #check(node: string): Promise<number | undefined> {
    const addresses = addressesToProbe(this.#options.nodes.get({ name: node }))
    if (node === this.#options.node || addresses.length === 0) return this.#forget(node)
    return this.#isMember(node) ? this.#checkMember(node, addresses) : this.#checkMissing(node, addresses)
  }

  async #checkMember(node: string, addresses: readonly Address[]): Promise<number | undefined> {
    const { streams, clock, log } = this.#options
    this.#missingSince.delete(node)
    this.#withdraw(node)
    const answered = await kernelAnswers(addresses, streams, clock)
    if (!answered && !this.#isMember(node)) return 0
    if (!answered && this.#answeredAsMember.get(node) !== false) {
      const msg = 'the node has a running speaker but answers no probe, so its failure will not be reported'
      log.warn({ op: OP, node, ports: PROBED_PORTS, msg })
    }
    this.#answeredAsMember.set(node, answered)
    return answered ? undefined : RETRY_MS
  }

  async #checkMissing(node: string, addresses: readonly Address[]): Promise<number | undefined> {
    const { streams, clock } = this.#options
    const since = this.#missingSince.get(node) ?? clock.monotonic()
    if (!this.#answeredAsMember.get(node) || clock.monotonic() - since > GIVE_UP_MS) return this.#forget(node)
    this.#missingSince.set(node, since)
    const startedMs = clock.now()
    const answered = await kernelAnswers(addresses, streams, clock)
    if (answered || this.#isMember(node)) this.#withdraw(node)
    else this.#report(node, startedMs)
    return PAUSE_MS
  }

  #isMember(node: string): boolean {
    return this.#options.membership.members()?.has(node) ?? false
  }

  #report(node: string, probedMs: number): void {
    const reportedMs = this.#unreachable.get(node)
    if (reportedMs === undefined)
      this.#options.log.warn({
        op: OP,
        node,
        msg: 'no heartbeat and no answer from the node, reporting it as unreachable',
      })
    else if (!isDueForRenewal(reportedMs, probedMs)) return
    this.#unreachable.set(node, probedMs)
    this.#changed()
  }

  #withdraw(node: string): void {
    if (!this.#unreachable.delete(node)) return
    this.#options.log.info({ op: OP, node, msg: 'no longer reporting the node as unreachable' })
    this.#changed()
  }

  #forget(node: string): undefined {
    this.#answeredAsMember.delete(node)
    this.#missingSince.delete(node)
    this.#withdraw(node)
  }
}

/** None for a Node that is not ready: Kubernetes has then removed its endpoints itself. */
function addressesToProbe(node: NodeResource | undefined): Address[] {
  if (node === undefined || !parseNode(node).ready) return []
  // An external address may be that of a NAT gateway, which would answer for a dead node.
  const internal = (node.status?.addresses ?? []).filter(({ type }) => type === 'InternalIP')
  return internal.flatMap(({ address }) => parseAddress(address) ?? [])
}
