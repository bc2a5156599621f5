/**
 * Switches with ARP inspection shut a port that sends more than a number of frames in a second, 15 by default. Nine
 * leave room for replies.
 */
export const FRAMES_PER_SECOND = 9

/** A little longer than a second, because the time is that of the last turn. */
const SECOND_MS = 1100

/** At most so many frames within any window of time, on one interface. */
export class FrameLimit {
  /** When the last frames were sent; undefined for no limit. */
  readonly #sentMs: number[] | undefined
  readonly #windowMs: number
  #next = 0

  /** 0 frames for no limit. */
  constructor(frames: number, windowMs = SECOND_MS) {
    this.#sentMs = frames > 0 ? Array(frames).fill(-Infinity) : undefined
    this.#windowMs = windowMs
  }

  /** When another frame may be sent that leaves room for `spare` more urgent ones. */
  freeAt(spare = 0): number {
    if (this.#sentMs === undefined) return -Infinity
    const most = this.#sentMs.length
    return this.#sentMs[(this.#next + Math.min(spare, most - 1)) % most]! + this.#windowMs
  }

  count(nowMs: number): void {
    if (this.#sentMs === undefined) return
    this.#sentMs[this.#next] = nowMs
    this.#next = (this.#next + 1) % this.#sentMs.length
  }
}
