import type { DirectEvidence } from '../../ports/index.ts'
import type { Endpoint } from './endpoint.ts'

/** The pause is 50 ms with 1,000 peers. With fewer than 20 there is none. */
const PEERS_PER_MS = 20

/**
 * Passes changed evidence on, with a pause after each time. Every peer reports a node that fails, and each copy of the
 * evidence has all peers. So without the pause the cost of one failure would be quadratic.
 */
export class EvidenceFeed {
  readonly #source: Pick<Endpoint, 'changes' | 'evidence'>
  #seen = 0
  #pausedUntilMs = 0

  constructor(source: Pick<Endpoint, 'changes' | 'evidence'>) {
    this.#source = source
  }

  /** When `take` has something, monotonic milliseconds. */
  get nextMs(): number {
    return this.#source.changes === this.#seen ? Number.POSITIVE_INFINITY : this.#pausedUntilMs
  }

  take(nowMs: number): ReadonlyMap<string, DirectEvidence> | undefined {
    if (nowMs < this.nextMs) return undefined
    const evidence = this.#source.evidence()
    this.#seen = this.#source.changes
    this.#pausedUntilMs = nowMs + Math.floor(evidence.size / PEERS_PER_MS)
    return evidence
  }
}
