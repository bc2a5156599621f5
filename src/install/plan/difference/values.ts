/** Which values does the run change? */
import { isFields } from '../../../core/collections/fields.ts'
import { escapeControls } from '../../../core/text/controls.ts'
import type { Values } from '../../values.ts'

export interface ValueVersions {
  /** Those that the user or an earlier run has given. */
  readonly given: Values
  /** The same, over the defaults of the installed chart. */
  readonly effective: Values
  /** What `given` will be after the run. */
  readonly wanted: Values
}

export interface ValueChange {
  readonly path: string
  /** Such as `info -> debug`. */
  readonly text: string
}

/** The plan may end in the log of a pipeline. Variables and lists of objects can hold a password too. */
const PRIVATE_PATH = /password|token|secret(key|value)?$|env\b/i

export function valueChanges({ given, effective, wanted }: ValueVersions): ValueChange[] {
  return Object.keys(wanted).flatMap(name => changesAt([name], { given, effective, wanted }))
}

function changesAt(keys: readonly string[], versions: ValueVersions): ValueChange[] {
  const [given, effective, wanted] = [versions.given, versions.effective, versions.wanted].map(values =>
    keys.reduce((value: unknown, key) => (isFields(value) ? value[key] : undefined), values),
  )
  const names = isFields(wanted) ? Object.keys(wanted) : []
  if (names.length > 0) return names.flatMap(name => changesAt([...keys, name], versions))
  // Null removes a value, also a default.
  if (isSame(wanted, wanted === null ? effective : given)) return []
  const path = escapeControls(keys.join('.'))
  if (PRIVATE_PATH.test(path) || [effective, wanted].some(hasObjects)) return [{ path, text: 'changes' }]
  const before = isSame(wanted, effective) ? `${textOf(effective)} (the default)` : textOf(effective)
  return [{ path, text: `${before} -> ${textOf(wanted)}` }]
}

/** Helm writes the keys of an object in order. */
const isSame = (one: unknown, other: unknown) => JSON.stringify(one ?? null) === JSON.stringify(other ?? null)

const hasObjects = (value: unknown) => [value].flat().some(item => isFields(item) && Object.keys(item).length > 0)

function textOf(value: unknown): string {
  if (value === undefined || value === null) return 'not set'
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`
  return typeof value === 'string' && value !== '' ? escapeControls(value) : JSON.stringify(value)
}
