/** A simulated cluster of speakers in one thread, with a simulated network and clock. The seed determines every run. */
import { FOLLOW_MS, HEALED_MS } from './bounds.ts'
import { ClusterParts } from './cluster-parts.ts'
import { at } from './invariant-checker.ts'

/** Promises settle at least this often. Events in between happen at their exact time. */
const STEP_MS = 1
/** Longer than a start, a graceful stop or the longest freeze. */
const STEADY_MS = 6000

/** Lets time pass, and checks what must hold afterwards. */
export class Cluster extends ClusterParts {
  /** Starts all speakers and waits until each address has its owner. */
  async boot(): Promise<void> {
    this.actual.disturbed()
    for (const node of this.names) await this.start(node)
    await this.settle()
  }

  async run(ms: number): Promise<void> {
    const end = this.now + ms
    // Time in which nothing is due is skipped, but only after the promises of the caller's events have settled.
    for (let idleMs = 0; this.now < end; idleMs = Math.floor(this.scheduler.nextMs - this.now)) {
      this.scheduler.runUntil(Math.min(end, this.now + idleMs + STEP_MS))
      await new Promise(resolve => setImmediate(resolve))
    }
    this.invariants.review()
  }

  /** Runs until owners and members are as expected, and returns the time. Exceeding the limit is a violation. */
  async settle(withinMs = Math.max(this.takeoverMs, HEALED_MS) + this.health.noticeMs): Promise<number> {
    await this.#steady()
    return this.#until(() => this.wrong(), withinMs)
  }

  /**
   * Runs until the entry of each client leads to a node that can serve. Call it after `settle`, when nothing is cut.
   */
  async expectClientsServed(): Promise<void> {
    await this.#until(() => this.neighbors.clients.misled(this.health, this.actual.able), FOLLOW_MS)
  }

  /** Runs until nothing is wrong, and returns the time. */
  async #until(findWrong: () => string | undefined, withinMs: number): Promise<number> {
    const start = this.now
    while (findWrong() !== undefined && this.now - start < withinMs) await this.run(10)
    const wrong = findWrong()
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

  /** Runs until no speaker is starting, stopping or frozen, and no kube-proxy is starting. */
  async #steady(): Promise<void> {
    const start = this.now
    const moves = (node: string) =>
      ['starting', 'leaving'].includes(this.actual.life(node)) || this.health.isProxyStarting(node)
    const moving = () => this.names.filter(node => moves(node) || this.machine(node)?.process.frozen)
    while (moving().length > 0 && this.now - start < STEADY_MS) await this.run(10)
    if (moving().length > 0)
      this.invariants.violations.push(`at ${at(this.now)}: ${moving()} still starting or leaving`)
  }

  /** The first difference from the expectation; undefined if there is none. */
  wrong(): string | undefined {
    return this.expectation.wrong()
  }
}
