/**
 * JSON for the Kubernetes API. Integers above 2^53 (int64 fields of custom resources) are bigints, so that an object
 * that is read and written keeps every digit. All others are plain numbers.
 */

/** Sixteen digits in a row where a number may be. Only such texts need the slower parser. */
const LONG_NUMBER = /[:,[\s]-?\d{16}/
const INTEGER = /^-?\d+$/

/** Throws SyntaxError. */
export function parseJson(text: string): unknown {
  if (!LONG_NUMBER.test(text)) return JSON.parse(text)
  return JSON.parse(text, (_key, value, { source = '' }) =>
    INTEGER.test(source) && !Number.isSafeInteger(value) ? BigInt(source) : value,
  )
}

export function formatJson(value: unknown, indent?: number): string {
  try {
    return JSON.stringify(value, undefined, indent) // much faster than with a replacer, but it refuses bigints
  } catch {
    return JSON.stringify(
      value,
      (_key, inner) => (typeof inner === 'bigint' ? JSON.rawJSON(`${inner}`) : inner),
      indent,
    )
  }
}
