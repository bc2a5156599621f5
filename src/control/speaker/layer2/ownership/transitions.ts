/** What several states have in common. */
import { staysForAgent } from '../../../../core/announcement/index.ts'
import type { Reason } from '../../../../core/reasons/reason.ts'
import { HANDOVER_MS, type ScanMode } from '../../../../ports/index.ts'
import type {
  Answering,
  Doubt,
  Event,
  Facts,
  Lost,
  Query,
  QueryResult,
  State,
  Wait,
  Waiting,
  Won,
  Yielded,
} from './state.ts'

/** A frame may be lost, so an unanswered query is repeated, unless clients are probably waiting already. */
export const ASK_ONCE: ScanMode = { asks: 'all hosts', attempts: 1 }
export const ASK_ANY_HOST: ScanMode = { asks: 'all hosts', attempts: 2 }
export const ASK_FORMER_OWNER: ScanMode = { ...ASK_ANY_HOST }
export const ASK_OWNER: ScanMode = { asks: 'owners', attempts: 3 }
/**
 * Each mode has its own scans, and a scan reports when its last address is settled. An answer on which this node lets
 * go must not grow old in a long one.
 */
export const ASK_RIVAL: ScanMode = { ...ASK_OWNER }
export const ASK_OWNER_PATIENTLY: ScanMode = { asks: 'owners', attempts: 5 }
/** A member may lack a processor for a moment. There is no hurry, because its death would cause an event. */
export const CHECK_MEMBER: ScanMode = { asks: 'all hosts', attempts: 10 }
export const CHECK_RETAINING: ScanMode = { asks: 'owners', attempts: 10 }

export const WAITING_FOR_AGENT: Reason = {
  code: 'waitingForAgent',
  message: 'waits until the node agent passes on the connections of the former owner',
}

export function answer(because: Answering['because'], facts: Facts): Answering {
  const { nowMs, pausedLinks, previousOwners, previousMacs } = facts
  return { at: 'answering', because, sinceMs: nowMs, pausedOn: pausedLinks, previousOwners, previousMacs }
}

/** There is nothing to wait for unless one of the nodes lives, and has told this one about its connections. */
export function takeFrom(nodes: ReadonlySet<string> | undefined, facts: Facts): Waiting | Answering {
  const ownerAmong = nodes?.intersection(facts.nodesKeeping ?? nodes)
  if (!ownerAmong?.size) return answer('elected', facts)
  return { at: 'waiting', reason: WAITING_FOR_AGENT, ownerAmong, wait: { request: facts.agent.nextRequest } }
}

/**
 * A busy speaker can take seconds to learn that this node's agent is silent, and to retain the address. Until then it
 * hands the address over, and does not answer as the owner. So both kinds of query take turns while it answers at all.
 */
export function askInTurn(
  { query, outcome }: QueryResult,
  { nowMs }: Facts,
  links?: readonly string[],
): Query | undefined {
  if (query.mode === ASK_FORMER_OWNER) return { mode: ASK_OWNER, dueMs: nowMs }
  return outcome === 'unanswered' ? { mode: ASK_FORMER_OWNER, dueMs: nowMs, links } : undefined
}

/** The nodes that can answer during a wait. A drained one does so only for a moment, and not for a silent agent. */
export function stillServing(nodes: ReadonlySet<string>, won: Won, { agent }: Facts): ReadonlySet<string> {
  const candidates = nodes.intersection(won.candidates)
  return agent.isSilent && won.isFit ? new Set([...candidates].filter(won.isFit)) : candidates
}

/** Only a node that keeps connections has any to protect from the winner's silent agent. */
export function whyRetain(event: Lost, { keepsConnections, cutOffMs, nowMs }: Facts): Reason | undefined {
  return event.canServe && keepsConnections && nowMs - cutOffMs > HANDOVER_MS.answers ? event.whyRetain?.() : undefined
}

/** The agent does not answer, and one of the speakers has just answered for the address. It stays there. */
export function waitFor([owner]: readonly string[], wait: Wait, { node }: Facts): Waiting | undefined {
  if (owner === undefined) return undefined
  return { at: 'waiting', reason: staysForAgent(owner, node), ownerAmong: new Set([owner]), wait }
}

/**
 * Whether the agent has confirmed its rules, or the node that has the clients can no longer serve them. A node that has
 * fallen silent may only be late with its heartbeats. So it is asked for the address once.
 */
export function isWaitOver({ wait, ownerAmong }: State, event: Event, facts: Facts): boolean {
  if (wait === undefined) return false
  if (event.kind === 'speaker left' && ownerAmong?.has(event.speaker)) return !event.isSilent
  if (event.kind === 'query result' && event.query.mode === ASK_ONCE && event.outcome !== 'answered') return true
  if (event.kind === 'query result' && event.query.mode === ASK_FORMER_OWNER && event.speakers.length === 0) return true
  const hasMember = ownerAmong !== undefined && !facts.members?.isDisjointFrom(ownerAmong)
  if (event.kind === 'won' && hasMember && stillServing(ownerAmong, event, facts).size === 0) return true
  return facts.agent.confirmed >= wait.request
}

/** The doubt ends once the watches have been reopened since it arose. Call it only if they have caught up. */
export function verifyWatches(doubt: Doubt, pauseMs: number, { conduct, nowMs }: Facts): Doubt | undefined {
  return conduct.verifiedMs >= doubt.sinceMs ? undefined : { ...doubt, dueMs: nowMs + pauseMs, reopensWatches: true }
}

/**
 * Leaves the address to one of the speakers that have just answered, if this one decides on stale information. Of two
 * such speakers, the one that has the clients keeps it, and otherwise the one whose node name comes first.
 */
export function yieldTo(
  speakers: readonly string[],
  hasClients: (speaker: string) => boolean,
  { node, conduct, members, isIsolated }: Facts,
): Yielded | undefined {
  const { staleness, isolation } = conduct
  const prevails = (speaker: string) =>
    members?.has(speaker) ? hasClients(speaker) || !isIsolated(speaker) || speaker < node : isolation.fromAddress
  const owner = speakers.find(prevails)
  if (staleness === undefined || owner === undefined) return undefined
  const reason = { code: staleness.code, message: `node ${owner} answers for the address, and ${staleness.message}` }
  return { at: 'yielded', reason, ownerAmong: new Set([owner]) }
}
