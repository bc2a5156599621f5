/** The common fields of Kubernetes objects, and how the API names a kind. */

export interface OwnerReference {
  apiVersion: string
  kind: string
  name: string
  uid: string
  controller?: boolean
  blockOwnerDeletion?: boolean
}

/** The fields of ObjectMeta (meta/v1) that this project reads or writes. */
export interface ObjectMeta {
  name: string
  namespace?: string
  generateName?: string
  uid?: string
  resourceVersion?: string
  generation?: number
  /** RFC 3339, whole seconds. */
  creationTimestamp?: string
  deletionTimestamp?: string
  labels?: Record<string, string>
  annotations?: Record<string, string>
  ownerReferences?: OwnerReference[]
  finalizers?: string[]
}

export interface KubeObject {
  apiVersion?: string
  kind?: string
  metadata: ObjectMeta
}

/** A kind of object in the API. `T` is its TypeScript type. */
export interface ResourceType<T extends KubeObject = KubeObject> {
  /** Empty for the core group. */
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  /** Never present. Only tells the compiler about `T`. */
  readonly reads?: T
}

export interface ObjectRef {
  /** Absent for cluster-scoped kinds. */
  namespace?: string
  name: string
}

/** `namespace/name`, or `name` for cluster-scoped objects. Used in logs, queues and caches. */
export function objectKey(ref: ObjectRef): string {
  return ref.namespace ? `${ref.namespace}/${ref.name}` : ref.name
}

/** The reverse of `objectKey`, for an object in a namespace. */
export function refOf(key: string): ObjectRef {
  const [namespace = '', name = ''] = key.split('/')
  return { namespace, name }
}

/** Whether both are the same object without a change in between. */
export function isSameVersion({ metadata: a }: KubeObject, { metadata: b }: KubeObject): boolean {
  return a.resourceVersion !== undefined && a.resourceVersion === b.resourceVersion && a.uid === b.uid
}

/** `group/version`, as in the field `apiVersion`. */
export function apiVersionOf(type: ResourceType): string {
  return type.group === '' ? type.version : `${type.group}/${type.version}`
}

/** The annotation in which `kubectl apply` keeps the file that it has applied. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
