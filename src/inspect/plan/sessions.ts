/** Which BGP sessions a change resets or ends, by the speaker's own rules. */
import { peersByNode } from '../../api/index.ts'
import { type AddressedPeer, needsOf, restartReasons } from '../../control/speaker/bgp/index.ts'
import { bgpPeerOf, type ConfiguredPeer, type Gateway, resolvePeers } from '../../core/config/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { bgpModeOf, type Cluster, speakerNodes } from '../source/index.ts'

/** The sessions of one BGPPeer that fare alike. */
export interface SessionChange {
  readonly peer: string
  readonly kind: 'resets' | 'ends'
  /** Sorted. Empty if no Node is known. */
  readonly nodes: readonly string[]
  /** The settings whose change needs a new session. Empty if the session ends. */
  readonly settings: readonly string[]
}

/** Stands for all nodes if none is known. */
const ANY_NODE = ''

export function sessionChanges(before: Cluster, after: Cluster): SessionChange[] {
  const [had, has] = [sessionsByNode(before), sessionsByNode(after)]
  const speakers = speakerNodes(before.pods)
  const changes = new Map<string, SessionChange & { nodes: string[] }>()
  for (const node of [...had.keys()].filter(name => name === ANY_NODE || (speakers?.has(name) ?? true)).sort())
    for (const session of had.get(node)!) {
      const change = changeOf(session, has.get(node) ?? [], node)
      if (change === undefined) continue
      const { nodes } = changes.getOrInsert(JSON.stringify(change), { ...change, nodes: [] })
      if (node !== ANY_NODE && !nodes.includes(node)) nodes.push(node)
    }
  return [...changes.keys()].sort().map(key => changes.get(key)!)
}

function changeOf(
  session: AddressedPeer,
  sessionsAfter: readonly AddressedPeer[],
  node: string,
): Omit<SessionChange, 'nodes'> | undefined {
  const peer = bgpPeerOf(session.name)
  const next = sessionsAfter.find(({ name }) => name === session.name)
  if (next === undefined) return { peer, kind: 'ends', settings: [] }
  // No object says what the running session has agreed on, so no change counts as fitting it.
  const settings = restartReasons(needsOf(session, node), needsOf(next, node), {})
  return settings.length === 0 ? undefined : { peer, kind: 'resets', settings }
}

function sessionsByNode({ snapshot }: Cluster): Map<string, AddressedPeer[]> {
  const nodes = snapshot.nodes?.length ? snapshot.nodes : [{ metadata: { name: ANY_NODE } }]
  return new Map([...peersByNode({ ...snapshot, nodes })].map(([node, peers]) => [node, peers.flatMap(sessionsOf)]))
}

/** Only a node knows its gateways and the routers on its links. These stand for them before and after the change. */
const LINK_ROUTER = parseAddress('fe80::1')!
const GATEWAYS: readonly Gateway[] = [
  { family: 'ipv4', address: parseAddress('192.0.2.1')!, interface: 'uplink' },
  { family: 'ipv6', address: parseAddress('2001:db8::1')!, interface: 'uplink' },
]

function sessionsOf(configured: ConfiguredPeer): AddressedPeer[] {
  const gateways = GATEWAYS.map(gateway => ({ ...gateway, vrf: configured.vrf }))
  return resolvePeers([configured], gateways).peers.map(peer => ({
    ...peer,
    endpoint: { address: LINK_ROUTER, ...peer.endpoint },
  }))
}

export function sessionAssumptions({ pods, snapshot }: Cluster, changes: readonly SessionChange[]): string[] {
  const assumptions: string[] = []
  if (changes.some(({ kind }) => kind === 'resets'))
    assumptions.push('BGP: no session already runs with a new value, as it does if its router has a lower hold time')
  if (snapshot.peers?.length && (bgpModeOf(pods) ?? 'native') !== 'native')
    assumptions.push('BGP: FRR resets a session for the same changes as native mode does')
  return assumptions
}
