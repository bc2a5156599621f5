/** The machines and the network of a simulated cluster, and the faults that can happen to them. */
import type { Config } from '../../core/config/index.ts'
import type { MemberEvent } from '../../ports/index.ts'
import { FakeKube } from '../fake-kube.ts'
import { FakeRandom } from '../fake-random.ts'
import { ActualState, pairOf, TOLERATED } from './actual-state.ts'
import { HEALED_MS, LastingBound, LEARNED_MS, MIXED_MS, takeoverBoundMs } from './bounds.ts'
import { Expectation } from './expectation.ts'
import { InvariantChecker } from './invariant-checker.ts'
import { KubeView } from './kube-view.ts'
import { CALM, type Conditions } from './links.ts'
import { Machine } from './machine.ts'
import { Neighbors } from './neighbors.ts'
import { Network } from './network.ts'
import { NodeHealth } from './node-health.ts'
import {
  addressOf,
  configOf,
  nameOf,
  putConfig,
  putNode,
  putService,
  removeService,
  serviceAddressOf,
} from './objects.ts'
import type { ClusterOptions } from './options.ts'
import { Ownership } from './ownership.ts'
import { Scheduler } from './scheduler.ts'

const CONFIG_AFTER_MS = 250

export class ClusterParts {
  readonly scheduler = new Scheduler()
  readonly random: FakeRandom
  readonly network: Network
  readonly kube = new FakeKube()
  readonly names: readonly string[]
  readonly ownership: Ownership
  readonly neighbors: Neighbors
  readonly actual: ActualState
  readonly health: NodeHealth
  readonly invariants: InvariantChecker
  /** Every time a speaker dropped a node. */
  readonly leaves: { readonly atMs: number; readonly observer: string; readonly node: string }[] = []
  readonly expectation: Expectation
  /** One node sends but receives nothing: only memberlist detects that. */
  #oneReceivesNothing = false
  readonly #bound = new LastingBound()
  readonly #learnedMs: number
  readonly #options: ClusterOptions
  readonly #machines = new Map<string, Machine>()
  readonly #views = new Map<string, KubeView>()
  readonly #config: Config

  constructor(options: ClusterOptions) {
    const { seed, speakers, addresses = 16, learnedMs = LEARNED_MS.calm } = options
    const { majority = false, balanced = false } = options
    this.#options = options
    this.#learnedMs = learnedMs
    const now = () => this.scheduler.now
    this.random = new FakeRandom(seed)
    this.network = new Network(this.scheduler, this.random)
    this.names = Array.from({ length: speakers }, (_, n) => nameOf(n))
    this.#config = configOf(this.names, options.interfaces)
    this.ownership = new Ownership(
      Array.from({ length: addresses }, (_, n) => serviceAddressOf(n)),
      now,
    )
    const isDivided = () => this.expectation.sides.length > 0
    this.neighbors = new Neighbors(this.names, this.ownership, this.network.links, this.scheduler, isDivided)
    this.actual = new ActualState(this.names, now)
    const { names, scheduler, actual, kube, ownership } = this
    this.health = new NodeHealth({
      names,
      scheduler,
      actual,
      kube,
      hasKubeProxy: options.kubeProxy ?? true,
      publishesReport: node => this.#publishesReport(node),
    })
    this.invariants = new InvariantChecker({
      nodes: names,
      actual,
      health: this.health,
      ownership,
      now,
      majority,
      balanced,
      takeoverMs: () => this.takeoverMs,
      knownWithinMs: () => Math.max(this.takeoverMs, HEALED_MS),
      singleMs: () => Math.max(this.takeoverMs, HEALED_MS),
    })
    const parts = { names, actual, ownership, health: this.health, invariants: this.invariants }
    const membersOf = (node: string) => this.machine(node).members
    this.expectation = new Expectation({ ...parts, majority, balanced, membersOf })
    for (let n = 0; n < speakers; n++) putNode(this.kube, n)
    if (options.loadsConfig) putConfig(this.kube)
    for (let n = 0; n < addresses; n++) putService(this.kube, n)
  }

  get now(): number {
    return this.scheduler.now
  }

  /**
   * The longest time that a takeover may take now. It depends on the working nodes on the smallest side of a partition.
   */
  get takeoverMs(): number {
    const works = (node: string) => this.actual.running.has(node) && !this.machine(node).process.frozen
    const survivors = this.#oneReceivesNothing ? 1 : this.expectation.fewest(works)
    const quick = takeoverBoundMs(survivors, this.names.length, this.#learnedMs)
    return this.#bound.at(this.now, this.#options.upstreamSpeakers ? MIXED_MS : quick)
  }

  isUpstream(node: string): boolean {
    const n = this.names.indexOf(node)
    return n % 2 === 0 && n / 2 < (this.#options.upstreamSpeakers ?? 0)
  }

  #publishesReport(node: string): boolean {
    return !this.isUpstream(node) && !this.#options.earlierRelease?.(node)
  }

  machine(node: string): Machine {
    return this.#machines.get(node)!
  }

  // ── events ──

  /** `syncMs`: if the machine was off, how long kube-proxy needs to write its rules. */
  async start(node: string, configAfterMs = CONFIG_AFTER_MS, syncMs = 0): Promise<void> {
    const { scheduler, network, random, kube, ownership, actual, health } = this
    const address = addressOf(this.names.indexOf(node))
    const view = new KubeView(kube)
    this.#views.set(node, view)
    const machine = new Machine({
      node,
      address,
      scheduler,
      network,
      random,
      kube: view,
      mac: this.neighbors.macOf(node),
      neighbors: process => this.neighbors.join(node, process),
      config: this.#config,
      options: this.#options,
      upstream: this.isUpstream(node),
      health: this.#publishesReport(node) ? () => health.answerOf(node) : undefined,
      failed: () => {
        health.mustKnow(node)
        actual.disturbed() // its addresses are unanswered until the others have its report
      },
      announced: table => {
        const before = new Set(ownership.heldBy(node))
        ownership.update(node, table)
        for (const one of table) if (!before.has(one)) this.neighbors.announce(node, one)
      },
      activated: () => actual.setLife(node, 'announcing'),
      event: event => this.#onMemberEvent(node, event),
    })
    network.powerOff(address, false)
    health.speakerStarts(node, syncMs)
    if (this.#options.upstreamSpeakers) actual.disturbed() // upstream's speakers elect the node before it can announce
    this.#machines.set(node, machine)
    actual.setLife(node, 'starting')
    ownership.silence(node, false)
    await machine.start(configAfterMs)
  }

  /** Powers the machine off. */
  kill(node: string): void {
    this.network.powerOff(addressOf(this.names.indexOf(node)), true)
    this.health.powerOff(node)
    this.#ends(node)
  }

  /** Kills the speaker with SIGKILL. Its machine refuses connections. */
  crash(node: string): void {
    const { process } = this.machine(node)
    this.#ends(node)
    this.network.reset(process)
  }

  /** Stops the speaker with SIGTERM. */
  leave(node: string): void {
    this.actual.setLife(node, 'leaving')
    void this.machine(node)
      .leave()
      .then(() => this.#ends(node))
  }

  freeze(node: string, ms: number): void {
    const { process } = this.machine(node)
    const hard = ms > TOLERATED.stallMs
    if (hard) {
      this.actual.beginFault(node)
      this.ownership.silence(node, true)
    }
    process.freeze(ms, () => {
      void this.takeoverMs
      this.ownership.silence(node, false)
      if (!hard) return
      this.actual.disturbed()
      if (this.actual.life(node) === 'announcing') this.actual.endFault(node)
    })
  }

  /** Cuts the speaker of the node off from the API server, or restores the connection. */
  cutOffApiServer(node: string, isCutOff = true): void {
    this.#views.get(node)!.isCutOff = isCutOff
  }

  jump(node: string, ms: number): void {
    this.machine(node).process.jump(ms)
  }

  /** Takes the link of an interface down, or up again. */
  carrier(node: string, name: string, there: boolean): void {
    if (there) this.actual.plugged(node)
    else this.actual.unplugged(node)
    this.machine(node).carrier(name, there)
  }

  addService(n: number): void {
    this.actual.disturbed()
    this.ownership.watch(serviceAddressOf(n))
    putService(this.kube, n)
  }

  removeService(n: number): void {
    this.actual.disturbed()
    this.ownership.ignore(serviceAddressOf(n))
    removeService(this.kube, n)
  }

  /** Drops all packets `from` these nodes `to` those; with `both`, in the other direction too. */
  cut(from: readonly string[], to: readonly string[], both = true): void {
    const [sources, targets] = [from, to].map(side => side.map(node => addressOf(this.names.indexOf(node)))) as [
      string[],
      string[],
    ]
    this.network.links.cut(sources, targets)
    if (both) this.network.links.cut(targets, sources)
    for (const a of from) for (const b of to) if (a !== b) this.actual.beginFault(pairOf(a, b))
  }

  /** Splits the network in two. The addresses are then checked for clients on both sides. */
  partition(side: readonly string[]): void {
    const rest = this.names.filter(node => !side.includes(node))
    this.cut(side, rest)
    this.expectation.sides = [side, rest]
    this.#divide()
  }

  /** Cuts the link of a node in one direction. The addresses are then checked for clients of the other nodes only. */
  oneWay(node: string, direction: 'receivesNothing' | 'sendsNothing'): void {
    const rest = this.names.filter(other => other !== node)
    this.#oneReceivesNothing = direction === 'receivesNothing'
    if (this.#oneReceivesNothing) this.cut(rest, [node], false)
    else this.cut([node], rest, false)
    this.expectation.sides = [rest]
    this.#divide()
  }

  heal(): void {
    for (const [node, ...others] of this.expectation.sides)
      if (others.length === 0 && node !== undefined && this.machine(node).members.length === 1)
        this.health.mustKnow(node)
    const all = this.names.map((_, n) => addressOf(n))
    this.network.links.mend(all, all)
    for (const a of this.names) for (const b of this.names) if (a < b) this.actual.endFault(pairOf(a, b))
    this.expectation.sides = []
    this.#oneReceivesNothing = false
    this.#divide()
  }

  set conditions(change: Partial<Conditions>) {
    if ((change.loss ?? 0) > TOLERATED.loss) this.actual.disturbed()
    this.network.links.conditions = { ...CALM, ...change }
  }

  #divide(): void {
    this.ownership.divide(...this.expectation.audiences())
  }

  #ends(node: string): void {
    this.actual.setLife(node, 'down')
    this.machine(node).end()
    this.ownership.update(node, [])
    this.#divide()
  }

  #onMemberEvent(observer: string, { kind, node }: MemberEvent): void {
    if (kind === 'NodeLeave') this.leaves.push({ atMs: this.now, observer, node })
  }
}
