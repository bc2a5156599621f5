import { excerpt } from '../../core/text/excerpt.ts'
import type { ObjectReport } from './objects.ts'

/** A whole number within the bounds, including both. An invalid value is reported to `on` and counts as absent. */
export function numberOf(
  annotations: Readonly<Record<string, string>>,
  name: string,
  [least, most]: readonly [number, number],
  on: ObjectReport,
): number | undefined {
  const text = annotations[name]
  if (text === undefined) return undefined
  const value = /^[0-9]{1,10}$/.test(text) ? Number(text) : -1
  if (value >= least && value <= most) return value
  const message = `invalid number ${JSON.stringify(excerpt(text))}, must be from ${least} to ${most}`
  on.error({ path: `metadata.annotations[${name}]`, message })
  return undefined
}
