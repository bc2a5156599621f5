/** Makes frr.conf from BGPPeers and their routes. */
import type { BfdProfile, BgpConfig, Peer } from '../../../core/config/index.ts'
import { type Family, formatAddress } from '../../../core/ip/index.ts'
import type { Route } from '../../../protocols/bgp/index.ts'
import { type Block, plain } from './block.ts'
import { filterLines, routesTaken, textsOf } from './filters.ts'
import { addressFamily, familyLines, neighborId, sessionLines } from './neighbor.ts'
import { SequenceNumbers } from './sequence.ts'

/** All of frr.conf but the routes. */
export interface FrrSettings extends Pick<BgpConfig, 'bfdProfiles' | 'extras'> {
  readonly peers: readonly Peer[]
  /** Of the machine. */
  readonly hostname: string
  /** As FRR names it. */
  readonly logLevel: string
}

interface Neighbor {
  readonly peer: Peer
  readonly routes: readonly Route[]
}

const DEBUGGED = [
  ...['events', 'nht', 'kernel', 'rib', 'nexthop'].map(what => `zebra ${what}`),
  ...['neighbor-events', 'updates', 'keepalives', 'nht', 'zebra'].map(what => `bgp ${what}`),
  ...['network', 'peer', 'zebra'].map(what => `bfd ${what}`),
]

/** `numbers` keeps the sequence numbers of the previous configuration, so that a new route changes few lines. */
export function frrConfig(
  settings: FrrSettings,
  routesFor: (peer: Peer) => Iterable<Route>,
  numbers = new SequenceNumbers(),
): Block[] {
  const { peers, bfdProfiles, extras } = settings
  const neighbors = peers.map(peer => ({ peer, routes: routesTaken(peer, routesFor(peer)) }))
  const routers = routersOf(neighbors)
  return [
    ...globalLines(settings),
    ...routers.flat().flatMap(({ peer, routes }) => filterLines(peer, routes, numbers)),
    ...routers.map(routerLines),
    ...bfdLines(bfdProfiles),
    ...(extras === '' ? [] : plain(extras)),
  ]
}

function globalLines({ hostname, logLevel }: FrrSettings): Block[] {
  return plain(
    `log stdout ${logLevel}`,
    'log timestamp precision 3',
    ...(logLevel === 'debugging' ? DEBUGGED.map(what => `debug ${what}`) : []),
    `hostname ${hostname}`,
    'ip nht resolve-via-default',
    'ipv6 nht resolve-via-default',
  )
}

/** One for each VRF. The rules of FRR mode let all peers of a node and a VRF have the same AS and router ID. */
function routersOf(neighbors: readonly Neighbor[]): Neighbor[][] {
  const text = ({ routerId }: Peer) => (routerId ? formatAddress(routerId) : '<nil>')
  const routers = grouped(neighbors, ({ peer }) => `${peer.myAsn}@${text(peer)}@${peer.vrf ?? ''}`)
  return routers.map(members => grouped(members, ({ peer }) => `${peer.remoteAs}@${neighborId(peer)}`).flat())
}

/** In the order of the keys. */
function grouped<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  return [...Map.groupBy(items, keyOf)].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, members]) => members)
}

function routerLines(neighbors: readonly Neighbor[]): Block {
  const peers = neighbors.map(({ peer }) => peer)
  const { myAsn, vrf, routerId } = peers[0]!
  const staleSeconds = Math.max(0, ...peers.map(({ longLivedStaleSeconds = 0 }) => longLivedStaleSeconds))
  const routes = neighbors.flatMap(neighbor => neighbor.routes)
  const networks = (family: Family) => {
    const lines = textsOf(routes, family).map(prefix => `network ${prefix}`)
    return lines.length === 0 ? [] : [addressFamily(family, lines)]
  }
  return {
    line: `router bgp ${myAsn}${vrf ? ` vrf ${vrf}` : ''}`,
    lines: [
      ...plain(
        'no bgp ebgp-requires-policy',
        'no bgp network import-check',
        'no bgp default ipv4-unicast',
        'bgp graceful-restart preserve-fw-state',
        ...(staleSeconds > 0 ? [`bgp long-lived-graceful-restart stale-time ${staleSeconds}`] : []),
        ...(routerId ? [`bgp router-id ${formatAddress(routerId)}`] : []),
      ),
      ...peers.flatMap(sessionLines),
      ...peers.flatMap(familyLines),
      ...networks('ipv4'),
      ...networks('ipv6'),
    ],
  }
}

function bfdLines(profiles: readonly BfdProfile[]): Block[] {
  if (profiles.length === 0) return []
  const sorted = [...profiles].sort((a, b) => (a.name < b.name ? -1 : 1))
  return [
    { line: 'bfd', lines: sorted.map(profile => ({ line: `profile ${profile.name}`, lines: profileLines(profile) })) },
  ]
}

function profileLines(profile: BfdProfile): Block[] {
  const { receiveIntervalMs, transmitIntervalMs, detectMultiplier, echoIntervalMs, minimumTtl } = profile
  const lines = [
    receiveIntervalMs !== undefined && `receive-interval ${Math.round(receiveIntervalMs)}`,
    transmitIntervalMs !== undefined && `transmit-interval ${Math.round(transmitIntervalMs)}`,
    detectMultiplier !== undefined && `detect-multiplier ${detectMultiplier}`,
    profile.echoMode && 'echo-mode',
    echoIntervalMs !== undefined && `echo receive-interval ${Math.round(echoIntervalMs)}`,
    echoIntervalMs !== undefined && `echo transmit-interval ${Math.round(echoIntervalMs)}`,
    profile.passiveMode && 'passive-mode',
    minimumTtl !== undefined && `minimum-ttl ${minimumTtl}`,
  ]
  return plain(...lines.filter(line => line !== false))
}
