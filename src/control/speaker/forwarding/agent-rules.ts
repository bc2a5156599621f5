import { AGENT_RULES_PATH, type HandoverCause } from '../../../api/index.ts'
import { HANDOVER_MS, type Logger } from '../../../ports/index.ts'
import { isRefused, type LocalGet } from '../../shared/data-plane/index.ts'

/** Has the node agent update its rules. Resolves when they are written, when no agent runs, or after the time limit. */
export type UpdateAgentRules = (cause: HandoverCause) => Promise<void>

export function agentRulesUpdater(get: LocalGet, log: Logger): UpdateAgentRules {
  // All calls in one turn of the event loop share a request.
  const unsent = new Map<HandoverCause, Promise<void>>()
  const request = async (cause: HandoverCause) => {
    unsent.delete(cause)
    const result = await get(`${AGENT_RULES_PATH}?after=${cause}`, { timeoutMs: HANDOVER_MS.agent })
    if (!('error' in result) || isRefused(result)) return
    const msg = 'the node agent has not confirmed its rules, so connections through the former owner may be reset'
    log.warn({ event: 'keepConnections', error: result.error, msg })
  }
  return cause => unsent.getOrInsertComputed(cause, () => Promise.resolve(cause).then(request))
}
