/** The one function that decides whether this node answers for an address: state, event and facts in, effects out. */
import { afterAnswering } from './answering.ts'
import { DURATIONS } from './durations.ts'
import { afterWaiting, afterYielded } from './elected.ts'
import { afterStandby } from './standby.ts'
import type { Effect, Event, Facts, Query, State } from './state.ts'
import { ASK_ANY_HOST, ASK_ONCE, ASK_OWNER, ASK_OWNER_PATIENTLY, CHECK_MEMBER, CHECK_RETAINING } from './transitions.ts'

export function step(before: State, event: Event, facts: Facts): [State, Effect[]] {
  // The result of a query from an earlier state is old evidence.
  if (event.kind === 'query result' && event.query !== before.query) return [before, []]
  let state = next(event.kind === 'query result' ? { ...before, query: undefined } : before, event, facts)
  const query = nextQuery(state, event, facts)
  if (query !== state.query) state = { ...state, query }
  const { previousOwners, previousMacs } = facts
  if (state.at === 'answering' && state.previousOwners !== previousOwners)
    state = { ...state, previousOwners, previousMacs }
  return [state, effectsOf(before, state, event)]
}

/** When the state needs a `look`; Infinity for never. */
export function nextLookMs(state: State): number {
  const handover = state.at === 'standby' ? state.handover : undefined
  return Math.min(handover?.untilMs ?? Infinity, state.doubt?.dueMs ?? Infinity)
}

function next(state: State, event: Event, facts: Facts): State {
  switch (state.at) {
    case 'standby':
      return afterStandby(state, event, facts)
    case 'waiting':
      return afterWaiting(state, event, facts)
    case 'answering':
      return afterAnswering(state, event, facts)
    case 'yielded':
      return afterYielded(state, event, facts)
  }
}

function nextQuery(state: State, event: Event, facts: Facts): Query | undefined {
  const { query } = state
  if (state.at === 'standby' && (state.chance === 'none' || !facts.conduct.mayTakeUnanswered)) return undefined
  const hasOwnerLeft = event.kind === 'speaker left' && state.ownerAmong?.has(event.speaker)
  const links = state.at === 'answering' ? state.pausedOn : undefined
  if (hasOwnerLeft && (state.wait || links?.length)) return { mode: ASK_ONCE, dueMs: facts.nowMs, links }
  if (query !== undefined && query.pauseMs === undefined) return query
  const routine = routineQuery(state, facts)
  if (routine && event.kind === 'owner missing' && state.at !== 'standby')
    return { ...routine, dueMs: facts.nowMs, pauseMs: undefined }
  return routine?.mode === query?.mode ? query : routine
}

/** A node that leaves an address to another one keeps checking that the address is answered. */
function routineQuery(state: State, facts: Facts): Query | undefined {
  const { nowMs, conduct, members, agent } = facts
  const dueMs = nowMs + DURATIONS.queryAgain
  const pauseMs = DURATIONS.betweenQueries
  if (state.at === 'waiting' && state.reason?.code === 'nodeAgentSilent')
    return { mode: CHECK_RETAINING, dueMs, pauseMs }
  // The former owner first has to learn that this node's agent is silent.
  if (state.wait && agent.isSilent) return { mode: ASK_OWNER, dueMs: nowMs + DURATIONS.takeover }
  const mode = members && state.ownerAmong?.isSubsetOf(members) ? CHECK_MEMBER : ASK_ANY_HOST
  switch (state.at) {
    case 'standby':
      if (conduct.name !== 'Isolated(API)') return undefined
      return {
        mode: ASK_OWNER_PATIENTLY,
        dueMs: nowMs + DURATIONS.standbyQueryAgain,
        pauseMs: DURATIONS.betweenStandbyQueriesPerSpeaker * (members?.size ?? 1),
      }
    case 'waiting':
      return { mode, dueMs, pauseMs }
    case 'answering':
      if (state.pausedOn.length === 0 || state.ownerAmong === undefined) return undefined
      return { mode, dueMs, pauseMs, links: state.pausedOn }
    case 'yielded':
      return { mode: ASK_OWNER, dueMs, pauseMs }
  }
}

function effectsOf(before: State, state: State, event: Event): Effect[] {
  const effects: Effect[] = []
  const isElection = event.kind === 'won' || event.kind === 'lost'
  const hasNewReason = state.reason?.message !== before.reason?.message
  // These two end with a fact of the lifecycle, but only an election can say what follows.
  const isProvisional = state.at === 'yielded' || (state.at === 'answering' && state.because === 'unanswered')
  const hasNewRow = state !== before && rowOf(state) !== rowOf(before)
  if (hasNewRow) effects.push('update table')
  // An election is part of a pass, which ends with a commit.
  if (!isElection && (state.at !== before.at || hasNewReason || (isProvisional && event.kind === 'look')))
    effects.push('decide again')
  else if (!isElection && hasNewRow) effects.push('commit')
  if (hasNewReason && state.reason && !['owner', 'waitingForAgent'].includes(state.reason.code))
    effects.push('log reason')
  if (state.wait && state.wait.request !== before.wait?.request) effects.push('ask agent')
  if (state.doubt?.reopensWatches && state.doubt !== before.doubt) effects.push('verify watches')
  const isAnnouncementDue = before.wait?.announces || event.kind === 'announce again'
  if (isAnnouncementDue && state.at === 'answering' && !state.wait) effects.push('announce')
  if (before.at === 'answering' && state.at !== 'answering') effects.push('end conflicts')
  // If one owner has stopped answering for one address, it has probably done so for all.
  const isRoutine = event.kind === 'query result' && event.query.pauseMs !== undefined
  if (isRoutine && (state.at !== before.at || hasNewRow)) effects.push('check all owners')
  return effects
}

/** What the responder needs to know, as text for comparison. */
function rowOf(state: State): string {
  if (state.at === 'answering') return `${state.pausedOn} ${state.previousOwners}`
  return state.at === 'standby' && state.handover ? 'handed over' : ''
}
