/** The path as users see it: the machines from the client to the Pod and back, and where packets end. */
import { announcingNodes, layer2Nodes, type PathFacts } from '../facts.ts'
import { isForwarded, type Located } from './locate.ts'
import { endpointAt } from './losses.ts'
import { crosses, type Hop, indexOf } from './model.ts'
import { pathOf } from './observe.ts'

export interface Route {
  readonly disposition: Located['disposition']
  readonly stops: readonly Stop[]
}

export interface Stop {
  readonly name: string
  /** `lost`: packets end in or just before this machine. `unknown`: it was not tested, or is behind the loss. */
  readonly state: 'reached' | 'lost' | 'unknown'
}

/** The route of the first loss, or else of a delivered flow. Undefined if no node announces, or none has tested. */
export function routeOf(subject: PathFacts): Route | undefined {
  const { disposition, losses, observations } = pathOf(subject)
  const loss = losses.find(({ status }) => status === 'fail')
  const flow = loss ?? observations.find(isForwarded)
  const entry = flow?.through ?? announcingNodes(subject)[0]
  if (entry === undefined || observations.length === 0) return undefined
  const { pod, node = entry, address } = endpointAt(flow?.to?.address, subject)
  const client = subject.client === undefined ? 'client' : `client ${subject.client}`
  const podNode = node !== entry && node
  const stops: [name: string | false, first: Hop, last: Hop][] = [
    [client, 'sent', 'router'],
    [layer2Nodes(subject).length === 0 && 'router', 'arpRequest', 'link'],
    [entry, 'arpRequest', 'forwarded'],
    [podNode, 'podNode', 'pod'],
    [pod === undefined ? (address ?? 'Pod') : `Pod ${pod}`, podNode ? 'podReply' : 'podNode', 'podReply'],
    [podNode, 'podNodeReply', 'podNodeReply'],
    [entry, 'nodeReply', 'replySent'],
    [client, 'clientReply', 'clientReply'],
  ]
  // A loss after the handshake may be anywhere between the two ends of the connection.
  const isAfterHandshake = loss !== undefined && indexOf(loss.missed) > indexOf('clientReply')
  const [reached, missed] = isAfterHandshake ? [loss.start, 'podReply' as const] : [loss?.reached, loss?.missed]
  const stateOf = (name: string, first: Hop, last: Hop): Stop['state'] => {
    if (missed && indexOf(first) > indexOf(missed)) return 'unknown'
    const since = name === client ? 'client' : name === 'router' ? 'router' : last
    const isPassed = observations.some(observed => crosses(observed, since, last))
    if (!reached || indexOf(last) <= indexOf(reached)) return isPassed ? 'reached' : 'unknown'
    // Nothing shows that packets from outside have arrived at all, and those of nodes pass.
    return isPassed && since === last && indexOf(reached) < indexOf('router') ? 'reached' : 'lost'
  }
  return {
    disposition,
    stops: stops.flatMap(([name, first, last]) => (name ? { name, state: stateOf(name, first, last) } : [])),
  }
}
