import { isTransient, KubeError, type LogFields } from '../../ports/index.ts'

const PAUSE_MS = 60_000

/**
 * Prevents an unavailable API server from filling the log. All waiting writes then fail repeatedly, but succeed in the
 * end. So there is only one line per minute for all objects together.
 */
export class RepeatFilter {
  readonly #logged = new Map<string, { atMs: number; leftOut: number }>()

  /** Additional fields for the line. Undefined if the line is omitted. */
  admit(fields: LogFields, nowMs: number): LogFields | undefined {
    const { op, controller, resource, msg, error } = fields
    if (!passesByItself(error)) return {}
    const key = [op, controller, resource, msg, error.code].join('|')
    const last = this.#logged.get(key)
    if (last !== undefined && Math.abs(nowMs - last.atMs) < PAUSE_MS) {
      last.leftOut++
      return undefined
    }
    this.#logged.set(key, { atMs: nowMs, leftOut: 0 })
    return last === undefined || last.leftOut === 0 ? {} : { leftOut: last.leftOut }
  }
}

/** Includes conflicts: another client changed the object, and it will be processed again. */
function passesByItself(error: unknown): error is KubeError {
  return isTransient(error) || (error instanceof KubeError && error.code === 'CONFLICT')
}
