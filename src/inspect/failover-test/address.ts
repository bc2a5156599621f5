/** Which address the temporary Service will get, and whether the test may use it. */
import { parseService } from '../../api/index.ts'
import { type AllocationExplained, type Allocator, explainAllocation } from '../../core/allocator/index.ts'
import { type Address, type Family, formatAddress, sameAddress } from '../../core/ip/index.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { shortList } from '../../core/text/words.ts'
import { allocatorOf, clusterFamilies, withClusterIPs } from '../explain/index.ts'
import { NotTested } from '../failed.ts'
import type { Situation } from '../maintenance/index.ts'
import { installedClass } from '../source/index.ts'
import { NAME, type ServiceSettings, serviceOf } from './objects.ts'

export interface AddressRequest {
  readonly namespace: string
  readonly pool?: string | undefined
  /** Absent: the cluster's primary family, or else the other one. */
  readonly family?: Family | undefined
}

export interface Prediction {
  /** They name the pool, also if the user has not. */
  readonly settings: ServiceSettings
  /** The Service as it will be when it has its address. */
  readonly service: Service
  /** The controller may choose another address than the predicted one. @throws NotTested */
  readonly requireSafe: (address: Address) => void
}

/** @throws NotTested */
export function predictAddress({ facts: { cluster }, state }: Situation, request: AddressRequest): Prediction {
  const lbClass = installedClass(cluster.pods)
  // The Service of an earlier run may still exist, which shows when this one is created.
  const isOther = ({ key }: Service) => key !== `${request.namespace}/${NAME}`
  const others = cluster.services.map(parseService).filter(one => isOther(one) && handlesClass(one, lbClass))
  const { allocator } = allocatorOf(cluster, state.config, others)
  const requireSafe = (address: Address) => requireUnclaimed(address, allocator, others)

  const available = clusterFamilies(cluster.serviceCidrs) ?? ['IPv4', 'IPv6']
  const families = request.family ? [request.family] : available.map(name => name.toLowerCase() as Family)
  const offers = families.map(family => {
    const settings = { ...request, family, lbClass }
    const resource = serviceOf(settings)
    const service = parseService(withClusterIPs(resource, resource.spec!.ipFamilies!))
    const explained = explainAllocation(allocator, service)
    return { settings, service, explained, address: explained.next[0] ?? standInForLease(explained, allocator) }
  })
  const { settings, service, explained, address } = offers.find(offer => offer.address) ?? offers[0]!
  if (address === undefined) {
    const reasons = explained.reasons.length > 0 ? shortList(explained.reasons.map(formatReason), '; ') : undefined
    throw new NotTested(`the test gets no address: ${reasons ?? explained.summary}`)
  }
  if (explained.next.length > 0) requireSafe(address)
  return {
    settings: { ...settings, pool: allocator.poolAt(allocator.remembered.asHeld(address))!.name },
    service: { ...service, ingress: [{ text: formatAddress(address), address }] },
    requireSafe,
  }
}

/** Only the DHCP server knows which address it will lease. The same nodes announce all addresses of the pool. */
function standInForLease({ reasons }: AllocationExplained, allocator: Allocator): Address | undefined {
  const name = reasons.find(({ code }) => code === 'waitingForLease')?.object?.name
  const range = allocator.pools.find(pool => pool.name === name)?.ranges.find(({ family }) => family === 'ipv4')
  return range && { family: range.family, value: range.first }
}

/** A pool hands out such addresses only when it has no others. */
function requireUnclaimed(address: Address, allocator: Allocator, services: readonly Service[]): void {
  const { remembered } = allocator
  const held = remembered.asHeld(address)
  const refuse = (why: string) =>
    new NotTested(`the test would take ${formatAddress(address)}, ${why}: name another pool with --pool`)
  const [user] = allocator.clusterUsersOf(held)
  if (user !== undefined) throw refuse(`which ${user.by} uses`)
  const preferred = services.flatMap(service => remembered.preferredBy(service))
  if (preferred.some(other => sameAddress(other, held))) throw refuse('which a Service has had and may get back')
}
