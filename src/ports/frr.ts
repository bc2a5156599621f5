/** FRR beside the speaker: a reloader in its container applies the configurations that the speaker writes. */

/** From one configuration to the next without a reload. */
export interface FrrUpdate {
  /** The configuration that FRR must have, as `write` called it. */
  readonly from: string
  /** For vtysh. */
  readonly commands: readonly string[]
}

export interface FrrResult {
  /** Different for each result. */
  readonly mark: string
  /** As `write` called it. Absent if the reloader does not say which configuration the result is for. */
  readonly config?: string
  /** `refused`: FRR goes on with the configuration that it had. `failed`: it may have a part of the new one. */
  readonly outcome: 'applied' | 'refused' | 'failed'
  /** What FRR printed. Contains no passwords. */
  readonly output: string
}

export interface FrrReloader {
  /** Answers what results call this configuration. */
  write(config: string, update?: FrrUpdate): Promise<string>
  /** Has the reloader apply what is written. Rejects if there is no reloader. */
  wake(): Promise<void>
  /** Undefined before the first. */
  lastResult(): Promise<FrrResult | undefined>
  /**
   * What vtysh printed about BGP neighbors and then about BFD peers, as JSON. Undefined if it has printed nothing yet.
   */
  sessions(): Promise<string | undefined>
}
