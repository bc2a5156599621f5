/**
 * A speaker that starts beside active ones announces first, and becomes active afterwards: until then the others answer
 * for its addresses. If all speakers start together, each would thus announce every address. So in a cold start they
 * become active first, and wait for one another.
 */
import { type Clock, type Joining, type Members, SEARCH_MS } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

export class ColdStart {
  readonly #membership: Members & Joining
  readonly #clock: Clock
  /** Runs from the moment at which the first speaker became active, because another one may never get ready. */
  readonly #timeout: Alarm
  #phase: 'joining' | 'waiting' | 'over' = 'joining'
  #hasTakenPart = false

  constructor(membership: Members & Joining, clock: Clock, timedOut: () => void) {
    this.#membership = membership
    this.#clock = clock
    this.#timeout = new Alarm(clock, () => {
      this.end()
      timedOut()
    })
  }

  /** If so, no other speaker has answered for the addresses of this one. */
  get hasTakenPart(): boolean {
    return this.#hasTakenPart
  }

  /** Call it after the join, and after each change of the members. */
  followMembers(): void {
    if (!this.#membership.joined) return
    const isAnotherActive = this.#membership.members()?.size !== 1
    if (this.#phase === 'joining') this.#phase = isAnotherActive ? 'over' : 'waiting'
    if (this.#phase === 'waiting' && isAnotherActive) this.#startTimeout()
  }

  /** This speaker could announce now. Returns whether it has to wait for others. */
  waitForOthers(activate: () => void): boolean {
    this.followMembers()
    if (this.#phase !== 'waiting') return false
    const isAnotherStarting = (this.#membership.starting?.().size ?? 0) > 0
    if (isAnotherStarting || this.#timeout.armed) {
      this.#hasTakenPart = true
      activate()
    }
    if (isAnotherStarting) this.#startTimeout()
    else this.end()
    return isAnotherStarting
  }

  end(): void {
    this.#phase = 'over'
    this.#timeout.set(undefined)
  }

  #startTimeout(): void {
    if (!this.#timeout.armed) this.#timeout.set(this.#clock.monotonic() + SEARCH_MS)
  }
}
