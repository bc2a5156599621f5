import { AGENT_RULES_PATH, type HandoverCause } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { HANDOVER_MS, type Logger } from '../../../ports/index.ts'
import { isRefused, type LocalGet } from '../../shared/data-plane/index.ts'

/** Has the node agent update its rules. Requests are numbered, and one runs at a time. */
export class NodeAgent {
  nextRequest = 1
  /** The last request that has ended: the rules are written, no agent runs, or the time limit has passed. */
  confirmed = 0
  readonly changes = new Listeners()
  readonly #get: LocalGet
  readonly #log: Logger
  #unsent: HandoverCause | undefined
  #running = Promise.resolve()

  constructor(get: LocalGet, log: Logger) {
    this.#get = get
    this.#log = log
  }

  /** All calls until the request is sent share it. */
  request(cause: HandoverCause): void {
    if (this.#unsent === undefined) this.#running = this.#running.then(() => this.#send())
    if (this.#unsent !== 'return') this.#unsent = cause
  }

  async #send(): Promise<void> {
    const path = `${AGENT_RULES_PATH}?after=${this.#unsent}`
    const request = this.nextRequest++
    this.#unsent = undefined
    const result = await this.#get(path, { timeoutMs: HANDOVER_MS.agent })
    const msg = 'the node agent has not confirmed its rules, so connections through the former owner may be reset'
    if ('error' in result && !isRefused(result)) this.#log.warn({ event: 'keepConnections', error: result.error, msg })
    this.confirmed = request
    this.changes.notify()
  }
}
