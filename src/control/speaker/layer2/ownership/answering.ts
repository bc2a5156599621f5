import type { Reason } from '../../../../core/reasons/reason.ts'
import { HANDOVER_MS } from '../../../../ports/index.ts'
import { DURATIONS } from './durations.ts'
import {
  type Answering,
  type Event,
  type Facts,
  type Lost,
  type QueryResult,
  STANDBY,
  type Standby,
  type State,
} from './state.ts'
import {
  ASK_ANY_HOST,
  ASK_FORMER_OWNER,
  ASK_RIVAL,
  askInTurn,
  isWaitOver,
  verifyWatches,
  waitFor,
  whyRetain,
  yieldTo,
} from './transitions.ts'

const HAS_CLIENTS: Reason = { code: 'owner', message: 'keeps the address, which it has taken from a silent node' }

export function afterAnswering(before: Answering, event: Event, facts: Facts): State {
  const state = isWaitOver(before, event, facts) ? endWait(before, facts) : before
  switch (event.kind) {
    case 'won':
      return state.reason === undefined ? state : { ...state, because: 'elected', reason: undefined }
    case 'lost':
      return afterLoss(state, event, facts)
    case 'claimed':
      return afterClaim(state, event.speaker, event.link, facts)
    case 'query result':
      return afterQuery(state, event, facts)
    case 'link paused':
      return { ...state, pausedOn: [...new Set(state.pausedOn).add(event.link)], ownerAmong: undefined }
    case 'link unanswered':
      return answerOn([event.link], state)
    case 'link resumed':
      return state.pausedOn.includes(event.link) ? beginWait(state, state.wait?.announces, facts) : state
    case 'announce again':
      return state.wait ? { ...state, wait: { ...state.wait, announces: true } } : beginWait(state, true, facts)
    case 'look':
      return followDoubt(state, facts)
    default:
      return state
  }
}

function afterLoss(state: Answering, event: Lost, facts: Facts): State {
  const { canServe, ownerAmong, chance } = event
  if (state.because === 'unanswered' && facts.conduct.mayTakeUnanswered && chance !== 'none') return state
  if (event.waitsOutPause && canServe) return { ...state, reason: state.reason ?? HAS_CLIENTS }
  const hasClients = state.pausedOn.length === 0 && state.previousOwners.length === 0 && state.doubt === undefined
  // The failure of this node's own agent does not make it let go.
  const isRetained = state.because === 'retained' && canServe
  const reason = isRetained ? event.whyRetain?.() : hasClients && whyRetain(event, facts)
  if (reason) return { ...state, because: 'retained', reason }
  const standby = { ...handOver(hasClients, facts), chance, ownerAmong }
  return canServe && ownerAmong ? standby : { ...standby, handover: undefined }
}

function handOver(hasClients: boolean, { nowMs }: Facts): Standby {
  return { ...STANDBY, ownedUntilMs: nowMs, handover: { untilMs: nowMs + HANDOVER_MS.answers, hasClients } }
}

/** Both a link that resumes and gratuitous packets may take clients from another node. */
function beginWait(state: Answering, announces: boolean | undefined, facts: Facts): Answering {
  const { agent, nodesKeeping } = facts
  if (!nodesKeeping?.size) return endWait(state, facts)
  const ownerAmong = (state.pausedOn.length > 0 && state.ownerAmong) || nodesKeeping
  return { ...state, ownerAmong, wait: { request: agent.nextRequest, announces } }
}

function endWait(state: Answering, { pausedLinks }: Facts): Answering {
  const resumed = state.pausedOn.filter(link => !pausedLinks.includes(link))
  return answerOn(resumed, { ...state, wait: undefined })
}

/** A claim on a paused link is to be expected, so it leaves no doubt behind. */
function answerOn(links: readonly string[], state: Answering): Answering {
  const pausedOn = state.pausedOn.filter(link => !links.includes(link))
  return pausedOn.length === state.pausedOn.length ? state : { ...state, pausedOn, doubt: undefined }
}

/**
 * The former owner learns of a takeover a moment later, and claims the address until then. That is no reason to reopen
 * the watches, which would delay the next change. If it goes on announcing, further claims follow.
 */
function afterClaim(state: Answering, rival: string, link: string, facts: Facts): State {
  const { conduct, nowMs, agent, nodesKeeping } = facts
  // A winner that wakes from a pause answers until it has found out that this node retains the address.
  if (state.because === 'retained')
    return state.query ? state : { ...state, query: { mode: ASK_RIVAL, dueMs: nowMs + DURATIONS.winnerGivesWay } }
  const isPaused = state.pausedOn.includes(link)
  const isUpToDate = !conduct.isBehind && conduct.staleness === undefined
  if (!isPaused && isUpToDate && nowMs - state.sinceMs < DURATIONS.takeover) return state
  const hasRivalClients = isPaused || conduct.isolation.fromAddress
  const doubt = state.doubt ?? { sinceMs: nowMs, dueMs: nowMs + DURATIONS.takeover, rival, hasRivalClients }
  const claimed = { ...state, doubt, ownerAmong: new Set([rival]) }
  const mayBeRetained = agent.isSilent && nodesKeeping?.has(rival) && !isPaused && !state.wait
  return mayBeRetained ? beginWait(claimed, true, facts) : claimed
}

/** If two speakers answer for an address, one has missed a change. This one reopens its watches to rule itself out. */
function followDoubt(state: Answering, facts: Facts): Answering {
  const { conduct, nowMs, isStarting } = facts
  const { doubt } = state
  if (doubt === undefined || nowMs < doubt.dueMs) return state
  if (conduct.staleness)
    return {
      ...state,
      query: { mode: ASK_RIVAL, dueMs: nowMs },
      doubt: { ...doubt, dueMs: Infinity, reopensWatches: false },
    }
  if (conduct.isBehind || state.pausedOn.length > 0) return state
  // A starting speaker claims its addresses before it becomes active, and only then does this one give them up.
  if (isStarting(doubt.rival ?? ''))
    return { ...state, doubt: { sinceMs: doubt.sinceMs, rival: doubt.rival, dueMs: nowMs + DURATIONS.queryAgain } }
  return { ...state, doubt: verifyWatches(doubt, DURATIONS.betweenQueries, facts) }
}

function afterQuery(state: Answering, result: QueryResult, facts: Facts): State {
  const { query, outcome, speakers } = result
  if (query.mode === ASK_FORMER_OWNER && state.wait) return { ...state, query: askInTurn(result, facts) }
  if (query.mode.asks === 'all hosts') return outcome === 'unanswered' ? answerOn(query.links ?? [], state) : state
  if (state.because === 'retained' && speakers.length > 0) return handOver(false, facts)
  const hasClients = (speaker: string) => speaker === state.doubt?.rival && state.doubt.hasRivalClients === true
  const yielded = yieldTo(speakers, hasClients, facts)
  // The rival may hear this node in the meantime, and let go. So the address is asked for once this node is silent.
  if (yielded) return { ...yielded, query: { mode: ASK_ANY_HOST, dueMs: facts.nowMs, afterCommit: true } }
  const settled = state.doubt?.dueMs === Infinity ? { ...state, doubt: undefined } : state
  if (!state.wait || !facts.agent.isSilent || outcome === 'not sent') return settled
  const keeping = speakers.filter(speaker => facts.nodesKeeping?.has(speaker))
  const next = state.pausedOn.length > 0 ? askInTurn(result, facts, state.pausedOn) : undefined
  return waitFor(keeping, state.wait, facts) ?? (next ? { ...settled, query: next } : endWait(settled, facts))
}
