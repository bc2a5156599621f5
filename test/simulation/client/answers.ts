/** Asks for all addresses again and again, and records which nodes answer. */
import { NeighborHost } from '../network/neighbor-host.ts'
import { isToAll } from '../network/segment.ts'
import type { World } from '../world.ts'

/** One request for one address. */
export interface Round {
  readonly atMs: number
  readonly nodes: string[]
}

export class Answers {
  readonly addresses: readonly string[]
  readonly #world: World
  readonly #intervalMs: number
  readonly #host: NeighborHost
  readonly #rounds = new Map<string | undefined, Round[]>()

  constructor(world: World, intervalMs: number) {
    this.addresses = world.setup.services.flatMap(service => service.addresses)
    this.#world = world
    this.#intervalMs = intervalMs
    this.#host = new NeighborHost('observer', world.segment, this.addresses)
    world.segment.attach('observer', frame => {
      const nodes = isToAll(frame) ? undefined : this.#rounds.get(this.#host.read(frame)?.address)?.at(-1)?.nodes
      if (nodes !== undefined && !nodes.includes(frame.from)) nodes.push(frame.from)
    })
  }

  /** Lets the time pass. */
  async watch(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += this.#intervalMs) {
      for (const address of this.addresses) {
        this.#rounds.getOrInsert(address, []).push({ atMs: this.#world.now, nodes: [] })
        this.#host.request(address)
      }
      await this.#world.run(this.#intervalMs)
    }
  }

  roundsOf(address: string): readonly Round[] {
    return this.#rounds.get(address)!
  }
}

/** The longest time in which every round matched. */
export function longestMs<R>(rounds: readonly R[], intervalMs: number, matches: (round: R) => boolean): number {
  let inARow = 0
  let most = 0
  for (const round of rounds) {
    inARow = matches(round) ? inARow + 1 : 0
    most = Math.max(most, inARow)
  }
  return most * intervalMs
}
