/** The definition of a resource: names, verbs, and the rules for writing it. */
import type { Cause, NameFormat } from '../../api/kubernetes/validation/index.ts'
import type { Fields } from '../../core/collections/fields.ts'
import type { ResourceType } from '../../core/kubernetes/object.ts'
import type { ServiceAllocations } from './allocations.ts'
import type { KubeJson } from './object.ts'
import type { MergeKeys } from './patch.ts'
import type { Schema } from './schema.ts'
import type { Column } from './table.ts'

/** Completes an object in place before it is stored, and returns the validation errors. */
export type Admit = (object: KubeJson, before: KubeJson | undefined, allocations: ServiceAllocations) => Cause[]

export interface Resource extends ResourceType {
  /** `group/plural`: the key in the store. */
  readonly id: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  /** The version in which objects are stored. Without `conversion`, other versions differ in apiVersion only. */
  readonly storageVersion: string
  /** The clientConfig of the webhook that converts between the versions. */
  readonly conversion?: Fields
  readonly verbs: readonly string[]
  /** Writes to the object do not change its status, and writes to `/status` change nothing else in it. */
  readonly statusSubresource: boolean
  /** metadata.generation increases with every change outside metadata and status. */
  readonly countsGenerations: boolean
  /**
   * Defined by a CustomResourceDefinition: no strategic merge patch, and writes to `/status` do not change metadata.
   */
  readonly custom: boolean
  /** A PUT must have a resourceVersion. */
  readonly needsRevision: boolean
  readonly names: NameFormat
  /** Field selectors in addition to metadata.name and metadata.namespace. */
  readonly selectable: readonly string[]
  readonly mergeKeys: MergeKeys
  readonly columns: readonly Column[]
  readonly schema?: Schema
  readonly admit?: Admit
}

const ALL_VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch']

type Given = Pick<Resource, 'group' | 'version' | 'kind' | 'plural'> & Partial<Resource>

export function defineResource(given: Given): Resource {
  return {
    id: `${given.group}/${given.plural}`,
    namespaced: true,
    singular: given.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    storageVersion: given.version,
    verbs: ALL_VERBS,
    statusSubresource: false,
    countsGenerations: false,
    custom: false,
    needsRevision: given.custom ?? false,
    names: 'subdomain',
    selectable: [],
    mergeKeys: {},
    columns: [],
    ...given,
  }
}
