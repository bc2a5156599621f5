/**
 * Reads JSON by a structural schema: types, bounds and required fields of nested objects. The API server has already
 * checked this, but files and tests may have any content. The result matches the resource's type and has no unknown
 * fields.
 */

import type { Finding } from '../../core/config/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { Schema } from '../schema.ts'

/** Returns the value without nulls and unknown fields. Mismatches are added to `findings`. */
export function readShape(schema: Schema, value: unknown, path: string, findings: Finding[]): unknown {
  switch (schema.type) {
    case 'object':
      return readObject(schema, value, path, findings)
    case 'array':
      if (!Array.isArray(value)) return mismatch('a list', value, path, findings)
      if (value.length < (schema.minItems ?? 0))
        findings.push({ path, message: `must have at least ${schema.minItems} items` })
      return value.map((item, index) => readShape(schema.items!, item, `${path}[${index}]`, findings))
    case 'integer':
      return readInteger(schema, value, path, findings)
    default:
      return typeof value === schema.type ? value : mismatch(`a ${schema.type}`, value, path, findings)
  }
}

function readObject(schema: Schema, value: unknown, path: string, findings: Finding[]): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return mismatch('an object', value, path, findings)
  const fields = Object.entries(value).filter(([, field]) => field !== null && field !== undefined)
  if (schema.additionalProperties) return readMap(schema.additionalProperties, fields, path, findings)
  const given = new Map(fields)
  const read: [string, unknown][] = []
  for (const [name, known] of Object.entries(schema.properties ?? {})) {
    const at = `${path}.${name}`
    if (given.has(name)) read.push([name, readShape(known, given.get(name), at, findings)])
    else if (schema.required?.includes(name)) findings.push({ path: at, message: 'missing required value' })
  }
  return Object.fromEntries(read)
}

function readMap(schema: Schema, fields: [string, unknown][], path: string, findings: Finding[]): unknown {
  const sorted = fields.sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(
    sorted.map(([name, field]) => [name, readShape(schema, field, `${path}[${excerpt(name)}]`, findings)]),
  )
}

const BOUNDS = { int32: [-(2 ** 31), 2 ** 31 - 1], other: [Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER] } as const

function readInteger(schema: Schema, value: unknown, path: string, findings: Finding[]): unknown {
  const whole = typeof value === 'bigint' || Number.isInteger(value)
  if (!whole) return mismatch('a whole number', value, path, findings)
  const [lowest, highest] = BOUNDS[schema.format === 'int32' ? 'int32' : 'other']
  const { minimum = lowest, maximum = highest } = schema
  const number = value as number | bigint
  if (number >= minimum && number <= maximum) return Number(number)
  findings.push({ path, message: `invalid value ${number}, must be in ${minimum}-${maximum} range` })
  return undefined
}

function mismatch(expected: string, value: unknown, path: string, findings: Finding[]): undefined {
  const type = expected === 'a whole number' && typeof value === 'number' ? 'fraction' : typeof value
  const given = value === null ? 'null' : Array.isArray(value) ? 'a list' : `a ${type}`
  const message = `must be ${expected}, not ${given.replace('a object', 'an object')}`
  const hint = hintFor(expected, value)
  findings.push({ path, message, ...(hint && { hint }) })
  return undefined
}

/** The most likely correction. */
function hintFor(expected: string, value: unknown): string | undefined {
  const isScalar = typeof value !== 'object'
  if (expected === 'a list' && value !== null)
    return isScalar ? `write [${excerpt(String(value))}]` : 'begin it with "- "'
  if (expected === 'a string' && isScalar) return 'write it in quotes: YAML reads it as another type'
  const isQuoted = expected === 'a boolean' ? /^(true|false)$/ : /^-?\d+$/
  return typeof value === 'string' && isQuoted.test(value) ? `write ${excerpt(value)} without quotes` : undefined
}
