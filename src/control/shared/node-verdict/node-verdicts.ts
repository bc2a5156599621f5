/** Probes the nodes that somebody watches. All who watch a node share its probes, and get the same verdict. */
import type { Presence, Timer } from '../../../ports/index.ts'
import { type Host, type ProbeOptions, probeNode } from './probe.ts'
import { type Baseline, extendBaseline, judge, type NodeVerdict, stoppedPrograms } from './verdict.ts'

/** What the process knows about the other nodes without a probe. */
export interface OtherNodes {
  /** None if the node is not known. */
  hostsOf(node: string): readonly Host[]
  /** The state of MetalLB's own process on the node. One that is heard shows that programs run there. */
  processOn(node: string): Presence
  /** How many nodes may probe another one at the same time. */
  count(): number
}

export type VerdictListener = (verdict: NodeVerdict) => void

export type VerdictSource = Pick<NodeVerdicts, 'watch'>

interface Watch {
  readonly listeners: Set<VerdictListener>
  /** Monotonic milliseconds. */
  failingSinceMs?: number | undefined
  wasStopped: boolean
  /** Of the last probe. */
  verdict?: NodeVerdict | undefined
  timer?: Timer
}

const MIN_INTERVAL_MS = 500
/** All nodes together send one node at most 200 probes a second. Upstream is slower in large clusters too. */
const INTERVAL_MS_PER_NODE = 5

const HEARD: NodeVerdict = { code: 'serving', message: 'MetalLB runs on the node' }
const NO_ADDRESS: NodeVerdict = { code: 'unproven', message: 'the node has no known address' }

function tellLastVerdict({ listeners, verdict }: Watch, listener: VerdictListener): void {
  if (verdict !== undefined && listeners.has(listener)) listener(verdict)
}

export class NodeVerdicts {
  readonly #nodes: OtherNodes
  readonly #options: ProbeOptions
  readonly #baselines = new Map<string, Baseline>()
  readonly #watches = new Map<string, Watch>()

  constructor(nodes: OtherNodes, options: ProbeOptions) {
    this.#nodes = nodes
    this.#options = options
  }

  /** The listener gets the verdict of the last probe and of each further one, until the returned function is called. */
  watch(node: string, listener: VerdictListener): () => void {
    const watch = this.#watches.get(node) ?? this.#begin(node)
    watch.listeners.add(listener)
    if (watch.verdict !== undefined) this.#options.clock.after(0, () => tellLastVerdict(watch, listener))
    return () => {
      if (!watch.listeners.delete(listener) || watch.listeners.size > 0) return
      watch.timer?.cancel()
      this.#watches.delete(node)
    }
  }

  /** Probes a healthy node, to learn which of its ports answer. Undefined if it was not heard to the end. */
  async learn(node: string): Promise<Baseline | undefined> {
    const hosts = this.#nodes.hostsOf(node)
    if (hosts.length === 0) return undefined
    const baseline = extendBaseline(new Set(), await probeNode(hosts, this.#options))
    if (this.#nodes.processOn(node) !== 'heard') return undefined
    this.#baselines.set(node, baseline)
    return baseline
  }

  forget(node: string): void {
    this.#baselines.delete(node)
  }

  #begin(node: string): Watch {
    const watch: Watch = { listeners: new Set(), wasStopped: false }
    this.#watches.set(node, watch)
    void this.#repeat(node, watch)
    return watch
  }

  async #repeat(node: string, watch: Watch): Promise<void> {
    const { clock } = this.#options
    const nextMs = clock.monotonic() + Math.max(MIN_INTERVAL_MS, INTERVAL_MS_PER_NODE * this.#nodes.count())
    const probed = await this.#probe(node, watch)
    const verdict = this.#nodes.processOn(node) === 'heard' ? HEARD : probed
    if (watch.listeners.size === 0) return
    if (verdict?.code === 'serving') {
      watch.failingSinceMs = undefined
      watch.wasStopped = false
    }
    watch.verdict = verdict
    watch.timer = clock.after(Math.max(0, nextMs - clock.monotonic()), () => void this.#repeat(node, watch))
    if (verdict !== undefined) for (const listener of watch.listeners) listener(verdict)
  }

  async #probe(node: string, watch: Watch): Promise<NodeVerdict | undefined> {
    const { clock } = this.#options
    const hosts = this.#nodes.hostsOf(node)
    if (this.#nodes.processOn(node) === 'heard') return HEARD
    if (hosts.length === 0) return NO_ADDRESS
    watch.failingSinceMs ??= clock.monotonic()
    const result = await probeNode(hosts, this.#options)
    if (watch.listeners.size === 0) return undefined
    const baseline = extendBaseline(this.#baselines.get(node) ?? new Set(), result)
    this.#baselines.set(node, baseline)
    watch.wasStopped ||= stoppedPrograms(result, baseline).length > 0
    return judge({
      result,
      baseline,
      failingMs: clock.monotonic() - watch.failingSinceMs,
      hasLeft: this.#nodes.processOn(node) === 'left',
      wasStopped: watch.wasStopped,
    })
  }
}
