import type { Reason } from '../reasons/reason.ts'

/** A node sees so few speakers that the others may run on the other side of a network partition. */
export interface Minority {
  /** Speakers seen, this one included. */
  readonly seen: number
  /** Speakers that should run. */
  readonly expected: number
}

/**
 * Returns undefined if this node reaches a majority. On an even split, the half with the lowest node name continues.
 * Names are compared as strings.
 */
export function minorityOf(expected: Iterable<string>, seen: ReadonlySet<string>): Minority | undefined {
  const all = [...new Set([...expected, ...seen])].sort()
  const twice = 2 * seen.size
  if (twice > all.length || (twice === all.length && seen.has(all[0]!))) return undefined
  return { seen: seen.size, expected: all.length }
}

/** Why a node that should answer does not (`--require-majority`). */
export function inMinority(node: string, { seen, expected }: Minority): Reason {
  const message =
    `node ${node} sees ${seen} of ${expected} speakers, which is not a majority: ` +
    'the others may announce the service'
  return { code: 'minorityPartition', message }
}
