/**
 * JSON for the Kubernetes API. Integers above 2^53 (int64 fields of custom resources) are bigints, so that an object
 * that is read and written keeps every digit. All others are plain numbers.
 */

/** Sixteen digits in a row where a number may be. Only such texts need the slower parser. */
const LONG_NUMBER = /[:,[\s]-?\d{16}/
const INTEGER = /^-?\d+$/

type Reviver = (key: string, value: unknown) => unknown

const keepDigits = ((_key: string, value: unknown, { source }: { source: string }) =>
  typeof value === 'number' && !Number.isSafeInteger(value) && INTEGER.test(source)
    ? BigInt(source)
    : value) as unknown as Reviver

/** Throws SyntaxError. */
export function parseJson(text: string): unknown {
  return LONG_NUMBER.test(text) ? JSON.parse(text, keepDigits) : JSON.parse(text)
}

const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown }

export function formatJson(value: unknown): string {
  try {
    return JSON.stringify(value) // several times as fast as with a replacer, but it refuses bigints
  } catch {
    return JSON.stringify(value, (_key, inner) => (typeof inner === 'bigint' ? rawJSON(String(inner)) : inner))
  }
}

export type Fields = Record<string, unknown>

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
