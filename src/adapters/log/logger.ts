/** JSON lines: one object per line, with sorted keys and no HTML escaping. */
import { LastingErrors, type LogFields, type Logger } from '../../ports/index.ts'
import { isEnabled, type LogLevel } from './level.ts'
import { type IsSecret, isSecretKey, plainValue, REDACTED } from './value.ts'

type LineLevel = Exclude<LogLevel, 'all' | 'none'>

export interface LoggerOptions {
  readonly level: LogLevel
  /** Milliseconds since 1970. */
  readonly now: () => number
  /** Gets each line with its line break. Default: standard output. */
  readonly write?: (line: string) => void
  /** The fields that are hidden, at any depth. */
  readonly isSecret?: IsSecret
}

/** The state that all loggers of a process share. */
interface Sink {
  level: LogLevel
  readonly now: () => number
  readonly write: (line: string) => void
  readonly isSecret: IsSecret
  readonly errors: LastingErrors
}

export class JsonLogger implements Logger {
  readonly #sink: Sink
  readonly #base: LogFields

  private constructor(sink: Sink, base: LogFields) {
    this.#sink = sink
    this.#base = base
  }

  static open({ level, now, write = writeToStdout(), isSecret = isSecretKey }: LoggerOptions): JsonLogger {
    return new JsonLogger({ level, now, write, isSecret, errors: new LastingErrors() }, {})
  }

  get level(): LogLevel {
    return this.#sink.level
  }

  /** Applies to this logger and to all from the same `open`. */
  setLevel(level: LogLevel): void {
    this.#sink.level = level
  }

  debug(fields: LogFields | (() => LogFields)): void {
    if (isEnabled(this.#sink.level, 'debug'))
      this.#print('debug', typeof fields === 'function' ? fields() : fields, JsonLogger.prototype.debug)
  }

  info(fields: LogFields): void {
    if (isEnabled(this.#sink.level, 'info')) this.#admit('info', fields)
  }

  warn(fields: LogFields): void {
    if (isEnabled(this.#sink.level, 'warn')) this.#admit('warn', fields)
  }

  error(fields: LogFields): void {
    if (isEnabled(this.#sink.level, 'error')) this.#admit('error', fields)
  }

  recovered(fields: LogFields, msg?: string): void {
    const more = this.#sink.errors.end({ ...this.#base, ...fields })
    if (more !== undefined && msg !== undefined && isEnabled(this.#sink.level, 'info'))
      this.#print('info', { ...fields, ...more, msg }, JsonLogger.prototype.recovered)
  }

  with(fields: LogFields): JsonLogger {
    return new JsonLogger(this.#sink, { ...this.#base, ...fields })
  }

  /** Repetitions of an error are debug lines. */
  #admit(level: LineLevel, fields: LogFields): void {
    const more = this.#sink.errors.admit({ ...this.#base, ...fields }, this.#sink.now())
    const method = JsonLogger.prototype[level]
    if (more !== undefined) this.#print(level, { ...fields, ...more }, method)
    else if (isEnabled(this.#sink.level, 'debug')) this.#print('debug', fields, method)
  }

  /** `method` is the one that was called from outside. */
  #print(level: LineLevel, fields: LogFields, method: (...args: never[]) => void): void {
    const { now, write, isSecret } = this.#sink
    const ts = `${new Date(now()).toISOString().slice(0, 19)}Z`
    write(`${formatLine({ caller: callerOf(method), ...this.#base, ...fields, level, ts }, isSecret)}\n`)
  }
}

function formatLine(fields: LogFields, isSecret: IsSecret): string {
  const sorted: Record<string, unknown> = {}
  for (const key of Object.keys(fields).sort()) sorted[key] = isSecret(key) ? REDACTED : readable(fields[key], isSecret)
  return JSON.stringify(sorted)
}

/** If a getter throws, only its value is missing in the line. */
function readable(value: unknown, isSecret: IsSecret): unknown {
  try {
    return plainValue(value, isSecret)
  } catch (error) {
    return `[unreadable: ${(error as Error).message}]`
  }
}

/** The caller of the given function, as `file.ts:12`. */
function callerOf(logged: (...args: never[]) => void): string {
  const limit = Error.stackTraceLimit
  Error.stackTraceLimit = 1
  const holder: { stack?: string } = {}
  Error.captureStackTrace(holder, logged)
  Error.stackTraceLimit = limit
  return /([^/\\( ]+:\d+):\d+\)?$/.exec(holder.stack ?? '')?.[1] ?? ''
}

/** If nobody reads the log any more, the process must continue. */
function writeToStdout(): (line: string) => void {
  process.stdout.on('error', () => {})
  return line => void process.stdout.write(line)
}
