/**
 * Asks the node agent beside this speaker whether it keeps connections, and tells the other speakers. The agent holds
 * each request until its answer changes, and the connection ends with its process. So the report is always current.
 */
import { AGENT_KEEPING_HOLD_MS, AGENT_KEEPING_PATH, type AgentKeeping, parseAgentKeeping } from '../../../api/index.ts'
import type { Clock, HealthPublisher, Logger, Task } from '../../../ports/index.ts'
import { isRefused, type LocalGet } from '../../shared/data-plane/index.ts'
import { pollingTask } from '../../shared/polling.ts'
import type { NodeAgent } from './node-agent.ts'

export interface KeepingCheckOptions {
  /** The agent's probe port. */
  readonly port: number
  readonly get: LocalGet
  /** Finds out whether an agent that has failed this request answers at all. */
  readonly agent: Pick<NodeAgent, 'request' | 'isSilent'>
  readonly membership: Pick<HealthPublisher, 'publishKeeping'>
  readonly clock: Clock
  readonly log: Logger
}

/** The least time between two requests without a change. It grows by half, because there may be no agent at all. */
const FIRST_PAUSE_MS = 1000
const GROWTH = 1.5

export function keepingCheck({ port, get, agent, membership, clock, log }: KeepingCheckOptions): Task {
  const message = `connections may not be kept, because no node agent answers on port ${port}`
  const withoutAgent = { keepsConnections: false, message }
  let known: AgentKeeping | undefined
  let pauseMs = 0

  const read = async () => {
    const path = `${AGENT_KEEPING_PATH}?known=${known?.keepsConnections ?? ''}`
    const result = await get(path, { timeoutMs: AGENT_KEEPING_HOLD_MS + FIRST_PAUSE_MS })
    if ('body' in result) return parseAgentKeeping(result.body)
    if (agent.isSilent) return undefined
    // The agent may only be late on a busy node. If it is silent, that counts before what it has said last.
    agent.request('move')
    return isRefused(result) ? undefined : known
  }
  const handle = (answer: AgentKeeping = withoutAgent) => {
    const { keepsConnections, message: msg } = answer
    membership.publishKeeping?.(keepsConnections)
    const hasChanged = msg !== known?.message
    known = answer
    if (hasChanged) log.info({ event: 'keepConnections', keepsConnections, msg })
    pauseMs = hasChanged ? 0 : Math.min(GROWTH * pauseMs || FIRST_PAUSE_MS, AGENT_KEEPING_HOLD_MS)
    return pauseMs
  }
  return pollingTask({ name: 'check that connections are kept', clock, firstPauseMs: 0, read, handle })
}
