/** The objects of a cluster at one moment, and for each kind whether it was read: from lists, watches or files. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { type Informer, type KubeApi, KubeError, type ListOptions } from '../../ports/index.ts'
import { type Fact, factOf } from './fact.ts'
import { isClusterScoped, type Kind, type KindName, kindsFor, type Reader, type Scope } from './kinds.ts'

/** A kind that is denied has objects if the user may list them in the scope's `own` namespace. */
export type Snapshot = readonly (Kind & Fact<readonly KubeObject[]>)[]

/** Reads with the permissions of the user. Errors of the API server are in the result: see `demand`. */
export function listSnapshot(kube: Pick<KubeApi, 'list'>, reader: Reader, scope: Scope): Promise<Snapshot> {
  return readKinds(reader, scope, (type, options) => kube.list(type, options))
}

/** The port through which kinds are watched. */
export interface Watches {
  /** Resolves when all objects have arrived. @throws KubeError if they cannot be listed */
  open(type: ResourceType, options: ListOptions): Promise<Pick<Informer<KubeObject>, 'list'>>
  /** Why the objects are no longer kept up to date. */
  errorOf(type: ResourceType): string | undefined
}

/** The result returns the current snapshot. A kind whose watch fails is unreachable, and keeps its last objects. */
export async function watchSnapshot(watches: Watches, reader: Reader, scope: Scope): Promise<() => Snapshot> {
  const watched = await readKinds(reader, scope, (type, options) => watches.open(type, options))
  return () =>
    watched.map(kind => {
      if (kind.value === undefined) return kind as Snapshot[number]
      const [value, why] = [kind.value.list(), watches.errorOf(kind.type)]
      if (why === undefined) return { ...kind, value }
      return { ...kind, value, state: 'unreachable', error: new KubeError('NETWORK', why) }
    })
}

function readKinds<T>(reader: Reader, scope: Scope, read: (type: ResourceType, options: ListOptions) => Promise<T>) {
  const readKind = async (kind: Kind): Promise<Kind & Fact<T>> => {
    const { type, namespace } = kind
    const fact = await factOf(read(type, { namespace }))
    const isWide = type.namespaced && namespace === undefined
    if (fact.state !== 'denied' || !isWide || scope.own === undefined) return { ...kind, ...fact }
    const part = await factOf(read(type, { namespace: scope.own }))
    return { ...kind, ...(part.state === 'unreachable' ? part : { ...fact, value: part.value }) }
  }
  return Promise.all(kindsFor(reader, scope).map(readKind))
}

/** Sorts objects from files by kind. As in a cluster, MetalLB's own count only in its namespace. */
export function snapshotOf(objects: readonly KubeObject[], reader: Reader, namespace: string): Snapshot {
  const located = objects.map(object => locate(object, namespace))
  return kindsFor(reader, { namespace }).map(kind => {
    const value = located.filter(
      object =>
        object.kind === kind.type.kind && (kind.namespace ?? object.metadata.namespace) === object.metadata.namespace,
    )
    return { ...kind, state: 'read', value }
  })
}

/** Adds a missing namespace, as `kubectl apply` does: MetalLB's for its own kinds, `default` for others. */
export function locate(object: KubeObject, namespace: string): KubeObject {
  const { metadata, apiVersion = '', kind } = object
  if (metadata.namespace !== undefined || isClusterScoped(kind)) return object
  const own = apiVersion.startsWith('metallb.io/')
  return { ...object, metadata: { ...metadata, namespace: own ? namespace : 'default' } }
}

/** The kinds without which nothing can be said about a configuration. */
export const ESSENTIAL: readonly KindName[] = ['pools', 'l2Advertisements', 'communities', 'nodes', 'namespaces']

/** Returns the snapshot. @throws KubeError if a kind is unreachable, or one of `needed` was not read */
export function demand(snapshot: Snapshot, needed: readonly KindName[] = []): Snapshot {
  for (const { name, state, error } of snapshot)
    if (error !== undefined && (state === 'unreachable' || needed.includes(name))) throw error
  return snapshot
}
