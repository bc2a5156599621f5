/** Converts FRR's session states to what `metallbctl show bgp` prints in every mode. */

import { familiesOf, type Peer } from '../../../core/config/index.ts'
import { FAMILY_NAMES, type Family } from '../../../core/ip/index.ts'
import { type MessageCounts, notificationText, type Route } from '../../../protocols/bgp/index.ts'
import type { NeighborState } from '../../../speaker-api/index.ts'
import { causeIn, missingState, OTHER_FAMILY, routeState, type SeenSession } from '../bgp/index.ts'
import { neighborName } from './neighbor.ts'
import { type FrrBfdPeer, type FrrNeighbor, type FrrSessions, prefixCount } from './vtysh.ts'

export type SessionState = SeenSession['status']['state']

const STATES: Readonly<Record<string, SessionState>> = {
  Connect: 'connect',
  Active: 'active',
  OpenSent: 'open sent',
  OpenConfirm: 'open confirm',
  Established: 'established',
}

/** FRR's further states, such as `Clearing`, count as idle. */
export function sessionState(neighbor: FrrNeighbor | undefined): SessionState {
  return STATES[neighbor?.bgpState ?? ''] ?? 'idle'
}

export function neighborOf({ neighbors }: FrrSessions, peer: Peer): FrrNeighbor | undefined {
  return neighbors.get(peer.vrf ?? 'default')?.get(neighborName(peer))
}

/** The BFD session of an unnumbered peer is the one on its interface. */
export function bfdPeerOf({ bfdPeers }: FrrSessions, peer: Peer): FrrBfdPeer | undefined {
  const [name, vrf] = [neighborName(peer), peer.vrf ?? 'default']
  const isSame = (one: FrrBfdPeer) => ('interface' in peer.endpoint ? one.interface : one.peer) === name
  return bfdPeers.find(one => isSame(one) && (one.vrf ?? 'default') === vrf)
}

export function seenSession(peer: Peer, sessions: FrrSessions): SeenSession {
  const isUp = bfdPeerOf(sessions, peer)?.status === 'up'
  const bfd = peer.bfdProfile === undefined ? undefined : { state: isUp ? ('up' as const) : ('down' as const) }
  return { peer, status: { state: sessionState(neighborOf(sessions, peer)) }, bfd }
}

export function neighborState(
  peer: Peer,
  sessions: FrrSessions,
  routes: readonly Route[],
  unusable: string | undefined,
  refusal: string | undefined,
): NeighborState {
  const neighbor = neighborOf(sessions, peer)
  const state = {
    ...missingState(peer, unusable ?? refusal, unusable === undefined ? 'configurationRefused' : 'notStarted'),
    prefixesWanted: routes.length,
    routes: routes.map(route => routeState(route, whyNotSent(route.prefix.family, peer, neighbor))),
  }
  if (neighbor === undefined) return state
  const isUp = sessionState(neighbor) === 'established'
  const { messageStats = {}, lastResetDueTo, lastResetTimerMsecs: agoMs } = neighbor
  return {
    ...state,
    state: sessionState(neighbor),
    cause: undefined,
    ...(!isUp && troubleOf(neighbor, refusal)),
    remoteAs: neighbor.remoteAs || peer.remoteAs,
    establishedCount: neighbor.connectionsEstablished ?? 0,
    ...(isUp && establishedFields(neighbor)),
    ...(lastResetDueTo && agoMs !== undefined && { lastClose: { reason: lastResetDueTo, agoMs } }),
    sent: messageCounts(messageStats, 'Sent'),
    received: messageCounts(messageStats, 'Recv'),
    prefixesSent: isUp ? prefixCount(neighbor, 'sentPrefixCounter') : 0,
    prefixesReceived: prefixCount(neighbor, 'acceptedPrefixCounter'),
  }
}

type Trouble = Pick<NeighborState, 'cause' | 'notification' | 'notifiedBy'>

/** Why the session is not established. `refusal`: why FRR refused its configuration. */
export function troubleOf(neighbor: FrrNeighbor | undefined, refusal: string | undefined): Trouble {
  if (refusal !== undefined) return { cause: 'configurationRefused' }
  if (neighbor?.adminShutDown) return { cause: 'shutDownHere' }
  const { lastErrorCodeSubcode: hex, lastResetDueTo = '' } = neighbor ?? {}
  if (hex === undefined) return {}
  const [code, subcode] = [Number.parseInt(hex.slice(0, 2), 16), Number.parseInt(hex.slice(2), 16)]
  const isReceived = lastResetDueTo.endsWith('received')
  const cause = causeIn({ code, subcode })
  // FRR itself sends a Cease when its configuration changes.
  if (cause === undefined || (cause === 'refusedByRouter' && !isReceived)) return {}
  const text = `BGP notification code 0x${hex} (${notificationText({ code, subcode })})`
  return { cause, notification: `${isReceived ? 'got' : 'sent'} ${text}`, notifiedBy: isReceived ? 'router' : 'node' }
}

function establishedFields(neighbor: FrrNeighbor): Partial<NeighborState> {
  const { bgpTimerUpMsec: upMs, hostLocal, remoteRouterId, hostname } = neighbor
  const { bgpTimerHoldTimeMsecs: holdMs, bgpTimerKeepAliveIntervalMsecs: keepaliveMs } = neighbor
  return {
    ...(upMs !== undefined && { upMs }),
    ...(hostLocal && { localAddress: hostLocal }),
    ...(remoteRouterId && { peerRouterId: remoteRouterId }),
    ...(hostname && { peerHostname: hostname }),
    ...(holdMs !== undefined && { holdMs }),
    ...(keepaliveMs !== undefined && { keepaliveMs }),
  }
}

function messageCounts(stats: Readonly<Record<string, number>>, direction: 'Sent' | 'Recv'): MessageCounts {
  const count = (kind: string) => stats[`${kind}${direction}`] ?? 0
  return {
    open: count('opens'),
    update: count('updates'),
    notification: count('notifications'),
    keepalive: count('keepalives'),
    'route refresh': count('routeRefresh'),
  }
}

/** Why FRR does not advertise routes of the family to the peer. Undefined if it does. */
export function whyNotSent(family: Family, peer: Peer, neighbor: FrrNeighbor | undefined): string | undefined {
  if (!familiesOf(peer).includes(family)) return OTHER_FAMILY
  if (sessionState(neighbor) !== 'established' || !isFamilyRefused(family, neighbor!)) return undefined
  return `the router has not enabled ${FAMILY_NAMES[family]} unicast for the session`
}

/** FRR has offered the family, and the router has not (RFC 4760 section 8). */
export function isFamilyRefused(family: Family, { neighborCapabilities }: FrrNeighbor): boolean {
  return neighborCapabilities?.multiprotocolExtensions?.[`${family}Unicast`]?.advertised === true
}
