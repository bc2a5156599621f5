/** Warns of a deletion or an edit of a pool that takes addresses from Services. */
import { type ConfigSnapshot, parseConfig, parseService, recordsOf, type ServiceResource } from '../../../api/index.ts'
import { type AddressSources, Allocator, restoreAllocations } from '../../../core/allocator/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { handlesClass, type Service } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { shortList } from '../../../core/text/words.ts'
import type { Informer } from '../../../ports/index.ts'

export interface PoolUsers {
  /** A cache, because a list of all Services can take longer than a webhook may. */
  readonly services: Pick<Informer<ServiceResource>, 'list'>
  readonly lbClass: string
  readonly sources: AddressSources
  /** `--pool-return-grace` and `--no-pools-grace`, as written. */
  readonly returnGrace: string
  readonly noPoolsGrace: string
}

/** The warnings for the deletion of a pool. It is never refused: that would block the removal of MetalLB. */
export function deletionWarnings(pool: string, poolUsers: PoolUsers): string[] {
  const { returnGrace, noPoolsGrace } = poolUsers
  const keys = usersOf(pool, poolUsers).map(({ metadata }) => objectKey(metadata))
  if (keys.length === 0) return []
  return [
    `pool ${pool} is in use by ${countAndNames(keys)}`,
    `Services lose its addresses unless a pool has them again within ${returnGrace} (without pools: ${noPoolsGrace})`,
  ]
}

/** The warnings for an edit of a pool, which makes `after` of the stored objects. A renumbering is never refused. */
export function editWarnings(
  pool: string,
  before: ConfigSnapshot,
  after: ConfigSnapshot,
  poolUsers: PoolUsers,
): string[] {
  const users = usersOf(pool, poolUsers).map(parseService)
  const [had, has] = [before, after].map(snapshot => addressCounts(snapshot, users, poolUsers.sources))
  if (had === undefined || has === undefined) return []
  const keys = users.filter((_, index) => has[index]! < had[index]!).map(({ key }) => key)
  if (keys.length === 0) return []
  return [
    `this edit of pool ${pool} takes addresses from ${countAndNames(keys)}`,
    'if that is a mistake, undo it: Services that then need an address get their former one if it is free',
  ]
}

/** How many addresses of its status each Service can keep. Undefined if the pools are invalid. */
function addressCounts(
  { pools, namespaces }: ConfigSnapshot,
  services: readonly Service[],
  sources: AddressSources,
): number[] | undefined {
  const parsed = parseConfig({ pools, namespaces })
  if ('problems' in parsed) return undefined
  const allocator = new Allocator(sources)
  allocator.setPools(parsed.config.pools)
  restoreAllocations(allocator, services)
  return services.map(({ key }) => allocator.allocationOf(key)?.addresses.length ?? 0)
}

function usersOf(pool: string, { services, lbClass }: PoolUsers): ServiceResource[] {
  const isUser = (service: ServiceResource) =>
    recordOf(recordsOf(service), 'pool') === pool &&
    handlesClass(service.spec ?? {}, lbClass) &&
    service.status?.loadBalancer?.ingress?.length
  return services.list().filter(isUser)
}

function countAndNames(keys: readonly string[]): string {
  return `${keys.length} ${keys.length === 1 ? 'Service' : 'Services'}: ${shortList([...keys].sort())}`
}
