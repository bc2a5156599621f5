import { excerpt } from '../../core/text/excerpt.ts'
import type { ObjectReport } from './objects.ts'

/** Whether the annotation is "true". An invalid value is reported to `on` and counts as false. */
export function flagOf(annotations: Readonly<Record<string, string>>, name: string, on: ObjectReport): boolean {
  const text = annotations[name] ?? 'false'
  if (text !== 'true' && text !== 'false')
    on.error({
      path: `metadata.annotations[${name}]`,
      message: `invalid value ${JSON.stringify(excerpt(text))}, must be "true" or "false"`,
    })
  return text === 'true'
}
