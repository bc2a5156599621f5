/** Checks a history against the guarantees. */

import { boundMs } from './bounds.ts'
import { judgesOf } from './guarantees.ts'
import type { History } from './history.ts'
import type { Judge } from './judge.ts'
import { type Moment, momentsOf } from './moments.ts'
import { servedBoundMs } from './served-bound.ts'

export interface Violation {
  readonly guarantee: string
  readonly address?: string
  readonly problem: string
  readonly from: number
  readonly to: number
}

export interface Result {
  readonly violations: readonly Violation[]
  /** For each guarantee: the share of the time in which it applied, and its longest problem, also within the bound. */
  readonly coverage: readonly { guarantee: string; share: number; longestMs: number }[]
  /** The bound that applied to each problem of `served`. */
  readonly outageBoundsMs: readonly number[]
  readonly stalledMs: number
}

interface Episode {
  readonly problem: string
  readonly first: Moment
  last: Moment
}

export function check(history: History): Result {
  const moments = momentsOf(history)
  const run = { ...history, moments }
  const end = moments.at(-1)!
  const violations: Violation[] = []
  const outageBoundsMs: number[] = []
  const coverage = Object.entries(judgesOf(run)).map(([guarantee, judges]) => {
    let share = 0
    let longestMs = 0
    for (const { subject, judge } of judges) {
      const { episodes, appliedMs } = episodesOf(moments, judge)
      share += appliedMs / end.clockMs / judges.length
      for (const { problem, first, last } of episodes) {
        const ms = last.clockMs - first.clockMs
        longestMs = Math.max(longestMs, ms)
        const limitMs = guarantee === 'served' ? servedBoundMs(run, subject!, first, last) : boundMs(guarantee)
        // A history begins before the client has seen anything.
        if (guarantee === 'served' && first.clockMs > 0) outageBoundsMs.push(limitMs)
        if (ms >= limitMs)
          violations.push({ guarantee, address: subject?.address, problem, from: first.at, to: last.at })
      }
    }
    return { guarantee, share, longestMs }
  })
  violations.push(...statusViolations(history, end.at))
  violations.sort((a, b) => a.from - b.from)
  return { violations, coverage, outageBoundsMs, stalledMs: end.at - moments[0]!.at - end.clockMs }
}

function episodesOf(moments: readonly Moment[], judge: Judge): { episodes: Episode[]; appliedMs: number } {
  const episodes: Episode[] = []
  let open: Episode[] = []
  let appliedMs = 0
  for (const [i, moment] of moments.entries()) {
    const problems = judge(moment, i)
    if (problems !== undefined) appliedMs += moment.clockMs - (moments[i - 1]?.clockMs ?? 0)
    open = (problems ?? []).map(
      problem => open.find(episode => episode.problem === problem) ?? { problem, first: moment, last: moment },
    )
    for (const episode of open) episode.last = moment
    episodes.push(...open.filter(({ first }) => first === moment))
  }
  return { episodes, appliedMs }
}

/** The command itself has waited for the bound. */
function statusViolations({ events }: History, at: number): Violation[] {
  const status = events.find(event => event.kind === 'status')
  if (status?.isClean) return []
  return [{ guarantee: 'clean-status', problem: status?.output ?? 'the run did not end', from: at, to: at }]
}
