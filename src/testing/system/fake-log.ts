import { LastingErrors, type LogFields, type Logger } from '../../ports/index.ts'

export interface LoggedLine {
  level: 'debug' | 'info' | 'warn' | 'error'
  fields: LogFields
}

/** Records log lines. Its time stands still, so each repetition of an error is left out until the recovery. */
export class FakeLog implements Logger {
  readonly lines: LoggedLine[]
  readonly #base: LogFields
  readonly #errors: LastingErrors

  constructor(lines: LoggedLine[] = [], base: LogFields = {}, errors = new LastingErrors()) {
    this.#errors = errors
    this.lines = lines
    this.#base = base
  }

  debug(fields: LogFields | (() => LogFields)): void {
    this.#add('debug', typeof fields === 'function' ? fields() : fields)
  }

  info(fields: LogFields): void {
    this.#add('info', fields)
  }

  warn(fields: LogFields): void {
    this.#add('warn', fields)
  }

  error(fields: LogFields): void {
    this.#add('error', fields)
  }

  recovered(fields: LogFields, msg?: string): void {
    const more = this.#errors.end({ ...this.#base, ...fields })
    if (more !== undefined && msg !== undefined) this.info({ ...fields, ...more, msg })
  }

  with(fields: LogFields): Logger {
    return new FakeLog(this.lines, { ...this.#base, ...fields }, this.#errors)
  }

  #add(level: LoggedLine['level'], fields: LogFields): void {
    const line = { ...this.#base, ...fields }
    if (level === 'debug' || this.#errors.admit(line, 0) !== undefined) this.lines.push({ level, fields: line })
  }
}
