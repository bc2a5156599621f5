import { sha256 } from '../../adapters/system/hash.ts'
import { minorityOf } from '../../control/speaker/membership/index.ts'
import { placeBalanced, placementLimits } from '../../core/election/index.ts'
import type { ActualState } from './actual-state.ts'
import type { InvariantChecker } from './invariant-checker.ts'
import type { NodeHealth } from './node-health.ts'
import type { Audience, Ownership } from './ownership.ts'

export interface ExpectationOptions {
  readonly names: readonly string[]
  readonly actual: ActualState
  readonly health: NodeHealth
  readonly ownership: Ownership
  readonly invariants: InvariantChecker
  readonly majority: boolean
  readonly balanced: boolean
  /** The members that the speaker on this node sees, in name order. */
  readonly membersOf: (node: string) => readonly string[]
}

/** Calculates the expected owners and members after all changes have taken effect. */
export class Expectation {
  /** The sides of a partition; clients on each side are checked. Empty without a partition. */
  sides: readonly (readonly string[])[] = []
  readonly #options: ExpectationOptions

  constructor(options: ExpectationOptions) {
    this.#options = options
  }

  /** The first difference from the expectation; undefined if there is none. */
  wrong(): string | undefined {
    return this.wrongOwner() ?? this.#wrongView()
  }

  /** An address that is answered by the wrong node, by none, or by several. */
  wrongOwner(): string | undefined {
    const { ownership } = this.#options
    for (const [side, live] of this.#liveSides().entries()) {
      const winners = this.#winners(live)
      for (const address of ownership.addresses) {
        const winner = winners(address)
        const owners = ownership.owners(address, side)
        if (owners.join() !== (winner ?? '')) return `${address} is answered by [${owners}] and not by ${winner}`
      }
    }
    return undefined
  }

  /** The clients of each side, and whether a node there should answer. */
  audiences(): Audience[] {
    const { actual } = this.#options
    const live = this.sides.map(side => ({ side, works: side.filter(node => actual.running.has(node)) }))
    const audible = live.filter(({ works }) => works.length > 0)
    return audible.map(({ side, works }) => ({ nodes: side, needsOwner: this.#mayAnnounce(works) }))
  }

  /** The number of working nodes on the smallest side, not counting sides without one. */
  fewest(works: (node: string) => boolean): number {
    const { names } = this.#options
    const sides = this.sides.length === 0 ? [names] : this.sides
    const counts = sides.map(side => side.filter(works).length)
    return Math.min(...counts.filter(count => count > 0), names.length)
  }

  /** A node with more addresses than balanced placement allows; undefined if there is none. */
  overloaded(): string | undefined {
    const items = this.#items(this.#options.actual.able)
    const limits = placementLimits(items)
    for (const node of this.#options.names) {
      const has = this.#options.ownership.heldBy(node).length
      if (has > (limits.get(node) ?? 0)) return `${node} has ${has} addresses, more than ${limits.get(node) ?? 0}`
    }
    return undefined
  }

  #winners(live: readonly string[]): (address: string) => string | undefined {
    const { actual, health, invariants, balanced } = this.#options
    if (!this.#mayAnnounce(live)) return () => undefined
    const plugged = live.filter(node => actual.isAble(node))
    const able = health.appliesTo(live) ? health.best(plugged) : plugged
    if (!balanced) return address => invariants.winner(address, able)
    const owners = placeBalanced(this.#items(able), sha256)
    return address => owners.get(address)
  }

  #items(candidates: readonly string[]) {
    return this.#options.ownership.addresses.map(key => ({ key, candidates }))
  }

  /** A speaker whose members differ from the working nodes of its side. */
  #wrongView(): string | undefined {
    for (const live of this.#liveSides())
      for (const node of live) {
        const members = this.#options.membersOf(node)
        if (members.join() !== live.join()) return `${node} has the members [${members}] and not [${live}]`
      }
    return undefined
  }

  /** Announcing nodes by side, sides without any left out. */
  #liveSides(): string[][] {
    const live = this.#options.actual.announcing
    const sides = this.sides.length === 0 ? [this.#options.names] : this.sides
    return sides.map(side => live.filter(node => side.includes(node))).filter(({ length }) => length > 0)
  }

  #mayAnnounce(side: readonly string[]): boolean {
    const { majority, names } = this.#options
    return !majority || minorityOf(names, new Set(side)) === undefined
  }
}
