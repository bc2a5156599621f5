/** The results of the nodes' connections to the endpoints, which help to name the cause of a loss. */
import { groupBy } from '../../../core/collections/group-by.ts'
import { endpointsOf, hasLocalPolicy, type PathFacts } from '../facts.ts'
import { type Loss, mayEndAt, type Observation } from './model.ts'

/** One port of an endpoint. */
export type Tested = ReturnType<typeof testedIn>[number]

export function testedIn(subject: PathFacts) {
  const all = (subject.probes?.answers ?? [])
    .flatMap(({ node, connections }) => connections.map(connection => ({ ...connection, from: node })))
    .filter(({ to }) => to === 'endpoint')
  const endpoints = endpointsOf(subject)
  return [...groupBy(all, ({ address, port, protocol }) => [address, port, protocol].join()).values()].map(tried => {
    const { address, port, protocol = 'TCP', on: node } = tried[0]
    const pod = endpoints.find(({ addresses }) => addresses?.includes(address))?.targetRef?.name
    const name = pod === undefined ? `the endpoint ${address} port ${port}` : `Pod ${pod} (${address} port ${port})`
    const closed = tried.filter(({ isOpen }) => !isOpen)
    // Kernels limit the rate of ICMP errors, so one refusal of a datagram outweighs any silence.
    const open =
      protocol === 'UDP' && closed.some(({ from }) => from === node) ? [] : tried.filter(({ isOpen }) => isOpen)
    return {
      address,
      port,
      protocol,
      node,
      pod,
      /** The endpoint's name in a sentence. */
      place: node ? `${name} on ${node}` : name,
      tried,
      /** The connection from the endpoint's own node. */
      own: tried.find(({ from }) => from === node),
      answered: open.map(({ from }) => from),
      unanswered: closed.map(({ from }) => from),
      why: (closed.find(({ from }) => from === node) ?? closed[0])?.why,
    }
  })
}

/** The endpoints of the flows. */
export function testedBy(flows: readonly Observation[], subject: PathFacts): Tested[] {
  return testedIn(subject).filter(({ address, port, protocol }) =>
    flows.some(flow => flow.to?.address === address && flow.to.port === port && flow.protocol === protocol),
  )
}

/** The endpoints in which the packets may have ended, and which answer no node that clients need. */
export function closedBehind(loss: Loss, subject: PathFacts): Tested[] {
  const isClosed = ({ answered, own }: Tested) =>
    answered.length === 0 || (hasLocalPolicy(subject) && own?.isOpen === false)
  return mayEndAt(loss, 'podReply') ? testedBy(loss.all, subject).filter(isClosed) : []
}

export function untestedIn({ probes }: PathFacts): string[] {
  return [...new Set(probes?.answers.flatMap(({ untested = [] }) => untested))]
}
