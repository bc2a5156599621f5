/** The packets of real clients, which the speakers have captured (`--wait-for-client`). */
import { groupBy } from '../../../../core/collections/group-by.ts'
import { layer2Nodes, type PathFacts } from '../../facts.ts'
import { type Observation, REPEATED } from '../model.ts'

/** After this time TCP has repeated an unanswered packet twice, after 1 s and 3 s (RFC 6298 sections 2.1 and 5.5). */
export const SETTLED_MS = 4000
/** So many SYN-ACKs show a broken return path. Two may only mean that one packet was lost. */
const UNACKNOWLEDGED = 3

const FLOW = { test: 'capture', sender: 'client', start: 'client', count: REPEATED } as const

/** ARP and NDP count only if no connection has followed. */
export function fromCapture(subject: PathFacts): Observation[] {
  const connections = connectionsIn(subject)
  if (connections.length === 0) return unfollowedRequests(subject)
  // If other clients are served, an unanswered client may be a port scanner.
  const isServed = subject.client === undefined && connections.some(({ reached }) => reached === 'clientReply')
  return isServed ? connections.map(flow => ({ ...flow, doubt: flow.doubt ?? 'notNeeded' })) : connections
}

/** Joins what all nodes saw of each connection, because with direct server return the reply leaves another node. */
function connectionsIn(subject: PathFacts): Observation[] {
  const all = (subject.captured?.answers ?? []).flatMap(({ node, clients }) => clients.map(flow => ({ ...flow, node })))
  const groups = groupBy(all, ({ protocol, from, fromPort, ip, port }) => [protocol, from, fromPort, ip, port].join())
  return [...groups.values()].flatMap((seen): Observation | [] => {
    const arrival = seen.find(({ arrivedOn }) => arrivedOn !== undefined)
    const reply = seen.find(({ answeredOn }) => answeredOn !== undefined)
    if (arrival === undefined) return []
    const { protocol, from, ip: address, port, arrivedOn, node: through, ageMs } = arrival
    const flow = {
      ...FLOW,
      from,
      through,
      address,
      port,
      protocol,
      arrivedOn,
      node: reply?.node ?? through,
      interface: reply?.answeredOn,
    }
    if (reply?.isRefused) return { ...flow, reached: 'node', missed: 'replySent', rejection: 'reset' }
    if (reply?.protocol === 'TCP' && reply.answers >= UNACKNOWLEDGED)
      return { ...flow, reached: 'replySent', missed: 'clientReply', count: reply.answers }
    if (ageMs < SETTLED_MS) return { ...flow, reached: 'node' }
    if (reply !== undefined) return { ...flow, reached: 'clientReply' }
    // Not every UDP server replies.
    const doubt = protocol === 'UDP' || hasMissedPackets(subject) ? 'notRepresentative' : undefined
    return { ...flow, reached: 'node', missed: 'replySent', doubt }
  })
}

function unfollowedRequests(subject: PathFacts): Observation[] {
  const owners = layer2Nodes(subject)
  const hasListened = (owner: string) => subject.captured?.answers.some(({ node }) => node === owner)
  if (owners.length === 0 || !owners.every(hasListened) || hasMissedPackets(subject)) return []
  return capturedRequests(subject)
    .filter(seen => seen.some(({ ageMs }) => ageMs >= SETTLED_MS))
    .flatMap((seen): Observation | [] => {
      const { from, ip: address } = seen[0]!
      const own = seen.find(({ node }) => owners.includes(node))
      const flow = { ...FLOW, from, address, node: own?.node ?? owners[0], arrivedOn: own?.arrivedOn }
      // Routers also ask for addresses by themselves.
      if (seen.some(({ answeredOn }) => answeredOn))
        return from === subject.client ? { ...flow, reached: 'arpReply', missed: 'node' } : []
      return own
        ? { ...flow, reached: 'arpRequest', missed: 'arpReply' }
        : { ...flow, reached: 'router', missed: 'arpRequest' }
    })
}

/** For each host and address: what the nodes saw of its ARP or NDP requests. */
export function capturedRequests({ captured }: PathFacts) {
  const { answers = [] } = captured ?? {}
  const all = answers.flatMap(({ node, neighbors }) => neighbors.map(request => ({ ...request, node })))
  return [...groupBy(all, ({ from, ip }) => `${from} ${ip}`).values()]
}

export function hasMissedPackets({ captured }: PathFacts): boolean {
  return captured?.answers.some(({ isIncomplete }) => isIncomplete) ?? false
}
