/** The machines' wall clocks. They differ in every run, because no decision may depend on their agreement. */
import { Dice } from '../framework/faults/scenario.ts'

const HOUR_MS = 3_600_000
const OFFSETS_MS = [0, 4000, -7300, 91_000, -HOUR_MS, 24 * HOUR_MS]
const STEPS_MS = [HOUR_MS, -HOUR_MS, 4000, -4000, 24 * HOUR_MS, -24 * HOUR_MS]
const CLOCK_STREAM = 0x2c1b3c6d

export class WallClocks {
  /** By machine: how far its clock is ahead. */
  readonly offsetsMs = new Map<string, number>()
  /** Its own dice leave the rest of a seed as it is. */
  readonly #dice: Dice

  constructor(seed: number, machines: readonly string[]) {
    this.#dice = new Dice(seed ^ CLOCK_STREAM)
    for (const machine of machines) this.offsetsMs.set(machine, this.#dice.pick(OFFSETS_MS))
  }

  offsetMsOf(machine: string): number {
    return this.offsetsMs.get(machine) ?? 0
  }

  /** Sets the clock forward or back. Returns a function that undoes it, which is a second step. */
  step(machine: string): () => void {
    const stepMs = this.#dice.pick(STEPS_MS)
    const add = (ms: number) => void this.offsetsMs.set(machine, this.offsetMsOf(machine) + ms)
    add(stepMs)
    return () => add(-stepMs)
  }
}
