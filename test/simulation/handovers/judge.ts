/** What clients may see of a hand-over with a second fault. */

import { HANDOVER_MS } from '../../../src/ports/index.ts'
import { TICK_MS } from '../../../src/protocols/holders/index.ts'
import type { FaultKind } from '../../framework/faults/kinds.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { problemIf } from '../../framework/guarantees/judge.ts'
import { longestMs } from '../client/answers.ts'
import { AGENT_BACK_MS, type Combination } from './combinations.ts'
import { FORMER, HANDOVERS, type Handover, NEW } from './kinds.ts'
import { connectsMs, INTERVAL_MS, type Seen } from './play.ts'

type Round = Seen['rounds'][number]

const AGENT_FAULTS: FaultKind[] = ['agent-killed', 'agent-frozen']
/** An agent may confirm its rules just before it fails. The address then moves within this time. */
const CONFIRMED_MS = 100
/** The client has its first connection this long after it has begun. */
const FIRST_CONNECTION_MS = 400

export function problemsOf(combination: Combination, seen: readonly Seen[]): string[] {
  return seen.flatMap(one =>
    [gaps, twoOwners, resets, takesWithoutAgent, needlessMoves, outcome]
      .flatMap(judge => judge(combination, one))
      .map(problem => `${one.service.addresses[0]} ${problem}`),
  )
}

/** When the second fault begins on the node; Infinity if it is of another kind, or on the other node. */
function beginOf({ second }: Combination, node: string, ...kinds: FaultKind[]): number {
  return second.find(({ kind, on }) => kinds.includes(kind) && on.includes(node))?.beginMs ?? Infinity
}

/** A speaker without the API server does not learn of a label or an annotation. That holds for upstream's too. */
function missesChange(combination: Combination, node: string): boolean {
  const { handover } = combination
  return (
    handover.needsApi === true && handover !== HANDOVERS.start && beginOf(combination, node, 'api-unreachable') <= 0
  )
}

function gaps(combination: Combination, { service, rounds }: Seen): string[] {
  const deathMs = Math.min(beginOf(combination, NEW, 'reboot'), beginOf(combination, FORMER, 'reboot'))
  // During a flap or a pause, the successor may wait for the node. But once it answers, it must go on.
  const takenMs = rounds.find(({ nodes }) => nodes.some(node => node !== NEW))?.atMs ?? Infinity
  const isExcused = ({ atMs }: Round) =>
    (!combination.handover.needsApi && atMs < 0 && (atMs < takenMs || atMs >= deathMs)) ||
    (service.loses !== undefined && atMs >= deathMs && atMs < deathMs + boundMs('pause-wait')) ||
    (missesChange(combination, NEW) && atMs >= HANDOVER_MS.answers)
  const ms = longestMs(rounds, INTERVAL_MS, round => round.nodes.length === 0 && !isExcused(round))
  const bound = deathMs < Infinity ? boundAfterDeath(combination) : 'always-answered'
  return problemIf(ms > boundMs(bound), `has no answer for ${ms} ms`)
}

function boundAfterDeath(combination: Combination) {
  // A speaker that has just started has never heard the dead node, and cannot confirm its silence.
  if (combination.handover === HANDOVERS.start) return 'served-return'
  return beginOf(combination, NEW, ...AGENT_FAULTS) < Infinity ? 'always-answered' : 'served-crash'
}

function twoOwners(combination: Combination, { rounds }: Seen): string[] {
  const isOutdated = combination.second.some(({ kind }) => kind === 'api-unreachable')
  const ms = longestMs(rounds, INTERVAL_MS, ({ nodes }) => nodes.length > 1)
  return problemIf(ms > boundMs(isOutdated ? 'one-owner-outdated' : 'one-owner'), `has two owners for ${ms} ms`)
}

/** The former owner's agent sends a claim soon after the first connection, and repeats it once a tick if it is lost. */
function claimsArriveMs(handover: Handover): number {
  return handover.needsApi ? connectsMs(handover) + FIRST_CONNECTION_MS : TICK_MS
}

/** Connections can be kept only if both nodes live, and the agent of the node that has them has told the other one. */
function resets(combination: Combination, { service, resetBy }: Seen): string[] {
  const { handover, second } = combination
  const mustMove = handover === HANDOVERS.drain && beginOf(combination, NEW, ...AGENT_FAULTS) < Infinity
  const isUntold = beginOf(combination, FORMER, ...AGENT_FAULTS) <= claimsArriveMs(handover)
  const hasDeath = second.some(({ kind }) => kind === 'reboot')
  if (service.loses !== undefined || hasDeath || mustMove || isUntold) return []
  return problemIf(resetBy.length > 0, `has connections reset by ${resetBy.join()}`)
}

/** The times at which the client has changed to another node. */
function movesOf(rounds: readonly Round[]): Round[] {
  const known = rounds.filter(({ used }) => used !== undefined)
  return known.filter(({ used }, i) => i > 0 && used !== known[i - 1]!.used)
}

function takesWithoutAgent(combination: Combination, { rounds }: Seen): string[] {
  if (combination.handover === HANDOVERS.drain || beginOf(combination, FORMER, 'reboot') < Infinity) return []
  const failedMs = beginOf(combination, NEW, ...AGENT_FAULTS) + CONFIRMED_MS
  const early = movesOf(rounds).filter(({ atMs, used }) => used === NEW && failedMs < atMs && atMs < AGENT_BACK_MS)
  return early.map(({ atMs }) => `moves at ${atMs} ms to the node whose agent does not answer`)
}

/** The failure of an agent adds no move, and puts the hand-over off only until the agent is back. */
function needlessMoves({ handover, second }: Combination, { rounds }: Seen): string[] {
  if (!second.every(({ kind }) => AGENT_FAULTS.includes(kind))) return []
  const moves = movesOf(rounds)
  const allowed = handover.needsApi ? moves.filter(({ atMs }) => atMs >= 0).slice(0, 1) : moves.slice(0, 2)
  return [
    ...problemIf(moves.length > allowed.length, `moves at ${moves.map(({ atMs }) => atMs).join(', ')} ms`),
    ...problemIf(rounds.at(-1)!.used !== NEW, `ends at ${rounds.at(-1)!.used}`),
  ]
}

function outcome(combination: Combination, { rounds }: Seen): string[] {
  const { nodes, used } = rounds.at(-1)!
  if (missesChange(combination, NEW) || missesChange(combination, FORMER)) return []
  return problemIf(nodes.join() !== used, `ends with answers by [${nodes}], and its client at ${used}`)
}
