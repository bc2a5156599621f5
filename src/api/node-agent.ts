/**
 * What a node agent serves as JSON. Its speaker copies the problems to its ConfigurationState, and tells the other
 * speakers whether connections are kept.
 */

/** On the agent's probe port. */
export const AGENT_PROBLEMS_PATH = '/problems'
/** With `?known=true` or `false`, the answer waits until it differs from that, or for `AGENT_KEEPING_HOLD_MS`. */
export const AGENT_KEEPING_PATH = '/keeping'
export const AGENT_KEEPING_HOLD_MS = 15_000
/** With `?after=` and a `HandoverCause`. The answer waits until the rules have the connections of all other nodes. */
export const AGENT_RULES_PATH = '/rules'
export const AGENT_PROBLEMS_ANNOTATION = 'metallb.io/node-agent-problems'

/** After the `return` of a link, the agent may have missed what other nodes have said about their connections. */
export type HandoverCause = 'move' | 'return'

export interface AgentProblem {
  /** Its name in Helm's values. */
  readonly feature: string
  readonly code: string
  readonly message: string
}

const MAX_PROBLEMS = 20
const MAX_LENGTH = 500

/** Undefined if the text is not such a list. */
export function parseAgentProblems(text = ''): AgentProblem[] | undefined {
  const shortened = (value: string) => value.substring(0, MAX_LENGTH)
  try {
    return (JSON.parse(text) as AgentProblem[]).slice(0, MAX_PROBLEMS).map(({ feature, code, message }) => ({
      feature: shortened(feature),
      code: shortened(code),
      message: shortened(message),
    }))
  } catch {
    return undefined
  }
}

export interface AgentKeeping {
  readonly keepsConnections: boolean
  readonly message: string
}

export function agentKeeping(whyNot: string | undefined): AgentKeeping {
  return { keepsConnections: whyNot === undefined, message: whyNot ?? 'the node agent keeps connections' }
}

/** Undefined if the text is not such an answer. */
export function parseAgentKeeping(text: string): AgentKeeping | undefined {
  try {
    const { keepsConnections, message } = JSON.parse(text) as AgentKeeping
    return { keepsConnections: keepsConnections === true, message: message.substring(0, MAX_LENGTH) }
  } catch {
    return undefined
  }
}
