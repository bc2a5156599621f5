/** A lab: builds the cluster, injects and repairs faults, and removes everything at the end. */
import type { KubeClient } from '../adapters/kube/index.ts'
import { Applier, parseManifest } from './cluster/apply.ts'
import { ControlPlane } from './cluster/control-plane.ts'
import { speakerPod } from './cluster/objects.ts'
import { type LabOptions, type Parts, startParts } from './cluster/parts.ts'
import { populate } from './cluster/populate.ts'
import type { LanFaults } from './faults/fault-rules.ts'
import { Faults, type Network } from './faults/faults.ts'
import { ownerOf } from './faults/owner.ts'
import { claimLab, labDirectory, releaseLab } from './host/claim.ts'
import { type Output, type RunOptions, run } from './host/command.ts'
import { Processes } from './host/processes.ts'
import { makeDirectory, writeState } from './host/state.ts'
import { removeLeftovers } from './host/teardown.ts'
import { ensureTools } from './host/tools.ts'
import { Host } from './network/machine.ts'
import { buildNetwork } from './network/network.ts'
import { CONTROL_ADDRESS, type NodePlan, netnsOf, type Plan, planLab } from './network/topology.ts'
import { waitFor } from './wait.ts'

/**
 * Rejects with LabInUse if a lab of this name is running. After any failure it removes what it had built.
 * `onClaimed` is called after the name is claimed and before anything is built.
 */
export async function startLab(options: LabOptions = {}, onClaimed?: (lab: Lab) => void): Promise<Lab> {
  const plan = planLab(options.name ?? 'lab', options.nodes ?? 3)
  await ensureTools()
  await claimLab(plan.name, labDirectory(plan.name))
  const lab = new Lab(plan, options)
  onClaimed?.(lab)
  try {
    await lab.start()
    return lab
  } catch (error) {
    await lab.close()
    throw error
  }
}

export class Lab {
  readonly plan: Plan
  readonly dir: string
  readonly client: Host
  readonly router: Host
  /** The machine of the API server and the controller. */
  readonly control: Host
  readonly #options: LabOptions
  readonly #processes: Processes
  readonly #faults: Faults
  readonly #log: (line: string) => void
  #parts: Parts | undefined
  /** Settles when the current build step has ended; never rejects. */
  #building: Promise<unknown> = Promise.resolve()
  #closing: Promise<void> | undefined

  constructor(plan: Plan, options: LabOptions) {
    this.plan = plan
    this.dir = labDirectory(plan.name)
    this.client = new Host(plan.client)
    this.router = new Host(plan.router)
    this.control = new Host({ name: 'control', netns: plan.control, address: CONTROL_ADDRESS, mac: '' })
    this.#options = options
    this.#log = line => {
      if (this.#closing === undefined) options.log?.(line) // errors during the shutdown are expected
    }
    this.#processes = new Processes(
      this.dir,
      () => this.#save(),
      line => this.#log(line),
    )
    this.#faults = new Faults(plan, this.#processes)
  }

  /** An API client with all permissions. */
  get kube(): KubeClient {
    return this.#startedParts.plane.kube
  }

  /** The path of a kubeconfig for this machine. */
  get kubeconfig(): string {
    return this.#startedParts.plane.kubeconfig('admin')
  }

  get keepConnections(): Parts['returnPath'] {
    return this.#startedParts.returnPath
  }

  get #startedParts(): Parts {
    if (this.#parts === undefined) throw new Error(`the control plane of lab '${this.plan.name}' has not started yet`)
    return this.#parts
  }

  async start(): Promise<void> {
    const { plan } = this
    await removeLeftovers(plan.name)
    makeDirectory(this.dir)
    this.#save()
    await this.#step(`${plan.nodes.length} nodes, a client and a router on a bridge`, () =>
      buildNetwork(plan, this.#options),
    )
    await this.#step('the API server', async () => {
      const plane = await ControlPlane.start(plan, this.dir, this.#processes)
      const { dir } = this
      this.#parts = startParts(
        { plan, dir, plane, processes: this.#processes, faults: this.#faults },
        { ...this.#options, log: this.#log },
      )
      const { metallb, manifests = [] } = this.#options
      await populate(plane.kube, plan, { webhooks: metallb !== false, manifests })
      plane.informers.start()
      await Promise.all(plan.nodes.map(node => this.#startedParts.kubelet.openPort(node)))
    })
    if (this.#options.metallb === false) return
    await this.#step('the controller', () => this.restartController())
    await Promise.all(plan.nodes.map(node => this.#options.prepareNode?.(node)))
    await this.#step('the speakers', () => Promise.all(plan.nodes.map(({ name }) => this.restartSpeaker(name))))
  }

  /** Shuts the lab down and removes it. Can be called while the lab is still starting. */
  close(): Promise<void> {
    this.#closing ??= this.#takeDown()
    return this.#closing
  }

  async #takeDown(): Promise<void> {
    const { plane, kubelet, proxy, nodeController } = this.#parts ?? {}
    nodeController?.stop()
    this.#processes.refuseStarts()
    await Promise.all([kubelet?.stop(), proxy?.stop(), plane?.close()])
    this.#parts = undefined
    await this.#processes.stop(() => true)
    await this.#building // this step fails, because no more processes can be started
    await removeLeftovers(this.plan.name)
    releaseLab(this.plan.name)
  }

  // ── inspection ──

  /** A node by its name or its number, counted from 1. */
  node(which: string | number): Host {
    return new Host(this.#planOf(typeof which === 'number' ? `node${which}` : which))
  }

  /** All machines on the LAN. */
  get machines(): Host[] {
    return [this.router, this.client, ...this.plan.nodes.map(node => new Host(node))]
  }

  /** The network namespace of a Pod. Throws RangeError if the Pod is not running in the lab. */
  pod(name: string, namespace = 'default'): Host {
    const machine = this.#startedParts.kubelet.machineOf(`${namespace}/${name}`)
    if (machine === undefined) throw new RangeError(`no pod '${namespace}/${name}' runs in the lab`)
    return new Host(machine)
  }

  /** The network namespace of a node, `client`, `router`, `switch`, `control` or a Pod (`pod.NAMESPACE.NAME`). */
  netns(machine: string): string {
    return netnsOf(this.plan.name, machine)
  }

  /** The node that answers ARP or NDP requests of the client for the address; undefined if none does. */
  owner(address: string): Promise<string | undefined> {
    return ownerOf(address, this.client, this.plan.nodes)
  }

  logs(process: string): string {
    return this.#processes.log(process)
  }

  pid(process: string): number | undefined {
    return this.#processes.pid(process)
  }

  /** Describes the injected faults of a machine; empty if there are none. */
  faultsOf(machine: string): string[] {
    return this.#faults.of(machine)
  }

  waitFor = waitFor

  // ── use ──

  /** Runs kubectl with all permissions. Rejects if kubectl is not installed. */
  kubectl(args: readonly string[], options: RunOptions = {}): Promise<Output> {
    return run(['kubectl', ...args], { ...options, env: { KUBECONFIG: this.kubeconfig, ...options.env } })
  }

  /** Creates or patches the objects in a YAML text. */
  async apply(yaml: string): Promise<void> {
    await new Applier(this.kube).apply(parseManifest(yaml, 'the manifest'))
  }

  /** kube-proxy waits until the work is done. With hundreds of Services, each of its updates takes seconds. */
  inBulk(work: () => Promise<void>): Promise<void> {
    return this.#startedParts.proxy.syncAfter(work)
  }

  // ── faults and restarts ──

  /** Simulates a power failure: kills all processes of a node and takes its links down. */
  async kill(node: string): Promise<void> {
    const plan = this.#planOf(node)
    await this.#faults.kill(plan)
    this.#startedParts.nodeController.nodeUnreachable(plan)
  }

  /** Ends all processes of a node with this signal. Its kernel keeps its links and its rules. */
  stopPrograms(node: string, signal: NodeJS.Signals): void {
    const plan = this.#planOf(node)
    this.#faults.stopPrograms(plan, signal)
    this.#startedParts.nodeController.nodeUnreachable(plan)
  }

  /** After `stopPrograms`, starts the Pods of the node again, without MetalLB's. */
  async startPods(node: string): Promise<void> {
    const plan = this.#planOf(node)
    await this.#faults.revive(plan)
    await this.#startedParts.kubelet.restartNode(plan)
    await this.#catchUp(plan)
  }

  /** Stops all processes of a node, or one process (`speaker-node1`), with SIGSTOP. */
  freeze(name: string): void {
    const plan = this.plan.nodes.find(node => node.name === name)
    if (plan === undefined && this.pid(name) === undefined) throw new RangeError(`no node or process '${name}'`)
    this.#faults.freeze(name)
    if (plan !== undefined) this.#startedParts.nodeController.nodeUnreachable(plan)
  }

  /** Undoes `freeze`, and leaves other faults as they are. */
  async thaw(name: string): Promise<void> {
    this.#faults.thaw(name)
    const plan = this.plan.nodes.find(node => node.name === name)
    if (plan !== undefined) await this.#catchUp(plan)
  }

  /** Takes links of a machine down; by default the LAN link only. */
  async cut(machine: string, networks: readonly Network[] = ['lan']): Promise<void> {
    this.#ensureMachines([machine])
    await this.#faults.cut(machine, networks)
    const plan = this.plan.nodes.find(node => node.name === machine)
    if (plan !== undefined && networks.includes('mgmt')) this.#startedParts.nodeController.nodeUnreachable(plan)
  }

  /** Undoes `cut` for these links, and leaves other faults as they are. */
  async reconnect(node: string, networks: readonly Network[] = ['lan']): Promise<void> {
    const plan = this.#planOf(node)
    await this.#faults.reconnect(node, networks)
    await this.#catchUp(plan)
  }

  /** Writes the status of a node and of its Pods, as its kubelet does when the node has a new address. */
  async reportStatus(node: string): Promise<void> {
    const plan = this.#planOf(node)
    await this.#startedParts.nodeController.report(plan, this.#faults.reachesApi(plan))
  }

  /** Splits the LAN into groups that cannot reach each other. A machine without a group reaches all. */
  async partition(groups: LanFaults['groups']): Promise<void> {
    this.#ensureMachines(groups.flat())
    await this.#faults.partition(groups)
  }

  /** Drops this percentage of the frames to and from a machine. */
  async loss(machine: string, percent: number): Promise<void> {
    this.#ensureMachines([machine])
    await this.#faults.loss(machine, percent)
  }

  /** Repairs all faults and starts killed nodes again. */
  async heal(): Promise<void> {
    const { kubelet, nodeController, proxy } = this.#startedParts
    const booting = await this.#faults.heal()
    await Promise.all(booting.map(node => kubelet.openPort(node)))
    await Promise.all(booting.map(({ name }) => this.keepConnections.startOn(name)))
    const speakers = this.#options.metallb === false ? [] : booting.map(({ name }) => this.restartSpeaker(name))
    await Promise.all([...speakers, ...booting.map(node => kubelet.restartNode(node))])
    await Promise.all(this.plan.nodes.map(node => nodeController.nodeReachable(node)))
    await proxy.sync()
  }

  /** Stops the speaker if it is running, starts it with these environment variables, and waits until it is ready. */
  async restartSpeaker(node: string, env = this.#options.speakerEnv): Promise<void> {
    await this.stopSpeaker(node)
    await this.#startedParts.daemons.startSpeaker(this.#planOf(node), env)
  }

  /** Sends SIGTERM and waits until the speaker has ended. */
  stopSpeaker(node: string): Promise<void> {
    return this.#startedParts.daemons.stop(speakerPod(node))
  }

  async restartController(): Promise<void> {
    await this.stopController()
    await this.#startedParts.daemons.startController()
  }

  stopController(): Promise<void> {
    return this.#startedParts.daemons.stop('controller')
  }

  /** The API server keeps its data when it restarts. */
  readonly apiserver = {
    stop: () => this.#startedParts.plane.stopServer(),
    start: () => this.#startedParts.plane.startServer(),
    restart: async () => {
      await this.apiserver.stop()
      await this.apiserver.start()
    },
  }

  readonly kubeProxy = {
    stop: (node: string) => this.#startedParts.proxy.stopOn(node),
    start: (node: string) => this.#startedParts.proxy.startOn(node),
  }

  /** The port at which speakers probe a kubelet. */
  readonly kubeletPort = {
    close: (node: string) => this.#startedParts.kubelet.closePort(this.#planOf(node)),
    open: (node: string) => this.#startedParts.kubelet.openPort(this.#planOf(node)),
  }

  // ── internals ──

  /** A node that reaches the API server again becomes ready, and gets the current rules. */
  async #catchUp(node: NodePlan): Promise<void> {
    const { nodeController, proxy } = this.#startedParts
    if (this.#faults.reachesApi(node)) await nodeController.nodeReachable(node)
    await proxy.sync()
  }

  async #step(what: string, work: () => Promise<unknown>): Promise<void> {
    if (this.#closing !== undefined) throw new Error(`lab '${this.plan.name}' is shutting down`)
    const begin = performance.now()
    const working = work()
    this.#building = working.catch(() => {})
    await working
    this.#log(`${what} (${Math.round(performance.now() - begin)} ms)`)
  }

  #ensureMachines(names: readonly string[]): void {
    const known = this.machines.map(({ name }) => name)
    for (const name of names)
      if (!known.includes(name)) throw new RangeError(`no machine '${name}': there are ${known.join(', ')}`)
  }

  #planOf(name: string): NodePlan {
    const node = this.plan.nodes.find(candidate => candidate.name === name)
    const all = this.plan.nodes.map(known => known.name).join(', ')
    if (node === undefined) throw new RangeError(`no node '${name}': the lab has ${all}`)
    return node
  }

  #save(): void {
    writeState(this.dir, { name: this.plan.name, processes: this.#processes.records })
  }
}
