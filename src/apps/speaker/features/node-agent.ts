/** What the speaker does for the node agent: it names dead nodes to it, and reports its problems and its state. */
import { AGENT_PROBLEMS_ANNOTATION } from '../../../api/index.ts'
import { AgentNotifier } from '../../../control/shared/node-verdict/index.ts'
import { agentProblemsReport, keepingCheck } from '../../../control/speaker/forwarding/index.ts'
import { checkPort } from '../../daemon.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function agentNotices({
  flags,
  host,
  membership,
  caches,
  retainedNodes,
  verdicts,
  clock,
  log,
}: SpeakerContext): SpeakerFeature {
  const port = flags['avoid-dead-nodes-port']
  checkPort('avoid-dead-nodes-port', port)
  if (port === 0 || membership.members() === undefined) return {}
  const notifier = new AgentNotifier({
    openUdp: at => host.openUdp(at),
    port,
    membership,
    nodes: retainedNodes,
    controllerState: caches.controllerState,
    verdicts,
    clock,
    log,
  })
  return { tasks: { beforeBgp: [notifier] } }
}

export function agentProblems({ node, flags, agent, annotations, metrics, clock }: SpeakerContext): SpeakerFeature {
  checkPort('node-agent-port', flags['node-agent-port'])
  const publish = (json: string | undefined) => annotations.set(AGENT_PROBLEMS_ANNOTATION, json)
  publish(undefined) // removes the report of the previous process
  if (agent === undefined) return {}
  return { tasks: { afterConfig: [agentProblemsReport({ node, get: agent, publish, metrics, clock })] } }
}

export function agentKeeping({ flags, agent, agentRules, membership, clock, log }: SpeakerContext): SpeakerFeature {
  const port = flags['node-agent-port']
  if (agent === undefined || agentRules === undefined) return {}
  const check = keepingCheck({ port, get: agent, agent: agentRules, membership, clock, log })
  return { tasks: { beforeAnnouncing: [agentRules, check] } }
}
