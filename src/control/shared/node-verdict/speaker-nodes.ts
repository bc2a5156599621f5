/** The verdicts of a speaker, which knows the other nodes from the membership and from their Node objects. */
import type { NodeResource } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import {
  type Informer,
  KUBE_PROXY_PORT,
  KUBELET_PORT,
  type Logger,
  type Members,
  type SpeakerPresence,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import { NodeVerdicts, type VerdictListener } from './node-verdicts.ts'
import { watchOverdueNodes } from './overdue-nodes.ts'
import { type Host, PROGRAMS, type ProbeOptions } from './probe.ts'

export interface SpeakerNodesOptions extends ProbeOptions {
  readonly node: string
  readonly membership: Members & SpeakerPresence
  readonly nodes: Informer<NodeResource>
  readonly log: Logger
}

/** Between the probes of healthy nodes, because a new speaker in a large cluster has many to make. */
const PAUSE_MS = 200
/** A node on which no program has responded is probed again after this time. */
const RETRY_MS = 60_000

/** Probes each member once, and again when it returns from a failure: that may have been a new firewall rule. */
export class SpeakerNodes implements Task {
  readonly name = 'probes of other nodes'
  readonly #options: SpeakerNodesOptions
  readonly #verdicts: NodeVerdicts
  readonly #learned = new Set<string>()
  readonly #queue = new Set<string>()
  /** The nodes on which no program has responded. */
  readonly #retries = new Map<string, Timer>()
  /** Set until the probe that it starts has ended. */
  #next: Timer | undefined
  #subscriptions: (() => void)[] = []

  constructor(options: SpeakerNodesOptions) {
    const { membership, nodes } = options
    this.#options = options
    this.#verdicts = new NodeVerdicts(
      {
        hostsOf: name => hostsOf(nodes.get({ name })),
        processOn: name => membership.presenceOf(name),
        count: () => membership.members()?.size ?? 0,
      },
      options,
    )
  }

  start(): void {
    const { membership, nodes, clock } = this.#options
    this.#subscriptions = [
      watchOverdueNodes(membership, this.#verdicts, clock),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeJoin') this.#enqueue(node)
      }),
      nodes.subscribe(({ kind, object: { metadata } }) => {
        if (kind === 'deleted') this.#forget(metadata.name)
        else if (!this.#retries.has(metadata.name)) this.#enqueue(metadata.name)
      }),
    ]
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    for (const timer of [this.#next, ...this.#retries.values()]) timer?.cancel()
  }

  ready(): true {
    return true
  }

  watch(node: string, listener: VerdictListener): () => void {
    return this.#verdicts.watch(node, verdict => {
      if (verdict.code !== 'serving') this.#learned.delete(node)
      listener(verdict)
    })
  }

  #forget(node: string): void {
    this.#verdicts.forget(node)
    this.#learned.delete(node)
    this.#retries.get(node)?.cancel()
    this.#retries.delete(node)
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

  async #learn(node: string): Promise<void> {
    const baseline = await this.#verdicts.learn(node)
    if (this.#subscriptions.length === 0) return
    if (PROGRAMS.some(program => baseline?.has(program))) this.#learned.add(node)
    else if (baseline !== undefined) this.#retryLater(node)
    this.#queue.delete(node)
    this.#next = undefined
    this.#scheduleNext()
  }

  #retryLater(node: string): void {
    const { clock, log, kubeProxyPort = KUBE_PROXY_PORT } = this.#options
    const msg =
      'the node has a running speaker but answers no probe of kubelet or kube-proxy, ' +
      'so its layer 2 clients will move when that speaker restarts, and it may keep its endpoints when it fails'
    if (!this.#retries.has(node)) log.warn({ op: 'nodeProbe', node, ports: [KUBELET_PORT, kubeProxyPort], msg })
    this.#retries.get(node)?.cancel()
    this.#retries.set(
      node,
      clock.after(RETRY_MS, () => this.#enqueue(node)),
    )
  }
}

/** An external address may be that of a NAT gateway, which would answer for a dead node. */
function hostsOf(node: NodeResource | undefined): Host[] {
  return (node?.status?.addresses ?? [])
    .filter(({ type }) => type === 'InternalIP')
    .flatMap(({ address }) => parseAddress(address) ?? [])
    .map(address => ({ address }))
}
