/** The field managers of an object and the fields that they own (metadata.managedFields). */

import { type Fields, isFields } from '../../core/collections/fields.ts'
import { compare, FieldSet, fieldsOf, fromFieldsV1, mergeSchema, toFieldsV1 } from './field-set.ts'
import { type KubeJson, timestamp } from './object.ts'
import type { Resource } from './resources.ts'

export interface Manager {
  readonly name: string
  readonly operation: 'Apply' | 'Update'
  readonly apiVersion: string
  readonly subresource: string
}

export interface Ownership {
  readonly manager: Manager
  readonly fields: FieldSet
  readonly time?: string
}

export function isSame(a: Manager, b: Manager): boolean {
  return (
    a.name === b.name && a.operation === b.operation && a.subresource === b.subresource && a.apiVersion === b.apiVersion
  )
}

export function ownerships({ metadata }: KubeJson): Ownership[] {
  const list = (metadata as unknown as Fields).managedFields
  return (Array.isArray(list) ? list : []).filter(isFields).flatMap(entry => {
    if (typeof entry.manager !== 'string') return []
    const operation = entry.operation === 'Apply' ? 'Apply' : 'Update'
    const { apiVersion, subresource = '', time } = entry
    const manager = { name: entry.manager, operation, apiVersion: String(apiVersion), subresource: String(subresource) }
    return [{ manager, fields: fromFieldsV1(entry.fieldsV1), time: time === undefined ? undefined : String(time) }]
  }) as Ownership[]
}

/** The object with these owners in managedFields. Managers without fields are left out. */
export function withOwnerships(object: KubeJson, list: readonly Ownership[]): KubeJson {
  const managedFields = list
    .filter(({ fields }) => fields.size > 0)
    .map(({ manager, fields, time }) => ({
      manager: manager.name,
      operation: manager.operation,
      apiVersion: manager.apiVersion,
      time,
      fieldsType: 'FieldsV1',
      fieldsV1: toFieldsV1(fields),
      ...(manager.subresource === '' ? {} : { subresource: manager.subresource }),
    }))
  const { managedFields: _old, ...metadata } = object.metadata as typeof object.metadata & Fields
  return {
    ...object,
    metadata: (managedFields.length > 0 ? { ...metadata, managedFields } : metadata) as typeof metadata,
  }
}

/** Replaces the fields of a manager. Its entry gets a new time only if the fields differ. */
export function assign(list: readonly Ownership[], manager: Manager, fields: FieldSet): Ownership[] {
  const before = list.find(known => isSame(known.manager, manager))
  if (before?.fields.equals(fields)) return [...list]
  const entry = { manager, fields, time: timestamp() }
  if (before === undefined) return [...list, entry]
  return list.map(known => (known === before ? entry : known))
}

/** Removes the taken fields from all other managers, and the removed fields from every manager. */
export function release(list: readonly Ownership[], manager: Manager, taken: FieldSet, removed: FieldSet): Ownership[] {
  return list.map(known => {
    const own = isSame(known.manager, manager)
    const fields = (own ? known.fields : known.fields.minus(taken)).minus(removed)
    return fields.size === known.fields.size ? known : { ...known, fields }
  })
}

/**
 * Updates the owners after a create, update or patch: the manager owns the fields that the write changed. Built-in
 * kinds have managed fields only after their first apply.
 */
export function withUpdatedOwners(
  resource: Resource,
  object: KubeJson,
  before: KubeJson | undefined,
  manager: Manager,
): KubeJson {
  const known = ownersAfter(object, before)
  if (!resource.custom && known.length === 0) return withOwnerships(object, [])
  const schema = mergeSchema(resource)
  if (before === undefined) return withOwnerships(object, assign([], manager, fieldsOf(object, schema)))
  const { changed, removed } = compare(before, object, schema)
  const left = release(known, manager, changed, removed)
  const own = left.find(entry => isSame(entry.manager, manager))?.fields ?? new FieldSet()
  return withOwnerships(object, assign(left, manager, own.union(changed)))
}

/**
 * The managedFields of the request, or those of the stored object if the request has none. One empty entry clears them.
 */
function ownersAfter(object: KubeJson, before: KubeJson | undefined): Ownership[] {
  const given = (object.metadata as unknown as Fields).managedFields
  return Array.isArray(given) && given.length > 0 ? ownerships(object) : before === undefined ? [] : ownerships(before)
}
