import type { Clock, Timer } from '../../../ports/index.ts'

/** The responder waits half as long for the release of an address. */
const DURATION_MS = 2000

/**
 * The time in which a speaker that has started takes its addresses back. It asks the interim owners, which answered
 * while it was absent, to release them, so that each request gets one answer.
 */
export class ReturnPeriod {
  readonly #node: string
  readonly #clock: Clock
  #isReturning: boolean
  #timer: Timer | undefined
  #listener = () => {}

  constructor(node: string, clock: Clock, isEnabled: boolean) {
    this.#node = node
    this.#clock = clock
    this.#isReturning = isEnabled
  }

  /** Whether this node takes its addresses back now. */
  get isReturning(): boolean {
    return this.#isReturning
  }

  /** All Services have been decided. */
  finish(held: ReadonlySet<string> | undefined): void {
    this.#isReturning &&= held?.has(this.#node) === true // with --hold-down it returns later
  }

  /** An address is taken back. */
  start(): void {
    this.#timer ??= this.#clock.after(DURATION_MS, () => {
      this.#timer = undefined
      this.#listener()
    })
  }

  get isRunning(): boolean {
    return this.#timer !== undefined
  }

  /** Called when the time is over. */
  subscribe(listener: () => void): () => void {
    this.#listener = listener
    return () => this.#timer?.cancel()
  }
}
