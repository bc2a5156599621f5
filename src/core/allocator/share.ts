/** Which Services may share an address. */
import type { Pool } from '../config/index.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import { annotationOf, type Service } from '../kubernetes/service.ts'
import { type AllocationCode, type Reason, type Wording, worded } from '../reasons/reason.ts'
import { excerpt } from '../text/excerpt.ts'
import { poolReason } from './refusal.ts'
import { causedBy, isForeign } from './tenants.ts'
import { quote } from './text.ts'

/** What decides whether a Service may share an address. */
export interface ShareKey {
  /** The value of the annotation. Empty: shares with no other Service. */
  readonly sharing: string
  /** With traffic policy Local, the selector as sorted `k=v` pairs. Otherwise empty. */
  readonly backend: string
  /** The default of `groupIn`. With traffic policy Local it includes the namespace. Empty: not shared. */
  readonly group: string
  /** The group in pools where only the sharing key counts. */
  readonly groupOfKey: string
}

export function shareKeyOf(service: Service): ShareKey {
  const sharing = annotationOf(service, 'allow-shared-ip') ?? ''
  const backend = service.localTrafficPolicy ? selectorText(service) : ''
  return { sharing, backend, group: groupText(sharing, backend, service.namespace), groupOfKey: groupText(sharing) }
}

function groupText(sharing: string, backend = '', namespace = ''): string {
  return sharing === '' ? '' : JSON.stringify([sharing, backend, backend === '' ? '' : namespace])
}

/** What a pool says about sharing. */
export type SharingRules = Pick<Pool, 'shareWithinNamespace' | 'shareLocalServices'>

/** Services of the same group may share an address of this pool. */
export function groupIn({ shareLocalServices }: SharingRules, { group, groupOfKey }: ShareKey): string {
  return shareLocalServices ? groupOfKey : group
}

/** The groups that the Service has in one pool or another. */
export function possibleGroups({ group, groupOfKey }: ShareKey): string[] {
  return group === '' ? [] : [...new Set([group, groupOfKey])]
}

function selectorText({ selector }: Service): string {
  const pairs = Object.entries(selector).map(([key, value]) => `${key}=${value}`)
  return pairs.sort().join(',')
}

/**
 * Whether two Services may share. `restored`: the status already shows the address, and the older rule without the
 * namespace applies.
 */
export function sharesWith(rules: SharingRules, a: ShareKey, b: ShareKey, restored: boolean): boolean {
  if (a.sharing === '' || a.sharing !== b.sharing) return false
  if (rules.shareLocalServices) return true
  return restored ? a.backend === b.backend : a.group === b.group
}

/** `TCP/80`: identifies a port on an address. */
export function portNames({ ports }: Pick<Service, 'ports'>): string[] {
  return ports.map(({ protocol, port }) => `${protocol}/${port}`)
}

export const WITHIN_NAMESPACE = 'shares an address only within one namespace'

export function namespaceReason(pool: Pool): Reason {
  const field = 'metadata.annotations[metallb.io/share-within-namespace]'
  return poolReason(pool, 'namespacesDiffer', WITHIN_NAMESPACE, field)
}

/**
 * The exact cause behind `can't change sharing key`. It shows no key or selector of another namespace: the key lets a
 * Service join.
 */
export function sharingReason(service: Service, mine: ShareKey, other: string, theirs: ShareKey): Reason {
  const field = 'metadata.annotations[metallb.io/allow-shared-ip]'
  const because = (code: AllocationCode, message: string): Reason => causedBy(other, service, { code, message, field })
  if (mine.sharing === '') {
    const hint = annotationInLabels(service) ? ' (the key is among its labels, it must be an annotation)' : ''
    return because('noSharingKey', `holds the address and ${service.key} has no sharing key${hint}`)
  }
  if (theirs.sharing === '') return because('noSharingKey', 'holds the address and has no sharing key')
  if (theirs.sharing !== mine.sharing) {
    if (isForeign(other, service)) return because('sharingKeyDiffers', 'has another sharing key')
    return because('sharingKeyDiffers', `has sharing key ${quote(theirs.sharing)}, not ${quote(mine.sharing)}`)
  }
  return causedBy(other, service, {
    code: 'backendsDiffer',
    ...worded(backendDifference(service, mine, other, theirs)),
    field: 'spec.externalTrafficPolicy',
  })
}

const UNLESS_ALLOWED = 'unless the pool has the annotation metallb.io/share-local-services'

/** With traffic policy Local, the traffic of both must go to the same pods. */
function backendDifference(service: Service, mine: ShareKey, other: string, theirs: ShareKey): Wording {
  const { key } = service
  const policy = ({ backend }: ShareKey) => (backend === '' ? 'Cluster' : 'Local')
  if (policy(mine) !== policy(theirs))
    return {
      statement: `has externalTrafficPolicy ${policy(theirs)} and ${key} has ${policy(mine)}`,
      fix: `to share, both need Cluster, or both Local with one selector, ${UNLESS_ALLOWED}`,
    }
  const both = 'with externalTrafficPolicy Local both need the same'
  if (isForeign(other, service))
    return { statement: `selects other Pods than ${key}`, fix: `${both} namespace, ${UNLESS_ALLOWED}` }
  return {
    statement: `selects ${excerpt(theirs.backend)} and ${key} selects ${excerpt(mine.backend)}`,
    fix: `${both} selector, ${UNLESS_ALLOWED}`,
  }
}

function annotationInLabels({ labels }: Service): boolean {
  return ['metallb.io', 'metallb.universe.tf'].some(prefix => Object.hasOwn(labels, `${prefix}/allow-shared-ip`))
}

export function portReason(service: Service, port: string, holder: string): Reason {
  return causedBy(holder, service, { code: 'portInUse', message: `has port ${port}`, field: 'spec.ports' })
}

export function portClashText(port: string, address: Address): string {
  return `port ${port} is already in use on ${quote(formatAddress(address))}`
}
