/** A simulated cluster of speakers in one thread, with a simulated network and clock. The seed determines every run. */
import type { Config } from '../../core/config/index.ts'
import type { MemberEvent } from '../../ports/index.ts'
import { FakeKube } from '../fake-kube.ts'
import { FakeRandom } from '../fake-random.ts'
import { ActualState, pairOf, TOLERATED } from './actual-state.ts'
import { HEALED_MS, LastingBound, LEARNED_MS, MIXED_MS, takeoverBoundMs } from './bounds.ts'
import { Expectation } from './expectation.ts'
import { at, InvariantChecker } from './invariant-checker.ts'
import { KubeView } from './kube-view.ts'
import { CALM, type Conditions } from './links.ts'
import { Machine } from './machine.ts'
import { Neighbors } from './neighbors.ts'
import { Network } from './network.ts'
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

/** Promises settle at least this often. Events in between happen at their exact time. */
const STEP_MS = 1
const CONFIG_AFTER_MS = 250
/** Longer than a start, a graceful stop or the longest freeze. */
const STEADY_MS = 6000

export class Cluster {
  readonly scheduler = new Scheduler()
  readonly random: FakeRandom
  readonly network: Network
  readonly kube = new FakeKube()
  readonly names: readonly string[]
  readonly ownership: Ownership
  readonly neighbors: Neighbors
  readonly actual: ActualState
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
    this.neighbors = new Neighbors(this.names, this.ownership, this.network.links)
    this.actual = new ActualState(this.names, now)
    this.invariants = new InvariantChecker({
      ...{ nodes: this.names, actual: this.actual, ownership: this.ownership, now },
      majority,
      balanced,
      takeoverMs: () => this.takeoverMs,
      knownWithinMs: () => Math.max(this.takeoverMs, HEALED_MS),
      singleMs: () => Math.max(this.takeoverMs, HEALED_MS),
    })
    const parts = { names: this.names, actual: this.actual, ownership: this.ownership, invariants: this.invariants }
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

  machine(node: string): Machine {
    return this.#machines.get(node)!
  }

  // ── events ──

  /** Starts all speakers and waits until each address has its owner. */
  async boot(): Promise<void> {
    this.actual.disturbed()
    for (const node of this.names) await this.start(node)
    await this.settle()
  }

  async start(node: string, configAfterMs = CONFIG_AFTER_MS): Promise<void> {
    const { scheduler, network, random, kube, ownership, actual } = this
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
      announced: table => {
        const before = new Set(ownership.heldBy(node))
        ownership.update(node, table)
        for (const one of table) if (!before.has(one)) this.neighbors.claim(node, one)
      },
      activated: () => actual.setLife(node, 'announcing'),
      event: event => this.#onMemberEvent(node, event),
    })
    network.powerOff(address, false)
    if (this.#options.upstreamSpeakers) actual.disturbed() // upstream's speakers elect the node before it can announce
    this.#machines.set(node, machine)
    actual.setLife(node, 'starting')
    ownership.silence(node, false)
    await machine.start(configAfterMs)
  }

  /** Powers the machine off. */
  kill(node: string): void {
    this.network.powerOff(addressOf(this.names.indexOf(node)), true)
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

  async run(ms: number): Promise<void> {
    const end = this.now + ms
    while (this.now < end) {
      this.scheduler.runUntil(Math.min(end, this.now + STEP_MS))
      await new Promise(resolve => setImmediate(resolve))
    }
    this.invariants.review()
  }

  /** Runs until owners and members are as expected, and returns the time. Exceeding the limit is a violation. */
  async settle(withinMs = Math.max(this.takeoverMs, HEALED_MS)): Promise<number> {
    await this.#steady()
    const start = this.now
    while (this.wrong() !== undefined && this.now - start < withinMs) await this.run(10)
    const wrong = this.wrong()
    if (wrong !== undefined)
      this.invariants.violations.push(`at ${at(this.now)}: ${wrong}, ${Math.round(withinMs)} ms after`)
    this.invariants.review()
    return this.now - start
  }

  /** Runs until earlier events can no longer cause changes. */
  async calm(): Promise<void> {
    await this.run(Math.max(0, this.actual.lastChangeMs + HEALED_MS + 1 - this.now))
  }

  /** Runs for this time and records a violation if an owner or a member changes. */
  async expectNoChange(ms: number): Promise<void> {
    await this.calm()
    const [changes, leaves] = [this.ownership.changes.length, this.leaves.length]
    await this.run(ms)
    const moved = this.ownership.changes.slice(changes).map(({ node, address }) => `${address} at ${node}`)
    const gone = this.leaves.slice(leaves).map(({ observer, node }) => `${observer} dropped ${node}`)
    if (moved.length + gone.length > 0)
      this.invariants.violations.push(`at ${at(this.now)}: changes without a fault: ${[...gone, ...moved].join(', ')}`)
  }

  /** Runs until no speaker is starting, stopping or frozen. */
  async #steady(): Promise<void> {
    const start = this.now
    const moves = (node: string) => ['starting', 'leaving'].includes(this.actual.life(node))
    const moving = () => this.names.filter(node => moves(node) || this.#machines.get(node)?.process.frozen)
    while (moving().length > 0 && this.now - start < STEADY_MS) await this.run(10)
    if (moving().length > 0)
      this.invariants.violations.push(`at ${at(this.now)}: ${moving()} still starting or leaving`)
  }

  /** The first difference from the expectation; undefined if there is none. */
  wrong(): string | undefined {
    return this.expectation.wrong()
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
