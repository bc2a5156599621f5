import { dialMs } from '../damping.ts'
import type { Settings } from '../negotiation.ts'
import { arm, type Step } from './effect.ts'
import type { Event } from './event.ts'
import { type Idle, STOPPED } from './state.ts'

/** RFC 4271 section 8.2.2, Idle: no connection is made or accepted. */
export function idle(state: Idle, event: Event, settings: Settings): Step {
  switch (event.kind) {
    case 'start': // 1, 3 to 7; a manual start does not wait
      return begin(0, settings)
    case 'idle hold expired': // 13
      return state.retries ? begin(state.failures, settings) : [state, []]
    case 'liveness found': // the router may have refused the earlier attempts only because BFD was down
    case 'reconfigured': // the new settings may work
      return state.retries ? begin(0, settings) : [state, []]
    case 'stop': // 2, 8
      return [STOPPED, [{ kind: 'cancel' }]]
    case 'connected': // refused
      return [state, [{ kind: 'drop' }]]
    default: // "any other event ... does not cause change in the state"
      return [state, []]
  }
}

/** Starts to dial, or to wait for the peer if passive (events 4 and 5). Stops the timers of Idle. */
export function begin(failures: number, settings: Settings): Step {
  if (settings.passive) return [{ at: 'active', failures }, [{ kind: 'cancel' }]]
  const retry = arm('connect retry', dialMs(settings.connectRetryMs))
  return [{ at: 'connect', failures }, [{ kind: 'cancel' }, { kind: 'dial' }, retry]]
}
