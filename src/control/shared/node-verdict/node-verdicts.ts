/** Probes the nodes that somebody watches. All who watch a node share its probes, and get the same verdict. */
import type { SpeakerLiveness, Timer } from '../../../ports/index.ts'
import { type Host, type ProbeOptions, type Program, probeNode } from './probe.ts'
import { type Baseline, judge, type NodeVerdict, openPorts, stoppedPrograms } from './verdict.ts'

/** What the process knows about the other nodes without a probe. */
export interface OtherNodes {
  /** None if the node is not known. */
  hostsOf(node: string): readonly Host[]
  /** Whether our own daemon (speaker or node agent) runs on the node. While it is alive, the node needs no probe. */
  livenessOf(node: string): SpeakerLiveness
  /** How many nodes may probe another one at the same time. */
  count(): number
}

export type VerdictListener = (verdict: NodeVerdict) => void

export type VerdictSource = Pick<NodeVerdicts, 'watch'>

interface Watch {
  readonly listeners: Set<VerdictListener>
  /** Monotonic milliseconds. */
  failingSinceMs?: number | undefined
  stoppedMs?: number | undefined
  /** Of the last probe. */
  verdict?: NodeVerdict | undefined
  timer?: Timer
}

const MIN_INTERVAL_MS = 500
/** All nodes together send one node at most 200 probes a second. Upstream is slower in large clusters too. */
const INTERVAL_MS_PER_NODE = 5

const PROCESS_ALIVE: NodeVerdict = { code: 'serving', message: 'MetalLB runs on the node' }
const NO_ADDRESS: NodeVerdict = { code: 'unproven', message: 'the node has no known address' }

function tellLastVerdict({ listeners, verdict }: Watch, listener: VerdictListener): void {
  if (verdict !== undefined && listeners.has(listener)) listener(verdict)
}

export class NodeVerdicts {
  readonly #nodes: OtherNodes
  readonly #options: ProbeOptions
  readonly #baselines = new Map<string, Baseline>()
  /** The open ports of each node, when `learn` last probed it. */
  readonly #lastOpen = new Map<string, readonly Program[]>()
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

  /**
   * Probes a healthy node, and returns its open ports. Undefined if its speaker is no longer alive afterwards. A port
   * leaves the baseline only when it fails twice in a row, because its program may be restarting.
   */
  async learn(node: string): Promise<readonly Program[] | undefined> {
    const hosts = this.#nodes.hostsOf(node)
    if (hosts.length === 0) return undefined
    const open = openPorts(await probeNode(hosts, this.#options))
    if (this.#nodes.livenessOf(node) !== 'alive') return undefined
    this.#baselines.set(node, new Set([...open, ...(this.#lastOpen.get(node) ?? [])]))
    this.#lastOpen.set(node, open)
    return open
  }

  /** Undefined if nothing has been learned about the node. */
  baselineOf(node: string): Baseline | undefined {
    return this.#baselines.get(node)
  }

  forget(node: string): void {
    this.#lastOpen.delete(node)
    this.#baselines.delete(node)
  }

  #begin(node: string): Watch {
    const watch: Watch = { listeners: new Set() }
    this.#watches.set(node, watch)
    void this.#repeat(node, watch)
    return watch
  }

  async #repeat(node: string, watch: Watch): Promise<void> {
    const { clock } = this.#options
    const nextMs = clock.monotonic() + Math.max(MIN_INTERVAL_MS, INTERVAL_MS_PER_NODE * this.#nodes.count())
    const probed = await this.#probe(node, watch)
    const verdict = this.#nodes.livenessOf(node) === 'alive' ? PROCESS_ALIVE : probed
    if (watch.listeners.size === 0) return
    if (verdict?.code === 'serving') {
      watch.failingSinceMs = undefined
      watch.stoppedMs = undefined
    } else {
      this.#lastOpen.delete(node) // the cause may be a new firewall rule
    }
    watch.verdict = verdict
    watch.timer = clock.after(Math.max(0, nextMs - clock.monotonic()), () => void this.#repeat(node, watch))
    if (verdict !== undefined) for (const listener of watch.listeners) listener(verdict)
  }

  async #probe(node: string, watch: Watch): Promise<NodeVerdict | undefined> {
    const { clock } = this.#options
    const hosts = this.#nodes.hostsOf(node)
    if (this.#nodes.livenessOf(node) === 'alive') return PROCESS_ALIVE
    if (hosts.length === 0) return NO_ADDRESS
    watch.failingSinceMs ??= clock.monotonic()
    const result = await probeNode(hosts, this.#options, watch.verdict?.code === 'unreachable')
    if (watch.listeners.size === 0) return undefined
    const baseline = new Set([...(this.#baselines.get(node) ?? []), ...openPorts(result)])
    if (baseline.size > 0) this.#baselines.set(node, baseline)
    if (stoppedPrograms(result, baseline).length > 0) watch.stoppedMs = clock.monotonic()
    return judge({
      result,
      baseline,
      failingMs: clock.monotonic() - watch.failingSinceMs,
      needsKubeProxy: this.#options.needsKubeProxy?.() ?? true,
      hasLeft: this.#nodes.livenessOf(node) === 'left',
      sinceStoppedMs: watch.stoppedMs === undefined ? undefined : clock.monotonic() - watch.stoppedMs,
    })
  }
}
