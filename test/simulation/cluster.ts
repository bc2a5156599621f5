/** A simulated cluster, in which faults begin and end. */
import { ipAddressPools, nodes } from '../../src/api/index.ts'
import type { Fault, FaultKind } from '../framework/faults/kinds.ts'
import { ControlPlane } from './kubernetes/control-plane.ts'
import { startController } from './kubernetes/controller.ts'
import { named } from './kubernetes/objects.ts'
import { Machine } from './node/machine.ts'
import { Router } from './router.ts'
import { allServices, POOLS, type Setup, servicePlan } from './setup.ts'
import { World } from './world.ts'

const SYNC_MS = 250
const BURST = 8
/** Stalls that must move no address, by default and with `--fast-failover`. */
const STALL_MS = { usual: 200, fast: 30 }

/** What a fault does beside the state of nodes and network. It may return its repair. */
type Action = (fault: Fault) => (() => void) | undefined

export class Cluster {
  readonly world: World
  readonly controlPlane: ControlPlane
  readonly router: Router
  readonly #machines = new Map<string, Machine>()
  /** The nodes whose speaker a rollout has yet to replace. */
  #outdated: string[] = []
  #killController: (() => void) | undefined

  /** The speakers start when time begins to pass. */
  constructor(setup: Setup) {
    this.world = new World(setup)
    this.controlPlane = new ControlPlane(this.world)
    this.router = new Router(this.world)
    for (const node of setup.nodes)
      this.#machines.set(node, new Machine(this.world, node, this.controlPlane, this.#machines))
    this.world.every(SYNC_MS, () => this.#sync())
  }

  get isRollingOut(): boolean {
    return this.#outdated.length > 0
  }

  machine(node: string): Machine {
    return this.#machines.get(node)!
  }

  /** Returns a function that repairs the fault. */
  inject(fault: Fault): () => void {
    const { world } = this
    world.record({ kind: 'fault', fault })
    world.faults = world.faults.with(fault)
    const repair = this.#actions[fault.kind]?.(fault)
    world.scheduler.after(0, () => this.#sync())
    return () => {
      world.record({ kind: 'repair', fault })
      world.faults = world.faults.without(fault)
      repair?.()
      this.#sync()
    }
  }

  #sync(): void {
    this.controlPlane.sync()
    this.router.sync()
    for (const machine of this.#machines.values()) machine.sync()
    const isAvailable = (node: string) => this.controlPlane.hearsKubelet(node) && this.machine(node).ready() === true
    if (this.isRollingOut && this.world.setup.nodes.every(isAvailable))
      this.machine(this.#outdated.shift()!).replaceSpeaker()
    if (this.controlPlane.isRunning && !this.world.faults.has('controller-killed'))
      this.#killController ??= startController(this.world)
    else {
      this.#killController?.()
      this.#killController = undefined
    }
  }

  #delayAgents({ on }: Fault): void {
    for (const node of on) this.#machines.get(node)?.agent.delay(this.world.setup.agentDelayMs ?? 0)
  }

  readonly #actions: Partial<Record<FaultKind, Action>> = {
    'link-down': fault => () => this.#delayAgents(fault),
    'node-hangs': fault => () => this.#delayAgents(fault),
    'agent-killed': ({ on }) => void this.machine(on[0]!).agent.resetConnections(),
    rollout: () => {
      this.#outdated = [...this.world.setup.nodes]
    },
    'node-shutdown': ({ on }) => {
      // No process outlasts the shutdown, however short that is.
      return () => this.machine(on[0]!).killSpeaker()
    },
    'speaker-stalls': ({ on }) => {
      this.machine(on[0]!).stall(this.world.setup.fastFailover ? STALL_MS.fast : STALL_MS.usual)
    },
    'clock-jumps': ({ on }) => this.world.clocks.step(on[0]!),
    'pods-move': ({ id, on }) => {
      const { controlPlane } = this
      const local = allServices(this.world.setup).filter(({ policy }) => policy === 'Local')
      const targets = on.filter(node => controlPlane.hearsKubelet(node))
      if (local.length === 0 || targets.length === 0) return undefined
      const { app } = local[id % local.length]!
      controlPlane.place(app, [...controlPlane.nodesOf(app), ...targets])
      return () => controlPlane.place(app, targets)
    },
    'service-burst': ({ id }) => {
      const first = this.world.setup.services.length + BURST * id
      const burst = Array.from({ length: BURST }, (_, i) => servicePlan(first + i))
      for (const service of burst) this.controlPlane.addService(service)
      return () => {
        for (const service of burst) this.controlPlane.removeService(service)
      }
    },
    'node-burst': ({ id }) => {
      const burst = Array.from({ length: BURST }, (_, i) => ({ name: `burst-${id}-${i}` }))
      for (const metadata of burst) this.world.kube.put(nodes, { metadata })
      return () => {
        for (const metadata of burst) this.world.kube.remove(nodes, metadata)
      }
    },
    'invalid-configuration': ({ id }) => {
      const metadata = named(`overlap-${id}`)
      this.world.kube.put(ipAddressPools, { metadata, spec: { addresses: POOLS.layer2 } })
      return () => this.world.kube.remove(ipAddressPools, metadata)
    },
  }
}
