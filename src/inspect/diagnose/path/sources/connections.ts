/** Connections of nodes: to the endpoints, and to the Service, which kube-proxy forwards as it does for clients. */
import type { Connection } from '../../../../speaker-api/index.ts'
import { announcingNodes, endpointNodes, hasLocalPolicy, type PathFacts, sourceRanges } from '../../facts.ts'
import { type Observation, REPEATED } from '../model.ts'
import { withSourceDoubt } from '../policies.ts'

export function fromConnections(subject: PathFacts): Observation[] {
  return (subject.probes?.answers ?? []).flatMap(({ node, connections }) =>
    connections.flatMap(attempt => (attempt.to === 'endpoint' ? toEndpoint : toService)(attempt, node, subject) ?? []),
  )
}

function toEndpoint(connection: Connection, from: string, subject: PathFacts): Observation | undefined {
  const { address, port, protocol = 'TCP', on, isOpen, isRefused, isIgnored, why, loses, passes } = connection
  const isLocal = on === from
  // With the policy Local, clients reach an endpoint only through its own node.
  if (hasLocalPolicy(subject) && on !== undefined && !isLocal) return undefined
  // Silence on UDP shows neither that the datagram has arrived, nor that it was lost.
  if (protocol === 'UDP' && isOpen && !connection.answersDns) return undefined
  const isEntry = announcingNodes(subject).includes(from)
  const flow = {
    test: isLocal ? 'local' : 'remote',
    sender: 'node',
    from,
    through: isEntry && !isLocal ? from : undefined,
    node: on,
    to: { address, port },
    protocol,
    start: 'node',
    count: REPEATED,
    doubt: isEntry || isLocal ? undefined : 'notNeeded',
    why,
    loses,
    passes,
  } as const
  if (isIgnored) return { ...flow, reached: 'clientReply', missed: 'data', ...stalled(connection, isLocal, subject) }
  if (loses !== undefined) return { ...flow, reached: 'data', missed: 'fullSize' }
  if (isOpen) return { ...flow, reached: 'nodeReply' }
  if (!isLocal) return { ...flow, reached: 'node', missed: 'nodeReply' }
  const reached = isRefused || protocol === 'UDP' ? 'pod' : 'node'
  return withSourceDoubt({ ...flow, reached, missed: 'podReply' }, subject)
}

/**
 * One stalled connection between nodes may only have lost a packet. A few programs are slow, or keep a connection open
 * that the client has closed, but then all their Pods do.
 */
function stalled({ port }: Connection, isLocal: boolean, { probes }: PathFacts): Partial<Observation> {
  if (!isLocal) return { count: 1, doubt: undefined }
  const reacts = (attempt: Connection) =>
    attempt.to === 'endpoint' && attempt.port === port && attempt.isOpen && !attempt.isIgnored
  return probes!.answers.some(({ connections }) => connections.some(reacts)) ? {} : { doubt: 'notRepresentative' }
}

function toService(
  { to, address, port, isOpen, isProhibited, why }: Connection,
  from: string,
  subject: PathFacts,
): Observation | undefined {
  const { spec, status } = subject.service
  const isClosedToNodes =
    sourceRanges(subject).length > 0 || status?.loadBalancer?.ingress?.some(({ ipMode }) => ipMode === 'Proxy')
  const lacksEndpoint = spec?.internalTrafficPolicy === 'Local' && !endpointNodes(subject).includes(from)
  if (!announcingNodes(subject).includes(from) || (to === 'address' ? isClosedToNodes : lacksEndpoint)) return undefined
  const flow = {
    test: 'proxy',
    sender: 'node',
    from,
    through: from,
    node: from,
    via: address,
    port,
    protocol: 'TCP',
    start: 'node',
    count: REPEATED,
  } as const
  if (isOpen) return { ...flow, reached: 'replySent' }
  // Clients do not use the cluster IP. With the policy Local, the node's own connections also go to other nodes.
  const doubt = hasLocalPolicy(subject) || (to === 'clusterIP' && !isClosedToNodes) ? 'notNeeded' : undefined
  return {
    ...flow,
    reached: 'node',
    missed: 'replySent',
    why,
    doubt,
    rejection: isProhibited ? 'prohibited' : undefined,
  }
}
