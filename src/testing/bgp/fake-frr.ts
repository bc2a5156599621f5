import type { FrrReloader, FrrResult, FrrUpdate } from '../../ports/index.ts'

/** FRR and its reloader in memory: every configuration is applied, unless the test says otherwise. */
export class FakeFrr implements FrrReloader {
  /** The configuration that FRR has. */
  config = ''
  /** How each one came: by a reload, or by the commands of an update. */
  readonly applied: ('reload' | readonly string[])[] = []
  /** Configurations with such a line are refused. */
  refuses: RegExp | undefined
  /** `failed`: it notices only when it has taken a part. */
  refusal: 'refused' | 'failed' = 'refused'
  /** How often it was asked to apply what is written. */
  attempts = 0
  /** The next reload fails halfway. */
  fails = false
  /** Undefined while there is no reloader. */
  isThere = true
  output: string | undefined
  #written: { config: string; update: FrrUpdate | undefined } = { config: '', update: undefined }
  #result: FrrResult | undefined
  #results = 0

  async write(config: string, update?: FrrUpdate): Promise<string> {
    this.#written = { config, update }
    return config
  }

  async wake(): Promise<void> {
    if (!this.isThere) throw new Error('no reloader.pid')
    this.reload()
  }

  async lastResult(): Promise<FrrResult | undefined> {
    return this.#result
  }

  async sessions(): Promise<string | undefined> {
    return this.output
  }

  /** Applies what is written, as after a restart of FRR. */
  reload(): void {
    const { config, update } = this.#written
    this.attempts++
    const line = config.split('\n').find(one => this.refuses?.test(one))
    if (line !== undefined) this.#say(config, this.refusal, `% Unknown command: ${line}`)
    else if (this.fails) {
      this.fails = false
      this.#say(config, 'failed', 'bgpd is not running')
    } else {
      this.applied.push(update?.from === this.config && this.config !== '' ? update.commands : 'reload')
      this.config = config
      this.#say(config, 'applied', '')
    }
  }

  #say(config: string, outcome: FrrResult['outcome'], output: string): void {
    this.#result = { mark: String(++this.#results), config, outcome, output }
  }
}
