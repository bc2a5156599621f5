/** The API server's rules for names and labels. */
import { LABEL_KEY, LABEL_VALUE } from '../../../core/kubernetes/selector-text.ts'
import { type Cause, invalidValue, required } from './causes.ts'

const NAMES = {
  subdomain: /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/,
  label: /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/,
  path: /^(?!\.{1,2}$)[^/%]+$/,
}

const NAME_RULES = {
  subdomain:
    'a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ' +
    "'-' or '.', and must start and end with an alphanumeric character",
  label:
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', " +
    'and must start and end with an alphanumeric character',
  path: "may not be '.', '..' or contain '/' or '%'",
}

export type NameFormat = keyof typeof NAMES

export function nameCauses(field: string, format: NameFormat, name: string): Cause[] {
  if (name === '') return [required(field, 'name or generateName is required')]
  const longest = format === 'label' ? 63 : 253
  if (name.length > longest) return [invalidValue(field, name, `must be no more than ${longest} characters`)]
  return NAMES[format].test(name) ? [] : [invalidValue(field, name, NAME_RULES[format])]
}

export function qualifiedNameCauses(field: string, name: string): Cause[] {
  return LABEL_KEY.test(name) ? [] : [invalidValue(field, name, 'name part must be a qualified name')]
}

export function labelCauses(field: string, labels: Readonly<Record<string, unknown>>): Cause[] {
  const rule = 'a valid label must be an empty string or alphanumeric'
  return Object.entries(labels).flatMap(([key, value]) => [
    ...qualifiedNameCauses(field, key),
    ...(LABEL_VALUE.test(String(value)) ? [] : [invalidValue(field, value, rule)]),
  ])
}
