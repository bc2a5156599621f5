/** On which other nodes a decision depends. A change of any further node cannot alter it. */
import { type Hash, winnerOf } from '../election/index.ts'
import type { Address } from '../ip/index.ts'

export type Dependency =
  | 'all'
  | {
      /** Nodes that are better than this one. */
      readonly nodes: readonly string[]
      /** This node is first or second in the election for this address, until another one comes before it. */
      readonly election?: Address
    }

export const INDEPENDENT: Dependency = { nodes: [] }

/** For a decision that holds as long as there is one such node. */
export function anyOf([first]: Iterable<string>): Dependency {
  return first === undefined ? 'all' : { nodes: [first] }
}

export interface ChangedNode {
  readonly name: string
  /** What can put it before another candidate now: nothing if it has no speaker. */
  readonly winsBy: 'nothing' | 'hash' | 'preference'
}

/** Whether `node` has to repeat a decision. */
export function isAffected(dependency: Dependency, changed: ChangedNode, node: string, hash: Hash): boolean {
  if (dependency === 'all' || dependency.nodes.includes(changed.name)) return true
  if (dependency.election === undefined || changed.winsBy === 'nothing') return false
  return changed.winsBy === 'preference' || winnerOf([node, changed.name], dependency.election, hash) !== node
}
