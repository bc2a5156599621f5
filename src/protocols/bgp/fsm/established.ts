import { BgpError } from '../errors.ts'
import type { Settings } from '../negotiation.ts'
import type { Step } from './effect.ts'
import { commonEnding, refuse } from './ending.ts'
import type { Event } from './event.ts'
import { readjust, restartHold, sendKeepalive } from './open-confirm.ts'
import type { Established } from './state.ts'

/** RFC 4271 section 8.2.2, Established: both sides exchange routes. */
export function established(state: Established, event: Event, settings: Settings): Step {
  switch (event.kind) {
    case 'keepalive':
    case 'update': // 26, 27
      return [state, restartHold(state.agreed)]
    case 'keepalive expired': // 11
      return [state, sendKeepalive(state.agreed)]
    case 'route refresh': // RFC 2918 section 4
      return [state, [{ kind: 'refresh', refresh: event.refresh }]]
    case 'stable expired':
      return [{ ...state, failures: 0 }, []]
    case 'reconfigured':
      return readjust(state, settings)
    case 'open': // 19, RFC 6608 section 3
      return refuse(state, settings, new BgpError('UNEXPECTED_MESSAGE_IN_ESTABLISHED', 'a second OPEN'))
    default: // ignores a start, and timers that this state does not have
      return commonEnding(state, event, settings) ?? [state, []]
  }
}
