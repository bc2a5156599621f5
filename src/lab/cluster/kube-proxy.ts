/** Plays kube-proxy on every node: updates the nftables rules when Services or EndpointSlices change. */
import type { EndpointSliceResource, ServiceResource } from '../../api/kubernetes/index.ts'
import { Subscriptions } from '../../core/collections/listeners.ts'
import type { Informer } from '../../ports/index.ts'
import { must } from '../host/command.ts'
import { inside } from '../network/network.ts'
import type { NodePlan } from '../network/topology.ts'
import { proxyRules } from './proxy-rules.ts'

export interface KubeProxyOptions {
  readonly nodes: readonly NodePlan[]
  readonly services: Informer<ServiceResource>
  readonly slices: Informer<EndpointSliceResource>
  /** True if kube-proxy on the node would run and receive changes now. */
  readonly reachable: (node: NodePlan) => boolean
  readonly log: (line: string) => void
}

/** Changes within this time are applied together. */
const BATCH_MS = 10

export class KubeProxy {
  readonly #options: KubeProxyOptions
  readonly #written = new Map<string, string>()
  readonly #stoppedOn = new Set<string>()
  readonly #subscriptions = new Subscriptions()
  #timer: NodeJS.Timeout | undefined
  #isPaused = false
  #work: Promise<void> = Promise.resolve()
  /** The next update, until it begins. */
  #next: Promise<void> | undefined

  constructor(options: KubeProxyOptions) {
    this.#options = options
  }

  start(): void {
    const { services, slices } = this.#options
    this.#subscriptions.add(
      services.subscribe(() => this.#scheduleSync()),
      slices.subscribe(() => this.#scheduleSync()),
    )
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    clearTimeout(this.#timer)
    await this.#work
  }

  /** The rules of the node stay as they are. */
  stopOn(node: string): void {
    this.#stoppedOn.add(node)
  }

  /** Writes all rules of the node again. */
  startOn(node: string): Promise<void> {
    this.#stoppedOn.delete(node)
    this.#written.delete(node)
    return this.sync()
  }

  /** Updates the rules once after the work, not after each of its changes. */
  async syncAfter(work: () => Promise<void>): Promise<void> {
    this.#isPaused = true
    try {
      await work()
    } finally {
      this.#isPaused = false
    }
    await this.sync()
  }

  /** Updates the rules of all reachable nodes. Resolves when they are in effect. */
  sync(): Promise<void> {
    this.#next ??= this.#work.then(() => {
      this.#next = undefined
      return this.#write()
    })
    this.#work = this.#next
    return this.#next
  }

  #scheduleSync(): void {
    if (this.#isPaused) return
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined
      void this.sync()
    }, BATCH_MS)
  }

  async #write(): Promise<void> {
    const { nodes, services, slices, reachable } = this.#options
    if (!services.synced || !slices.synced) return
    const [allServices, allSlices] = [services.list(), slices.list()]
    await Promise.all(
      nodes.filter(reachable).map(node => this.#writeNode(node, proxyRules(node.name, allServices, allSlices))),
    )
  }

  async #writeNode(node: NodePlan, rules: string): Promise<void> {
    if (this.#stoppedOn.has(node.name) || this.#written.get(node.name) === rules) return
    try {
      await must([...inside(node.netns), 'nft', '-f', '-'], { input: rules })
      this.#written.set(node.name, rules)
    } catch (error) {
      this.#options.log(`kube-proxy on ${node.name}: ${(error as Error).message}`) // retried with the next change
    }
  }
}
