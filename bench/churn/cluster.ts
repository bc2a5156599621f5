/** The processes of one run: controller and three speakers, ours or upstream's, and a router for BGP. */
import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeClient } from '../../src/adapters/kube/index.ts'
import { START_FLAGS } from '../../src/adapters/system/node-flags.ts'
import { nodes, serviceBGPStatuses, serviceL2Statuses } from '../../src/api/index.ts'
import type { ResourceType } from '../../src/core/kubernetes/object.ts'
import { CONTROLLER_POD, NAMESPACE, SPEAKER_LABELS, speakerObject, speakerPod } from '../../src/lab/cluster/objects.ts'
import { createPod } from '../../src/lab/cluster/populate.ts'
import { Processes } from '../../src/lab/host/processes.ts'
import { Host, type NodePlan, type Plan, planLab } from '../../src/lab/index.ts'
import { ROOT } from '../../src/lab/programs.ts'
import { upstreamFolder } from '../../test/framework/programs.ts'
import { buildBirdConfig } from '../../test/framework/routers/bird-config.ts'
import { ExtraSpeakers, extraSpeaker, type Speaker } from '../extra-speakers/index.ts'
import { threadsOf } from '../usage.ts'
import { ApiServer, flagList } from './api-server.ts'
import { ASN, nodeOf } from './objects.ts'
import { type Implementation, type Options, resultsOf } from './options.ts'

export const UPSTREAM_VERSION = '0.16.2'
export const UPSTREAM = upstreamFolder(UPSTREAM_VERSION)
export const REAL_NODES = 3
/** A daemon has done its work when it uses less CPU time than this in a second. */
const QUIET_MS = 25
const MAX_SETTLE_SECONDS = 600

export class Cluster {
  readonly options: Options
  readonly implementation: Implementation
  readonly plan: Plan
  readonly processes: Processes
  readonly server: ApiServer
  /** The names of their processes. */
  readonly speakers: readonly string[]
  kube!: KubeClient
  extra: ExtraSpeakers | undefined

  constructor(options: Options, implementation: Implementation) {
    this.options = options
    this.implementation = implementation
    this.plan = planLab(options.name, REAL_NODES)
    this.speakers = this.plan.nodes.map(({ name }) => speakerPod(name))
    const fail = (line: string) => {
      throw new Error(line)
    }
    this.processes = new Processes(resultsOf(options, implementation), () => {}, fail)
    this.server = new ApiServer(this.plan, this.processes)
  }

  get statusType(): ResourceType {
    return this.options.bgp ? serviceBGPStatuses : serviceL2Statuses
  }

  get profiled(): string[] {
    return this.options.profile && this.implementation === 'ours' ? [this.speakers[0]!, 'controller'] : []
  }

  async prepare(): Promise<void> {
    const { server, plan, options } = this
    await server.prepare()
    this.kube = await server.connect()
    const keyDirectory = server.file('memberlist')
    mkdirSync(keyDirectory)
    writeFileSync(join(keyDirectory, 'secretkey'), randomBytes(128).toString('base64'))
    if (options.bgp) await this.#startRouter()
    const setup = { real: plan.nodes, keyDirectory, isUpstream: this.implementation === 'upstream' }
    if (options.simulate) this.extra = await ExtraSpeakers.start(new Host(plan.router), setup)
  }

  /** With a simulated speaker, if the run has them. */
  async addNode(n: number): Promise<void> {
    await this.kube.create(nodes, nodeOf(extraSpeaker(n)))
    if (this.extra === undefined) return
    this.extra.add(extraSpeaker(n))
    await this.createSpeakerPod(extraSpeaker(n))
  }

  async createSpeakerPod(node: Speaker): Promise<void> {
    await createPod(this.kube, speakerObject(node), 'speaker', node.address)
  }

  async startController(): Promise<void> {
    const flags = flagList({ 'pod-name': CONTROLLER_POD, 'webhook-mode': 'disabled' })
    const argv = [...this.#command('controller', 'controller'), ...this.#accessFlags('controller'), ...flags]
    await this.processes.start({ name: 'controller', netns: this.plan.control, argv, capabilities: [] })
  }

  /** `program` replaces the speaker of the implementation. */
  async startSpeaker(node: NodePlan, program?: readonly string[]): Promise<void> {
    const name = speakerPod(node.name)
    const flags = flagList({
      'pod-name': name,
      'node-name': node.name,
      'ml-bindaddr': node.address,
      'ml-labels': SPEAKER_LABELS,
      'ml-secret-key-path': this.server.file('memberlist'),
    })
    if (this.options.balanced && this.implementation === 'ours') flags.push('--balanced-placement')
    const command = program ?? this.#command('speaker', name, this.options['node-flags'][node.index - 1])
    const argv = [...command, ...this.#accessFlags('speaker'), ...flags]
    await this.processes.start({ name, netns: node.netns, argv, capabilities: ['+net_raw'] })
  }

  /** Since the start of the process; 0 before it. */
  cpuMsOf(name: string): number {
    const pid = this.processes.pid(name)
    return pid === undefined ? 0 : threadsOf(pid).reduce((sum, { cpuMs }) => sum + cpuMs, 0)
  }

  /** Waits until all daemons have been quiet for so many seconds in a row. */
  async settle(seconds = 1): Promise<void> {
    // The profiler never lets a process rest.
    const names = [...this.speakers, 'controller'].filter(name => !this.profiled.includes(name))
    const read = () => names.map(name => this.cpuMsOf(name))
    for (let waited = 0, quiet = 0; quiet < seconds; waited++) {
      if (waited > MAX_SETTLE_SECONDS) throw new Error(`the daemons are still busy after ${waited} s`)
      const before = read()
      await sleep(1000)
      quiet = read().every((used, index) => used - before[index]! < QUIET_MS) ? quiet + 1 : 0
    }
  }

  /** The status objects of a node's speaker, which show what it announces. */
  statusesOf({ name }: NodePlan) {
    return this.kube.list(this.statusType, { labelSelector: `metallb.io/node=${name}` })
  }

  profileOf(name: string): string {
    return join(resultsOf(this.options, this.implementation), name)
  }

  #accessFlags(daemon: string): string[] {
    return flagList({ namespace: NAMESPACE, kubeconfig: this.server.file(`${daemon}.kubeconfig`) })
  }

  #command(daemon: string, name: string, furtherNodeFlags = ''): string[] {
    if (this.implementation === 'upstream') return [join(UPSTREAM, daemon)]
    const node = [process.execPath, ...START_FLAGS, ...furtherNodeFlags.split(' ').filter(Boolean)]
    if (this.profiled.includes(name)) node.push('--cpu-prof', `--cpu-prof-dir=${this.profileOf(name)}`)
    return [...node, join(ROOT, 'dist/daemons/metallb.js'), daemon]
  }

  async #startRouter(): Promise<void> {
    const { router, nodes } = this.plan
    const sessions = nodes.map(({ name, address }) => ({
      name,
      local: `as ${ASN.router}`,
      neighbor: `${address} as ${ASN.nodes}`,
    }))
    const config = this.server.file('bird.conf')
    writeFileSync(config, buildBirdConfig({ routerId: router.address, sessions }))
    const argv = ['bird', '-f', '-c', config, '-s', this.server.file('bird.socket')]
    await this.processes.start({ name: 'bird', netns: router.netns, argv })
  }
}
