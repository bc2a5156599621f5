/**
 * Finds nodes on which all programs hang while the kernel answers, as without memory or disk. Kubernetes takes most of
 * a minute for that. The sign is a kube-proxy whose port accepts connections, and never responds. A closed or filtered
 * port says nothing.
 */
import type { Address } from '../../../core/ip/index.ts'
import { Listeners } from '../../../core/listeners.ts'
import type { Clock, Timer } from '../../../ports/index.ts'
import { type HttpGet, NO_RESPONSE } from '../forwarding/index.ts'

const PAUSE_MS = 1000
/** With the timeout of each request that is 6 s, about the time after which upstream moves the addresses. */
const MAX_MISSES = 2

export interface HungNodesOptions {
  readonly get: HttpGet
  /** kube-proxy's health port. */
  readonly port: number
  readonly clock: Clock
}

interface Check {
  readonly address: Address
  misses: number
  timer?: Timer
}

export class HungNodes {
  /** Called when a node is found to hang. */
  readonly listeners = new Listeners()
  readonly #options: HungNodesOptions
  readonly #checks = new Map<string, Check>()

  constructor(options: HungNodesOptions) {
    this.#options = options
  }

  /** The first call begins to check the node. */
  hangs(node: string, address: Address): boolean {
    const check = this.#checks.get(node) ?? { address, misses: 0 }
    if (!this.#checks.has(node)) this.#schedule(node, check)
    this.#checks.set(node, check)
    return check.misses >= MAX_MISSES
  }

  /** Forgets all other nodes. */
  keep(nodes: ReadonlySet<string>): void {
    for (const [node, { timer }] of this.#checks) {
      if (nodes.has(node)) continue
      timer?.cancel()
      this.#checks.delete(node)
    }
  }

  #schedule(node: string, check: Check): void {
    check.timer = this.#options.clock.after(PAUSE_MS, () => void this.#request(node, check))
  }

  async #request(node: string, check: Check): Promise<void> {
    const { get, port } = this.#options
    const result = await get({ address: check.address, port }, '/healthz')
    if (this.#checks.get(node) !== check) return
    check.misses = 'error' in result && result.code === NO_RESPONSE ? check.misses + 1 : 0
    if (check.misses < MAX_MISSES) this.#schedule(node, check)
    else this.listeners.notify()
  }
}
