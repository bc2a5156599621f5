/** Answers "who has this address?". */
import { parseService, type ServiceResource } from '../../api/index.ts'
import {
  clusterUseOf,
  hasOnlyNodeAddresses,
  isBuggy,
  isOfOtherTenant,
  requestedAddresses,
  TO_ANNOUNCE,
  type UsedRange,
} from '../../core/allocator/index.ts'
import type { Pool } from '../../core/config/index.ts'
import { type Address, formatAddress, parseAddress, rangeContains, sameAddress } from '../../core/ip/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { poolHas, withCurrentPrefix } from '../../core/link-prefix/index.ts'
import { shortList } from '../../core/text/words.ts'
import { addressesInUse, areUnread, type Cluster, parsedConfig } from '../source/index.ts'
import { rangesOf, reservationText } from './pools.ts'

export interface AddressUse {
  readonly address: string
  /**
   * - `held`: a Service has it in its status.
   * - `reserved`: a reservation or `avoidBuggyIPs` keeps it from Services.
   * - `cluster`: a node, a Pod network or a cluster IP has it.
   * - `foreign`: it is in no pool.
   */
  readonly state: 'held' | 'free' | 'reserved' | 'cluster' | 'foreign' | 'unknown'
  /** A sentence that follows the address. */
  readonly summary: string
  /** Those that have it, sorted. */
  readonly services: readonly string[]
  readonly pool?: string
  readonly notes: readonly string[]
  readonly fix?: string
}

export function lookUpAddress(cluster: Cluster, address: Address): AddressUse {
  const text = formatAddress(address)
  const services = keysOf(cluster.services.filter(service => holds(service, address)))
  const place = placeOf(cluster, address)
  const common = { address: text, services, ...(place && { pool: place.name }), notes: requestsFor(cluster, address) }
  if (services.length === 0) {
    const { notes = [], ...rest } = withoutService(cluster, address, place)
    return { ...common, ...rest, notes: [...notes, ...common.notes] }
  }
  const who =
    services.length === 1 ? `belongs to Service ${services[0]}` : `is shared by Services ${shortList(services)}`
  return { ...common, state: 'held', summary: place === undefined ? who : `${who}, from pool ${place.name}` }
}

type Answer = Pick<AddressUse, 'state' | 'summary' | 'fix'> & { readonly notes?: readonly string[] }

function withoutService(cluster: Cluster, address: Address, place: ReturnType<typeof placeOf>): Answer {
  if (areUnread(cluster, 'services'))
    return { state: 'unknown', summary: 'belongs to no Service that you may list, and you may not list all' }
  if (areUnread(cluster, 'ipaddresspools'))
    return { state: 'unknown', summary: 'belongs to no Service; you may not list the pools' }
  const used = addressesInUse(cluster)
  const users = used.filter(({ range }) => rangeContains(range, address))
  if (users.length > 0) return usedByCluster(users, place?.name, assignmentRule(place?.pool, address, users, used))
  const notes = areUnread(cluster, 'nodes') ? ['not known: whether a node has it; you may not list the nodes'] : []
  const protocol = address.family === 'ipv4' ? 'arp' : 'ndp'
  const fix = `metallbctl probe ${protocol} ${formatAddress(address)} shows who answers for it`
  if (place === undefined)
    return {
      state: 'foreign',
      summary: 'is in no pool, and no Service has it',
      notes,
      fix,
    }
  const { name, pool } = place
  if (pool === undefined) {
    const summary = `belongs to no Service; it is in pool ${name}, but the configuration is not valid`
    return { state: 'unknown', summary, fix: 'metallbctl diagnose config' }
  }
  const reservation = pool.reservations?.find(({ range }) => rangeContains(withCurrentPrefix(pool, range), address))
  if (reservation !== undefined)
    return { state: 'reserved', summary: `is in pool ${name}, ${reservationText(reservation)}`, notes }
  if (pool.avoidBuggyIPs && address.family === 'ipv4' && isBuggy(address.value))
    return { state: 'reserved', summary: `is in pool ${name}, which never assigns it (avoidBuggyIPs)` }
  if (pool.dhcp !== undefined && address.family === 'ipv4')
    return {
      state: 'unknown',
      summary: `belongs to no Service; only the DHCP server of pool ${name} knows if it is free`,
      fix,
    }
  if (!pool.autoAssign) notes.push('a Service gets it only if it requests the pool or the address (autoAssign: false)')
  if (pool.quarantineMs !== undefined) notes.push('not known: whether it is in quarantine; only the controller knows')
  return { state: 'free', summary: `is free, in pool ${name}`, notes }
}

/** Whether the pool assigns the address in spite of its `users`. `used` are all addresses that the cluster uses. */
function assignmentRule(
  pool: Pool | undefined,
  { family }: Address,
  users: readonly UsedRange[],
  used: readonly UsedRange[],
): string {
  const onRequest = 'a Service gets it only on request'
  if (pool === undefined) return onRequest
  const counted = users.filter(user => !isOfOtherTenant(user, pool))
  if (counted.length === 0) return 'a Service may get it, because the pool does not serve that namespace'
  const isNodePool = hasOnlyNodeAddresses(pool, family, clusterUseOf([pool], used).get(pool) ?? [])
  return isNodePool && counted.every(({ isOfNode }) => isOfNode)
    ? 'a Service may get it, because the pool has only addresses of nodes'
    : onRequest
}

function usedByCluster(users: readonly UsedRange[], pool: string | undefined, rule: string): Answer {
  const names = shortList(
    users.map(({ by, external }) => (external ? `spec.externalIPs of Service ${external.key}` : by)),
  )
  const notes = pool === undefined ? [] : [`it is in pool ${pool}: ${rule}`]
  if (users.some(({ external }) => external === undefined))
    return { state: 'cluster', summary: `is used by the cluster itself: ${names}`, notes }
  const fix = pool === undefined ? undefined : TO_ANNOUNCE
  return { state: 'cluster', summary: `is in ${names}, which MetalLB does not announce`, notes, fix }
}

/** `pool` is absent while the configuration is not valid. */
function placeOf({ snapshot }: Cluster, address: Address) {
  const parsed = parsedConfig(snapshot)
  for (const resource of snapshot.pools ?? []) {
    const { name } = resource.metadata
    const pool = 'config' in parsed ? parsed.config.pools.find(one => one.name === name) : undefined
    const isInside = pool
      ? poolHas(pool, address)
      : rangesOf(resource, pool).some(range => rangeContains(range, address))
    if (isInside) return { name, pool }
  }
  return undefined
}

function holds({ status }: ServiceResource, address: Address): boolean {
  return (status?.loadBalancer?.ingress ?? []).some(({ ip = '' }) => {
    const own = parseAddress(ip)
    return own !== undefined && sameAddress(own, address)
  })
}

function requestsFor({ services }: Cluster, address: Address): string[] {
  const waiting = services.filter(service => {
    if (service.spec?.type !== 'LoadBalancer' || service.status?.loadBalancer?.ingress?.length) return false
    const requested = requestedAddresses(parseService(service))
    return Array.isArray(requested) && requested.some(one => sameAddress(one, address))
  })
  return waiting.length === 0 ? [] : [`requested by ${shortList(keysOf(waiting))}, without success`]
}

function keysOf(services: readonly ServiceResource[]): string[] {
  return services.map(({ metadata }) => objectKey(metadata)).sort()
}
