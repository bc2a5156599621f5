/** What the values would make of each object. */
import { canonicalText } from '../../core/config/index.ts'
import { type FieldSet, managedFieldsOf } from '../../core/kubernetes/managed-fields.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { isJson } from '../controller/webhooks/index.ts'
import { type Change, FIELD_MANAGER, isFromValues, nameOf } from './change.ts'

export interface Edit {
  /** The kind and name of the object. */
  readonly name: string
  /** Undefined if the object is created. */
  readonly before: KubeObject | undefined
  /** Undefined if it is deleted. */
  readonly after: KubeObject | undefined
  /** False if the cluster differs from an entry that the user has not touched. */
  readonly hasEntryChanged: boolean
}

/** Objects that would stay the same are left out. `former`: the entries before this run. */
export function editsOf({ wanted, stored }: Change, former: readonly KubeObject[]): Edit[] {
  const [entries, formerEntries, objects] = [byName(wanted), byName(former), byName(stored)]
  const names = new Set([...wanted, ...stored.filter(isFromValues)].map(nameOf))
  return [...names].sort().flatMap(name => {
    const entry = entries.get(name)
    const before = objects.get(name)
    const after = entry && before ? afterApply(before, entry) : entry
    if (!differ(before, after)) return []
    return { name, before, after, hasEntryChanged: differ(formerEntries.get(name), entry) }
  })
}

export function withEdits(stored: readonly KubeObject[], edits: readonly Edit[]): KubeObject[] {
  const replaced = new Set(edits.map(({ before }) => before))
  return [...stored.filter(object => !replaced.has(object)), ...edits.flatMap(({ after }) => after ?? [])]
}

/** It shows no field but the ranges, because a peer may have a password. */
export function formatEdit({ name, before, after }: Edit): string {
  const [old, next] = [rangesOf(before), rangesOf(after)]
  if (before === undefined) return `create ${name}${next && ` with ${next}`}`
  if (after === undefined) return `delete ${name}${old && ` with ${old}`}`
  return old === next ? `change ${name}` : `change ${name} from ${old || 'no range'} to ${next || 'no range'}`
}

function rangesOf(object: (KubeObject & { spec?: { addresses?: unknown } }) | undefined): string {
  return [object?.spec?.addresses].flat().join(', ')
}

function byName(objects: readonly KubeObject[]): Map<string, KubeObject> {
  return new Map(objects.map(object => [nameOf(object), object]))
}

function differ(one: KubeObject | undefined, other: KubeObject | undefined): boolean {
  return canonicalText(one) !== canonicalText(other)
}

/** Server-side apply removes a field that the entry lacks only if nobody but the Job has set it. */
function afterApply(stored: KubeObject, entry: KubeObject): KubeObject {
  const owners = managedFieldsOf(stored).map(({ manager, fieldsV1 = {} }) => ({ manager, fields: fieldsV1 }))
  const after = merge(stored, entry, owners) as KubeObject
  // The Job removes the owner reference in any case, so that is no edit.
  return { ...after, metadata: { ...after.metadata, ownerReferences: stored.metadata.ownerReferences } }
}

/** Lists are replaced as a whole. `owners` have set the value, or a field in it. */
function merge(stored: unknown, given: unknown, owners: readonly { manager?: string; fields: FieldSet }[]): unknown {
  const isOnlyOurs = owners.length > 0 && owners.every(({ manager }) => manager === FIELD_MANAGER)
  if (given === undefined && isOnlyOurs) return undefined
  const givenFields = given ?? {}
  if (!isJson(stored) || !isJson(givenFields)) return given ?? stored
  const merged = Object.keys({ ...stored, ...givenFields }).flatMap(name => {
    const ownersOfField = owners
      .filter(({ fields }) => `f:${name}` in fields)
      .map(({ manager, fields }) => ({ manager, fields: fields[`f:${name}`]! }))
    const value = merge(stored[name], givenFields[name], ownersOfField)
    return value === undefined ? [] : [[name, value]]
  })
  return Object.fromEntries(merged)
}
