import { type Admitted, type ClusterState, Layer2Planner } from '../../../../core/announcement/index.ts'
import { DURATIONS } from './durations.ts'

/**
 * A node whose speaker is absent may be first in the election, and yet never have had the address, because the real
 * owner has died at about the same time.
 */
export class RecentDeaths {
  /** Members and nodes whose speaker is absent. */
  #living: ReadonlySet<string> = new Set()
  /** They keep some of their clients, so their death is recent until a pause has been ruled out. */
  #silent: readonly string[] = []
  readonly #diedMs = new Map<string, number>()
  /** Holds the election as it was before these deaths, and before any speaker became absent. */
  #beforeDeaths: Layer2Planner | undefined

  /** Call it before each series of decisions. */
  follow(
    { members = new Set(), absentSpeakers = new Map(), silentNodes = new Map() }: ClusterState,
    nowMs: number,
  ): void {
    const living = new Set([...members, ...absentSpeakers.keys()])
    for (const [node, ms] of this.#diedMs)
      if (living.has(node) || nowMs - ms >= DURATIONS.handover) this.#diedMs.delete(node)
    for (const node of [...this.#living, ...this.#silent]) if (!living.has(node)) this.#diedMs.set(node, nowMs)
    this.#living = living
    this.#silent = [...silentNodes.keys()]
    this.#beforeDeaths = undefined
  }

  includeOwnerOf(admitted: Admitted, state: ClusterState): boolean {
    if (this.#diedMs.size === 0) return false
    this.#beforeDeaths ??= new Layer2Planner({
      ...state,
      members: new Set([...this.#living, ...this.#diedMs.keys()]),
      // The dead nodes have no report. Unless they are listed as absent, they would count as speakers of an older
      // release, which changes the election.
      absentSpeakers: new Map([...state.absentSpeakers!, ...this.#diedMs]),
    })
    return this.#diedMs.has(this.#beforeDeaths.orderOf(admitted)[0]!)
  }
}
