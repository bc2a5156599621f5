/** The BGP sessions of a Service, a node or a BGPPeer in one form. */
import type { BGPPeerResource } from '../../../api/index.ts'
import { isLinkLocal, parseAddress, splitZone } from '../../../core/ip/index.ts'
import { times } from '../../../core/text/words.ts'
import type { BfdTest, NeighborState, Reach, RouterTest, ServiceView, SessionView } from '../../../speaker-api/index.ts'
import { bgpModeOf, type Cluster } from '../../source/index.ts'
import { internalAddresses, nodeWith } from '../collect/probers.ts'
import type { Evidence, FrrAddition, Withheld } from '../evidence.ts'
import { type ClusterEvidence, type NodeSubject, type PeerSubject, type ServiceSubject, stateOf } from '../facts.ts'
import type { Details } from '../finding.ts'

export const BGP_PORT = 179

export interface Session extends Omit<SessionView, 'notSent'> {
  readonly node: string
  /** Its name in a sentence. */
  readonly name: string
  /** Of the BGPPeer. Empty if the user may not read it. */
  readonly spec: Partial<NonNullable<BGPPeerResource['spec']>>
  readonly annotations: Readonly<Record<string, string>>
  /** What has the session: `native`, `frr` or `frr-k8s`. */
  readonly mode: string
  /** FRR was queried, and has no such neighbor. */
  readonly isUnknownToFrr?: boolean
  /** Routes that FRR does not advertise, although the speaker has given them to it. */
  readonly withheld?: readonly Withheld[]
  /** The FRRConfigurations of the node that are not MetalLB's. Absent if they are not known, or in another mode. */
  readonly additions?: readonly FrrAddition[]
  readonly nodeWithPeerAddress?: string
  /** The InternalIPs of the Node. */
  readonly nodeAddresses: readonly string[]
  /** FRR or another program on the node has a connection to the router. */
  readonly isNodeConnected: boolean
  /** Absent if the node was not queried. */
  readonly test?: RouterTest
  readonly bfdTest?: BfdTest
  /** The node's route to the router. */
  readonly reach?: Reach
  /** Known only if the speaker was queried for all its sessions. */
  readonly neighbor?: NeighborState
}

/** A speaker may announce by an older configuration than that of the cluster, so its own word counts. */
export function advertising({ answers }: ServiceSubject): ServiceView[] {
  return answers.views.filter(({ verdict }) => verdict?.bgp.announces)
}

export function sessionsOfService(subject: ServiceSubject): (Session & SessionView)[] {
  return advertising(subject).flatMap(({ node, sessions }) =>
    sessions.map(one =>
      withFrr(
        {
          ...one,
          node,
          name: `on ${node}, the session with peer ${routerName(one)}`,
          spec: withAddress(specOf(one.peer, subject.cluster), one),
          ...knownOf(node, one.peer, one.address, subject),
          reach: reachOf(node, one.address ?? specOf(one.peer, subject.cluster).peerAddress, subject),
        },
        subject.clues,
      ),
    ),
  )
}

/** What FRR says now replaces the speaker's report, unless the speaker knows why there is no session. */
function withFrr<One extends Session>(session: One, clues: Evidence | undefined): One {
  const { node, spec, cause, address } = session
  const { sessions } = clues?.frr?.find(one => one.node === node) ?? {}
  if (sessions === undefined || address === undefined || cause !== undefined) return session
  const named = sessions.filter(one => one.address === address)
  const found = named.find(({ vrf }) => vrf === (spec.vrf || 'default')) ?? named[0]
  if (found === undefined) return { ...session, state: 'idle', why: undefined, mayBeOld: false, isUnknownToFrr: true }
  const { vrf: _, ...current } = found
  return { ...session, why: undefined, ...current, mayBeOld: false }
}

function reachOf(node: string, router: string | undefined, { probes, clues }: ServiceSubject): Reach | undefined {
  const answers = [...(probes?.answers ?? []), ...(clues?.routerTests ?? [])]
  const reach = answers.filter(answer => answer.node === node).flatMap(answer => answer.reach ?? [])
  return reach.find(({ to, address }) => to === 'router' && address === router)
}

/** `tor`, or `tor at 192.0.2.1` for one of its gateways. */
export function routerName({ peer, gateway }: Pick<SessionView, 'peer' | 'gateway'>): string {
  return gateway === undefined ? peer : `${peer} at ${gateway}`
}

/** The node's router may be a gateway, or come from an override. */
function withAddress(spec: Session['spec'], { address = '' }: SessionView): Session['spec'] {
  return parseAddress(splitZone(address).address) === undefined ? spec : { ...spec, peerAddress: address }
}

/** Those that carry the Service, those of the node, or those with the peer. */
export function sessionsOf(subject: ServiceSubject | NodeSubject | PeerSubject): Session[] {
  if ('service' in subject) return sessionsOfService(subject)
  if (!('nodes' in subject))
    return stateOf(subject)?.bgp.neighbors.map(one => sessionOf(subject.name, one, subject)) ?? []
  const { name, nodes } = subject
  return nodes.flatMap(({ node, neighbors }) =>
    neighbors instanceof Error
      ? []
      : neighbors.filter(one => one.name === name).map(one => sessionOf(node, one, subject)),
  )
}

function sessionOf(node: string, neighbor: NeighborState, known: ClusterEvidence): Session {
  const { name: peer, address, port, state, cause, notification, notifiedBy, mayBeOld, bfd } = neighbor
  return withFrr(
    {
      node,
      peer,
      address,
      name: `on ${node}, the session with ${peer} (${address} port ${port})`,
      state,
      why: neighbor.missing ?? neighbor.lastClose?.reason,
      cause,
      notification,
      notifiedBy,
      mayBeOld,
      bfd: bfd?.state,
      bfdLowTtl: bfd?.session?.lowTtl,
      spec: specOf(peer, known.cluster),
      ...knownOf(node, peer, address, known),
      neighbor,
    },
    known.clues,
  )
}

function knownOf(node: string, peer: string, address: string | undefined, { cluster, clues }: ClusterEvidence) {
  const tests = clues?.routerTests?.find(one => one.node === node)
  const { routers = [], bfd = [], reach = [], connected = [] } = tests ?? {}
  // The address of an unnumbered peer is the name of its interface.
  const isMeant = (one: BfdTest | RouterTest) =>
    one.peer === peer && (one.address === address || !parseAddress(address ?? ''))
  const { annotations = {} } = cluster.snapshot.peers?.find(({ metadata }) => metadata.name === peer)?.metadata ?? {}
  const nodeWithPeerAddress = nodeWith(address ?? '', cluster.snapshot.nodes)
  return {
    annotations,
    mode: bgpModeOf(cluster.pods) ?? 'native',
    additions: clues?.frrAdditions?.filter(({ nodes }) => nodes.includes(node)),
    nodeWithPeerAddress,
    nodeAddresses: internalAddresses(node, cluster.snapshot.nodes),
    isNodeConnected: connected.includes(address ?? ''),
    test: routers.find(isMeant),
    bfdTest: bfd.find(isMeant),
    reach: reach.find(one => one.address === address),
  }
}

export function specOf(peer: string, { snapshot }: Cluster): Session['spec'] {
  return snapshot.peers?.find(({ metadata }) => metadata.name === peer)?.spec ?? {}
}

/**
 * Neither working nor unknown. What frr-k8s reported minutes ago is not known to be so now, but a speaker
 * tests the router only if FRR has no connection to it.
 */
export function isDown(session: Session): boolean {
  const { state, cause, mayBeOld, test } = session
  if (isStuck(session)) return true
  return state !== 'established' && (cause !== undefined || test !== undefined || (state !== 'unknown' && !mayBeOld))
}

/** In these states a session has no connection (RFC 4271 section 8.2.2), so that of the node is another daemon's. */
export function hasOtherDaemon({ test, isNodeConnected, state, mayBeOld }: Session): boolean {
  return test?.hasOtherConnection || (isNodeConnected && !mayBeOld && ['idle', 'connect', 'active'].includes(state))
}

/** Established, and nothing gets through to the router. */
export function isStuck({ cause }: Session): boolean {
  return cause === 'unacknowledged'
}

function evidenceOf({ neighbor }: Session): string[] {
  if (neighbor === undefined) return []
  const { localAsn, remoteAs, config, establishedCount, lastClose } = neighbor
  const signed = config.signed === undefined ? 'no password' : `signed by ${config.signed}`
  return [
    `AS ${localAsn} here, AS ${remoteAs} there, ${signed}, ${times(establishedCount, 'established')}`,
    ...(lastClose ? [`last closed ${Math.round(lastClose.agoMs / 1000)} s ago: ${lastClose.reason}`] : []),
  ]
}

export function isSigned({ neighbor, spec, annotations }: Session): boolean {
  if (neighbor !== undefined) return neighbor.config.signed !== undefined
  return Boolean(spec.password || spec.passwordSecret?.name || annotations['metallb.io/tcp-ao-secret'])
}

export function addressOf({ spec, neighbor }: Session): string {
  return neighbor?.address ?? spec.peerAddress ?? "the BGPPeer's address"
}

export function portOf({ spec: { peerPort = BGP_PORT }, neighbor }: Session): number {
  return neighbor?.port ?? peerPort
}

export function placeOf(session: Session): string {
  return `${addressOf(session)} port ${portOf(session)}`
}

export function detailsOf(session: Session): Details {
  return { ...(session.neighbor && { check: 'session' }), node: session.node, evidence: evidenceOf(session) }
}

/** The address by which the router knows the node. Unless a connection shows it, the Node's own is the best guess. */
export function neighborAddress(session: Session): string {
  const { node, test, localAddress, neighbor, spec, nodeAddresses } = session
  const known =
    test?.source ?? localAddress ?? neighbor?.localAddress ?? neighbor?.config.sourceAddress ?? spec.sourceAddress
  if (known) return known
  const family = parseAddress(addressOf(session))?.family
  const likely = nodeAddresses.find(address => parseAddress(address)?.family === family)
  return likely === undefined ? `with the address of ${node}` : `${likely} (or another address of ${node})`
}

/** Whether the address is link-local and has no link. The kernel then looks for the router on any one link. */
export function lacksLink({ spec }: Session): boolean {
  const address = parseAddress(spec.peerAddress ?? '')
  return address !== undefined && isLinkLocal(address) && !spec.interface
}
