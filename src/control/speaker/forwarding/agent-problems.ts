/** Reads the problems of the node agent beside this speaker, and publishes them. The agent may write no object. */
import { AGENT_PROBLEMS_PATH, type AgentProblem, parseAgentProblems } from '../../../api/index.ts'
import { type Clock, type Metrics, SPEAKER_METRICS, type Task } from '../../../ports/index.ts'
import type { LocalGet } from '../../shared/data-plane/index.ts'
import { pollingTask } from '../../shared/polling.ts'

export interface AgentProblemsOptions {
  readonly node: string
  readonly get: LocalGet
  /** Gets undefined while no agent answers. */
  readonly publish: (json: string | undefined) => void
  readonly metrics: Metrics
  readonly clock: Clock
}

/** The pause doubles while the answer stays the same. No traffic depends on it: it only feeds reports and alerts. */
const PAUSE_MS = { first: 5000, last: 60_000 } as const

export function agentProblemsReport({ node, get, publish, metrics, clock }: AgentProblemsOptions): Task {
  let known: readonly AgentProblem[] | undefined
  let pauseMs: number = PAUSE_MS.first

  const read = async () => {
    const result = await get(AGENT_PROBLEMS_PATH)
    return 'body' in result ? parseAgentProblems(result.body) : undefined
  }
  const report = (problems: readonly AgentProblem[] | undefined) => {
    const gauge = metrics.gauge(SPEAKER_METRICS.nodeAgentProblem)
    for (const { feature, code } of known ?? []) gauge.remove({ node, feature, reason: code })
    for (const { feature, code } of problems ?? []) gauge.set(1, { node, feature, reason: code })
    known = problems
    publish(problems && JSON.stringify(problems))
  }
  const handle = (problems: readonly AgentProblem[] | undefined) => {
    const hasChanged = JSON.stringify(problems) !== JSON.stringify(known)
    if (hasChanged) report(problems)
    pauseMs = hasChanged ? PAUSE_MS.first : Math.min(2 * pauseMs, PAUSE_MS.last)
    return pauseMs
  }
  return pollingTask({ name: 'problems of the node agent', clock, firstPauseMs: PAUSE_MS.first, read, handle })
}
