/** The DHCP leases of a cluster. */
import { type DHCPLeaseResource, parseDhcpLease } from '../../api/index.ts'
import { type DhcpLease, knownLeaseOf, LeaseGrants } from '../../core/dhcp/index.ts'
import type { Service } from '../../core/kubernetes/service.ts'
import type { Cluster } from './cluster.ts'

/** `metallbctl status` asks for the leases of every Service. */
const parsed = new WeakMap<readonly DHCPLeaseResource[], DhcpLease[]>()

/** Undefined if the leases were not read. */
export function allLeases({ dhcpLeases }: Cluster): DhcpLease[] | undefined {
  if (dhcpLeases === undefined) return undefined
  if (!parsed.has(dhcpLeases)) parsed.set(dhcpLeases, dhcpLeases.map(parseDhcpLease))
  return parsed.get(dhcpLeases)
}

export function leaseGrants(cluster: Cluster): LeaseGrants {
  return new LeaseGrants(allLeases(cluster)?.map(knownLeaseOf))
}

/** The leases of the Service's addresses, and those that are still being requested for it. */
export function leasesOf(cluster: Cluster, { key, ingress }: Service): DhcpLease[] {
  return (allLeases(cluster) ?? []).filter(({ service, binding, release }) => {
    if (release) return false
    if (binding === undefined) return service === key
    return ingress.some(({ address }) => address?.family === 'ipv4' && address.value === binding.address.value)
  })
}
