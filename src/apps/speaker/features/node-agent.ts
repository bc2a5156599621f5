/** What the speaker does for the node agent: it names dead nodes to it, and reports its problems and its state. */
import { AGENT_PROBLEMS_ANNOTATION } from '../../../api/index.ts'
import { httpGet } from '../../../control/shared/data-plane/index.ts'
import { AgentNotifier } from '../../../control/shared/node-verdict/index.ts'
import { AgentProblems, KeepingCheck } from '../../../control/speaker/forwarding/index.ts'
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

export function agentProblems({ node, flags, host, annotations, metrics, clock }: SpeakerContext): SpeakerFeature {
  const port = flags['node-agent-port']
  checkPort('node-agent-port', port)
  const publish = (json: string | undefined) => annotations.set(AGENT_PROBLEMS_ANNOTATION, json)
  publish(undefined) // removes the report of the previous process
  if (port === 0) return {}
  const get = httpGet(host.streams, clock)
  return { tasks: { afterConfig: [new AgentProblems({ node, port, get, publish, metrics, clock })] } }
}

export function agentKeeping({ flags, host, membership, clock, log }: SpeakerContext): SpeakerFeature {
  const port = flags['node-agent-port']
  if (port === 0 || flags['keep-connections-port'] === 0) return {}
  const get = httpGet(host.streams, clock)
  return { tasks: { beforeAnnouncing: [new KeepingCheck({ port, get, membership, clock, log })] } }
}
