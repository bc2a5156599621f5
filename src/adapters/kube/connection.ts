/** Sends requests to one API server, with time-outs, size limits and current credentials. All errors are KubeErrors. */
import type { OutgoingHttpHeaders } from 'node:http'
import type { Readable } from 'node:stream'
import {
  afterRunningFor,
  type CertificateRefusal,
  type Clock,
  type Counter,
  KubeError,
  type Metrics,
  PROCESS_METRICS,
} from '../../ports/index.ts'
import { type RequestSignal, requestAborter } from './abort.ts'
import { type Access, CredentialsError, type Identity } from './access.ts'
import { readText } from './body.ts'
import type { Answer, Message, Reply } from './carrier.ts'
import { certificateProblemOf } from './certificate-problem.ts'
import { ServerClock } from './server-clock.ts'
import { errorOfAnswer } from './status.ts'
import { Transport } from './transport.ts'

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  /** The absolute path, with its query. */
  readonly path: string
  readonly body?: string
  /** Of the body. Default application/json. */
  readonly contentType?: string
  /** Default application/json. */
  readonly accept?: string
  /** `request`: until the answer is complete. `open`: until its headers arrive. Default 30 s. */
  readonly timeoutMs?: number
  readonly signal?: AbortSignal
  /** `open`: called if nothing checks the answer's connection any more. A watch then has to move. */
  readonly onRetired?: Message['onRetired']
}

export type ApiAnswer = Answer

type Exchange<T> = (identity: Identity, message: Message) => Promise<T>

export interface ConnectionOptions {
  readonly access: Access
  readonly clock: Clock
  /** `metallb-controller/1.0`. The part before the slash is the field manager of writes. */
  readonly userAgent?: string
  readonly metrics?: Metrics
  /** The maximum length of an answer. Default 64 MiB. */
  readonly maxAnswerBytes?: number
}

const TIMEOUT_MS = 30_000
/** Shorter failures may be a restart of the API server. */
const OUTAGE_MS = 60_000

export class Connection {
  readonly access: Access
  readonly clock: Clock
  readonly serverClock: ServerClock
  readonly #options: ConnectionOptions
  readonly #requests: Counter | undefined
  readonly #transport: Transport
  /** The first and the last failure since the API server last answered, and the reason. */
  #outage: { readonly firstMs: number; readonly lastMs: number; readonly why: string } | undefined
  #refusedCertificate: CertificateRefusal | undefined

  constructor(options: ConnectionOptions) {
    this.#options = options
    this.access = options.access
    this.clock = options.clock
    this.serverClock = new ServerClock(options.clock)
    this.#transport = new Transport(options.access)
    this.#requests = options.metrics?.counter(PROCESS_METRICS.apiRequests)
  }

  /** Returns the complete answer, whatever its status. Rejects with NETWORK, or with MALFORMED if it is too long. */
  request(request: ApiRequest): Promise<ApiAnswer> {
    const { maxAnswerBytes = 64 << 20 } = this.#options
    return this.#withinTime(request, signal =>
      this.#send(request, (identity, message) => this.#transport.fetch(identity, message, signal, maxAnswerBytes)),
    )
  }

  /** Returns an answer that is read in parts. An error status rejects with its KubeError. */
  async open(request: ApiRequest): Promise<Readable> {
    return await this.#withinTime(request, async signal => {
      const reply = await this.#send(request, (identity, message) => this.#transport.send(identity, message, signal))
      const { status, headers, body } = reply
      if (status >= 200 && status < 300) return body
      throw errorOfAnswer(describe(request), status, headers['retry-after'], await readText(body, 1 << 20))
    })
  }

  /**
   * True if the API server answers and accepts our credentials. Otherwise the reason, if it has lasted for a minute.
   */
  ready(): true | string {
    const { firstMs, lastMs, why } = this.#outage ?? { firstMs: 0, lastMs: 0, why: '' }
    return lastMs - firstMs < OUTAGE_MS || `the API server is unreachable: ${why}`
  }

  /** Stays until the API server answers, also if later attempts fail for another reason. */
  get refusedCertificate(): CertificateRefusal | undefined {
    return this.#refusedCertificate
  }

  get isConnected(): boolean {
    return this.#transport.isConnected
  }

  /** Connects anew if the server behind the connection is dead. */
  test(): Promise<void> {
    return this.#transport.test()
  }

  /** Closes idle connections. The others close when their requests have ended and their watches have moved. */
  close(): void {
    this.#transport.close()
  }

  /** Combines the caller's signal with the time-out, and says which of them ended the request. */
  async #withinTime<T>(request: ApiRequest, work: (signal: RequestSignal) => Promise<T>): Promise<T> {
    const { timeoutMs = TIMEOUT_MS, signal } = request
    const aborter = requestAborter(signal)
    let late: Error | undefined
    const timer = afterRunningFor(this.clock, timeoutMs, () => {
      late = new Error(`no answer within ${Math.round(timeoutMs)} ms`)
      aborter.abort(late)
      this.#transport.suspect()
    })
    try {
      return await work(aborter.signal)
    } catch (error) {
      const failure = networkError(request, late ?? error)
      if (failure.status === undefined && !signal?.aborted) this.#failed(failure.message)
      throw failure
    } finally {
      timer.cancel()
    }
  }

  async #send<T extends Reply | Answer>(request: ApiRequest, exchange: Exchange<T>): Promise<T> {
    let reply = await this.#sendOnce(request, exchange)
    if (reply.status === 401 && this.access.renew()) {
      if ('body' in reply) reply.body.destroy()
      reply = await this.#sendOnce(request, exchange)
    }
    if (reply.status === 401) this.#failed('it does not accept the credentials (401 Unauthorized)')
    else this.#outage = undefined
    return reply
  }

  #failed(why: string): void {
    const nowMs = this.clock.monotonic()
    this.#outage = { firstMs: this.#outage?.firstMs ?? nowMs, lastMs: nowMs, why }
  }

  async #sendOnce<T extends Reply | Answer>(request: ApiRequest, exchange: Exchange<T>): Promise<T> {
    const identity = await this.access.identity()
    const { method, body, onRetired } = request
    const path = this.access.server.pathname.replace(/\/$/, '') + request.path
    const headers = Object.assign(headersOf(identity, this.#options.userAgent), contentHeaders(request))
    const sentMs = this.clock.monotonic()
    try {
      const reply = await exchange(identity, { method, path, headers, body, onRetired })
      // An error may come from a proxy, which has its own clock.
      if (reply.status < 300) this.serverClock.observe(reply.headers.date, sentMs)
      this.#count(request, String(reply.status))
      this.#refusedCertificate = undefined
      return reply
    } catch (error) {
      this.#count(request, '<error>')
      this.#noteCertificate(error)
      throw error
    }
  }

  #noteCertificate(error: unknown): void {
    const found = certificateProblemOf(error)
    if (found === undefined) return
    const at = new Date(this.clock.now()).toISOString()
    this.#refusedCertificate = { ...found, server: this.access.server.origin, at }
  }

  #count({ method }: ApiRequest, code: string): void {
    this.#requests?.inc({ code, method, host: this.access.server.host })
  }
}

/** The headers with the credentials. */
export function headersOf(identity: Identity, userAgent = 'metallb'): OutgoingHttpHeaders {
  const { token, headers } = identity
  return {
    'user-agent': userAgent,
    ...(headers as OutgoingHttpHeaders | undefined),
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  }
}

function contentHeaders({ accept = 'application/json', contentType, body }: ApiRequest): OutgoingHttpHeaders {
  if (body === undefined) return { accept }
  return {
    accept,
    'content-type': contentType ?? 'application/json',
    'content-length': Buffer.byteLength(body),
  }
}

/** `GET /api/v1/services`, without the query. */
export function describe({ method, path }: ApiRequest): string {
  return `${method} ${path.split('?')[0]}`
}

export function networkError(request: ApiRequest, error: unknown): KubeError {
  if (error instanceof KubeError && error.status !== undefined) return error
  if (error instanceof CredentialsError) return new KubeError('UNAUTHORIZED', error.message)
  const code = error instanceof KubeError ? error.code : 'NETWORK'
  const failure = messageOf(error)
  return new KubeError(code, `${describe(request)}: ${failure}`, {
    failure,
    failedConnection: failedConnectionOf(error),
  })
}

function failedConnectionOf(error: unknown): KubeError['failedConnection'] {
  if (error instanceof AggregateError) return failedConnectionOf(error.errors[0])
  const { syscall, code, hostname, address, port } = error as Record<string, string | undefined>
  if (syscall === 'getaddrinfo') return { code: code!, place: hostname! }
  return syscall === 'connect' ? { code: code!, place: `${address}:${port}` } : undefined
}

function messageOf(error: unknown): string {
  // One error for each address that was tried.
  if (error instanceof AggregateError) return error.errors.map(messageOf).join(', ')
  const { message, code } = error as NodeJS.ErrnoException
  return message || code || 'connection failed'
}
