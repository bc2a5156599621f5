import { type Admitted, type ClusterState, Layer2Planner } from '../../../../core/announcement/index.ts'
import type { Clock } from '../../../../ports/index.ts'

/**
 * Finds the cases in which a takeover must not be quiet. A node whose speaker is absent may be first in the election,
 * and yet never have had the address: the real owner may have died, or given the address up, at about the same time.
 * The clients of that owner move only with gratuitous packets.
 */
export class OtherOwners {
  readonly #clock: Clock
  readonly #recentMs: number
  /** Members and nodes whose speaker is absent. */
  #living: ReadonlySet<string> = new Set()
  /** Nodes that have died recently, and when. */
  readonly #diedMs = new Map<string, number>()
  /** Holds the election as it was before these deaths, and before any speaker became absent. */
  #beforeDeaths: Layer2Planner | undefined
  /** By Service: the speakers that were absent already when another node last won it. */
  readonly #absentAtRefusal = new Map<string, ReadonlyMap<string, number>>()

  constructor(clock: Clock, recentMs: number) {
    this.#clock = clock
    this.#recentMs = recentMs
  }

  /** Call it before each series of decisions. */
  follow({ members = new Set(), absentSpeakers = new Map() }: ClusterState): void {
    const nowMs = this.#clock.monotonic()
    const living = absentSpeakers.size === 0 ? members : new Set([...members, ...absentSpeakers.keys()])
    if (living !== this.#living) for (const node of this.#living) if (!living.has(node)) this.#diedMs.set(node, nowMs)
    for (const [node, ms] of this.#diedMs)
      if (living.has(node) || nowMs - ms >= this.#recentMs) this.#diedMs.delete(node)
    if (absentSpeakers.size === 0) this.#absentAtRefusal.clear()
    this.#living = living
    this.#beforeDeaths = undefined
  }

  /** This node does not announce the Service. */
  noteRefusal(service: string, { absentSpeakers }: ClusterState): void {
    if (absentSpeakers?.size) this.#absentAtRefusal.set(service, absentSpeakers)
  }

  /** Whether clients of the Service may use another node than those whose speakers are `absent`. */
  mayHaveClients(admitted: Admitted, absent: readonly string[], state: ClusterState): boolean {
    const known = this.#absentAtRefusal.get(admitted.service.key)
    if (absent.every(node => known?.get(node) === state.absentSpeakers!.get(node))) return true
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
