import { recordsOf, type ServiceResource } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { shortList } from '../../../core/text/words.ts'
import type { Informer } from '../../../ports/index.ts'

export interface PoolUsers {
  /** A cache, because a list of all Services can take longer than a webhook may. */
  readonly services: Pick<Informer<ServiceResource>, 'list'>
  readonly lbClass: string
  /** `--pool-return-grace` and `--no-pools-grace`, as written. */
  readonly returnGrace: string
  readonly noPoolsGrace: string
}

/** The warnings for the deletion of a pool. It is never refused: that would block the removal of MetalLB. */
export function deletionWarnings(pool: string, { services, lbClass, returnGrace, noPoolsGrace }: PoolUsers): string[] {
  const isUser = (service: ServiceResource) =>
    recordOf(recordsOf(service), 'pool') === pool &&
    handlesClass(service.spec ?? {}, lbClass) &&
    service.status?.loadBalancer?.ingress?.length
  const users = services.list().filter(isUser)
  if (users.length === 0) return []
  const names = shortList(users.map(({ metadata }) => objectKey(metadata)).sort())
  return [
    `pool ${pool} is in use by ${users.length} ${users.length === 1 ? 'Service' : 'Services'}: ${names}`,
    `Services lose its addresses unless a pool has them again within ${returnGrace} (without pools: ${noPoolsGrace})`,
  ]
}
