/**
 * The default limit of ARP frames. Switches with ARP inspection shut a port that sends 15 in a second. A node with few
 * addresses can stay below that and still announce them all at once. A node with more cannot do both, so it is not
 * held back.
 */
import { FrameLimit } from './frame-limit.ts'

/** The most addresses for which the limit holds. */
export const FEW_ADDRESSES = 8
export const MAX_FRAMES = 14

/** Counts all frames of one interface that are not replies. */
export class InspectionLimit {
  readonly #frames = new FrameLimit(MAX_FRAMES)
  readonly #addresses: () => number

  /** `addresses`: how many the node has now. */
  constructor(addresses: () => number) {
    this.#addresses = addresses
  }

  get applies(): boolean {
    return this.#addresses() <= FEW_ADDRESSES
  }

  /** When a frame may be sent that leaves room for the first gratuitous packets of `spare` addresses. */
  freeAt(spare: number): number {
    return this.applies ? this.#frames.freeAt(spare) : -Infinity
  }

  count(nowMs: number): void {
    this.#frames.count(nowMs)
  }
}
