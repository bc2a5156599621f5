/** Takes over what upstream's operator has installed. */
import { type DaemonSetResource, daemonSets, deployments, secrets } from '../../api/index.ts'
import { type FieldSet, type ManagedFields, managedFieldsOf } from '../../core/kubernetes/managed-fields.ts'
import type { KubeObject, ObjectRef, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { FRR_K8S, MANAGED_BY } from './desired.ts'
import { orUndefined } from './requests.ts'

/** The same as upstream's, so that server-side apply also removes fields that only upstream's operator sets. */
export const FIELD_MANAGER = 'metallb-operator'
/** Upstream's operator up to v0.14.2 writes by create and update, under the name of its program. */
const OLD_FIELD_MANAGER = 'manager'
export const UPSTREAM_FRR_K8S = 'frr-k8s'
/** A Pod of frr-k8s is ready before FRR has its sessions. */
export const FRR_K8S_SETTLE_SECONDS = 20

const isOfAnOperator = ({ manager, subresource }: ManagedFields) =>
  !subresource && (manager === FIELD_MANAGER || manager === OLD_FIELD_MANAGER)

/** Undefined also for an object of this name that somebody else has installed. */
async function installed<T extends KubeObject>(kube: KubeApi, type: ResourceType<T>, ref: ObjectRef) {
  const object = await orUndefined(kube.get(type, ref))
  return object !== undefined && managedFieldsOf(object).some(isOfAnOperator) ? object : undefined
}

/** Makes the next apply remove what the old field manager has set, such as the containers of FRR mode. */
export async function takeOverFields(kube: KubeApi, type: ResourceType, ref: ObjectRef): Promise<void> {
  const object = await installed(kube, type, ref)
  if (object === undefined) return
  const all = managedFieldsOf(object)
  const taken = all.filter(isOfAnOperator)
  if (taken.every(({ manager }) => manager === FIELD_MANAGER)) return
  const entry = {
    ...taken[0],
    manager: FIELD_MANAGER,
    operation: 'Apply',
    fieldsV1: taken.map(({ fieldsV1 = {} }) => fieldsV1).reduce(union),
  }
  const managedFields = [entry, ...all.filter(other => !taken.includes(other))]
  const body = { metadata: { resourceVersion: object.metadata.resourceVersion, managedFields } }
  await kube.patch(type, ref, { type: 'merge', body, fieldManager: FIELD_MANAGER })
}

function union(one: FieldSet, other: FieldSet): FieldSet {
  const merged = Object.entries(other).map(([field, inner]) => [field, union(one[field] ?? {}, inner)])
  return { ...one, ...Object.fromEntries(merged) }
}

/** Prepares the namespace for the desired objects, and returns them as they are to be applied there. */
export async function takeOver(kube: KubeApi, namespace: string, desired: KubeObject[]): Promise<KubeObject[]> {
  await copyMemberlistKey(kube, namespace)
  // It holds the host port of its successor. A pause of its webhook only delays changes of routes.
  const cleaner = await installed(kube, deployments, { namespace, name: 'statuscleaner' })
  const hasFrrK8s = desired.some(({ metadata }) => metadata.name === FRR_K8S)
  if (cleaner !== undefined && hasFrrK8s) await orUndefined(kube.delete(deployments, cleaner.metadata))
  else if (cleaner !== undefined) await markAsOurs(kube, deployments, cleaner)
  const frrK8s = await installed(kube, daemonSets, { namespace, name: UPSTREAM_FRR_K8S })
  if (frrK8s === undefined) return desired
  await markAsOurs(kube, daemonSets, frrK8s)
  return desired.map(object => (object.metadata.name === FRR_K8S ? inPlaceOf(frrK8s, object) : object))
}

/** It is then deleted after the rollout, unless it is desired. */
async function markAsOurs(kube: KubeApi, type: ResourceType, { metadata }: KubeObject): Promise<void> {
  await kube.patch(type, metadata, {
    type: 'merge',
    body: { metadata: { labels: MANAGED_BY } },
    fieldManager: FIELD_MANAGER,
  })
}

/** Two DaemonSets of frr-k8s cannot share a node, and only a rolling update replaces one node at a time. */
function inPlaceOf(present: DaemonSetResource, object: KubeObject): DaemonSetResource {
  const { metadata, spec } = object as DaemonSetResource
  return {
    ...object,
    metadata: { ...metadata, name: present.metadata.name },
    spec: { ...spec, selector: present.spec.selector, minReadySeconds: FRR_K8S_SETTLE_SECONDS },
  }
}

/** Speakers with different keys would not see each other during the rollout, and answer for the same addresses. */
async function copyMemberlistKey(kube: KubeApi, namespace: string): Promise<void> {
  const ref = { namespace, name: 'memberlist' }
  const theirs = await orUndefined(kube.get(secrets, { namespace, name: 'metallb-memberlist' }))
  if (theirs === undefined || (await orUndefined(kube.get(secrets, ref))) !== undefined) return
  await kube.create(secrets, {
    metadata: { ...ref, ownerReferences: theirs.metadata.ownerReferences },
    data: theirs.data,
  })
}
