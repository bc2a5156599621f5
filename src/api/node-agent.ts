/** The problems of a node agent. It serves them as JSON, and its speaker copies that to its ConfigurationState. */

/** On the agent's probe port. */
export const AGENT_PROBLEMS_PATH = '/problems'
export const AGENT_PROBLEMS_ANNOTATION = 'metallb.io/node-agent-problems'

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
