/** The resolved configuration as a JSON value (docs/guide/validate.md). */
import { type Config, formatCommunity, formatDuration, type Peer } from '../../core/config/index.ts'
import { formatAddress, type Range } from '../../core/ip/index.ts'

/** Addresses and durations become text, and sets sorted lists. Passwords are left out. */
export function configJson({ pools, l2Advertisements, bgp }: Config) {
  return {
    pools: pools.map(({ ranges, allocation, ...pool }) => ({
      ...pool,
      ranges: ranges.map(rangeText),
      ...(allocation === undefined
        ? {}
        : {
            allocation: {
              ...allocation,
              ...(allocation.namespaces ? { namespaces: sorted(allocation.namespaces) } : {}),
            },
          }),
    })),
    l2Advertisements: l2Advertisements.map(({ nodes, pools, interfaces, preferredNodes, ...rest }) => ({
      ...rest,
      nodes: sorted(nodes),
      pools: sorted(pools),
      interfaces: sorted(interfaces),
      preferredNodes: Object.fromEntries([...preferredNodes].sort(([a], [b]) => (a < b ? -1 : 1))),
    })),
    ...(bgp === undefined
      ? {}
      : {
          bgp: {
            ...bgp,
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

function peerJson({ endpoint, sourceAddress, routerId, password, holdMs, keepaliveMs, connectMs, ...rest }: Peer) {
  return {
    ...rest,
    endpoint: 'address' in endpoint ? { address: formatAddress(endpoint.address) } : endpoint,
    ...(sourceAddress === undefined ? {} : { sourceAddress: formatAddress(sourceAddress) }),
    ...(routerId === undefined ? {} : { routerId: formatAddress(routerId) }),
    ...durations({ holdTime: holdMs, keepaliveTime: keepaliveMs, connectTime: connectMs }),
    ...(password === undefined ? {} : { password: '(redacted)' }),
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
