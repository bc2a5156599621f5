import { keepaliveMs, STABLE_MS } from '../damping.ts'
import { BgpError } from '../errors.ts'
import type { Agreed, Settings } from '../negotiation.ts'
import { arm, type Effect, type Step, send } from './effect.ts'
import { commonEnding, refuse } from './ending.ts'
import type { Event } from './event.ts'
import type { Established, OpenConfirm } from './state.ts'

/** RFC 4271 section 8.2.2, OpenConfirm: both sides have sent OPEN, and we wait for the peer's KEEPALIVE. */
export function openConfirm(state: OpenConfirm, event: Event, settings: Settings): Step {
  const { agreed } = state
  switch (event.kind) {
    case 'keepalive': // 26
      return [
        { ...state, at: 'established' },
        [...restartHold(agreed), arm('stable', STABLE_MS), { kind: 'established', agreed }],
      ]
    case 'keepalive expired': // 11
      return [state, sendKeepalive(agreed)]
    case 'reconfigured':
      return readjust(state, settings)
    case 'open': // a second OPEN on the same connection
    case 'update':
    case 'route refresh': // 27: RFC 6608 section 3
      return refuse(
        state,
        settings,
        new BgpError('UNEXPECTED_MESSAGE_IN_OPEN_CONFIRM', `${event.kind} before KEEPALIVE`),
      )
    default: // ignores a start, and timers that this state does not have
      return commonEnding(state, event, settings) ?? [state, []]
  }
}

/** "restarts its HoldTimer, if the negotiated HoldTime value is non-zero" */
export function restartHold({ holdMs }: Agreed): Effect[] {
  return holdMs === 0 ? [] : [arm('hold', holdMs)]
}

/** Applies a changed keepalive time at once. */
export function readjust(state: OpenConfirm | Established, settings: Settings): Step {
  const ms = keepaliveMs(state.agreed.holdMs, settings.keepaliveMs)
  if (ms === state.agreed.keepaliveMs) return [state, []]
  return [{ ...state, agreed: { ...state.agreed, keepaliveMs: ms } }, [arm('keepalive', ms)]]
}

export function sendKeepalive({ keepaliveMs }: Agreed): Effect[] {
  return [send({ kind: 'keepalive' }), arm('keepalive', keepaliveMs)]
}
