/** Label selectors as `kubectl -l` and the API's query parameter take them (apimachinery labels.Parse). */
import type { Labels } from './labels.ts'

/** An optional DNS prefix, and a name of at most 63 characters. */
export const LABEL_KEY = /^([a-z0-9]([-a-z0-9.]*[a-z0-9])?\/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/
/** At most 63 characters. */
export const LABEL_VALUE = /^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$/

export type LabelTest = (labels: Labels) => boolean

/** An empty selector matches everything. */
export function parseLabelSelector(text: string): { test: LabelTest } | { error: string } {
  const tests: LabelTest[] = []
  for (const term of splitTerms(text)) {
    const test = labelTest(term)
    if (typeof test === 'string') return { error: `unable to parse requirement: ${test} (in label selector "${text}")` }
    tests.push(test)
  }
  return { test: labels => tests.every(test => test(labels)) }
}

/** Splits at commas outside parentheses. */
function splitTerms(text: string): string[] {
  if (text.trim() === '') return []
  return text.split(/,(?![^(]*\))/).map(term => term.trim())
}

/** A string says what is wrong with the term. */
function labelTest(term: string): LabelTest | string {
  const set = /^(\S+)\s+(in|notin)\s*\(([^()]*)\)$/.exec(term)
  if (set !== null) {
    const values = set[3]!.split(',').map(value => value.trim())
    const isAmong = isIn(set[1]!, values)
    return labelError(set[1]!, values) ?? (set[2] === 'in' ? isAmong : labels => !isAmong(labels))
  }
  const compared = /^([^=!<>\s]+)\s*(==|=|!=|>|<)\s*(\S*)$/.exec(term)
  if (compared !== null)
    return labelError(compared[1]!, [compared[3]!]) ?? comparison(compared[1]!, compared[2]!, compared[3]!)
  const exists = /^(!?)\s*([^\s!=<>()]+)$/.exec(term)
  if (exists === null) return `found '${term}', expected: a key, an operator and values`
  const key = exists[2]!
  return labelError(key, []) ?? (labels => Object.hasOwn(labels, key) !== (exists[1] === '!'))
}

function comparison(key: string, operator: string, value: string): LabelTest | string {
  if (operator === '>' || operator === '<') {
    if (!/^-?\d+$/.test(value)) return `for 'Gt', 'Lt' operators, the value must be an integer, not "${value}"`
    const sign = operator === '>' ? 1 : -1
    return labels => /^-?\d+$/.test(labels[key] ?? '') && (Number(labels[key]) - Number(value)) * sign > 0
  }
  return operator === '!=' ? labels => labels[key] !== value : isIn(key, [value])
}

function isIn(key: string, values: string[]): LabelTest {
  return labels => Object.hasOwn(labels, key) && values.includes(labels[key]!)
}

function labelError(key: string, values: string[]): string | undefined {
  if (!LABEL_KEY.test(key)) return `key: Invalid value: "${key}": name part must consist of alphanumeric characters`
  const invalid = values.find(value => !LABEL_VALUE.test(value))
  return invalid === undefined ? undefined : `values[0][${key}]: Invalid value: "${invalid}"`
}
