/**
 * Keeps the rules that answer ping in step with the Services. Every node has them for all addresses, and only the one
 * that attracts an address gets its packets.
 */
import type { BGPAdvertisementResource, IPAddressPoolResource, NodeResource } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Address } from '../../../core/ip/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { Informer, Interfaces, PingKernel, Task } from '../../../ports/index.ts'
import { changesAddresses } from '../../shared/cluster-use/index.ts'
import type { FeatureOptions } from '../feature.ts'
import { kernelProblem } from '../problems.ts'
import { RuleWriter } from '../rule-writer.ts'
import { planPing } from './rules.ts'

export interface PingOptions extends FeatureOptions {
  readonly kernel: PingKernel
  readonly interfaces: Pick<Interfaces, 'current'>
  /** Only their addresses are read. */
  readonly allNodes: Informer<NodeResource>
  readonly pools: Informer<IPAddressPoolResource>
  readonly advertisements: Informer<BGPAdvertisementResource>
}

/** Reading all of conntrack is costly, so new addresses share a search. */
const RELEASE_MS = 5000

export class Ping implements Task {
  readonly name = 'ping'
  readonly #options: PingOptions
  readonly #sources: readonly Informer<KubeObject>[]
  readonly #writer: RuleWriter
  #released: ReadonlySet<bigint> = new Set()
  #releaseMs = -Infinity
  #hasWritten = false
  readonly #subscriptions = new Subscriptions()

  constructor(options: PingOptions) {
    const { services, nodes, allNodes, pools, advertisements, clock } = options
    this.#options = options
    this.#sources = [services, nodes, allNodes, pools, advertisements]
    this.#writer = new RuleWriter(clock, () => this.#write())
  }

  start(): void {
    const changed = () => this.#writer.writeSoon()
    const { services, nodes, allNodes, pools, advertisements } = this.#options
    this.#subscriptions.add(
      ...[services, nodes, pools, advertisements].map(source => source.subscribe(changed)),
      allNodes.subscribe(change => {
        if (changesAddresses(change)) changed()
      }),
    )
    void Promise.all(this.#sources.map(source => source.whenSynced())).then(changed)
  }

  stop(): void {
    this.#subscriptions.end()
    this.#writer.stop()
  }

  ready(): true | string {
    return this.#hasWritten || 'the rules are not installed yet'
  }

  #write(): void {
    const { kernel, services, nodes, node, allNodes, pools, advertisements, interfaces, lbClass, problems } =
      this.#options
    // The rules of the previous process keep working until the caches are complete.
    if (!this.#sources.every(({ synced }) => synced)) return
    this.#hasWritten = true
    try {
      const rules = planPing({
        services: services.list(),
        pools: pools.list(),
        advertisements: advertisements.list(),
        node: nodes.get({ name: node }),
        allNodes: allNodes.list(),
        interfaces: interfaces.current(),
        hasDirectRoute: address => kernel.hasDirectRoute(address),
        lbClass,
      })
      kernel.install(rules)
      problems.update([])
      this.#releasePings(rules.addresses.map(({ address }) => address))
    } catch (error) {
      problems.update([kernelProblem(error)])
    }
  }

  #releasePings(addresses: readonly Address[]): void {
    const { kernel, clock, log } = this.#options
    if (clock.monotonic() - this.#releaseMs < RELEASE_MS) return
    const added = addresses.filter(({ value }) => !this.#released.has(value))
    this.#released = new Set(addresses.map(({ value }) => value))
    if (added.length === 0) return
    this.#releaseMs = clock.monotonic()
    kernel.releasePings(added).catch(error => log.warn({ op: 'ping', error, msg: 'running pings stay unanswered' }))
  }
}
