/** Uses some Services, and records answers, routes, connections, and which of the paths to their Pods fail. */

import { Dice } from '../../framework/faults/scenario.ts'
import { onlyChanges, type Path } from '../../framework/guarantees/history.ts'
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
  /** In layer 2, one through each node that the client has used. */
  open: Connection[]
}

/** Only the node through which a connection began knows its Pod. */
interface Connection {
  /** Of its addresses and ports, from 0 to below 1. */
  readonly hash: number
  readonly via: string
  readonly pod: string
  heardMs: number
}

export class Client {
  readonly cache: NeighborCache
  readonly #cluster: Cluster
  readonly #world: World
  readonly #dice: Dice
  readonly #recordChange = onlyChanges(observation => this.#world.record(observation))
  readonly #replies = new Map<string, Set<string>>()

  constructor(cluster: Cluster, services: readonly ServicePlan[]) {
    const { world } = cluster
    this.#cluster = cluster
    this.#world = world
    this.#dice = new Dice(world.setup.seed)
    const uses: Use[] = services.flatMap(service => service.addresses.map(address => ({ service, address, open: [] })))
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
    this.#recordChange(`announcers ${address}`, { kind: 'announcers', address, nodes })

    const hops = isRouted
      ? this.#cluster.router.bestHops(address)
      : [this.cache.nodeOf(address)].filter(node => node !== undefined)
    const paths = hops.flatMap(via => this.#pathsThrough(via, service))
    this.#recordChange(`paths ${address}`, { kind: 'paths', address, paths })
    this.#recordChange(`connects ${address}`, { kind: 'connects', address, succeeds: paths.some(({ works }) => works) })

    use.open = use.open.filter(connection => this.#survives(connection, use, hops))
    if (!use.open.some(({ via }) => isRouted || via === hops[0])) this.#connect(use, hops, paths)
  }

  /** Each attempt has another source port. The router hashes it to a next hop, where kube-proxy draws a Pod. */
  #connect({ open, address }: Use, hops: readonly string[], paths: readonly Path[]): void {
    const hash = this.#dice.next()
    const { via, pod, works } = this.#dice.pick(paths.filter(({ via }) => via === nextHopOf(hash, hops))) ?? {}
    if (!works) return
    open.push({ hash, via, pod: pod!, heardMs: this.#world.now })
    if (!this.#world.setup.keepConnections) return
    for (const node of this.#world.setup.nodes) this.#cluster.machine(node).agent.claimedBy(via, address)
  }

  #survives(open: Connection, { service, address }: Use, hops: readonly string[]): boolean {
    const { now, faults } = this.#world
    const via = nextHopOf(open.hash, hops)
    const isPassed =
      service.protocol === 'layer2' && via && this.#cluster.machine(via).agent.passesTo(open.via, address)
    const arrives = via === open.via || (isPassed && faults.reach('client', via) && faults.reach(via, open.via))
    if (arrives && this.#works(open.via, open.pod, service)) open.heardMs = now
    const isUnknown = via !== undefined && via !== open.via && !isPassed
    if (!isUnknown && now - open.heardMs < MAX_SILENCE_MS) return true
    this.#world.record({ kind: 'reset', address, ...(isUnknown && { by: via }) })
    return false
  }

  #pathsThrough(via: string, service: ServicePlan): Path[] {
    const endpoints = this.#cluster.machine(via).kubeProxy.rules?.get(service.app) ?? []
    const pods = endpoints.filter(pod => service.policy === 'Cluster' || pod === via)
    if (pods.length === 0) return [{ via, works: false }]
    return pods.map(pod => ({ via, pod, works: this.#works(via, pod, service) }))
  }

  #works(via: string, pod: string, { app }: ServicePlan): boolean {
    const { faults } = this.#world
    const exists =
      this.#cluster.controlPlane.endpoints.get(app)?.includes(pod) ||
      this.#cluster.controlPlane.nodesOf(app).includes(pod)
    return exists && faults.runsPrograms(pod) && faults.reach('client', via) && faults.reach(via, pod)
  }
}

/** Each next hop has an equal range of hashes, so a change of the next hops moves other flows too (RFC 2992). */
function nextHopOf(hash: number, hops: readonly string[]): string | undefined {
  return hops[Math.floor(hash * hops.length)]
}
