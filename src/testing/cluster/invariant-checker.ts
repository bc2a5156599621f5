import { sha256 } from '../../adapters/system/hash.ts'
import { electionOrder } from '../../core/election/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { type ActualState, pairOf } from './actual-state.ts'
import { OWNER_CHANGE_MS } from './bounds.ts'
import type { NodeHealth } from './node-health.ts'
import type { Change, Ownership, OwnershipInterval } from './ownership.ts'

export interface InvariantOptions {
  readonly nodes: readonly string[]
  readonly actual: ActualState
  readonly health: NodeHealth
  readonly ownership: Ownership
  /** The longest time until a speaker knows of an event. */
  readonly knownWithinMs: () => number
  /** `--require-majority` is on: a node that is cut off may stop announcing although no other takes over. */
  readonly majority: boolean
  /** Balanced placement decides, so the election order does not matter. */
  readonly balanced: boolean
  /** The longest time that an address may be unanswered after a crash. */
  readonly takeoverMs: () => number
  /** The longest time that several nodes may answer for an address after an event. */
  readonly singleMs: () => number
  readonly now: () => number
}

/**
 * The invariants. They are checked when an owner changes, and when an interval with no owner or several ends:
 *
 * - a node takes an address over only if every node before it in the election has failed or is drained;
 * - a node takes no address while it must know that its kube-proxy is down, if it reaches a healthy one;
 * - a node gives an address up only to a node before it, or because it stops, is drained, or has lost its kube-proxy;
 * - an address is unanswered only after a crash, freeze or cut, and no longer than the bound;
 * - several nodes answer for an address for at most two seconds after the last event.
 */
export class InvariantChecker {
  readonly violations: string[] = []
  /** The longest time without an owner, and with several, counted from the event that caused it. */
  readonly longest = { unanswered: 0, several: 0 }
  readonly #options: InvariantOptions
  readonly #orders = new Map<string, readonly string[]>()

  constructor(options: InvariantOptions) {
    this.#options = options
    const { ownership } = options
    ownership.onChange = change => (change.gains ? this.#gains(change) : this.#loses(change))
    ownership.onInterval = interval => this.#check(interval)
  }

  /** Which of the nodes should answer. */
  winner(address: string, among: readonly string[]): string | undefined {
    return this.#orderOf(address).find(node => among.includes(node))
  }

  #orderOf(text: string): readonly string[] {
    const known = this.#orders.get(text)
    if (known !== undefined) return known
    const { nodes } = this.#options
    const election = { candidates: new Set(nodes), address: parseAddress(text)!, scores: new Map<string, number>() }
    const order = electionOrder(election, sha256)
    this.#orders.set(text, order)
    return order
  }

  /** Checks the intervals that have not ended yet, unless there are violations already. */
  review(): void {
    if (this.violations.length > 0) return
    for (const interval of this.#options.ownership.openIntervals) this.#check(interval)
  }

  #check(interval: OwnershipInterval): void {
    if (interval.kind === 'unanswered') this.#unanswered(interval)
    else this.#several(interval)
  }

  #before(node: string, address: string): readonly string[] {
    const order = this.#orderOf(address)
    return order.slice(0, order.indexOf(node))
  }

  #gains({ node, address }: Change): void {
    const { health, balanced, knownWithinMs } = this.#options
    const better = this.#healthierThan(node)
    if (better !== undefined) this.#violated(`${node} took ${address} without kube-proxy, although ${better} has one`)
    if (balanced) return
    const mayLose = (other: string) => this.#isExcused(other, node) || health.mayBePassedOver(other, knownWithinMs())
    const passedOver = this.#before(node, address).filter(other => !mayLose(other))
    if (passedOver.length > 0)
      this.#violated(`${node} took ${address} over although ${passedOver} work, are reachable and come first`)
  }

  #healthierThan(node: string): string | undefined {
    const { actual, health, knownWithinMs } = this.#options
    if (!health.isKnownToFail(node) || !health.appliesTo(actual.running)) return undefined
    return actual.able.find(other => health.wasHealthy(other, knownWithinMs()) && !this.#isExcused(other, node))
  }

  #loses({ node, address }: Change): void {
    const { actual, health, knownWithinMs, balanced } = this.#options
    if (balanced || !actual.isAble(node) || health.mayBePassedOver(node, knownWithinMs())) return
    if (actual.life(node) === 'leaving' || actual.life(node) === 'down') return
    if (this.#options.majority && actual.brokenPaths(node, knownWithinMs()) > 0) return
    const lives = (other: string) => actual.wasRunning(other, knownWithinMs())
    if (!this.#before(node, address).some(lives))
      this.#violated(`${node} released ${address} although no other node comes before it`)
  }

  /** True if `seer` has, or recently had, a reason to drop the node. */
  #isExcused(node: string, observer: string): boolean {
    const { actual, knownWithinMs } = this.#options
    const within = knownWithinMs()
    if (actual.hadFault(node, within)) return true
    // One broken path counts as a failure only if no third node exists.
    const enough = actual.running.size > 2 ? 2 : 1
    const cut = actual.brokenPaths(node, within) >= enough || actual.brokenPaths(observer, within) >= enough
    return cut && (enough === 2 || actual.hadFault(pairOf(node, observer), within))
  }

  #unanswered({ address, fromMs, toMs }: OwnershipInterval): void {
    const { nodes, actual, health, now, takeoverMs, knownWithinMs } = this.#options
    const hasRecovered = (node: string) => health.wasHealthy(node) && !health.wasHealthy(node, knownWithinMs())
    const isOwnerChange = (toMs ?? now()) - fromMs <= OWNER_CHANGE_MS && nodes.some(hasRecovered)
    if (fromMs - actual.lastHardMs > knownWithinMs() && !isOwnerChange)
      this.#violated(`no node answered for ${address} from ${at(fromMs)} on, without a fault`)
    const lasted = (toMs ?? now()) - Math.max(fromMs, actual.lastHardMs)
    this.longest.unanswered = Math.max(this.longest.unanswered, lasted)
    if (lasted > takeoverMs()) this.#violated(`no node answered for ${address} for ${Math.round(lasted)} ms`)
  }

  #several({ address, fromMs, toMs }: OwnershipInterval): void {
    const { actual, now, singleMs, ownership } = this.#options
    const lasted = (toMs ?? now()) - Math.max(fromMs, actual.lastChangeMs)
    this.longest.several = Math.max(this.longest.several, lasted)
    const who = toMs === undefined ? ` (${ownership.owners(address)})` : ''
    if (lasted > singleMs()) this.#violated(`several nodes answered for ${address} for ${Math.round(lasted)} ms${who}`)
  }

  #violated(what: string): void {
    this.violations.push(`at ${at(this.#options.now())}: ${what}`)
  }
}

export const at = (ms: number) => `${(ms / 1000).toFixed(3)} s`
