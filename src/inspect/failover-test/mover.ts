/** Brings the address to one node after another, and observes each move as a client. */
import { INTERVAL_MS, NewConnections, OpenConnection, type Target } from './client.ts'
import type { TemporaryService } from './temporary-service.ts'
import type { Waiter } from './waiter.ts'

/**
 * For how long new connections may fail in a move. A host that ignores gratuitous ARP or NDP needs longer, because it
 * waits 5 s before it tests its entry (RFC 4861 section 10).
 */
export const LAYER_2_LIMIT_MS = 5000
/** Routers may delay an update, and frr-k8s alone needs about 10 s. */
export const BGP_LIMIT_MS = 20_000
/**
 * Both nodes have an endpoint for this time. kube-proxy writes its rules at most once a second, and that delay says
 * nothing about the network.
 */
const OVERLAP_MS = 1200
/** The former node may go on serving for this time, for instance while its kube-proxy is slow. */
const MAX_WAIT_MS = 30_000

/** What the client saw when the address came to a node. */
export interface Arrival {
  readonly hasServed: boolean
  /** Absent if no node served before, so that there was no move. */
  readonly move?: {
    readonly from: string
    /** For how long new connections failed. */
    readonly failedMs: number
    /** Whether a connection that was opened through the former node survived. Absent if the node has not served. */
    readonly hasKeptConnection?: boolean
  }
}

export class Mover {
  readonly #service: Pick<TemporaryService, 'setEndpoint'>
  readonly #target: Target
  readonly #waiter: Waiter
  readonly #limitMs: number
  #endpoint: string | undefined
  #isServing = false

  constructor(service: Pick<TemporaryService, 'setEndpoint'>, target: Target, waiter: Waiter, limitMs: number) {
    this.#service = service
    this.#target = target
    this.#waiter = waiter
    this.#limitMs = limitMs
  }

  /** The node that has the address, if it has answered. */
  get serving(): string | undefined {
    return this.#isServing ? this.#endpoint : undefined
  }

  async bringTo(node: string): Promise<Arrival> {
    const from = this.serving
    const open = from && (await OpenConnection.through(from, this.#target, this.#limitMs))
    if (!open) {
      await this.#passEndpointTo(node)
      await this.#watch(node, async () => {})
      return { hasServed: this.#isServing }
    }
    try {
      const failedMs = await this.#watch(node, () => this.#passEndpointTo(node))
      if (!this.#isServing) return { hasServed: false, move: { from, failedMs } }
      const hasKeptConnection = await this.#waiter.finish(open.hasSurvived())
      return { hasServed: true, move: { from, failedMs, hasKeptConnection } }
    } finally {
      open.close()
    }
  }

  async #passEndpointTo(node: string): Promise<void> {
    const former = this.#endpoint
    if (former === node) return
    await this.#service.setEndpoint(node, true)
    await this.#waiter.pause(OVERLAP_MS)
    if (former !== undefined) await this.#service.setEndpoint(former, false)
    this.#endpoint = node
  }

  /** Opens connections during the change, and until the node serves. Returns for how long they failed. */
  async #watch(node: string, change: () => Promise<void>): Promise<number> {
    const connections = new NewConnections(this.#target)
    const isServing = () => connections.servingNode === node
    const isLate = () => connections.failedMs > this.#limitMs
    try {
      await change()
      await this.#waiter.until(() => isServing() || isLate(), MAX_WAIT_MS, INTERVAL_MS)
      this.#isServing = isServing()
    } finally {
      await connections.stop()
    }
    return Math.round(connections.failedMs)
  }
}
