/**
 * With `--no-fail-back`, a speaker without the API server may have an outdated record of an owner. It then elects
 * another node while the others elect this one, and nobody answers. So a node on standby asks for such an address.
 */
import type { Reason } from '../../../../core/reasons/reason.ts'
import { DURATIONS } from './durations.ts'
import type { Event, Facts, QueryResult, Standby, State } from './state.ts'
import { ASK_OWNER_PATIENTLY, answer, stillServing, takeFrom, verifyWatches, whyRetain } from './transitions.ts'

const UNANSWERED: Reason = {
  code: 'apiServerLost',
  message: 'no node answers for the service IP, and the record of its owner may be outdated: announcing it',
}

export function afterStandby(state: Standby, event: Event, facts: Facts): State {
  const { handover, ownedUntilMs = -Infinity } = state
  switch (event.kind) {
    case 'won': {
      if (handover?.hasClients) return answer('elected', facts)
      const ownerAmong = state.ownerAmong ?? (event.isJoining ? event.candidates : undefined)
      return takeFrom(ownerAmong && stillServing(ownerAmong, event, facts), facts)
    }
    case 'lost': {
      const reason = handover?.hasClients ? whyRetain(event, facts) : undefined
      if (reason) return { ...answer('retained', facts), reason }
      return { ...state, ownerAmong: event.ownerAmong, chance: event.chance }
    }
    case 'new owner announced':
      return handover ? { ...state, handover: { ...handover, hasClients: false } } : state
    case 'speakers changed without API':
    case 'owner missing': {
      const isLikely = state.chance === 'likely' || (state.chance === 'possible' && ownedUntilMs > facts.reachedApiMs)
      return isLikely ? followDoubt({ ...state, doubt: { sinceMs: facts.nowMs, dueMs: facts.nowMs } }, facts) : state
    }
    case 'query result':
      return takeIfUnanswered(state, event, facts)
    case 'look':
      return followDoubt(handover && facts.nowMs >= handover.untilMs ? { ...state, handover: undefined } : state, facts)
    default:
      return state
  }
}

function followDoubt(state: Standby, facts: Facts): Standby {
  const { nowMs, conduct } = facts
  if (state.doubt === undefined || nowMs < state.doubt.dueMs) return state
  if (conduct.isBehind) return ask({ ...state, doubt: undefined }, facts)
  const doubt = verifyWatches(state.doubt, DURATIONS.catchUp, facts)
  return { ...state, doubt, ownedUntilMs: doubt && state.ownedUntilMs }
}

function takeIfUnanswered(state: Standby, { outcome, isInSubnet }: QueryResult, facts: Facts): State {
  if (outcome !== 'unanswered' || !isInSubnet) return state
  if (facts.nowMs < facts.reunionMs + DURATIONS.return) return ask(state, facts)
  return { ...answer('unanswered', facts), reason: UNANSWERED }
}

function ask(state: Standby, { nowMs, reunionMs }: Facts): Standby {
  return { ...state, query: { mode: ASK_OWNER_PATIENTLY, dueMs: Math.max(nowMs, reunionMs + DURATIONS.return) } }
}
