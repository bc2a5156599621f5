/** Labels and label selectors (meta/v1 LabelSelector). */
import { fnv1aOfText } from '../collections/fnv.ts'

export type Labels = Readonly<Record<string, string>>

export interface SelectorRequirement {
  readonly key: string
  readonly operator: string
  readonly values?: readonly string[]
}

export interface LabelSelector {
  readonly matchLabels?: Labels
  readonly matchExpressions?: readonly SelectorRequirement[]
}

/** Whether the labels match the whole selector. An empty selector matches everything. */
export function selectorMatches(selector: LabelSelector, labels: Labels): boolean {
  const { matchLabels = {}, matchExpressions } = selector
  // Called very often when a large configuration is read, so it allocates nothing.
  for (const key in matchLabels)
    if (Object.hasOwn(matchLabels, key) && !(Object.hasOwn(labels, key) && labels[key] === matchLabels[key]))
      return false
  return matchExpressions === undefined || matchExpressions.every(requirement => requirementHolds(requirement, labels))
}

/** Whether one of the selectors matches. An empty list matches nothing. */
export function anySelectorMatches(selectors: readonly LabelSelector[], labels: Labels): boolean {
  return selectors.some(selector => selectorMatches(selector, labels))
}

/** As the selector fields of MetalLB's objects work: one selector must match, and an empty list matches everything. */
export function selects(selectors: readonly LabelSelector[] = [], labels: Labels = {}): boolean {
  return selectors.length === 0 || anySelectorMatches(selectors, labels)
}

function requirementHolds({ key, operator, values = [] }: SelectorRequirement, labels: Labels): boolean {
  const value = Object.hasOwn(labels, key) ? labels[key] : undefined
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value)
    case 'NotIn':
      return value === undefined || !values.includes(value)
    case 'Exists':
      return value !== undefined
    case 'DoesNotExist':
      return value === undefined
    default:
      return false // a configuration with another operator is refused before anything is matched
  }
}

/** The selector as kubectl writes it: `app=web,zone in (a,b),!old`, or `{}` if it is empty. */
export function formatSelector(selector: LabelSelector): string {
  const labels = Object.entries(selector.matchLabels ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${value}`)
  return [...labels, ...(selector.matchExpressions ?? []).map(formatRequirement)].join(',') || '{}'
}

/** One requirement as kubectl writes it. An unknown operator is shown as written. */
export function formatRequirement({ key, operator, values = [] }: SelectorRequirement): string {
  if (operator === 'Exists' && values.length === 0) return key
  if (operator === 'DoesNotExist' && values.length === 0) return `!${key}`
  const word = operator === 'In' || operator === 'NotIn' ? operator.toLowerCase() : operator
  return `${key} ${word} (${values.join(',')})`
}

/** The maximum length of a label value. */
const MAX_LABEL_VALUE = 63

const LABEL_VALUE = /^([a-z\d]([\w.-]*[a-z\d])?)?$/i

/**
 * The name as a label value. If it is too long or has other characters, a part of it and a hash. The same name always
 * gives the same value.
 */
export function labelValue(name: string): string {
  const allowed = LABEL_VALUE.test(name) ? name : [...(name.match(/[a-z\d]+/gi) ?? []), hashOf(name)].join('-')
  return shortenName(allowed, MAX_LABEL_VALUE)
}

/** The name, or its beginning and a hash if it is longer than `max`. */
export function shortenName(name: string, max: number): string {
  if (name.length <= max) return name
  return `${name.slice(0, max - 9)}-${hashOf(name)}`
}

function hashOf(name: string): string {
  return fnv1aOfText(name).toString(16).padStart(8, '0')
}

/** The label keys that the selectors look at. */
export function selectedKeys(selectors: readonly LabelSelector[]): string[] {
  return selectors.flatMap(({ matchLabels, matchExpressions }) => [
    ...Object.keys(matchLabels ?? {}),
    ...(matchExpressions ?? []).map(({ key }) => key),
  ])
}
