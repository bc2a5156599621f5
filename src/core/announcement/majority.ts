import type { Reason } from '../reasons/reason.ts'

/** A node sees so few speakers that the others may run on the other side of a network partition. */
export interface Minority {
  /** Speakers seen, this one included. */
  readonly seen: number
  /** Speakers that should run. */
  readonly expected: number
}

/** Why a node that should answer does not (`--require-majority`). */
export function inMinority(node: string, { seen, expected }: Minority): Reason {
  const message =
    `node ${node} sees ${seen} of ${expected} speakers, which is not a majority: ` +
    'the others may announce the service'
  return { code: 'minorityPartition', message }
}
