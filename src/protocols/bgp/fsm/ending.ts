/** The transitions from any state back to Idle. */
import { failuresAfterDial, idleHoldMs } from '../damping.ts'
import { BgpError } from '../errors.ts'
import type { Message, Notification } from '../message/index.ts'
import type { Settings } from '../negotiation.ts'
import { cease } from '../notification.ts'
import { arm, type CloseReason, type Effect, type Step, send } from './effect.ts'
import type { Event } from './event.ts'
import { STOPPED, type State } from './state.ts'

/**
 * Ends a failed attempt. The wait before the next one grows with the number of failures
 * (RFC 4271 section 8.1.3, DampPeerOscillations).
 */
export function rest(state: State, settings: Settings, reason: CloseReason, ...last: Message[]): Step {
  return restAfter(countFailure(state, settings), state, settings, reason, last)
}

/** The number of failures in a row, after a further one in this state. */
export function countFailure({ at, failures }: State, settings: Settings): number {
  return at === 'connect' ? failuresAfterDial(failures, settings.connectRetryMs) : failures + 1
}

function restAfter(failures: number, state: State, settings: Settings, reason: CloseReason, last: Message[]): Step {
  const pause = arm('idle hold', idleHoldMs(failures, settings.connectRetryMs))
  return [{ at: 'idle', failures, retries: true }, [...close(state, reason, last), pause]]
}

/** Like `rest`, but first sends a NOTIFICATION with the error (RFC 4271 section 6). */
export function refuse(state: State, settings: Settings, error: BgpError): Step {
  return rest(state, settings, { kind: 'error', error }, { kind: 'notification', ...error.answer })
}

function close(state: State, reason: CloseReason, last: readonly Message[]): Effect[] {
  const established = state.at === 'established'
  return [...last.map(send), { kind: 'drop' }, { kind: 'cancel' }, { kind: 'closed', reason, established }]
}

/** Stops: there is no further attempt until the next start (RFC 4271 section 8.2.2, events 2 and 8). */
export function stop(state: State, notification?: Notification): Step {
  return [STOPPED, close(state, { kind: 'stopped' }, notification === undefined ? [] : [notification])]
}

/** Handles the events that end the session in every state with a connection. Undefined for all other events. */
export function commonEnding(state: State, event: Event, settings: Settings): Step | undefined {
  switch (event.kind) {
    case 'stop':
      return stop(state, event.notification)
    // RFC 9384 section 2. It does not count as a failure: BFD reports when the next attempt makes sense.
    case 'liveness lost':
      return restAfter(state.failures, state, settings, event, event.why === undefined ? [cease('BFD down')] : [])
    case 'disconnected': // 18; OpenSent goes to Active instead
      return rest(state, settings, { ...event, kind: 'transport' })
    case 'collision lost': // RFC 4271 section 6.8
      return rest(state, settings, { kind: 'collision lost' }, cease('collision resolution'))
    case 'hold expired': // RFC 4271 section 6.5
      return refuse(state, settings, new BgpError('HOLD_TIMER_EXPIRED', 'no message within the hold time'))
    case 'send hold expired': // RFC 9687 section 4
      return refuse(state, settings, new BgpError('SEND_HOLD_TIMER_EXPIRED', 'the peer has stopped reading'))
    case 'malformed': // RFC 4271 sections 6.1 to 6.3
      return refuse(state, settings, event.error)
    case 'notification': // RFC 4271 section 6.4: never answered
      return rest(state, settings, { kind: 'notification received', notification: event.notification })
    default:
      return undefined
  }
}
