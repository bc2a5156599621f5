/** Keeps a lasting fault from filling the log, however often the failed operation is tried again. */
import { deniedActionIn, isTransient, KubeError } from './kube.ts'
import type { LogFields } from './log.ts'

/** The pause between two lines of the same error starts here and doubles. */
const MIN_PAUSE_MS = 60_000
export const MAX_LOG_PAUSE_MS = 3_600_000
/** An error that has not occurred for this time is over. Every retry comes sooner. */
const FORGET_MS = 600_000
/** Further errors are not remembered, so each of them is logged. */
const MAX_ERRORS = 1000
const MAX_KEY_LENGTH = 2000

/** These fields differ between occurrences of the same error. */
const VARYING_FIELDS = ['from', 'count', 'suppressed']
/** These fields name the object of a request. If the API server fails for all objects, that is one error. */
const OBJECT_FIELDS = ['service', 'pool', 'pod', 'node', 'lease', 'key', 'on', 'reason']

interface LastingError {
  /** The short texts among the fields of its last line. */
  names: LogFields
  /** It stands for the same failure with any object. */
  readonly isShared: boolean
  seenMs: number
  loggedMs: number
  pauseMs: number
  leftOut: number
  hasEnded: boolean
}

/** Each logger passes its lines through this. It concerns only lines with a field `error`. */
export class LastingErrors {
  readonly #errors = new Map<string, LastingError>()
  #sweptMs = Number.NEGATIVE_INFINITY

  /** Additional fields for the line. Undefined if it repeats an error that was logged recently. */
  admit(fields: LogFields, nowMs: number): LogFields | undefined {
    if (fields.error === undefined) return {}
    const cause = apiCauseOf(fields.error)
    const key = keyOf(fields, cause)
    const known = this.#errors.get(key)
    if (known === undefined || isOver(known, nowMs)) {
      const isShared = cause !== undefined && OBJECT_FIELDS.some(name => name in fields)
      const times = { seenMs: nowMs, loggedMs: nowMs, pauseMs: MIN_PAUSE_MS }
      this.#remember(key, { names: namesIn(fields), isShared, ...times, leftOut: 0, hasEnded: false }, nowMs)
      return {}
    }
    known.seenMs = nowMs
    if (elapsedMs(known.loggedMs, nowMs) < known.pauseMs) {
      known.leftOut++
      return undefined
    }
    const { leftOut } = known
    known.names = namesIn(fields)
    known.loggedMs = nowMs
    known.pauseMs = Math.min(2 * known.pauseMs, MAX_LOG_PAUSE_MS)
    known.leftOut = 0
    return countOf(leftOut)
  }

  /** Ends the errors whose lines have all of these fields. Returns additional fields; undefined if none ended. */
  end(fields: LogFields): LogFields | undefined {
    if (this.#errors.size === 0) return undefined
    const names = Object.entries(namesIn(fields))
    let leftOut: number | undefined
    for (const [key, error] of this.#errors) {
      if (error.hasEnded || !names.every(([name, text]) => error.names[name] === text)) continue
      leftOut = (leftOut ?? 0) + error.leftOut
      // A busy API server fails for one object and succeeds for the next. That must not log each failure again.
      if (error.isShared) error.hasEnded = true
      else this.#errors.delete(key)
    }
    return leftOut === undefined ? undefined : { recovered: true, ...countOf(leftOut) }
  }

  #remember(key: string, error: LastingError, nowMs: number): void {
    this.#errors.delete(key)
    if (elapsedMs(this.#sweptMs, nowMs) >= MIN_PAUSE_MS) {
      this.#sweptMs = nowMs
      for (const [other, known] of this.#errors) if (isOver(known, nowMs)) this.#errors.delete(other)
    }
    if (this.#errors.size < MAX_ERRORS) this.#errors.set(key, error)
  }
}

function isOver({ seenMs, loggedMs, hasEnded }: LastingError, nowMs: number): boolean {
  return hasEnded ? elapsedMs(loggedMs, nowMs) >= MIN_PAUSE_MS : elapsedMs(seenMs, nowMs) >= FORGET_MS
}

/** The time of day may be set back. */
function elapsedMs(sinceMs: number, nowMs: number): number {
  return Math.abs(nowMs - sinceMs)
}

function countOf(leftOut: number): LogFields {
  return leftOut === 0 ? {} : { leftOut }
}

/** Undefined unless the API server refuses requests about other objects in the same way. */
function apiCauseOf(error: unknown): string | undefined {
  if (!(error instanceof KubeError)) return undefined
  const { code, message } = error
  if (code === 'FORBIDDEN') return deniedActionIn(message)
  if (code === 'NETWORK') return error.failure ?? message
  return code === 'CONFLICT' || code === 'UNAUTHORIZED' || isTransient(error) ? code : undefined
}

function keyOf(fields: LogFields, apiCause: string | undefined): string {
  const ignored = apiCause === undefined ? VARYING_FIELDS : [...VARYING_FIELDS, ...OBJECT_FIELDS]
  const kept = Object.entries({ ...fields, error: apiCause ?? fields.error }).filter(
    ([name]) => !ignored.includes(name),
  )
  return kept
    .map(([, value]) => textOf(value))
    .join('|')
    .slice(0, MAX_KEY_LENGTH)
}

function textOf(value: unknown): string {
  if (value instanceof Error) return value.message
  try {
    return JSON.stringify(value, (_, inner) => (typeof inner === 'bigint' ? String(inner) : inner))
  } catch {
    return '' // it is circular, or a getter throws
  }
}

function namesIn(fields: LogFields): LogFields {
  const isName = (value: unknown) => typeof value === 'string' && value.length <= MAX_KEY_LENGTH
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isName(value)))
}
