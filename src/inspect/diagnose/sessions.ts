/** The BGP sessions of a Service, a node or a BGPPeer in one form, and the problems for which one is down. */
import type { BGPPeerResource } from '../../api/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { times } from '../../core/words.ts'
import type { NeighborState, ServiceView, SessionCause, SessionView } from '../../speaker-api/index.ts'
import type { Cluster } from '../source/index.ts'
import type { Details } from './check.ts'
import { type NodeSubject, type PeerSubject, type ServiceSubject, stateOf } from './facts.ts'

export interface Session extends Omit<SessionView, 'notSent'> {
  readonly node: string
  /** Its name in a sentence. */
  readonly name: string
  /** Of the BGPPeer. Empty if the user may not read it. */
  readonly spec: Partial<NonNullable<BGPPeerResource['spec']>>
  /** Known only if the speaker was asked for all its sessions. */
  readonly neighbor?: NeighborState
}

/** A speaker may announce by an older configuration than that of the cluster, so its own word counts. */
export function advertising({ answers }: ServiceSubject): ServiceView[] {
  return answers.views.filter(({ verdict }) => verdict?.bgp.announces)
}

export function sessionsOfService(subject: ServiceSubject): (Session & SessionView)[] {
  return advertising(subject).flatMap(({ node, sessions }) =>
    sessions.map(one => ({
      ...one,
      node,
      name: `on ${node}, the session with peer ${routerName(one)}`,
      spec: withAddress(specOf(one.peer, subject.cluster), one),
    })),
  )
}

/** `tor`, or `tor at 192.0.2.1` for one of its gateways. */
export function routerName({ peer, gateway }: Pick<SessionView, 'peer' | 'gateway'>): string {
  return gateway === undefined ? peer : `${peer} at ${gateway}`
}

/** The node's router may be a gateway, or come from an override. */
function withAddress(spec: Session['spec'], { address = '' }: SessionView): Session['spec'] {
  return parseAddress(address) === undefined ? spec : { ...spec, peerAddress: address }
}

export function sessionsOfNode(subject: NodeSubject): Session[] {
  return (stateOf(subject)?.bgp.neighbors ?? []).map(one => sessionOf(subject.name, one, subject.cluster))
}

export function sessionsOfPeer({ name, nodes, cluster }: PeerSubject): Session[] {
  return nodes.flatMap(({ node, neighbors }) =>
    neighbors instanceof Error
      ? []
      : neighbors.filter(one => one.name === name).map(one => sessionOf(node, one, cluster)),
  )
}

function sessionOf(node: string, neighbor: NeighborState, cluster: Cluster): Session {
  const { name: peer, address, port, state, missing, lastClose, cause, notification, mayBeOld, bfd } = neighbor
  return {
    node,
    peer,
    name: `on ${node}, the session with ${peer} (${address} port ${port})`,
    state,
    why: missing ?? lastClose?.reason,
    cause,
    notification,
    mayBeOld,
    bfd: bfd?.state,
    bfdLowTtl: bfd?.session?.lowTtl,
    spec: specOf(peer, cluster),
    neighbor,
  }
}

export function specOf(peer: string, { snapshot }: Cluster): Session['spec'] {
  return snapshot.peers?.find(({ metadata }) => metadata.name === peer)?.spec ?? {}
}

/** Neither up nor unknown. What frr-k8s reported minutes ago is not known to be so now. */
export function isDown({ state, cause, mayBeOld }: Session): boolean {
  return state !== 'established' && (cause !== undefined || (state !== 'unknown' && !mayBeOld))
}

/** A NOTIFICATION says more than the time-outs after it. */
export function whyDown({ why, notification, cause, spec }: Session): string | undefined {
  if (cause === 'deviceMissing' && spec.vrf) return `the node has no VRF ${spec.vrf}`
  return notification ?? why
}

export function evidenceOf({ neighbor }: Session): string[] {
  if (neighbor === undefined) return []
  const { localAsn, remoteAs, config, establishedCount, lastClose } = neighbor
  const signed = config.signed === undefined ? 'no password' : `signed by ${config.signed}`
  return [
    `AS ${localAsn} here, AS ${remoteAs} there, ${signed}, ${times(establishedCount, 'established')}`,
    ...(lastClose ? [`last closed ${Math.round(lastClose.agoMs / 1000)} s ago: ${lastClose.reason}`] : []),
  ]
}

interface Down {
  readonly code: string
  readonly seen: string
  readonly remedy: (session: Session) => Details
}

/** By the cause that the speaker gives. */
export const CAUSES: Readonly<Record<SessionCause, Down>> = {
  notStarted: {
    code: 'sessionNotStarted',
    seen: 'the node cannot use the BGPPeer, or its interface',
    remedy: () => ({ fix: 'correct the BGPPeer, or the interface that it names: the node does not try to connect' }),
  },
  noGateway: {
    code: 'noDefaultGateway',
    seen: 'the BGPPeer has `metallb.io/peer-from`, and the node has no default gateway for it',
    remedy: ({ node, peer }) => ({
      fix: `give ${node} a default route, or a peerAddress in metallb.io/node-overrides of BGPPeer ${peer}`,
    }),
  },
  configurationRefused: {
    code: 'frrRefusesConfiguration',
    seen: 'FRR or frr-k8s refuses its configuration',
    remedy: () => ({ fix: 'correct what FRR refuses, in the BGPPeer or in what you add to its configuration' }),
  },
  connectionRefused: {
    code: 'routerNotListening',
    seen: 'the router refuses the TCP connection',
    remedy: session => ({
      fix: `let the router listen on ${placeOf(session)}, and configure this node as its neighbor`,
    }),
  },
  deviceMissing: {
    code: 'vrfMissing',
    seen: 'the node has no VRF of the name in the BGPPeer',
    remedy: ({ node, peer }) => ({ fix: `create the VRF on ${node}, or correct spec.vrf of BGPPeer ${peer}` }),
  },
  badPeerAs: {
    code: 'asNumbersDiffer',
    seen: 'one side has sent the NOTIFICATION Bad Peer AS',
    remedy: ({ peer, spec: { myASN, peerASN, dynamicASN } }) => {
      const values = myASN === undefined ? '' : `: they are ${peerASN ?? dynamicASN} and ${myASN}`
      return { fix: `compare spec.peerASN and spec.myASN of BGPPeer ${peer} with the router${values}` }
    },
  },
  badHoldTime: {
    code: 'holdTimeRefused',
    seen: 'the router has sent the NOTIFICATION Unacceptable Hold Time',
    remedy: ({ peer, spec: { holdTime = 'not set' } }) => ({
      fix: `raise spec.holdTime of BGPPeer ${peer}, which is ${holdTime}, to the router's minimum`,
    }),
  },
  tooManyPrefixes: {
    code: 'prefixLimitReached',
    seen: 'the router has sent the NOTIFICATION Maximum Number of Prefixes Reached',
    remedy: () => ({ fix: "raise the router's prefix limit for the nodes, and clear the session there" }),
  },
  refusedByRouter: {
    code: 'routerRefusesSession',
    seen: 'the router has refused the OPEN for another reason, or has shut the session down',
    remedy: ({ node }) => ({ fix: `read the router's log, and its configuration of the neighbor ${node}` }),
  },
}

/** For a session without a cause, or with one of a later release. */
export const NO_CAUSE: Down = {
  code: 'sessionDown',
  seen: 'a session is down, and the router has given no reason',
  remedy(session) {
    const { node, peer, spec, neighbor } = session
    const { peerAddress = 'ROUTER', peerPort = 179, password, passwordSecret } = spec
    const isSigned = neighbor ? neighbor.config.signed !== undefined : Boolean(password || passwordSecret?.name)
    return {
      fix:
        `on the router, capture TCP port ${neighbor?.port ?? peerPort} ` +
        `while ${node} connects to ${neighbor?.address ?? peerAddress}`,
      // A wrong password looks like a filtered port: the router drops segments with a missing or wrong signature.
      candidates: [
        { cause: 'a firewall or a missing route is between node and router', test: 'no SYN arrives' },
        {
          cause: isSigned ? 'the passwords differ' : `the router wants a password, and BGPPeer ${peer} has none`,
          test: 'SYNs arrive unanswered, and the router logs a bad or missing MD5 signature',
        },
        { cause: 'the router wants a TTL of 255 (TTL security)', test: 'SYNs arrive unanswered, with a lower TTL' },
        { cause: "the router has no neighbor with the node's address", test: 'it closes the connection at once' },
      ],
    }
  },
}

export function downFor({ cause }: Session): Down {
  return cause !== undefined && Object.hasOwn(CAUSES, cause) ? CAUSES[cause] : NO_CAUSE
}

export const SESSION_PROBLEMS = [...Object.values(CAUSES), NO_CAUSE].map(({ code }) => code)

function placeOf({ spec: { peerAddress, peerPort = 179 }, neighbor }: Session): string {
  const address = neighbor?.address ?? peerAddress
  return address === undefined ? "the BGPPeer's address and port" : `${address} port ${neighbor?.port ?? peerPort}`
}
