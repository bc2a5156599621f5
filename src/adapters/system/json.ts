/**
 * JSON for the Kubernetes API. Integers above 2^53 (int64 fields of custom resources) are bigints, so that an object
 * that is read and written keeps every digit. All others are plain numbers.
 */
import { randomUUID } from 'node:crypto'

/** Sixteen digits in a row where a number may be. Only such texts need the slower parser. */
const LONG_NUMBER = /[:,[\s]-?\d{16}/
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g
const INTEGER = /^-?\d+$/

/**
 * Node.js 20 has no JSON.rawJSON, and gives a reviver no source text. So a bigint passes through JSON as a string with
 * this prefix, which is random so that no string of a user has it.
 */
const MARK = `${randomUUID()}:`
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, 'g')

/** Throws SyntaxError. */
export function parseJson(text: string): unknown {
  const rounded: unknown = JSON.parse(text) // the patterns rely on valid JSON
  if (!LONG_NUMBER.test(text)) return rounded
  const marked = text.replace(STRING_OR_NUMBER, token =>
    INTEGER.test(token) && !Number.isSafeInteger(Number(token)) ? `"${MARK}${token}"` : token,
  )
  return JSON.parse(marked, (_key, value) =>
    typeof value === 'string' && value.startsWith(MARK) ? BigInt(value.slice(MARK.length)) : value,
  )
}

export function formatJson(value: unknown, indent?: number): string {
  try {
    return JSON.stringify(value, undefined, indent) // much faster than with a replacer, but it refuses bigints
  } catch {
    const marked = JSON.stringify(value, (_key, inner) => (typeof inner === 'bigint' ? MARK + inner : inner), indent)
    return marked.replace(MARKED, '$1')
  }
}
