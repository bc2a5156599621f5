/** Numbered packets, which `follow.ts` has followed from node to node. */
import { isLetIn, type PathFacts, probeOn } from '../../facts.ts'
import { mayAnnounce } from '../entry-nodes.ts'
import type { Traced } from '../follow.ts'
import { type Ending, type Hop, type Observation, REPEATED } from '../model.ts'
import { withSourceDoubt } from '../policies.ts'

const SENDERS = { node: 'node', comparison: 'node', router: 'node', client: 'client', gateway: 'gateway' } as const

export function fromTraces(subject: PathFacts): Observation[] {
  return (subject.probes?.traced ?? [])
    .filter(({ kind, source }) => kind !== 'router' && isLetIn(source, subject.service))
    .flatMap((series, index) =>
      series.fates.flatMap(ending => observe(ending, series, subject) ?? []).map(flow => ({ ...flow, series: index })),
    )
}

function observe(ending: Ending, series: Traced, subject: PathFacts): Observation | undefined {
  const { kind, fates: _, source, ...flow } = series
  const isSpoofed = kind !== 'node'
  // Only the sender of a SYN over a link is sure to see the reply.
  if (ending.end === 'unknown' && (isSpoofed || flow.protocol === 'UDP')) return undefined
  if (ending.end === 'unknown' && !mayAnnounce(flow.through, subject)) return undefined
  // No client's packet arrives on the loopback interface, so its settings say nothing.
  if (ending.interface === 'lo' && ['reversePath', 'notForwarding'].includes(ending.obstacle?.why ?? ''))
    return undefined
  const [reached, missed] = hopsOf(ending, series, subject)
  // A proxy on the node answers in place of the endpoints too. A rule against the gateway may be meant.
  const isProxied = ending.end === 'diverted' && ending.to === undefined
  const observation: Observation = {
    ...flow,
    ...ending,
    test: 'trace',
    sender: SENDERS[kind],
    isSpoofed,
    from: isSpoofed ? source : flow.from,
    start: isSpoofed ? 'node' : 'link',
    reached,
    missed,
    doubt: kind === 'gateway' ? 'notNeeded' : isProxied ? 'notRepresentative' : undefined,
  }
  return (ending.source ?? source) === source ? withSourceDoubt(observation, subject) : observation
}

function hopsOf(ending: Ending, { kind, through, protocol }: Traced, subject: PathFacts): [reached: Hop, missed?: Hop] {
  const { end, node, isAnswer, to, nextHop } = ending
  const isEntry = node === through
  switch (end) {
    case 'passed':
      return [protocol === 'UDP' ? 'pod' : kind === 'node' ? 'clientReply' : 'replySent']
    case 'unknown':
      return [ending.reached ?? (to ? 'forwarded' : 'link'), 'clientReply']
    case 'network':
      if (isAnswer) return isEntry ? ['replySent', 'clientReply'] : ['podNodeReply', 'nodeReply']
      return to ? ['forwarded', 'podNode'] : ['link', 'node']
    case 'node':
      if (isAnswer) return isEntry ? ['nodeReply', 'replySent'] : ['podReply', 'podNodeReply']
      return isEntry ? ['node', 'forwarded'] : ['podNode', 'pod']
    case 'pod': {
      // Without a route to its own Pod, the node has sent the packet to its default gateway.
      const own = probeOn(node, subject)?.connections.find(({ address }) => address === to?.address)
      return nextHop && own?.defaultGateway === nextHop.address ? ['podNode', 'pod'] : ['pod', 'podReply']
    }
    default:
      return ['node', 'forwarded']
  }
}

/** A host that gets the reply to a spoofed SYN resets the connection. That is a real packet on the path of clients. */
export function fromResets(subject: PathFacts): Observation[] {
  const aborted = fromTraces(subject).filter(flow => flow.sender === 'client' && flow.abort?.node === flow.through)
  return aborted
    .filter(({ through }) => !aborted.some(other => other.through === through && other.abort!.isForwarded))
    .map(({ from, through, address, port }) => ({
      test: 'reset',
      sender: 'client',
      from,
      through,
      node: through,
      address,
      port,
      start: 'client',
      reached: 'node',
      missed: 'forwarded',
      count: REPEATED,
    }))
}
