/** Which Services lose addresses by an edit or a deletion of a pool, and the warning or the refusal for that. */
import {
  type ConfigSnapshot,
  type IPAddressPoolResource,
  parseConfig,
  parseService,
  recordsOf,
  type ServiceResource,
} from '../../../api/index.ts'
import { PROTECTED_LABEL } from '../../../core/kubernetes/annotation-names.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { handlesClass, type Service } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { counted, shortList } from '../../../core/text/words.ts'
import { addressesOf, keptAddresses, lostAddresses } from '../../shared/prediction/index.ts'

export interface PoolChange {
  readonly before: KubeObject
  /** Undefined if the pool is deleted. */
  readonly after: KubeObject | undefined
}

/** The Services that have their addresses from the pool. */
export function usersOf(pool: string, services: readonly ServiceResource[], lbClass: string): Service[] {
  const isUser = (service: ServiceResource) =>
    recordOf(recordsOf(service), 'pool') === pool &&
    handlesClass(service.spec ?? {}, lbClass) &&
    service.status?.loadBalancer?.ingress?.length
  return services.filter(isUser).map(parseService)
}

/** The keys of the users that lose an address, sorted. Other pools do not matter, because pools never overlap. */
export function losersOf(
  { before, after }: PoolChange,
  users: readonly Service[],
  namespaces: ConfigSnapshot['namespaces'],
): string[] {
  const keysOf = (services: readonly Service[]) => services.map(({ key }) => key).sort()
  if (after === undefined) return keysOf(users)
  const has = keptWith(after, users, namespaces)
  if (has === undefined) return []
  const lacking = users.filter(user => lostAddresses(addressesOf(user), has.get(user.key)!).length > 0)
  // An address that the stored pool does not allow either is not lost by this edit.
  const had = keptWith(before, lacking, namespaces)
  if (had === undefined) return keysOf(lacking)
  return keysOf(lacking.filter(({ key }) => lostAddresses(had.get(key)!, has.get(key)!).length > 0))
}

/** Undefined if the pool is invalid, and so is not applied. */
function keptWith(pool: KubeObject, services: readonly Service[], namespaces: ConfigSnapshot['namespaces']) {
  const parsed = parseConfig({ pools: [pool as IPAddressPoolResource], namespaces })
  return 'config' in parsed ? keptAddresses(parsed.config.pools, services) : undefined
}

/** An edit that removes the label is its own consent, so that one commit is enough. */
export function isProtected({ before, after }: PoolChange): boolean {
  return (after ?? before).metadata.labels?.[PROTECTED_LABEL] === 'true'
}

const MAX_NAMED = 20

/** For a protected pool. */
export function lossRefusal({ before, after }: PoolChange, losers: readonly string[]): string {
  const what = after === undefined ? 'its deletion' : 'this edit'
  return (
    `pool ${before.metadata.name} is protected, and ${what} would take addresses from ` +
    `${countAndNames(losers, MAX_NAMED)}. To consent, remove its label ${PROTECTED_LABEL}`
  )
}

/** For a pool that is not protected. */
export function lossWarning({ before, after }: PoolChange, losers: readonly string[]): string {
  const { name } = before.metadata
  return after === undefined
    ? `pool ${name} is in use by ${countAndNames(losers)}`
    : `this edit of pool ${name} takes addresses from ${countAndNames(losers)}`
}

export const PROTECTION_ADVICE = `with the label ${PROTECTED_LABEL}=true, a pool refuses such a change`

function countAndNames(keys: readonly string[], max?: number): string {
  return `${counted(keys.length, 'Service')}: ${shortList(keys, ', ', max)}`
}
