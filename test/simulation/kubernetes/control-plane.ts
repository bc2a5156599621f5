/** Kubernetes' controllers of Nodes and EndpointSlices, and the status that kubelets report. */
import { endpointSlices, nodes, type PodResource, pods, services } from '../../../src/api/index.ts'
import { allServices, type ServicePlan } from '../setup.ts'
import type { World } from '../world.ts'
import { Backend } from './backend.ts'
import { appPod, isReady, nodeObject, putConfiguration, serviceObject, sliceObject } from './objects.ts'

const NOT_READY_MS = 40_000

export class ControlPlane {
  /** By app: the nodes with a ready Pod. A change makes a new map. */
  endpoints: ReadonlyMap<string, readonly string[]> = new Map()
  readonly backend: Backend
  readonly #world: World
  readonly #services = new Map<string, ServicePlan>()
  /** By app: the nodes with a Pod. */
  readonly #placement = new Map<string, readonly string[]>()
  readonly #reportedMs = new Map<string, number>()
  readonly #written = new Map<string, string>()
  /** The apps of which MetalLB's controller has changed a slice. */
  readonly #patched = new Set<string>()

  constructor(world: World) {
    this.#world = world
    putConfiguration(world)
    this.backend = new Backend(world, node => this.hearsKubelet(node))
    world.kube.informer(endpointSlices).subscribe(({ object: { metadata, endpoints } }) => {
      const app = this.#services.get(metadata.name)?.app
      if (app !== undefined && endpoints?.some(({ conditions }) => conditions?.serving === false))
        this.#patched.add(app)
    })
    for (const service of allServices(world.setup)) {
      this.place(service.app, world.setup.placement?.[service.app] ?? world.setup.nodes)
      this.addService(service)
    }
  }

  get isRunning(): boolean {
    const { faults, setup } = this.#world
    return setup.apiNode === undefined || faults.runsPrograms(setup.apiNode)
  }

  hearsKubelet(node: string): boolean {
    const world = this.#world
    return world.faults.runsPrograms(node) && !world.faults.hit(node, 'kubelet-stopped') && world.reachesApi(node)
  }

  nodesOf(app: string): readonly string[] {
    return this.#placement.get(app) ?? []
  }

  place(app: string, on: readonly string[]): void {
    this.#placement.set(app, on)
  }

  addService(service: ServicePlan): void {
    const world = this.#world
    world.kube.put(services, serviceObject(service, this.#services.size))
    this.#services.set(service.name, service)
    world.record({ kind: 'assigned', service: service.name, addresses: service.addresses })
    if (this.endpoints.has(service.app))
      world.kube.put(endpointSlices, sliceObject(service, this.#readyPods(service.app)))
  }

  removeService({ name }: ServicePlan): void {
    this.#services.delete(name)
    for (const type of [services, endpointSlices]) this.#world.kube.remove(type, { name, namespace: 'default' })
    this.#world.record({ kind: 'deleted', service: name })
  }

  sync(): void {
    if (!this.isRunning) {
      this.#reportedMs.clear() // a node controller that starts gives each node the whole time
      return
    }
    for (const node of this.#world.setup.nodes) this.#syncNode(node)
    for (const app of this.#placement.keys()) this.#syncEndpoints(app)
    this.backend.sync()
  }

  #syncNode(name: string): void {
    const { kube, faults, now } = this.#world
    const isHeard = this.hearsKubelet(name)
    if (isHeard || !this.#reportedMs.has(name)) this.#reportedMs.set(name, now)
    const exists = !faults.hit(name, 'node-removed', 'node-deleted')
    const ready = !faults.hit(name, 'node-removed') && now - this.#reportedMs.get(name)! < NOT_READY_MS
    const state = [exists, ready, faults.hit(name, 'node-drained'), faults.hit(name, 'node-excluded')].join()
    if (!exists) kube.remove(nodes, { name })
    else if (this.#written.get(name) !== state) kube.put(nodes, nodeObject(name, faults, ready))
    this.#written.set(name, state)
    for (const [app, on] of this.#placement) {
      const pod = appPod(app, name, ready)
      if (!on.includes(name)) kube.remove(pods, pod.metadata)
      else if ((isHeard || !ready) && isReady(kube.peek(pods, pod.metadata)) !== ready) kube.put(pods, pod)
    }
  }

  #readyPods(app: string): PodResource[] {
    const { kube, setup } = this.#world
    return setup.nodes.flatMap(node => kube.peek(pods, appPod(app, node, true).metadata) ?? []).filter(isReady)
  }

  #syncEndpoints(app: string): void {
    const ready = this.#readyPods(app)
    const on = ready.map(({ spec }) => spec!.nodeName!)
    const isPatched = this.#patched.delete(app)
    if (!isPatched && on.join() === this.endpoints.get(app)?.join()) return
    this.endpoints = new Map(this.endpoints).set(app, on)
    for (const service of this.#services.values()) {
      if (service.app !== app) continue
      this.#world.kube.put(endpointSlices, sliceObject(service, ready))
      this.#world.record({ kind: 'endpoints', service: service.name, nodes: on })
    }
  }
}
