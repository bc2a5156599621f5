import { dialMs, idleHoldMs, OPEN_HOLD_MS } from '../damping.ts'
import { offeredOpen, type Settings } from '../negotiation.ts'
import { arm, type CloseReason, type Step, send } from './effect.ts'
import { countFailure, rest, stop } from './ending.ts'
import type { Event } from './event.ts'
import { begin } from './idle.ts'
import type { Active, Connect, State } from './state.ts'

/** RFC 4271 section 8.2.2, Connect: we are dialling. */
export function connect(state: Connect, event: Event, settings: Settings): Step {
  switch (event.kind) {
    case 'connect retry expired': // 9
      return redial(state, settings)
    case 'reconfigured': // the pending attempt uses the old keys
    case 'liveness found': // the next SYN of the pending attempt may be a long time away
      return dialAnew(settings)
    default:
      return withoutConnection(state, event, settings)
  }
}

/** Events that Connect and Active handle in the same way. */
export function withoutConnection(state: Connect | Active, event: Event, settings: Settings): Step {
  switch (event.kind) {
    case 'connected': // 16, 17
      return sendOpen(state, settings)
    case 'disconnected': // 18; with DelayOpenTimer not running
      return listenOrRest(state, settings, { ...event, kind: 'transport' })
    case 'stop': // 2, 8: without a connection, so without a NOTIFICATION
      return stop(state)
    case 'liveness lost': // there is no connection yet
    case 'start': // "The start events (Events 1, 3-7) are ignored"
      return [state, []]
    default:
      return unexpected(state, event, settings)
  }
}

function dialAnew(settings: Settings): Step {
  const [next, effects] = begin(0, settings)
  return [next, [{ kind: 'drop' }, ...effects]]
}

/** Sends OPEN and sets the HoldTimer to a large value. */
function sendOpen({ failures }: State, settings: Settings): Step {
  const effects = [{ kind: 'cancel' } as const, send(offeredOpen(settings)), arm('hold', OPEN_HOLD_MS)]
  return [{ at: 'open sent', failures }, effects]
}

function redial(state: Connect, settings: Settings): Step {
  const failures = countFailure(state, settings)
  const retry = arm('connect retry', dialMs(settings.connectRetryMs))
  const reason: CloseReason = { kind: 'transport', message: 'the peer did not answer in time', code: 'ETIMEDOUT' }
  const timedOut = { kind: 'closed', reason, established: false } as const
  return [{ at: 'connect', failures }, [{ kind: 'drop' }, timedOut, { kind: 'dial' }, retry]]
}

/**
 * Where the peer may dial us, it can do so while our next attempt waits. Otherwise there is nothing to do in Active.
 */
export function listenOrRest(state: State, settings: Settings, reason: CloseReason): Step {
  if (!settings.listens) return rest(state, settings, reason)
  const failures = countFailure(state, settings)
  const retry = arm('connect retry', idleHoldMs(failures, settings.connectRetryMs))
  const closed = { kind: 'closed', reason, established: false } as const
  return [
    { at: 'active', failures },
    [{ kind: 'drop' }, { kind: 'cancel' }, closed, ...(settings.passive ? [] : [retry])],
  ]
}

/**
 * Events 10, 11, 13, 19, 23 and 25 to 28 without a connection: "drops the TCP connection ... changes its state to
 * Idle".
 */
function unexpected(state: State, event: Event, settings: Settings): Step {
  return rest(state, settings, { kind: 'transport', message: `unexpected ${event.kind} without a connection` })
}
