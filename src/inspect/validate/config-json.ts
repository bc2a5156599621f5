/** The resolved configuration as a JSON value (docs/reference/metallbctl.md#validate). */
import {
  type Config,
  type ConfiguredPeer,
  formatCommunity,
  formatDuration,
  type Pool,
} from '../../core/config/index.ts'
import { formatAddress, formatPrefix, type Range } from '../../core/ip/index.ts'

const REDACTED = '(redacted)'
/** The commands by which FRR's configuration sets a password or a key. */
const FRR_SECRET = /(?<!\S)(password|key-string)[ \t].*/g

/** Addresses and durations become text, and sets sorted lists. Passwords and keys are masked. */
export function configJson({ pools, l2Advertisements, bgp }: Config) {
  return {
    pools: pools.map(poolJson),
    l2Advertisements: l2Advertisements.map(({ nodes, pools, interfaces, preferredNodes, ...rest }) => ({
      ...rest,
      nodes: sorted(nodes),
      pools: sorted(pools),
      interfaces: sorted(interfaces),
      preferredNodes: byName(preferredNodes),
    })),
    ...(bgp === undefined
      ? {}
      : {
          bgp: {
            ...bgp,
            extras: bgp.extras.replace(FRR_SECRET, `$1 ${REDACTED}`),
            peers: bgp.peers.map(peerJson),
            advertisements: bgp.advertisements.map(({ nodes, pools, peers, communities, ...rest }) => ({
              ...rest,
              nodes: sorted(nodes),
              pools: sorted(pools),
              peers: sorted(peers),
              communities: communities.map(formatCommunity),
            })),
          },
        }),
  }
}

function poolJson({ ranges, allocation, reservations, quotas, linkPrefix, ...rest }: Pool) {
  return {
    ...rest,
    ranges: ranges.map(rangeText),
    allocation: allocation && { ...allocation, namespaces: allocation.namespaces && sorted(allocation.namespaces) },
    reservations: reservations?.map(({ range, owner, note }) => ({ range: rangeText(range), owner, note })),
    quotas: quotas && byName(quotas),
    linkPrefix: linkPrefix && {
      interface: linkPrefix.interface,
      within: linkPrefix.within.map(formatPrefix),
      ...durations({ keepOld: linkPrefix.keepOldMs }),
    },
  }
}

function peerJson(peer: ConfiguredPeer) {
  const { endpoint, sourceAddress, routerId, password, aoKeys, holdMs, keepaliveMs, connectMs, created, ...rest } = peer
  return {
    ...rest,
    endpoint: 'address' in endpoint ? { ...endpoint, address: formatAddress(endpoint.address) } : endpoint,
    sourceAddress: sourceAddress && formatAddress(sourceAddress),
    routerId: routerId && formatAddress(routerId),
    ...durations({ holdTime: holdMs, keepaliveTime: keepaliveMs, connectTime: connectMs }),
    password: password === undefined ? undefined : REDACTED,
    aoKeys: aoKeys?.map(key => ({ ...key, secret: REDACTED })),
  }
}

function durations(times: Record<string, number | undefined>): Record<string, string> {
  const given = Object.entries(times).filter((entry): entry is [string, number] => entry[1] !== undefined)
  return Object.fromEntries(given.map(([name, ms]) => [name, formatDuration(BigInt(Math.round(ms * 1e6)))]))
}

function rangeText({ family, first, last }: Range): string {
  return `${formatAddress({ family, value: first })}-${formatAddress({ family, value: last })}`
}

function sorted(names: ReadonlySet<string> | 'all'): string[] | 'all' {
  return names === 'all' ? 'all' : [...names].sort()
}

function byName(numbers: ReadonlyMap<string, number>): Record<string, number> {
  return Object.fromEntries([...numbers].sort(([a], [b]) => (a < b ? -1 : 1)))
}
