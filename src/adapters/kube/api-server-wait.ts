/** For the first requests of a process: waits until the API server answers, and logs this. */
import { type Clock, isTransient, type KubeApi, KubeError, type Logger, type Random } from '../../ports/index.ts'
import type { KubeClient } from './client.ts'
import { backoffMs, pause } from './retry.ts'

export interface ApiServerWaitOptions {
  readonly kube: Pick<KubeClient, 'within' | 'connection'>
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
}

/** If a call has no answer after this time, it is repeated over another connection. */
const CALL_MS = 4_000
/** After this time without an answer, a log line says what the process is waiting for. */
const SILENT_MS = 2_000
/**
 * A starting API server refuses all requests until it has read the roles. For this time, a refusal may be temporary.
 */
const REFUSED_MS = 30_000

export class ApiServerWait {
  readonly #options: ApiServerWaitOptions
  readonly #api: KubeApi
  readonly #server: string

  constructor(options: ApiServerWaitOptions) {
    this.#options = options
    this.#api = options.kube.within(CALL_MS)
    this.#server = options.kube.connection.access.server.origin
  }

  /** Repeats the request until the API server answers. Rejects with permanent errors. */
  async retry<T>(request: (api: KubeApi) => Promise<T>): Promise<T> {
    const { clock, random, log } = this.#options
    const startMs = clock.monotonic()
    for (let failures = 1; ; failures++) {
      try {
        const answer = await this.#try(request)
        log.recovered({ op: 'startup', server: this.#server }, 'the API server answers')
        return answer
      } catch (error) {
        if (!mayPass(error, clock.monotonic() - startMs)) throw error
        this.#logWaiting(error)
        await pause(clock, Math.min(backoffMs(failures, random, error.retryAfterMs), CALL_MS))
      }
    }
  }

  async #try<T>(request: (api: KubeApi) => Promise<T>): Promise<T> {
    const silence = new KubeError('NETWORK', `no answer within ${SILENT_MS} ms`)
    const timer = this.#options.clock.after(SILENT_MS, () => this.#logWaiting(silence))
    try {
      return await request(this.#api)
    } finally {
      timer.cancel()
    }
  }

  #logWaiting(error: KubeError): void {
    this.#options.log.warn({ op: 'startup', server: this.#server, error, msg: 'waiting for the API server' })
  }
}

function mayPass(error: unknown, waitedMs: number): error is KubeError {
  if (!(error instanceof KubeError)) return false
  const refused = error.code === 'FORBIDDEN' || error.code === 'UNAUTHORIZED'
  return isTransient(error) || (refused && waitedMs < REFUSED_MS)
}
