/** Reads annotations that speakers write as JSON. Another release, or a user, may have written anything there. */
import type { KubeObject } from '../core/kubernetes/object.ts'

export function jsonIn({ metadata }: KubeObject, annotation: string): unknown {
  try {
    return JSON.parse(metadata.annotations?.[annotation] ?? 'null')
  } catch {
    return undefined
  }
}

export const fieldsOf = (value: unknown): Record<string, unknown> => Object(value)
export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')
