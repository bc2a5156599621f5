/**
 * Learns what translates the Services on this node, and remembers it while that program is down.
 *
 * A program that serves kube-proxy's health port is taken for kube-proxy, unless the node has the interface of a CNI
 * that `core/kubernetes/data-plane.ts` lists.
 */
import { Listeners } from '../../../core/collections/listeners.ts'
import { type Cni, type DataPlane, dataPlaneOf, findCni, IPVS_INTERFACE } from '../../../core/kubernetes/data-plane.ts'
import type { Clock, StreamTarget, Task } from '../../../ports/index.ts'
import { Alarm } from '../alarm.ts'
import { type HttpGet, type HttpResult, isRefused } from './http-get.ts'

export interface DataPlaneSource {
  current(): DataPlane
}

export interface DataPlaneOptions {
  /** kube-proxy's health port. Without it, kube-proxy is not queried. */
  readonly healthPort: StreamTarget | undefined
  readonly get: HttpGet
  readonly hasInterface: (name: string) => boolean
  /** Absent in the speaker, which lacks NET_ADMIN. */
  readonly netfilter?: {
    hasKubeProxyRules(): boolean
    hasTranslatedConnection(): Promise<boolean>
  }
  readonly clock: Clock
}

export const KUBE_PROXY_METRICS_PORT = 10_249
/** Longer than the interval of the speaker's forwarding check, whose requests then serve both. */
const INTERVAL_MS = 20_000
/** A kube-proxy that has been silent for this long may have been removed. */
const MEMORY_MS = 600_000

export class DataPlaneDetector implements Task, DataPlaneSource {
  readonly name = 'data plane'
  readonly #options: DataPlaneOptions
  readonly #alarm: Alarm
  readonly #listeners = new Listeners()
  /** The last answer of kube-proxy, and the CNI that ran beside it. */
  #answer: { readonly atMs: number; readonly cni: Cni | undefined } | undefined
  #dnatSeenMs = -Infinity
  #isRunning = false

  constructor(options: DataPlaneOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => void this.refresh())
  }

  start(): void {
    this.#isRunning = true
    this.#schedule()
  }

  stop(): void {
    this.#isRunning = false
    this.#alarm.set(undefined)
  }

  current(): DataPlane {
    const { hasInterface, netfilter } = this.#options
    const cni = findCni(hasInterface)
    const answer = this.#answer
    return dataPlaneOf({
      cni,
      hasIpvsInterface: hasInterface(IPVS_INTERFACE),
      // A CNI that was installed after the answer may have replaced kube-proxy.
      hasKubeProxyAnswered: answer !== undefined && answer.cni === cni && this.#isRecent(answer.atMs),
      seesKubeProxyRules: netfilter?.hasKubeProxyRules() ?? false,
      hasSeenDnat: netfilter && this.#isRecent(this.#dnatSeenMs),
    })
  }

  /** The listener is called after each refresh. */
  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** Returns whether kube-proxy itself answers. A caller that has just queried the health port passes the result. */
  async refresh(health?: HttpResult): Promise<boolean> {
    const { hasInterface, netfilter, clock } = this.#options
    const cni = findCni(hasInterface)
    const doesAnswer = await this.#doesKubeProxyAnswer(cni, health)
    if (doesAnswer) {
      this.#answer = { atMs: clock.monotonic(), cni }
      // The agent's own connection to the API server's cluster IP is one, so an idle node has it too.
      if (cni && (await netfilter?.hasTranslatedConnection())) this.#dnatSeenMs = clock.monotonic()
    }
    this.#schedule()
    this.#listeners.notify()
    return doesAnswer
  }

  /** CNIs that replace kube-proxy serve its health port too, but not `/proxyMode` on its metrics port. */
  async #doesKubeProxyAnswer(cni: Cni | undefined, knownHealth: HttpResult | undefined): Promise<boolean> {
    const { healthPort, get } = this.#options
    if (healthPort === undefined || cni?.alwaysReplaces) return false
    const health = knownHealth ?? (await get(healthPort, '/healthz'))
    const hangs = 'error' in health && !isRefused(health)
    if (hangs) return false
    if ('status' in health && cni === undefined) return true
    const mode = await get({ ...healthPort, port: KUBE_PROXY_METRICS_PORT }, '/proxyMode')
    if ('body' in mode && /^(iptables|nftables|ipvs)$/.test(mode.body)) return true
    // The metrics port may be closed. Cilium's health port lacks this field of kube-proxy's.
    return cni?.name === 'Cilium' && 'body' in health && health.body.includes('"nodeEligible"')
  }

  #isRecent(atMs: number): boolean {
    return this.#options.clock.monotonic() - atMs < MEMORY_MS
  }

  #schedule(): void {
    if (this.#isRunning) this.#alarm.set(this.#options.clock.monotonic() + INTERVAL_MS)
  }
}
