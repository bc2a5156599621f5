/** What is known about the node agents, from their Pods and from the reports of the speakers beside them. */
import { AGENT_PROBLEMS_ANNOTATION, parseAgentProblems } from '../../api/index.ts'
import { nodeOfState } from '../../control/shared/config/index.ts'
import { labelValue } from '../../core/kubernetes/labels.ts'
import { type Cluster, podsOf } from '../source/index.ts'
import { membersOf } from './members.ts'
import { whyIdle } from './processes.ts'

interface NodeProblem {
  readonly node: string
  /** Absent if the whole agent does not work. */
  readonly feature?: string
  readonly code: string
  readonly message: string
}

export interface NodeAgents {
  readonly problems: readonly NodeProblem[]
  /** The nodes whose agent runs, and whose speaker has not reported on it. */
  readonly unknown: readonly string[]
}

export function nodeAgentsOf(cluster: Cluster): NodeAgents {
  const { pods, configurationStates = [] } = cluster
  const annotations = new Map(configurationStates.map(state => [nodeOfState(state), state.metadata.annotations]))
  const { absent } = membersOf(cluster)
  const agents = podsOf('return-path', pods).flatMap(pod => {
    const node = pod.spec?.nodeName
    // A speaker that is down cannot withdraw its report, and is a problem of its own.
    if (node === undefined || absent.has(node)) return []
    const idle = whyIdle(pod)
    const reported = parseAgentProblems(annotations.get(labelValue(node))?.[AGENT_PROBLEMS_ANNOTATION])
    return { node, problems: idle === undefined || reported?.length ? reported : [idle] }
  })
  return {
    problems: agents.flatMap(({ node, problems = [] }) =>
      problems.map(({ feature, code, message }: Omit<NodeProblem, 'node'>) => ({
        node,
        feature,
        code,
        message: `the node agent on ${node} has a problem: ${message}`,
      })),
    ),
    unknown: agents.filter(({ problems }) => problems === undefined).map(({ node }) => node),
  }
}
