/** The two states in which this node is elected, and another one answers. */
import { DURATIONS } from './durations.ts'
import type { Event, Facts, Lost, Standby, State, Waiting, Yielded } from './state.ts'
import {
  ASK_ANY_HOST,
  ASK_FORMER_OWNER,
  answer,
  askInTurn,
  CHECK_RETAINING,
  isWaitOver,
  takeFrom,
  WAITING_FOR_AGENT,
  waitFor,
  yieldTo,
} from './transitions.ts'

export function afterWaiting(state: Waiting, event: Event, facts: Facts): State {
  if (event.kind === 'lost') return standBy(event)
  if (isWaitOver(state, event, facts)) return answer('elected', facts)
  // Whatever has changed may have made the owner let go.
  if (event.kind === 'won' && facts.agent.isSilent && state.query?.pauseMs)
    return { ...state, query: { mode: CHECK_RETAINING, dueMs: facts.nowMs + DURATIONS.takeover } }
  if (event.kind !== 'query result' || event.outcome === 'not sent') return state
  if (event.query.mode === ASK_FORMER_OWNER) return { ...state, query: askInTurn(event, facts) }
  if (event.query.mode.asks === 'all hosts') return event.outcome === 'answered' ? state : answer('elected', facts)
  const query = state.reason === WAITING_FOR_AGENT ? askInTurn(event, facts) : undefined
  return waitFor(event.speakers, state.wait, facts) ?? (query ? { ...state, query } : answer('elected', facts))
}

export function afterYielded(state: Yielded, event: Event, facts: Facts): State {
  const { nowMs, conduct } = facts
  const isOwner = (speaker: string) => state.ownerAmong!.has(speaker)
  switch (event.kind) {
    case 'won':
      return conduct.staleness ? state : takeBack(state, facts)
    case 'lost':
      return standBy(event)
    case 'speaker left':
      if (!isOwner(event.speaker)) return state
      return { ...answer('elected', facts), doubt: { sinceMs: nowMs, dueMs: nowMs + DURATIONS.newOwner } }
    case 'query result':
      if (event.outcome === 'not sent') return state
      if (event.query.mode.asks === 'all hosts') return event.outcome === 'answered' ? state : answer('elected', facts)
      return yieldTo(event.speakers, isOwner, facts) ?? takeBack(state, facts)
    default:
      return state
  }
}

/** The other node may be handing the address over, or have stopped answering. Only the first is worth a wait. */
function takeBack({ ownerAmong }: Yielded, facts: Facts): State {
  const state = takeFrom(ownerAmong, facts)
  return state.at === 'waiting' ? { ...state, query: { mode: ASK_ANY_HOST, dueMs: facts.nowMs } } : state
}

function standBy({ chance, ownerAmong }: Lost): Standby {
  return { at: 'standby', chance, ownerAmong }
}
