import { memoized } from '../collections/memoized.ts'
import { formatAddress } from '../ip/index.ts'
import type { Hash } from './hash.ts'
import { bestScored, type Election, keptOwner, winnerOf } from './order.ts'

/** The candidates of one election that another one lacks. Most addresses have the same two sets. */
const newSince = memoized((before: ReadonlySet<string>) =>
  memoized((now: ReadonlySet<string>) => [...now].filter(node => !before.has(node))),
)

/** The winners of elections. When one is repeated, its winner is compared only with the new candidates. */
export class Winners {
  readonly #hash: Hash
  readonly #last = new Map<string, { readonly candidates: ReadonlySet<string>; readonly winner: string }>()

  constructor(hash: Hash) {
    this.#hash = hash
  }

  of(election: Election): string | undefined {
    const kept = keptOwner(election)
    if (kept !== undefined) return kept
    const { address } = election
    const candidates = bestScored(election)
    const last = this.#last.get(formatAddress(address))
    const rivals =
      last && candidates.has(last.winner) ? [last.winner, ...newSince(last.candidates)(candidates)] : candidates
    const winner = winnerOf(rivals, address, this.#hash)
    if (winner !== undefined) this.#last.set(formatAddress(address), { candidates, winner })
    return winner
  }
}
