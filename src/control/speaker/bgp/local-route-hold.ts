/**
 * A node that has lost its routers and the other speakers has probably missed changes of endpoints too. With policy
 * Local, a route for an endpoint that is gone drops traffic. So these routes wait until the watches have caught up.
 * Nothing is held back while a session lasts.
 */
import type { Reason } from '../../../core/reason.ts'
import type { Clock, Connectivity, Watches } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

/** The API server may be unreachable for all nodes, and this one may have the only endpoint. */
export const MAX_CATCH_UP_MS = 5000
const POLL_MS = 100

export const CATCHING_UP: Reason = {
  code: 'apiServerLost',
  message: 'this node was cut off, and has not yet read from the API server whether it still has an endpoint',
}

export interface LocalRouteHoldOptions {
  readonly membership: Connectivity
  readonly watches: Watches
  /** Whether this node has peers, and a session with none of them. */
  readonly hasLostRouters: () => boolean
  readonly clock: Clock
}

type State = { at: 'current' } | { at: 'cut off' } | { at: 'catching up'; untilMs: number }

export class LocalRouteHold {
  readonly #options: LocalRouteHoldOptions
  #state: State = { at: 'current' }

  constructor(options: LocalRouteHoldOptions) {
    this.#options = options
  }

  get isHolding(): boolean {
    return this.#state.at !== 'current'
  }

  /** Calls the listener when `isHolding` has changed. */
  subscribe(listener: () => void): () => void {
    const { membership, clock } = this.#options
    const update = () => {
      const wasHolding = this.isHolding
      this.#state = this.#advance()
      alarm.set(this.isHolding || membership.isCutOff() ? clock.monotonic() + POLL_MS : undefined)
      if (this.isHolding !== wasHolding) listener()
    }
    const alarm = new Alarm(clock, update)
    const unsubscribe = membership.subscribe(update)
    return () => {
      unsubscribe()
      alarm.set(undefined)
    }
  }

  #advance(): State {
    const { membership, watches, hasLostRouters, clock } = this.#options
    const state = this.#state
    if (membership.isCutOff() && hasLostRouters()) return { at: 'cut off' }
    if (state.at === 'cut off') {
      watches.reconnect()
      return { at: 'catching up', untilMs: clock.monotonic() + MAX_CATCH_UP_MS }
    }
    const waits = state.at === 'catching up' && watches.isBehind() && clock.monotonic() < state.untilMs
    return waits ? state : { at: 'current' }
  }
}
