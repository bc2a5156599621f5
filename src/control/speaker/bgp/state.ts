/** The current state of the sessions as a JSON value, for `metallbctl show bgp`. Contains no secrets. */

import { formatCommunity, type Peer } from '../../../core/config/index.ts'
import { formatAddress, formatPrefix, type Prefix } from '../../../core/ip/index.ts'
import type { LivenessStatus } from '../../../ports/index.ts'
import { settingsOf as bfdSettingsOf } from '../../../protocols/bfd/index.ts'
import { describeClose, type Route } from '../../../protocols/bgp/index.ts'
import type { NeighborState, RouteState, SessionCause, SessionTimers } from '../../../speaker-api/index.ts'
import { bfdState } from './bfd-state.ts'
import { neighborConfig } from './neighbor-config.ts'
import type { PeerSession } from './peer-session.ts'
import { peerText } from './settings.ts'

/** `nowMs` is on the monotonic clock; `liveness` are the BFD sessions of the node. */
export function neighborState(
  session: PeerSession,
  nowMs: number,
  liveness: readonly LivenessStatus[] = [],
  { withRoutes = true } = {},
): NeighborState {
  const { peer, status, report } = session
  const bfd = bfdState(session.bfd, liveness)
  const { agreed, establishedAtMs, lastClose, local } = status
  return {
    name: peer.name,
    address: peerText(peer.endpoint),
    ...(peer.endpoint.interface && { linkLocal: formatAddress(peer.endpoint.address) }),
    port: peer.port,
    ...(peer.vrf && { vrf: peer.vrf }),
    localAsn: peer.localAsn ?? peer.myAsn,
    remoteAs: agreed?.peerAsn ?? peer.remoteAs,
    state: status.state,
    ...(establishedAtMs !== undefined && { upMs: nowMs - establishedAtMs }),
    ...(local && { localAddress: formatAddress(local.address) }),
    ...(agreed && {
      peerRouterId: formatAddress(agreed.peerIdentifier),
      peerHostname: agreed.peerHostname,
      holdMs: agreed.holdMs,
      keepaliveMs: agreed.keepaliveMs,
      families: agreed.families,
      ...(peer.maxPaths !== undefined && { addPath: agreed.wire.addPath }),
    }),
    establishedCount: status.establishedCount,
    ...(session.waitsFor !== undefined && { missing: session.waitsFor }),
    ...(session.cause && { cause: session.cause }),
    ...(session.notification && { notification: session.notification, notifiedBy: session.notifiedBy }),
    ...(lastClose && {
      lastClose: { reason: report.closedFor ?? describeClose(lastClose.reason), agoMs: nowMs - lastClose.atMs },
    }),
    sent: status.sent,
    received: status.received,
    prefixesWanted: status.desired,
    prefixesSent: status.advertised,
    prefixesReceived: status.prefixesReceived,
    ...(bfd && { bfd }),
    config: neighborConfig(peer),
    routes: (withRoutes ? [...session.bgp.desiredRoutes()] : [])
      .sort(byPrefix)
      .map(route => routeState(route, session.reasonNotSent(route.prefix), takesPaths(route.prefix, session))),
  }
}

/** A peer without a session. */
export function missingState(peer: Peer, why?: string, cause: SessionCause = 'notStarted'): NeighborState {
  const counts = { open: 0, update: 0, notification: 0, keepalive: 0, 'route refresh': 0 }
  return {
    name: peer.name,
    address: peerText(peer.endpoint),
    port: peer.port,
    ...(peer.vrf && { vrf: peer.vrf }),
    localAsn: peer.localAsn ?? peer.myAsn,
    remoteAs: peer.remoteAs,
    state: 'idle',
    establishedCount: 0,
    ...(why !== undefined && { missing: why, cause }),
    sent: counts,
    received: counts,
    prefixesWanted: 0,
    prefixesSent: 0,
    prefixesReceived: 0,
    config: neighborConfig(peer),
    routes: [],
  }
}

export function negotiatedTimers(neighbors: readonly NeighborState[]): SessionTimers[] {
  return neighbors
    .filter(({ state }) => state === 'established')
    .map(({ name: peer, holdMs, bfd }) => {
      if (bfd?.state !== 'up' || bfd.session === undefined) return { peer, holdMs }
      // RFC 5880 section 6.8.4: the router counts our packets by our multiplier.
      return { peer, holdMs, bfdMs: bfdSettingsOf(bfd.profile).multiplier * bfd.session.transmitIntervalMs }
    })
}

/** `open sent` → `OpenSent`, as vtysh prints it. */
export function stateWord(state: string): string {
  return state.replace(/(^| )./g, part => part.trim().toUpperCase())
}

/** `notSent`: why the peer does not get it. `withPaths`: it gets the copies of the path. */
export function routeState({ prefix, attributes }: Route, notSent?: string, withPaths = false): RouteState {
  const { localPref, med, prepend, linkBandwidth, paths, communities } = attributes
  return {
    prefix: formatPrefix(prefix),
    ...(localPref !== undefined && { localPref }),
    ...(med !== undefined && { med }),
    ...(prepend && { prepend }),
    ...(linkBandwidth !== undefined && { linkBandwidth }),
    ...(withPaths && paths !== undefined && { paths }),
    communities: communities.map(formatCommunity),
    ...(notSent !== undefined && { notSent }),
  }
}

function takesPaths({ family }: Prefix, { status }: PeerSession): boolean {
  return status.agreed?.wire.addPath.includes(family) ?? false
}

function byPrefix({ prefix: a }: { prefix: Prefix }, { prefix: b }: { prefix: Prefix }): number {
  if (a.family !== b.family) return a.family === 'ipv4' ? -1 : 1
  return a.network < b.network ? -1 : a.network > b.network ? 1 : a.length - b.length
}
