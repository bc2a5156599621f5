/** The verdicts of a speaker, which knows the other nodes from the membership and from their Node objects. */
import type { NodeResource } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { FailureDetector, Members, Task, Timer } from '../../../ports/index.ts'
import type { PeerCheck } from '../../../speaker-api/index.ts'
import { NodeVerdicts, type VerdictListener } from './node-verdicts.ts'
import { watchOverdueNodes } from './overdue-nodes.ts'
import type { Host, ProbeOptions } from './probe.ts'
import type { NodeSource } from './retained-nodes.ts'

export interface SpeakerNodesOptions extends ProbeOptions {
  readonly node: string
  readonly membership: Members & FailureDetector
  readonly nodes: NodeSource
}

/** Between the probes of healthy nodes, because a new speaker in a large cluster has many to make. */
const PAUSE_MS = 200
/** Firewalls change, so each node is probed again. That costs a TLS handshake, and is rarer in a large cluster. */
const MIN_REPEAT_MS = 60_000
const REPEAT_MS_PER_NODE = 20_000

/** Probes each member now and then, and when it returns from a failure: that may have been a new firewall rule. */
export class SpeakerNodes implements Task {
  readonly name = 'probes of other nodes'
  readonly #options: SpeakerNodesOptions
  readonly #verdicts: NodeVerdicts
  /** The nodes that have been probed, with the timer of the next probe. */
  readonly #learned = new Map<string, Timer>()
  readonly #queue = new Set<string>()
  /** Set until the probe that it starts has ended. */
  #next: Timer | undefined
  readonly #subscriptions = new Subscriptions()

  constructor(options: SpeakerNodesOptions) {
    const { membership, nodes } = options
    this.#options = options
    this.#verdicts = new NodeVerdicts(
      {
        hostsOf: name => hostsOf(nodes.get({ name })),
        livenessOf: name => membership.livenessOf(name),
        count: () => membership.members()?.size ?? 0,
      },
      options,
    )
  }

  start(): void {
    const { membership, nodes, clock } = this.#options
    this.#subscriptions.add(
      watchOverdueNodes(membership, this.#verdicts, clock),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeJoin') this.#enqueue(node)
      }),
      nodes.subscribe(({ kind, object: { metadata } }) => {
        if (kind === 'deleted') this.#forget(metadata.name)
        else this.#enqueue(metadata.name)
      }),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    for (const timer of [this.#next, ...this.#learned.values()]) timer?.cancel()
  }

  watch(node: string, listener: VerdictListener): () => void {
    return this.#verdicts.watch(node, verdict => {
      if (verdict.code !== 'serving') this.#repeat(node)
      listener(verdict)
    })
  }

  /** The members from which the check gets no answer, although their speakers run. */
  nodesBlocking(check: PeerCheck): string[] {
    const { membership } = this.#options
    const isBlocked = (node: string) =>
      check === 'probes' ? this.#verdicts.baselineOf(node)?.size === 0 : membership.isBlocked?.(check, node)
    return [...(membership.members() ?? [])].filter(isBlocked).sort()
  }

  #forget(node: string): void {
    this.#verdicts.forget(node)
    this.#outdate(node)
  }

  #outdate(node: string): void {
    this.#learned.get(node)?.cancel()
    this.#learned.delete(node)
  }

  #repeat(node: string): void {
    this.#outdate(node)
    this.#enqueue(node)
  }

  #enqueue(node: string): void {
    const { node: self, membership } = this.#options
    if (node === self || this.#learned.has(node) || !membership.members()?.has(node)) return
    this.#queue.add(node)
    this.#scheduleNext()
  }

  #scheduleNext(): void {
    const [node] = this.#queue
    if (node !== undefined) this.#next ??= this.#options.clock.after(PAUSE_MS, () => void this.#learn(node))
  }

  /** No event tells when a suspect member is alive again, so it stays in the queue until then. */
  async #learn(node: string): Promise<void> {
    const isAlive = () => this.#options.membership.livenessOf(node) === 'alive'
    const open = isAlive() ? await this.#verdicts.learn(node) : undefined
    if (!this.#subscriptions.isActive) return
    if (open !== undefined) this.#repeatLater(node, open.length > 0)
    this.#queue.delete(node)
    this.#next = undefined
    if (!isAlive()) this.#enqueue(node)
    this.#scheduleNext()
  }

  #repeatLater(node: string, hasOpenPort: boolean): void {
    const { clock, membership } = this.#options
    const spreadMs = hasOpenPort ? REPEAT_MS_PER_NODE * (membership.members()?.size ?? 0) : 0
    const timer = clock.after(Math.max(MIN_REPEAT_MS, spreadMs), () => this.#repeat(node))
    this.#learned.set(node, timer)
  }
}

/** An external address may be that of a NAT gateway, which would answer for a dead node. */
function hostsOf(node: NodeResource | undefined): Host[] {
  return (node?.status?.addresses ?? [])
    .filter(({ type }) => type === 'InternalIP')
    .flatMap(({ address }) => parseAddress(address) ?? [])
    .map(address => ({ address }))
}
