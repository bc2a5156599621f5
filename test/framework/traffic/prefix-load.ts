/** A pool that follows the LAN's prefix, and the load under which that changes. For the lab and for real clusters. */
import assert from 'node:assert/strict'
import { type Host, Probe, SERVICE_RANGE, waitFor } from '../../../src/lab/index.ts'
import { sysctl } from '../lab/commands.ts'
import { ALL_BY_LAYER_2, poolYaml } from '../workloads/index.ts'
import { noneBreaks, OpenConnections } from './connections/index.ts'

const CONNECTIONS_EACH = 4
const DEFAULT_PORTS = '32768 60999'
const OTHER_PORTS = '20000 29999'

export function followingPoolYaml(keepOld: string): string {
  const metadata = `annotations: { metallb.io/prefix-from-interface: eth0, metallb.io/keep-old-prefix: ${keepOld} }`
  return poolYaml('lan', [SERVICE_RANGE, '::1000-::1fff'], '', metadata) + ALL_BY_LAYER_2
}

export const prefixOf = (net: number) => `2001:db8:${net}::/64`
/** The address with the prefix `prefixOf(net)`. */
export const renumbered = (address: string, net: number) => address.replace(/^2001:db8:\d+/, `2001:db8:${net}`)

/** Makes the client reach the Services through the router, as from outside. */
export async function ignoreAdvertisements(client: Host): Promise<void> {
  await sysctl(client, 'net.ipv6.conf.eth0.accept_ra=0')
}

/**
 * Keeps connections open to all addresses, and opens 20 a second to each of the first two. Rejects if one of them
 * fails during the change. Returns a summary.
 */
export async function underLoad(client: Host, addresses: readonly string[], change: () => Promise<void>) {
  const opened = CONNECTIONS_EACH * addresses.length
  const held = await OpenConnections.open(client, addresses, opened)
  const probes = addresses.slice(0, 2).map(address => new Probe(client, `http://[${address}]/static`, 50, 15_000))
  const flowing = async () => {
    const since = Date.now()
    await waitFor(() => probes.every(probe => probe.responsesSince(since).length >= 10), 'responses', 60_000)
  }
  try {
    await flowing()
    await change()
    await flowing()
    await noneBreaks(held)
    const attempts = probes.flatMap(probe => probe.attempts)
    assert.deepEqual(
      attempts.filter(({ error }) => error !== undefined),
      [],
    )
    return `${opened} open connections went on, and none of ${attempts.length} new ones failed`
  } finally {
    held.close()
    await Promise.all(probes.map(probe => probe.stop()))
  }
}

/** Makes the change, and returns the milliseconds until the address has responded. */
export async function timeToAnswer(client: Host, address: string, change: () => Promise<void>): Promise<number> {
  // A SYN that reaches a node before kube-proxy's rule leaves a conntrack entry without DNAT for two minutes. A later
  // connection from the same port would fail, so these attempts use other ports.
  await usePorts(client, OTHER_PORTS)
  const probe = new Probe(client, `http://[${address}]/static`, 50, 500)
  try {
    await waitFor(() => probe.attempts.length > 0, 'the client to start', 60_000)
    const changedAt = Date.now()
    await change()
    await waitFor(() => probe.responsesSince(0).length > 0, `a response from ${address}`, 60_000)
    return Math.round(probe.responsesSince(0)[0]!.ended - changedAt)
  } finally {
    await probe.stop()
    await usePorts(client, DEFAULT_PORTS)
  }
}

async function usePorts(client: Host, range: string): Promise<void> {
  await sysctl(client, `net.ipv4.ip_local_port_range=${range}`)
}
