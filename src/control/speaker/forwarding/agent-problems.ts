/** Reads the problems of the node agent beside this speaker, and publishes them. The agent may write no object. */
import { AGENT_PROBLEMS_PATH, type AgentProblem, parseAgentProblems } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { type Clock, type Metrics, SPEAKER_METRICS, type Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import type { HttpGet } from '../../shared/data-plane/index.ts'

export interface AgentProblemsOptions {
  readonly node: string
  readonly port: number
  readonly get: HttpGet
  /** Gets undefined while no agent answers. */
  readonly publish: (json: string | undefined) => void
  readonly metrics: Metrics
  readonly clock: Clock
}

/** The pause doubles while the answer stays the same. No traffic depends on it: it only feeds reports and alerts. */
const PAUSE_MS = { first: 5000, last: 60_000 } as const

export class AgentProblems implements Task {
  readonly name = 'problems of the node agent'
  readonly #options: AgentProblemsOptions
  readonly #alarm: Alarm
  #problems: readonly AgentProblem[] | undefined
  #pauseMs: number = PAUSE_MS.first
  #isStopped = false

  constructor(options: AgentProblemsOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => void this.#read())
  }

  start(): void {
    this.#alarm.set(this.#options.clock.monotonic() + this.#pauseMs)
  }

  stop(): void {
    this.#isStopped = true
    this.#alarm.set(undefined)
  }

  async #read(): Promise<void> {
    const { get, port, clock } = this.#options
    const result = await get({ address: parseAddress('127.0.0.1')!, port }, AGENT_PROBLEMS_PATH)
    if (this.#isStopped) return
    const problems = 'body' in result ? parseAgentProblems(result.body) : undefined
    const hasChanged = JSON.stringify(problems) !== JSON.stringify(this.#problems)
    if (hasChanged) this.#publish(problems)
    this.#pauseMs = hasChanged ? PAUSE_MS.first : Math.min(2 * this.#pauseMs, PAUSE_MS.last)
    this.#alarm.set(clock.monotonic() + this.#pauseMs)
  }

  #publish(problems: readonly AgentProblem[] | undefined): void {
    const { node, metrics, publish } = this.#options
    const gauge = metrics.gauge(SPEAKER_METRICS.nodeAgentProblem)
    for (const { feature, code } of this.#problems ?? []) gauge.remove({ node, feature, reason: code })
    for (const { feature, code } of problems ?? []) gauge.set(1, { node, feature, reason: code })
    this.#problems = problems
    publish(problems && JSON.stringify(problems))
  }
}
