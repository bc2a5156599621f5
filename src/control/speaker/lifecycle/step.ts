/** The lifecycle of a speaker as a function: state, facts and input in, state and effects out. */
import { DURATIONS, REST_FACTOR } from './durations.ts'
import { nextHoldDown } from './hold-down.ts'
import { isolatesLink, isolatesRouters, nextLosses } from './isolation.ts'
import type { Api, Contact, Effect, Facts, Freshness, Input, Routers, State } from './state.ts'

export function step(before: State, observed: Facts, input: Input): [State, Effect[]] {
  if (input === 'stop' || before.phase.at === 'stopping') return [{ ...before, phase: { at: 'stopping' } }, []]
  // A starting speaker hears the heartbeats of others before it has joined them.
  if (!observed.joined) return [before, []]
  // The watches are reopened after a network fault: their old TCP connection looks healthy, but may deliver the missed
  // changes only many seconds later.
  const hasLinkBack = observed.links.some(link => isBack(link, before))
  const hasRoutersBack = before.routers.at === 'lost' && !isolatesRouters(observed)
  const restUntilMs = nextRest(before, observed)
  const hasWoken = input === 'reannounce this speaker' && hasStoodStill(before, observed)
  const hasDoubt = input === 'verify watches' || (hasWoken && observed.nowMs >= restUntilMs)
  const verifies = hasDoubt && observed.nowMs - before.verifiedMs >= DURATIONS.verifyWatches
  // A speaker that only lacks CPU time has lost no packets, because its kernel runs. New watches would take it seconds.
  const reopens =
    (verifies && !observed.isShortOfCpu) || hasLinkBack || hasRoutersBack || hasFoundOthers(before, observed)
  const facts = reopens ? { ...observed, areWatchesBehind: true } : observed
  const [start, startEffects] = nextStart(before, facts, input)
  const [reannouncement, announceEffects] = nextReannouncement(before, facts, input)
  const api = nextApi(before, facts)
  const state: State = {
    ...start,
    contact: nextContact(before, facts),
    losses: nextLosses(before, facts),
    paused: nextPaused(before, facts),
    returningUntilMs: hasLinkBack ? facts.nowMs + DURATIONS.returning : stillReturning(before, facts),
    api,
    freshness: nextFreshness(before.freshness, api, facts),
    verifiedMs: verifies ? facts.nowMs : before.verifiedMs,
    restUntilMs,
    routers: nextRouters(before, facts),
    holdDown: nextHoldDown(before, facts),
    reannouncement,
  }
  const effects = [...startEffects, ...announceEffects]
  if (reopens) effects.push('reopen watches')
  else if (verifies) effects.push('test connection')
  return [state, effects]
}

/** When `step` is due without an event; Infinity for never. */
export function nextStepMs(state: State, { nowMs, hasLostAddress, hasLostCarrier }: Facts): number {
  const { phase, contact, api, routers, holdDown, reannouncement } = state
  if (phase.at === 'stopping') return Infinity
  const times = [holdDown.untilMs, state.freshness.untilMs ?? Infinity, ...state.paused.values()]
  if (phase.at === 'cold start') times.push(phase.untilMs ?? Infinity)
  if (reannouncement !== undefined) times.push(reannouncement.dueMs)
  if (isRejoining(state)) times.push(nowMs + DURATIONS.pollWhileRejoining)
  if (hasLostAddress) times.push(nowMs + DURATIONS.pollWatches)
  if (contact.at === 'none' && hasLostCarrier) times.push(nowMs + DURATIONS.pollWithoutCarrier)
  else if (contact.at !== 'connected' || routers.at !== 'connected') times.push(nowMs + DURATIONS.pollRouters)
  else if (api.at !== 'current') times.push(nowMs + DURATIONS.pollWatches)
  return Math.min(...times.filter(ms => ms > nowMs))
}

export function isRejoining({ contact, paused }: State): boolean {
  return contact.at === 'rejoining' || [...paused.values()].some(Number.isFinite)
}

/**
 * A speaker that starts beside active ones announces first, and becomes active afterwards: until then the others answer
 * for its addresses. If all start together, each would thus announce every address. So in a cold start they become
 * active first, and wait for one another.
 */
function nextStart(
  { phase, isColdStart }: State,
  facts: Facts,
  input: Input,
): [Pick<State, 'phase' | 'isColdStart'>, Effect[]] {
  const { nowMs, isAnotherActive, isAnotherStarting } = facts
  const deciding = { at: 'deciding' } as const
  if (input === 'decided' && phase.at !== 'running')
    return [{ phase: { at: 'running' }, isColdStart }, isColdStart ? [] : ['activate']]
  if (phase.at === 'joining' && isAnotherActive) return [{ phase: deciding, isColdStart }, []]
  if (phase.at !== 'joining' && phase.at !== 'cold start') return [{ phase, isColdStart }, []]

  let untilMs = phase.at === 'cold start' ? phase.untilMs : undefined
  if (isAnotherActive || (input === 'ready' && isAnotherStarting)) untilMs ??= nowMs + DURATIONS.coldStart
  const isOverdue = nowMs >= (untilMs ?? Infinity)
  const activates = input === 'ready' && untilMs !== undefined && !isOverdue && !isColdStart
  const isOver = isOverdue || (input === 'ready' && !isAnotherStarting)
  return [
    { phase: isOver ? deciding : { at: 'cold start', untilMs }, isColdStart: isColdStart || activates },
    activates ? ['activate'] : [],
  ]
}

function stillReturning({ returningUntilMs: untilMs = -Infinity }: State, facts: Facts): number | undefined {
  return facts.areWatchesBehind && facts.nowMs < untilMs ? untilMs : undefined
}

/**
 * Whether the speaker can stop waiting for its watches. If all nodes are returning, as after a reboot of the switch, it
 * need not wait: no other node has newer objects, or has taken its clients.
 */
function hasCaughtUp({ areWatchesBehind, areAllReturning, hasFoundAll, reach }: Facts): boolean {
  return !areWatchesBehind || (areAllReturning && hasFoundAll && reach === 'most')
}

function hasFoundOthers({ contact }: State, { reach }: Facts): boolean {
  return (contact.at === 'none' && reach !== 'none') || (contact.at === 'few' && reach === 'most')
}

/**
 * The others have just taken this node for dead or suspect, and it has noticed no loss or return of theirs. So it was
 * probably paused, and may have lost packets without noticing a network fault.
 */
function hasStoodStill({ losses }: State, { refutedMs, nowMs }: Facts): boolean {
  return nowMs - refutedMs < DURATIONS.oneLoss && nowMs - losses.sinceMs >= DURATIONS.oneLoss
}

/**
 * A slow machine can look paused again and again, and reopening the watches makes it slower still. So the speaker lets
 * them catch up, and then rests in proportion to the time that this took.
 */
function nextRest({ api, verifiedMs, restUntilMs }: State, { nowMs }: Facts): number {
  const isCatchingUp = api.at !== 'current' && api.sinceMs <= verifiedMs
  if (!isCatchingUp) return restUntilMs
  return nowMs + Math.min(REST_FACTOR * (nowMs - verifiedMs), DURATIONS.longestRest)
}

/** Carrier is not enough: spanning tree may still block the switch port. */
function isBack({ name, carrier, isSilent }: Facts['links'][number], { paused }: State): boolean {
  return paused.get(name) === Infinity && carrier && !isSilent
}

function isUpToDate(facts: Facts): boolean {
  return facts.reach !== 'none' && facts.hasFoundAll && hasCaughtUp(facts)
}

function nextContact(before: State, facts: Facts): Contact {
  const { contact } = before
  if (facts.reach !== 'most') return { at: facts.reach }
  if (hasFoundOthers(before, facts)) return { at: 'rejoining', untilMs: facts.nowMs + DURATIONS.search }
  const searches = contact.at === 'rejoining' && facts.nowMs < contact.untilMs && !isUpToDate(facts)
  return searches ? contact : { at: 'connected' }
}

/**
 * A speaker that is cut off takes every address for its own. If it announced as soon as its link is back, it would take
 * clients from the real owners and reset their connections. So it first finds the others and catches up.
 */
function nextPaused(before: State, facts: Facts): State['paused'] {
  const paused = new Map<string, number>()
  // Having found nobody says nothing about the others if the speaker could not search.
  const lostMs = facts.reach === 'none' ? facts.stalledMs : 0
  for (const link of facts.links) {
    const untilMs = before.paused.get(link.name)
    if (isolatesLink(facts, link)) paused.set(link.name, Infinity)
    else if (untilMs === undefined || (isUpToDate(facts) && !facts.hasUnconfirmedLoss)) continue
    else if (hasFoundOthers(before, facts) || isBack(link, before))
      paused.set(link.name, facts.nowMs + DURATIONS.search)
    else if (facts.nowMs < untilMs + lostMs) paused.set(link.name, untilMs + lostMs)
  }
  return paused
}

function nextApi({ api, returningUntilMs }: State, { areWatchesBehind, nowMs }: Facts): Api {
  if (!areWatchesBehind) return { at: 'current' }
  if (api.at === 'current') return { at: 'behind', sinceMs: nowMs }
  const limitMs = returningUntilMs !== undefined ? DURATIONS.catchUp : DURATIONS.apiLost
  return api.at === 'behind' && nowMs - api.sinceMs >= limitMs ? { ...api, at: 'lost' } : api
}

/** An outdated node stays so when the others lose the API server too, because they still know more. */
function nextFreshness({ isOutdated, untilMs }: Freshness, api: Api, { doMostHaveApi, nowMs }: Facts): Freshness {
  const isChanging = isOutdated ? api.at !== 'lost' : api.at === 'lost' && doMostHaveApi
  if (!isChanging) return { isOutdated }
  const dueMs = untilMs ?? nowMs + DURATIONS.outdated
  return nowMs < dueMs ? { isOutdated, untilMs: dueMs } : { isOutdated: !isOutdated }
}

function nextRouters({ routers }: State, facts: Facts): Routers {
  if (isolatesRouters(facts)) return { at: 'lost' }
  if (routers.at === 'lost') return { at: 'back', sinceMs: facts.nowMs, hasCaughtUp: false }
  if (routers.at !== 'back' || facts.nowMs - routers.sinceMs >= DURATIONS.localRoutes) return { at: 'connected' }
  return { ...routers, hasCaughtUp: routers.hasCaughtUp || hasCaughtUp(facts) }
}

/**
 * Merges requests that come in quick succession, so that this speaker announces again once, and asks the others to do
 * so at most once.
 */
function nextReannouncement(
  { reannouncement: waiting, losses, verifiedMs }: State,
  { nowMs, hasFoundAll, missed, areWatchesBehind }: Facts,
  input: Input,
): [State['reannouncement'], Effect[]] {
  const latestMs = waiting?.latestMs ?? nowMs + DURATIONS.announceAgainAtLatest
  const isForAll = input === 'reannounce all speakers' || waiting?.isForAll === true
  const isRequested = input.startsWith('reannounce')
  if (!isRequested && (waiting === undefined || nowMs < waiting.dueMs)) return [waiting, []]
  const waitMs = missed > losses.earlier ? DURATIONS.announceAgainWhileMissing : DURATIONS.announceAgain
  // Until it has found all nodes and the changes that it may have missed, this speaker may still hold their addresses.
  const isVerifying = areWatchesBehind && nowMs - verifiedMs < DURATIONS.catchUp
  if (nowMs < latestMs && (isRequested || !hasFoundAll || isVerifying))
    return [{ dueMs: Math.min(nowMs + waitMs, latestMs), latestMs, isForAll }, []]
  return [undefined, isForAll ? ['ask others to announce', 'announce again'] : ['announce again']]
}
