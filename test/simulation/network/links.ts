import type { Random } from '../../../src/ports/index.ts'

export interface Conditions {
  /** Probability that a packet is lost. */
  loss: number
  /** The delay of a packet, and the largest random addition. */
  delayMs: number
  jitterMs: number
  /** Probability that a packet is delayed by up to ten times the jitter, so that later packets arrive first. */
  reorder: number
  /** Probability that a packet arrives twice. */
  duplicate: number
}

/** A switched LAN without faults. */
export const CALM: Conditions = { loss: 0, delayMs: 0.2, jitterMs: 0.5, reorder: 0, duplicate: 0 }

/** Whether a firewall drops the packets to a port, between two IP addresses. */
export type Filter = (protocol: 'tcp' | 'udp', port: number, from: string, to: string) => boolean

/** Loss, delay and cuts on the links between machines, separately for each direction. */
export class Links {
  /** The conditions of every link. */
  conditions: Conditions = CALM
  readonly #random: Random
  /** By IP addresses. */
  readonly isCut: (from: string, to: string) => boolean
  readonly isFiltered: Filter

  constructor(random: Random, isCut: Links['isCut'], isFiltered: Filter) {
    this.#random = random
    this.isCut = isCut
    this.isFiltered = isFiltered
  }

  /** The delay of each copy of a packet that arrives; empty if it is lost. */
  delays(from: string, to: string): number[] {
    const { loss, duplicate } = this.conditions
    if (this.isCut(from, to) || this.#happens(loss)) return []
    return this.#happens(duplicate) ? [this.delay(), this.delay()] : [this.delay()]
  }

  /** False if a TCP segment is lost and must be retransmitted. */
  passes(from: string, to: string): boolean {
    return !this.isCut(from, to) && !this.#happens(this.conditions.loss)
  }

  delay(): number {
    const { delayMs, jitterMs, reorder } = this.conditions
    const late = this.#happens(reorder) ? 10 * jitterMs * this.#random.next() : 0
    return delayMs + jitterMs * this.#random.next() + late
  }

  /** Uses no random number if the probability is 0. */
  #happens(chance: number): boolean {
    return chance > 0 && this.#random.next() < chance
  }
}
