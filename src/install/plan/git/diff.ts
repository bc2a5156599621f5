/** Shows a change of a user's file as lines to remove and lines to add. */
import { diffArrays } from 'diff'
import { stringify } from 'yaml'
import { type Fields, isFields } from '../../../core/collections/fields.ts'

/** Kubernetes reads YAML 1.1, in which `on` is true. Fields that are undefined are left out. */
export function yamlOf(value: unknown): string {
  return stringify(value, {
    version: '1.1',
    directives: false,
    aliasDuplicateObjects: false,
    lineWidth: 0,
    nullStr: '',
  })
}

/** The part of a file that changes. A field that is null only shows the place, and has other fields that stay. */
export interface Sides<T = unknown> {
  readonly before: T
  readonly after: T
}

export const onBothSides = ({ before, after }: Sides, wrap: (side: unknown) => unknown): Sides => ({
  before: wrap(before),
  after: wrap(after),
})

/** The title, and the lines with their signs. None if nothing changes. The field `textField` has its YAML as text. */
export function diffLines(title: string, { before, after }: Sides, textField?: string): string[] {
  const linesOf = (side: unknown) =>
    (side ? yamlOf(side).trimEnd().split('\n') : [])
      .map(line => line.trimEnd())
      .map(line => (line.trim() === `${textField}:` ? `${line} |` : line))
  const parts = diffArrays(linesOf(before), linesOf(after))
  if (!parts.some(({ added, removed }) => added || removed)) return []
  const signOf = ({ added, removed }: (typeof parts)[number]) => (added ? '+' : removed ? '-' : ' ')
  return [`# ${title}`, ...parts.flatMap(part => part.value.map(line => signOf(part) + line))]
}

/**
 * What `wanted` changes in `present`. A field of `wanted` that is undefined is removed. If the present value is not
 * known, each map is taken to exist, because a second one of the same name would replace the user's.
 */
export function sidesOf(present: unknown, wanted: unknown, isKnown = true): Sides {
  if (!isFields(wanted) || isEmpty(wanted) || (isKnown && !isFields(present))) {
    const isSame = JSON.stringify(present) === JSON.stringify(wanted)
    return isSame ? { before: undefined, after: undefined } : { before: present, after: wanted }
  }
  const fields = isFields(present) ? present : {}
  const before: Record<string, unknown> = {}
  const after: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(wanted)) {
    const inner = sidesOf(fields[name], value, isKnown)
    if (inner.before !== undefined) before[name] = inner.before
    if (inner.after !== undefined) after[name] = inner.after
  }
  if (isEmpty(before) && isEmpty(after)) return { before: undefined, after: undefined }
  // A map that loses all its fields goes too. YAML would read it as null, with which Helm drops the chart's defaults.
  const place = Object.keys(fields).every(name => name in before) ? undefined : null
  return { before: isEmpty(before) ? null : before, after: isEmpty(after) ? place : after }
}

const isEmpty = (fields: Fields) => Object.keys(fields).length === 0
