import type { Clock, DirectEvidence, Timer } from '../../../ports/index.ts'
import { statusFrom } from './member-status.ts'
import type { ListedMember } from './memberlist.ts'

/** The hold-down state that a speaker publishes. */
export interface Hold {
  /** It leaves addresses to other nodes for now, if one of them can announce them. */
  readonly held: boolean
  /** It has been stable for the whole period, and is not cut off: nodes that join later are held. */
  readonly stable: boolean
}

/**
 * Each further disturbance doubles the period, up to this factor. After that many stable periods the factor is 1 again.
 */
const MAX_FACTOR = 8

/**
 * Keeps addresses where they are when a node returns. A node that joins stable ones, at its start or after it was cut
 * off, is held: it announces only what no other node can. After the period the node is stable and takes part in
 * elections. Repeated disturbances lengthen the period.
 *
 * If all nodes start together or all were alone, none is held: the first whose period ended would take every address.
 */
export class HoldDown {
  readonly #periodMs: number
  readonly #clock: Clock
  readonly #changed: () => void
  #hold: Hold = { held: false, stable: false }
  #timer: Timer | undefined
  #factor = 1
  #stableSinceMs = Number.NEGATIVE_INFINITY
  #seen = 1
  #alone = false
  #usable: ReadonlySet<string> = new Set()
  readonly #lost = new Set<string>()

  /** `changed` is called when `hold` changes. */
  constructor(periodMs: number, clock: Clock, changed: () => void) {
    this.#periodMs = periodMs
    this.#clock = clock
    this.#changed = changed
  }

  get hold(): Hold {
    return this.#hold
  }

  /** Whether the node is held, or will be once `setSpeakerCount` gets this count. */
  isHeldWith(count: number, othersStable: boolean): boolean {
    return this.#alone && count > 1 ? othersStable : this.#hold.held
  }

  /** This speaker has joined others, which may be stable. */
  joined(othersStable: boolean): void {
    if (this.#timer === undefined && !this.#hold.stable) this.#begin(othersStable)
  }

  /** How many speakers this node sees, itself included. One that saw none and sees others again was cut off. */
  setSpeakerCount(count: number, othersStable: boolean): void {
    if (count === 1 && this.#seen > 1) {
      this.#alone = true
      this.#set({ ...this.#hold, stable: false })
    }
    this.#seen = count
    if (!this.#alone || count === 1) return
    this.#alone = false
    this.#disturbed(othersStable)
  }

  /** The usable interfaces. A node that regains one could not announce on it for a while. */
  setUsableInterfaces(interfaces: readonly string[]): void {
    for (const name of this.#usable) if (!interfaces.includes(name)) this.#lost.add(name)
    this.#usable = new Set(interfaces)
    const regained = interfaces.filter(name => this.#lost.delete(name))
    if (regained.length > 0) this.#disturbed(true)
  }

  /** Other nodes have taken over the addresses of this one. */
  #disturbed(held: boolean): void {
    const stableMs = this.#clock.monotonic() - this.#stableSinceMs
    if (this.#hold.held || stableMs < MAX_FACTOR * this.#periodMs) this.#factor = Math.min(2 * this.#factor, MAX_FACTOR)
    else this.#factor = 1
    this.#begin(held)
  }

  stop(): void {
    this.#timer?.cancel()
  }

  #begin(held: boolean): void {
    this.#timer?.cancel()
    this.#timer = this.#clock.after(this.#factor * this.#periodMs, () => {
      this.#stableSinceMs = this.#clock.monotonic()
      this.#set({ held: false, stable: !this.#alone })
    })
    this.#set({ held, stable: false })
  }

  #set(hold: Hold): void {
    const { held, stable } = this.#hold
    this.#hold = hold
    if (hold.held !== held || hold.stable !== stable) this.#changed()
  }
}

export function hasStable(listed: ReadonlyMap<string, Pick<ListedMember, 'stable'>>): boolean {
  return [...listed.values()].some(({ stable }) => stable)
}

/** Nodes that are held. Heartbeats take precedence over gossip. */
export function heldOf(
  listed: ReadonlyMap<string, Pick<ListedMember, 'heartbeats' | 'held'>>,
  direct: ReadonlyMap<string, DirectEvidence>,
): ReadonlySet<string> {
  return new Set([...listed.keys()].filter(node => statusFrom(listed.get(node)!, direct.get(node)).held))
}
