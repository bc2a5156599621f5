/** Injects and repairs the faults of kinds.ts, in the lab or on real Kubernetes. They may overlap. */
import { type Actions, actionsOf } from './actions.ts'
import type { Controls } from './controls.ts'
import { ActiveFaults, type Fault, type FaultKind } from './kinds.ts'
import { dropFrames, setPort } from './network.ts'
import { NodeSwitches } from './node-switches.ts'

/** The names of nodes, `router` or `client`. */
type Machines = string | readonly string[]

export interface InjectorOptions {
  /** Is called before a fault begins, and after it has ended. */
  readonly record?: (change: { kind: 'fault' | 'repair'; fault: Fault }) => void
  /** The faults that depend on the objects of a suite. */
  readonly actions?: Actions
}

/** These need no action, because switch and nodes follow the active faults. */
const STATES: readonly FaultKind[] = [
  'link-down',
  'partition',
  'one-way-loss',
  'api-unreachable',
  'reboot',
  'router-reboot',
  'node-hangs',
  'node-reset',
  'node-shutdown',
  'programs-killed',
  'speaker-frozen',
  'kubelet-stopped',
  'kube-proxy-stopped',
  'health-port-opens',
]

export class Injector {
  readonly #controls: Controls
  readonly #record: InjectorOptions['record']
  readonly #actions: Actions
  readonly #nodes: readonly NodeSwitches[]
  #active = new ActiveFaults()
  #lastId = 0
  #lastChange: Promise<unknown> = Promise.resolve()

  constructor(controls: Controls, { record, actions }: InjectorOptions = {}) {
    this.#controls = controls
    this.#record = record
    this.#actions = { ...actionsOf(controls), ...actions }
    this.#nodes = controls.plan.nodes.map(node => new NodeSwitches(controls, node))
  }

  /** The fault lasts until it is repaired: after `reboot`, for example, the node stays off. */
  async inject(kind: FaultKind, on: Machines = [], towards?: readonly string[]): Promise<Fault> {
    if (!STATES.includes(kind) && !(kind in this.#actions)) throw new Error(`a testbed has no fault '${kind}'`)
    const fault = { id: ++this.#lastId, kind, on: [on].flat(), towards }
    await this.#inTurn(async () => {
      this.#record?.({ kind: 'fault', fault })
      await this.#changeTo(this.#active.with(fault))
    })
    await this.#actions[kind]?.inject?.(fault, this.#active)
    return fault
  }

  /** Repairs the faults of this kind that hit the machine, or all of this kind. */
  repair(kind: FaultKind, machine?: string): Promise<void> {
    const faults = this.#active.all.filter(fault => fault.kind === kind)
    return this.#repair(faults.filter(({ on }) => machine === undefined || on.includes(machine)))
  }

  repairAll(): Promise<void> {
    return this.#repair(this.#active.all)
  }

  /** The fault lasts while `work` runs, and is repaired also if that fails. */
  async during<T>(kind: FaultKind, on: Machines, work: () => Promise<T>, towards?: readonly string[]): Promise<T> {
    const fault = await this.inject(kind, on, towards)
    try {
      return await work()
    } finally {
      await this.#repair([fault])
    }
  }

  async #repair(faults: readonly Fault[]): Promise<void> {
    for (const fault of faults.toReversed()) await this.#actions[fault.kind]?.repair?.(fault)
    await this.#inTurn(async () => {
      await this.#changeTo(faults.reduce((active, fault) => active.without(fault), this.#active))
      for (const fault of faults) this.#record?.({ kind: 'repair', fault })
    })
  }

  #inTurn(change: () => Promise<void>): Promise<void> {
    const done = this.#lastChange.then(change)
    this.#lastChange = done.catch(() => {}) // the caller gets the error
    return done
  }

  /** Links change first: a node that loses its power sends nothing, and one that boots has its link. */
  async #changeTo(after: ActiveFaults): Promise<void> {
    const { plan } = this.#controls
    const before = this.#active
    this.#active = after
    if (before.dropped.join() !== after.dropped.join()) await dropFrames(plan, after.dropped)
    const links = [...plan.nodes, plan.router, plan.client]
      .filter(({ name }) => before.hasLink(name) !== after.hasLink(name))
      .map(({ name }) => setPort(plan, name, after.hasLink(name) ? 'up' : 'down'))
    await Promise.all([...links, ...this.#nodes.map(node => node.followApiAccess(after))])
    await Promise.all(this.#nodes.map(node => node.followPrograms(after)))
  }
}
