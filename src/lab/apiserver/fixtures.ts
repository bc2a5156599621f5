/** Lets tests write, read and delete objects without requests. Written objects still get defaults and are validated. */

import { isFields } from '../../core/collections/fields.ts'
import { type KubeObject, type ObjectRef, objectKey, type ResourceType } from '../../core/kubernetes/object.ts'
import type { Cluster } from './cluster.ts'
import { admit } from './decode.ts'
import { remove } from './deletion.ts'
import type { KubeJson } from './object.ts'
import type { Resource } from './resources.ts'
import { create } from './writes.ts'

export class Fixtures {
  readonly #cluster: Cluster

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  /**
   * Creates or replaces the object. An existing status is kept if none is given. Defaults and addresses are set as by a
   * request. Throws ApiError for an invalid object.
   */
  put<T extends KubeObject>(object: T): T {
    const { resource, ref } = this.#find(object)
    const { store } = this.#cluster
    const given = structuredClone(object) as unknown as KubeJson
    const found = store.get(resource.id, objectKey(ref))
    const before = (found ?? create(this.#cluster, resource, ref.namespace, given)).object
    if (found === undefined && given.status === undefined) return before as unknown as T
    const status = given.status ?? before.status
    const after = { ...(found === undefined ? before : given), metadata: { ...before.metadata, ...given.metadata } }
    const whole = structuredClone(status === undefined ? after : { ...after, status }) as KubeJson
    admit(resource, whole, before, this.#cluster)
    return store.put(resource.id, whole).object as unknown as T
  }

  /** Creates the object if it does not exist. */
  ensure(object: unknown): void {
    const { resource, ref } = this.#find(object)
    if (this.#cluster.store.get(resource.id, objectKey(ref)) === undefined)
      create(this.#cluster, resource, ref.namespace, object)
  }

  get<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef): T | undefined {
    return this.#cluster.store.get(idOf(type), objectKey(ref))?.object as unknown as T | undefined
  }

  list<T extends KubeObject>(type: ResourceType<T>): T[] {
    return this.#cluster.store.list(idOf(type)).map(({ object }) => object as unknown as T)
  }

  /** Deletes the object like a DELETE request. Returns false if it does not exist. */
  delete(type: ResourceType, ref: ObjectRef): boolean {
    const resource = this.#cluster.registry.byId(idOf(type))
    const entry = resource && this.#cluster.store.get(resource.id, objectKey(ref))
    if (resource === undefined || entry === undefined) return false
    remove(this.#cluster, resource, entry)
    return true
  }

  #find(object: unknown): { resource: Resource; ref: ObjectRef } {
    if (!isFields(object) || !isFields(object.metadata))
      throw new Error('a fixture needs kind, apiVersion and metadata')
    const resource = this.#cluster.registry.byKind(String(object.apiVersion), String(object.kind))
    if (resource === undefined) throw new Error(`unknown kind ${object.apiVersion} ${object.kind}`)
    const { name, namespace } = object.metadata as unknown as ObjectRef
    return { resource, ref: resource.namespaced ? { name, namespace: namespace ?? 'default' } : { name } }
  }
}

function idOf(type: ResourceType): string {
  return `${type.group}/${type.plural}`
}
