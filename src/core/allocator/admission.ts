/** Which pools serve which Services. */
import type { Pool } from '../config/index.ts'
import { formatSelector, type LabelSelector, selects } from '../kubernetes/labels.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import { poolReason } from './refusal.ts'

/** An open pool admits every Service. */
export function admits(pool: Pool, service: Service): boolean {
  return admitsNamespace(pool, service.namespace) && selects(pool.allocation?.serviceSelectors, service.labels)
}

export function admitsNamespace({ allocation }: Pool, namespace: string): boolean {
  return allocation?.namespaces?.has(namespace) ?? true
}

/** Why the pool does not admit the Service; undefined if it does. */
export function admissionRefusal(pool: Pool, service: Service): Reason | undefined {
  const { allocation } = pool
  if (allocation === undefined || admits(pool, service)) return undefined
  if (!admitsNamespace(pool, service.namespace)) {
    const served = shortList([...allocation.namespaces!].sort())
    const others = served === '' ? 'nor any other' : `only ${served}`
    const message = `does not serve namespace "${service.namespace}", ${others}`
    return poolReason(pool, 'namespaceNotAdmitted', message, 'spec.serviceAllocation')
  }
  const { serviceSelectors } = allocation
  const required = shortList(serviceSelectors.map(formatSelector))
  const difference = `it needs ${required}, and has ${labelsOf(service, serviceSelectors)}`
  const forTenant = 'no service selector matches the labels of the service'
  const field = 'spec.serviceAllocation.serviceSelectors'
  return { ...poolReason(pool, 'labelsNotAdmitted', `${forTenant}: ${difference}`, field), forTenant }
}

/** The labels that the selectors look at. */
function labelsOf({ labels }: Service, selectors: readonly LabelSelector[]): string {
  const keys = selectors.flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
    ...Object.keys(matchLabels),
    ...matchExpressions.map(({ key }) => key),
  ])
  const own = Object.entries(labels).filter(([key]) => keys.includes(key))
  return own.length === 0 ? 'none of them' : formatSelector({ matchLabels: Object.fromEntries(own) })
}

/** Pools with a serviceAllocation: by priority, those without a positive one last, then by name. */
export function comparePinned(a: Pool, b: Pool): number {
  return rankOf(a) - rankOf(b) || compareNames(a, b)
}

function rankOf({ allocation }: Pool): number {
  const priority = allocation?.priority ?? 0
  return priority > 0 ? priority : Number.MAX_SAFE_INTEGER
}

export function compareNames(a: Pool, b: Pool): number {
  return a.name < b.name ? -1 : a.name > b.name ? 1 : 0
}
