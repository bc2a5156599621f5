/** Builders for tests of pools that take their prefix from a link. */
import type { IPAddressPoolResource } from '../../api/index.ts'
import type { LinkPrefix, Pool } from '../../core/config/index.ts'
import { type Mac, parseAddress, parsePrefix } from '../../core/ip/index.ts'
import type { HeardPrefix, LinkReport } from '../../core/link-prefix/index.ts'
import { ALL_NODES, encodeRouterFrame } from '../../protocols/ndp/index.ts'
import { aPool } from '../speaker/cluster-state.ts'

export const FIRST = '2001:db8:1::/64'
export const SECOND = '2001:db8:2::/64'
export const THIRD = '2001:db8:3::/64'
export const UNIQUE_LOCAL = 'fd00:1::/64'
export const ROUTER = 'fe80::1'
export const START_MS = Date.UTC(2026, 0, 1)
export const HOUR_MS = 3_600_000

export const networkIn = (prefix: string) => parsePrefix(prefix)!.network

/** Pool `p` with the host parts ::1000 to ::1fff. Old prefixes end an hour after START_MS. */
export function followingPool(prefixes: readonly string[], change: Parameters<typeof aPool>[0] = {}): Pool {
  const [current, ...old] = prefixes.map(networkIn)
  const linkPrefix: LinkPrefix = {
    interface: 'eth0',
    within: [parsePrefix('2000::/3')!],
    keepOldMs: 600_000,
    ...(current !== undefined && { current }),
    old: old.map(network => ({ network, untilMs: START_MS + HOUR_MS })),
  }
  return aPool({ entries: ['192.0.2.0/24', '::1000-::1fff'], linkPrefix, ...change })
}

/** The same as an object. */
export function followingPoolResource(
  current?: string,
  annotations: Record<string, string> = {},
  addresses = ['::1000-::1fff'],
): IPAddressPoolResource {
  const counters = { assignedIPv4: 0, assignedIPv6: 0, availableIPv4: 0, availableIPv6: 0 }
  const times = { since: '2025-12-31T00:00:00Z', validUntil: '2026-01-02T00:00:00Z' }
  return {
    apiVersion: 'metallb.io/v1beta1',
    kind: 'IPAddressPool',
    metadata: {
      name: 'p',
      namespace: 'metallb-system',
      annotations: { 'metallb.io/prefix-from-interface': 'eth0', ...annotations },
    },
    spec: { addresses },
    ...(current && {
      status: { ...counters, linkPrefix: { current: { prefix: current, ...times }, routers: [ROUTER] } },
    }),
  }
}

export function heard(prefix: string, change: Partial<HeardPrefix> = {}): HeardPrefix {
  return { prefix, router: ROUTER, isAdvertised: true, sinceMs: START_MS, validUntilMs: START_MS + HOUR_MS, ...change }
}

export function reportOf(...prefixes: (string | HeardPrefix)[]): LinkReport {
  const all = prefixes.map(one => (typeof one === 'string' ? heard(one) : one))
  return { atMs: START_MS, isComplete: true, prefixes: all }
}

/** A prefix, or a prefix with its preferred and valid lifetimes in seconds. */
export type Advertised = string | readonly [prefix: string, preferred: number, valid: number]

/** The frame of a Router Advertisement to all nodes. */
export function advertisementOf(prefixes: readonly Advertised[], router = ROUTER): Uint8Array {
  const options = prefixes.map(one => {
    const [text, preferredLifetime, validLifetime] = typeof one === 'string' ? [one, 1800, 3600] : one
    const { network, length } = parsePrefix(text)!
    return { network, length, onLink: true, autonomous: true, preferredLifetime, validLifetime }
  })
  const sender = { mac: '02:00:00:00:00:f1' as Mac, address: parseAddress(router)!.value }
  const message = { kind: 'router advertisement', hopLimit: 64, lifetime: 0, prefixes: options } as const
  return encodeRouterFrame(sender, ALL_NODES, message)
}
