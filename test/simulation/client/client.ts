/** Uses some Services, and records what the client of the robustness test would: answers, routes and connections. */

import type { Cluster } from '../cluster.ts'
import { NeighborHost } from '../network/neighbor-host.ts'
import { isToAll } from '../network/segment.ts'
import type { ServicePlan } from '../setup.ts'
import type { World } from '../world.ts'
import { NeighborCache } from './neighbor-cache.ts'

const ROUND_MS = 200
/** A new owner keeps requests for a moment, until the former one has released the address. */
const REPLY_MS = 150
const MAX_SILENCE_MS = 3000

interface Use {
  readonly service: ServicePlan
  readonly address: string
  announcers?: string
  connects?: boolean
  /** Only the node through which a connection began knows its Pod. */
  open?: { readonly via: string; readonly pod: string; heardMs: number }
}

export class Client {
  readonly cache: NeighborCache
  readonly #cluster: Cluster
  readonly #world: World
  readonly #replies = new Map<string, Set<string>>()

  constructor(cluster: Cluster, services: readonly ServicePlan[]) {
    const { world } = cluster
    this.#cluster = cluster
    this.#world = world
    const uses: Use[] = services.flatMap(service => service.addresses.map(address => ({ service, address })))
    const onLink = uses.filter(({ service }) => service.protocol === 'layer2').map(({ address }) => address)
    this.cache = new NeighborCache(world, onLink)
    const observer = new NeighborHost('observer', world.segment, onLink)
    world.segment.attach('observer', frame => {
      const address = observer.read(frame)?.address
      if (address === undefined) return
      if (isToAll(frame)) world.record({ kind: 'gratuitous', address, node: frame.from })
      else this.#replies.get(address)?.add(frame.from)
    })
    world.every(ROUND_MS, () => {
      for (const address of onLink) {
        this.#replies.set(address, new Set())
        observer.request(address)
      }
      world.scheduler.after(REPLY_MS, () => {
        for (const use of uses) this.#observe(use)
      })
    })
  }

  #observe(use: Use): void {
    const { service, address } = use
    const isRouted = service.protocol === 'bgp'
    const nodes = isRouted ? this.#cluster.router.nextHops(address) : [...this.#replies.get(address)!].sort()
    if (use.announcers !== nodes.join()) this.#world.record({ kind: 'announcers', address, nodes })
    use.announcers = nodes.join()

    const hops = isRouted ? nodes : [this.cache.nodeOf(address)].filter(node => node !== undefined)
    const via = hops.find(node => this.#podBehind(node, service) !== undefined)
    const succeeds = via !== undefined
    if (use.connects !== succeeds) this.#world.record({ kind: 'connects', address, succeeds })
    use.connects = succeeds

    this.#keepOpen(use, hops)
    if (via !== undefined) use.open ??= { via, pod: this.#podBehind(via, service)!, heardMs: this.#world.now }
  }

  #keepOpen(use: Use, hops: readonly string[]): void {
    const { open, service, address } = use
    if (open === undefined) return
    const { now } = this.#world
    if (hops.includes(open.via) && this.#works(open.via, open.pod, service)) open.heardMs = now
    const hasMoved = hops.length > 0 && !hops.includes(open.via)
    if (!hasMoved && now - open.heardMs < MAX_SILENCE_MS) return
    use.open = undefined
    this.#world.record({ kind: 'reset', address })
  }

  /** The node of a Pod that a new connection through this node can reach. */
  #podBehind(via: string, service: ServicePlan): string | undefined {
    const endpoints = this.#cluster.machine(via).kubeProxy.rules?.get(service.app)
    return endpoints?.find(pod => (service.policy === 'Cluster' || pod === via) && this.#works(via, pod, service))
  }

  #works(via: string, pod: string, { app }: ServicePlan): boolean {
    const { faults } = this.#world
    const exists =
      this.#cluster.controlPlane.endpoints.get(app)?.includes(pod) ||
      this.#cluster.controlPlane.nodesOf(app).includes(pod)
    return exists && faults.runsPrograms(pod) && faults.reach('client', via) && faults.reach(via, pod)
  }
}
