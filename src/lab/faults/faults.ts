/** Injects faults into a lab and keeps track of them. */
import { must } from '../host/command.ts'
import type { Processes, ProcessSpec } from '../host/processes.ts'
import { inside, ip } from '../network/network.ts'
import type { NodePlan, Plan } from '../network/topology.ts'
import { faultRules, type LanFaults, NO_FAULTS } from './fault-rules.ts'

export type Network = 'lan' | 'mgmt'
export const NETWORKS: readonly Network[] = ['lan', 'mgmt']

export class Faults {
  readonly #plan: Plan
  readonly #processes: Processes
  readonly #killed = new Set<string>()
  /** Names of nodes and of single processes. */
  readonly #frozen = new Set<string>()
  readonly #cut = new Map<string, ReadonlySet<Network>>()
  #lan: LanFaults = NO_FAULTS

  constructor(plan: Plan, processes: Processes) {
    this.#plan = plan
    this.#processes = processes
  }

  /** True if the node is running and can reach the API server. */
  reachesApi({ name }: NodePlan): boolean {
    return !this.#killed.has(name) && !this.#frozen.has(name) && !this.#cut.get(name)?.has('mgmt')
  }

  get killed(): NodePlan[] {
    return this.#plan.nodes.filter(({ name }) => this.#killed.has(name))
  }

  /** Describes the faults of a machine; empty if there are none. */
  of(name: string): string[] {
    const group = this.#lan.groups.findIndex(members => members.includes(name))
    const lost = this.#lan.loss.get(name)
    return [
      ...(this.#killed.has(name) ? ['killed'] : []),
      ...[...this.#frozen]
        .filter(frozen => frozen === name || frozen.endsWith(`-${name}`))
        .map(frozen => `${frozen} frozen`),
      ...[...(this.#cut.get(name) ?? [])].map(network => `${network} cut`),
      ...(group < 0 ? [] : [`partition ${group + 1}`]),
      ...(lost === undefined ? [] : [`${lost} % loss`]),
    ]
  }

  /**
   * Kills every process of a node and takes its links down. The processes only stand still until the links are down:
   * the kernel closes the connections of a process that ends, which a node without power cannot do.
   */
  async kill(node: NodePlan): Promise<void> {
    this.stopPrograms(node, 'SIGSTOP')
    await this.#setCarrier(node.name, NETWORKS, false)
    this.stopPrograms(node, 'SIGKILL')
  }

  stopPrograms({ name }: NodePlan, signal: NodeJS.Signals): void {
    this.#killed.add(name)
    this.#processes.signal(onNode(name), signal)
  }

  /** Waits until the processes of a killed node have ended. The caller must start them again. */
  async revive({ name }: NodePlan): Promise<void> {
    await this.#processes.stop(onNode(name), 0)
    this.#killed.delete(name)
  }

  /** Stops a process, or all processes of a node, with SIGSTOP. The kernel of the node still forwards packets. */
  freeze(name: string): void {
    this.#frozen.add(name)
    this.#processes.signal(named(name), 'SIGSTOP')
  }

  /** A process stays frozen while either it or its node is. */
  thaw(name: string): void {
    this.#frozen.delete(name)
    const staysFrozen = (spec: ProcessSpec) => [...this.#frozen].some(other => named(other)(spec))
    this.#processes.signal(spec => named(name)(spec) && !staysFrozen(spec), 'SIGCONT')
  }

  async cut(name: string, networks: readonly Network[]): Promise<void> {
    this.#cut.set(name, new Set([...(this.#cut.get(name) ?? []), ...networks]))
    await this.#setCarrier(name, networks, false)
  }

  async reconnect(name: string, networks: readonly Network[]): Promise<void> {
    await this.#setCarrier(name, networks, true)
    this.#cut.set(name, new Set([...(this.#cut.get(name) ?? [])].filter(network => !networks.includes(network))))
  }

  /** Splits the LAN into groups. A machine without a group reaches all. The management network is not affected. */
  async partition(groups: LanFaults['groups']): Promise<void> {
    await this.#apply({ ...this.#lan, groups })
  }

  /** Drops `percent` of the frames to and from the machine on the LAN. */
  async loss(name: string, percent: number): Promise<void> {
    await this.#apply({ ...this.#lan, loss: new Map(this.#lan.loss).set(name, percent) })
  }

  /**
   * Repairs links and resumes frozen processes. Returns the killed nodes, whose processes the caller must start again.
   */
  async heal(): Promise<NodePlan[]> {
    const { killed } = this
    const carriers = new Map([...this.#cut, ...killed.map(({ name }) => [name, new Set(NETWORKS)] as const)])
    for (const name of this.#frozen) this.thaw(name)
    await Promise.all([...carriers].map(([name, networks]) => this.#setCarrier(name, [...networks], true)))
    await this.#apply(NO_FAULTS)
    this.#cut.clear()
    await Promise.all(killed.map(node => this.revive(node)))
    return killed
  }

  async #apply(lan: LanFaults): Promise<void> {
    await must([...inside(this.#plan.switch), 'nft', '-f', '-'], { input: faultRules(lan) })
    this.#lan = lan
  }

  /** Sets the bridge's end of the link, so that the machine sees a change of carrier. */
  async #setCarrier(name: string, networks: readonly Network[], up: boolean): Promise<void> {
    const line = `link set dev ${name} ${up ? 'up' : 'down'}`
    const { switch: lan, control } = this.#plan
    await Promise.all(networks.map(network => ip(network === 'lan' ? lan : control, [line])))
  }
}

const onNode = (node: string) => (spec: ProcessSpec) => spec.node === node
const named = (nodeOrProcess: string) => (spec: ProcessSpec) => [spec.node, spec.name].includes(nodeOrProcess)
