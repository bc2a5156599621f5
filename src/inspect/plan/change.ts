/** Applies objects to a cluster, like `kubectl apply`. */
import { type IPAddressPoolResource, LISTS, type ServiceResource } from '../../api/index.ts'
import { KINDS } from '../../control/configure/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { recordsIn } from '../../core/kubernetes/service.ts'
import { removedEntries } from '../files/index.ts'
import { type Cluster, locate } from '../source/index.ts'

/**
 * Replaces objects with those of the change. `$patch: delete` deletes an object. Fields that only the cluster knows
 * (status, uid, age, cluster IPs, the controller's records) are kept.
 */
export function withChange(objects: readonly KubeObject[], change: readonly KubeObject[]): KubeObject[] {
  const result = new Map(objects.map(object => [identityOf(object), object]))
  for (const object of removedEntries(objects, change)) result.delete(identityOf(object))
  for (const object of change) {
    const id = identityOf(object)
    if ('$patch' in object && object.$patch === 'delete') result.delete(id)
    else result.set(id, applied(result.get(id), object))
  }
  return [...result.values()]
}

/** The stored pools, advertisements, peers, profiles and communities that the change neither has nor deletes. */
export function lackingIn(change: readonly KubeObject[], cluster: Cluster, namespace: string): KubeObject[] {
  const stored = KINDS.flatMap(({ kind }): readonly KubeObject[] => cluster.snapshot[LISTS[kind]!] ?? [])
  const located = change.map(object => locate(object, namespace))
  const mentioned = new Set([...located, ...removedEntries(stored, located)].map(identityOf))
  return stored.filter(object => !mentioned.has(identityOf(object)))
}

/** The part of a change that deletes the object. */
export function deletionOf(object: KubeObject): KubeObject {
  return { ...object, $patch: 'delete' } as KubeObject
}

function identityOf({ apiVersion = '', kind = '', metadata }: KubeObject): string {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : ''
  return `${group} ${kind} ${objectKey(metadata)}`
}

function applied(before: KubeObject | undefined, object: KubeObject): KubeObject {
  if (before === undefined) return object
  const metadata = { ...before.metadata, ...object.metadata }
  const { status: stored } = before as IPAddressPoolResource
  if (object.kind === 'IPAddressPool' && stored?.linkPrefix)
    return { status: stored, ...object, metadata } as KubeObject
  if (object.kind !== 'Service') return { ...object, metadata }
  metadata.annotations &&= { ...recordsIn(before.metadata.annotations), ...metadata.annotations }
  const { spec: old = {}, status } = before as ServiceResource
  const { spec = {} } = object as ServiceResource
  const { clusterIP = old.clusterIP, clusterIPs = old.clusterIPs, ipFamilies = old.ipFamilies } = spec
  const changesFamilyPolicy = (spec.ipFamilyPolicy ?? 'SingleStack') !== (old.ipFamilyPolicy ?? 'SingleStack')
  const families = changesFamilyPolicy ? {} : { clusterIP, clusterIPs, ipFamilies }
  return { ...object, metadata, spec: { ...spec, ...families }, status } as KubeObject
}
