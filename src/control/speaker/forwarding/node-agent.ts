/** Has the node agent beside this speaker update its rules, and tells the other speakers if it does not answer. */
import { AGENT_RULES_PATH, type HandoverCause } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import {
  type Clock,
  HANDOVER_MS,
  type HealthPublisher,
  type Logger,
  type Task,
  type Timer,
} from '../../../ports/index.ts'
import type { LocalGet } from '../../shared/data-plane/index.ts'

export interface NodeAgentOptions {
  readonly get: LocalGet
  readonly membership: Pick<HealthPublisher, 'publishAgentSilence'>
  readonly clock: Clock
  readonly log: Logger
}

/** The rest of the time for the agent is needed to find out whether the former owner keeps the address. */
const TIMEOUT_MS = HANDOVER_MS.agent - 600
const RETRY_MS = 1000

/** Requests are numbered, and one runs at a time. */
export class NodeAgent implements Task {
  readonly name = 'requests to the node agent'
  nextRequest = 1
  /** The last request that the agent has answered. An agent with a lasting problem answers at once. */
  confirmed = 0
  /** The last request has failed or timed out. */
  isSilent = false
  readonly changes = new Listeners()
  readonly #options: NodeAgentOptions
  #unsent: HandoverCause | undefined
  #running = Promise.resolve()
  #retry: Timer | undefined
  #isStopped = false

  constructor(options: NodeAgentOptions) {
    this.#options = options
  }

  start(): void {}

  stop(): void {
    this.#isStopped = true
    this.#retry?.cancel()
  }

  /** All calls until the request is sent share it. */
  request(cause: HandoverCause): void {
    if (this.#unsent === undefined) this.#running = this.#running.then(() => this.#send())
    // An agent that was silent has missed what other nodes said meanwhile, like one whose link has returned.
    if (this.#unsent !== 'return') this.#unsent = this.isSilent ? 'return' : cause
  }

  async #send(): Promise<void> {
    const { get, membership, clock, log } = this.#options
    const path = `${AGENT_RULES_PATH}?after=${this.#unsent}`
    const request = this.nextRequest++
    this.#unsent = undefined
    this.#retry?.cancel()
    const result = await get(path, { timeoutMs: TIMEOUT_MS })
    if (this.#isStopped) return
    // An agent that is starting has its port open, but knows no path yet.
    const isSilent = 'error' in result || result.status !== 200
    const error = 'error' in result ? result.error : `status ${result.status}`
    const msg = 'the node agent does not answer, so this node takes no address from an owner that keeps connections'
    if (isSilent && !this.isSilent) log.warn({ event: 'nodeAgentSilent', error, msg })
    if (isSilent) this.#retry = clock.after(RETRY_MS, () => this.request('return'))
    else this.confirmed = request
    this.isSilent = isSilent
    membership.publishAgentSilence?.(isSilent)
    this.changes.notify()
  }
}
