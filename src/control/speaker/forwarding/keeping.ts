/** Asks the node agent beside this speaker whether it keeps connections, and tells the other speakers. */
import { AGENT_KEEPING_PATH, parseAgentKeeping } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Clock, HealthPublisher, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import type { HttpGet } from '../../shared/data-plane/index.ts'
import { CHECK_INTERVAL_MS } from './check.ts'

export interface KeepingCheckOptions {
  /** The agent's probe port. */
  readonly port: number
  readonly get: HttpGet
  readonly membership: Pick<HealthPublisher, 'publishKeeping'>
  readonly clock: Clock
  readonly log: Logger
}

/** The pause after a change, because the agent may be starting. It grows by half while the answer stays the same. */
const FIRST_PAUSE_MS = 1000
const GROWTH = 1.5

export class KeepingCheck implements Task {
  readonly name = 'check that connections are kept'
  readonly #options: KeepingCheckOptions
  readonly #alarm: Alarm
  #message: string | undefined
  #pauseMs = FIRST_PAUSE_MS
  #isStopped = false

  constructor(options: KeepingCheckOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => void this.#check())
  }

  start(): void {
    void this.#check()
  }

  stop(): void {
    this.#isStopped = true
    this.#alarm.set(undefined)
  }

  async #check(): Promise<void> {
    const { get, port, membership, clock, log } = this.#options
    const result = await get({ address: parseAddress('127.0.0.1')!, port }, AGENT_KEEPING_PATH)
    if (this.#isStopped) return
    const answer = 'body' in result ? parseAgentKeeping(result.body) : undefined
    const { keepsConnections, message } = answer ?? {
      keepsConnections: false,
      message: `connections may not be kept, because no node agent answers on port ${port}`,
    }
    membership.publishKeeping?.(keepsConnections)
    const hasChanged = message !== this.#message
    this.#message = message
    if (hasChanged) log.info({ event: 'keepConnections', keepsConnections, msg: message })
    this.#pauseMs = hasChanged ? FIRST_PAUSE_MS : Math.min(GROWTH * this.#pauseMs, CHECK_INTERVAL_MS)
    this.#alarm.set(clock.monotonic() + this.#pauseMs)
  }
}
