/** What the page receives after the first model: the rows that changed. */
import { isFields } from '../../core/collections/fields.ts'
import type { Model, Rows } from './model.ts'

export type Changes = {
  readonly [T in keyof Rows]?: {
    /** New rows, and those that differ. */
    readonly set: readonly Rows[T][]
    /** The ids of deleted rows. */
    readonly gone: readonly string[]
  }
}

type Row = Rows[keyof Rows]

/** Undefined if nothing changed. */
export function changesBetween(before: Model, after: Model): Changes | undefined {
  const changes = Object.entries(after).flatMap(([table, rows]) => {
    const old = new Map<string, Row>(before[table as keyof Model].map(row => [row.id, row]))
    const set = rows.filter((row: Row) => !isSame(old.get(row.id), row))
    for (const { id } of rows) old.delete(id)
    return set.length + old.size === 0 ? [] : [[table, { set, gone: [...old.keys()] }]]
  })
  return changes.length === 0 ? undefined : (Object.fromEntries(changes) as Changes)
}

/**
 * Rows consist of texts, numbers, and lists and records of them. Those of most Services are equal, which this finds
 * quickly.
 */
function isSame(before: unknown, after: unknown): boolean {
  if (before === after) return true
  if (Array.isArray(before) && Array.isArray(after))
    return before.length === after.length && before.every((item, index) => isSame(item, after[index]))
  if (!isFields(before) || !isFields(after)) return false
  const [old, now] = [Object.keys(before), Object.keys(after)]
  return old.length === now.length && now.every(field => isSame(before[field], after[field]))
}
