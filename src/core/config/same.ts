/** Whether two configurations mean the same. */
import { memoized } from '../collections/memoized.ts'
import type { Config } from './model.ts'

/** Lists whose order matters: a pool assigns the addresses of its first entry first. */
const ORDERED = new Set(['ranges', 'entries'])

/** Deep equality that ignores the order of other lists, sets and maps. */
export function sameConfig(a: Config, b: Config): boolean {
  return a === b || textOf(a) === textOf(b)
}

const textOf = memoized((config: Config): string => canonicalText(config))

/** The same text for values that mean the same. */
export function canonicalText(value: unknown, key = ''): string {
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? ''
  if (value instanceof Map) return canonicalText([...value].map(([name, field]) => ({ name, field })))
  if (value instanceof Set) return canonicalText([...value])
  if (Array.isArray(value)) {
    const parts = value.map(part => canonicalText(part))
    return `[${(ORDERED.has(key) ? parts : parts.sort()).join()}]`
  }
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  const sorted = fields.sort(([a], [b]) => (a < b ? -1 : 1))
  return `{${sorted.map(([name, field]) => `${JSON.stringify(name)}:${canonicalText(field, name)}`).join()}}`
}
