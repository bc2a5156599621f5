/** Answers an edit or a deletion of a pool that may take addresses from Services. */
import { type IPAddressPoolResource, namespaces, type ServiceResource, services } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { type Informer, type KubeApi, KubeError } from '../../../ports/index.ts'
import {
  isProtected,
  losersOf,
  lossRefusal,
  lossWarning,
  type PoolChange,
  PROTECTION_ADVICE,
  usersOf,
} from './pool-users.ts'
import type { ReviewResult } from './review.ts'
import { ALLOWED, denied } from './validate.ts'

export interface PoolUsers {
  /** A cache, because a list of all Services can take longer than a webhook may. Absent if this process has none. */
  readonly services?: Pick<Informer<ServiceResource>, 'list' | 'synced'> | undefined
  readonly lbClass: string
  /** `--pool-return-grace` and `--no-pools-grace`, as written. */
  readonly returnGrace: string
  readonly noPoolsGrace: string
}

interface Sources {
  readonly kube: Pick<KubeApi, 'list'>
  readonly poolUsers?: PoolUsers
}

/**
 * Only a protected pool refuses. That cannot block the removal of MetalLB: the API server deletes the objects of a CRD
 * without asking webhooks, and it deletes a pool if the webhook is gone, as it soon is when the namespace is deleted.
 */
export async function mayLose(change: PoolChange, { kube, poolUsers }: Sources): Promise<ReviewResult> {
  if (poolUsers === undefined) return ALLOWED
  let losers: string[]
  try {
    losers = await readLosers(change, kube, poolUsers)
  } catch (error) {
    if (!(error instanceof KubeError)) throw error
    if (!isProtected(change)) return ALLOWED
    return denied(`pool ${change.before.metadata.name} is protected, and its Services are not known: ${error.message}`)
  }
  if (losers.length === 0) return ALLOWED
  if (isProtected(change)) return denied(lossRefusal(change, losers))
  return { ...ALLOWED, warnings: [lossWarning(change, losers), wayBack(change, poolUsers), PROTECTION_ADVICE] }
}

/** @throws KubeError */
async function readLosers(change: PoolChange, kube: Sources['kube'], poolUsers: PoolUsers): Promise<string[]> {
  const { before, after } = change
  const cached = poolUsers.services?.synced ? poolUsers.services.list() : undefined
  // A warning is not worth the wait for a list, but a refusal is.
  const all = cached ?? (isProtected(change) ? await kube.list(services) : [])
  const users = usersOf(before.metadata.name, all, poolUsers.lbClass)
  // The list of Namespaces can be large too, and matters only if an edited pool selects them by their labels.
  const needsNamespaces = after !== undefined && [before, after].some(selectsNamespaces)
  return losersOf(change, users, needsNamespaces ? await kube.list(namespaces) : undefined)
}

function selectsNamespaces({ spec }: KubeObject & Partial<IPAddressPoolResource>): boolean {
  return Boolean(spec?.serviceAllocation?.namespaceSelectors?.length)
}

function wayBack({ after }: PoolChange, { returnGrace, noPoolsGrace }: PoolUsers): string {
  return after === undefined
    ? `Services lose its addresses unless a pool has them again within ${returnGrace} (without pools: ${noPoolsGrace})`
    : 'if that is a mistake, undo it: Services that then need an address get their former one if it is free'
}
