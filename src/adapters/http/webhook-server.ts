/** HTTPS server for the webhooks that API servers call. */
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http'
import type { Server as TlsServer } from 'node:https'
import { type Clock, type KeyPair, type Logger, sleep, type Task } from '../../ports/index.ts'
import { formatJson, parseJson } from '../system/json.ts'
import { https } from '../system/node-http.ts'
import { endConnections, guarded, listen, PLAIN_TEXT } from './server.ts'
import type { TlsOptions } from './tls-options.ts'

/** Text, or an object that is sent as JSON. */
export interface WebhookReply {
  readonly status: number
  readonly body: string | object
}

export interface WebhookServerOptions {
  readonly clock: Clock
  readonly log: Logger
  readonly port: number
  /** Default: all IPv4 and IPv6 addresses. */
  readonly host?: string
  readonly tls: TlsOptions
  /** Also offers HTTP/2, which Kubernetes disabled everywhere after CVE-2023-44487. */
  readonly http2: boolean
  /** Handlers for POST requests with a JSON body, by path. */
  readonly handlers: Readonly<Record<string, (body: unknown) => Promise<WebhookReply>>>
}

/** The maximum size of one request, and of all requests together. */
const MAX_BODY = 7 * 1024 * 1024
const MAX_HELD = 64 * 1024 * 1024
/** API servers give up after ten seconds, unless the webhook configuration says otherwise. */
const ANSWER_MS = 10_000
/** How long running requests may take after a stop. */
const DRAIN_MS = 3_000
/** Longer than the 90 s after which Go closes idle connections, so that no request arrives at a closed one. */
const LIMITS = { headersTimeout: 10_000, requestTimeout: 20_000, keepAliveTimeout: 120_000, maxHeaderSize: 16_384 }
const MAX_CONNECTIONS = 256

export class WebhookServer implements Task {
  readonly name = 'webhook server'
  readonly #options: WebhookServerOptions
  #server: TlsServer | undefined
  #pair: KeyPair | undefined
  #port = 0
  #held = 0
  #active = 0
  #parting = false
  #drained: (() => void) | undefined

  constructor(options: WebhookServerOptions) {
    this.#options = options
  }

  /** The port in use, if 0 was requested. */
  get port(): number {
    return this.#port
  }

  /** Starts to listen. Every handshake fails until there is a certificate. Rejects if the port is not available. */
  async start(): Promise<void> {
    const { port, host, log } = this.#options
    this.#server = await this.#open()
    if (this.#pair !== undefined) this.use(this.#pair)
    this.#port = await listen(this.#server as Server, port, host, MAX_CONNECTIONS)
    log.info({ op: 'startup', action: 'webhooks enabled', port: this.#port })
  }

  /** Applies to new connections. Existing ones continue, so no request is lost. */
  use(pair: KeyPair): void {
    this.#pair = pair
    this.#server?.setSecureContext({ ...this.#options.tls, ...pair })
  }

  ready(): true | string {
    if (this.#port === 0) return 'the webhook server does not listen yet'
    return this.#pair !== undefined || 'the webhook server has no certificate yet'
  }

  /** Closes each connection after its next answer, so that API servers connect to another controller. */
  part(): void {
    this.#parting = true
  }

  /** Waits for running requests. */
  async stop(): Promise<void> {
    const server = this.#server
    if (server === undefined) return
    this.part()
    const closed = new Promise(resolve => server.close(resolve))
    server.closeIdleConnections?.()
    if (this.#active > 0) await this.#drain()
    endConnections(server as Server)
    await closed
  }

  async #open(): Promise<TlsServer> {
    const { tls, http2 } = this.#options
    const listener = guarded((request, response) => this.#serve(request, response))
    const server = http2 ? await openHttp2(tls, listener) : https.createServer({ ...LIMITS, ...tls }, listener)
    // Port scanners, probes, and API servers that do not trust the certificate yet.
    server.on('tlsClientError', () => {})
    return server
  }

  async #drain(): Promise<void> {
    await Promise.race([new Promise<void>(resolve => (this.#drained = resolve)), sleep(this.#options.clock, DRAIN_MS)])
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    this.#active++
    response.once('close', () => {
      this.#active--
      if (this.#active === 0) this.#drained?.()
    })
    const { status, body } = await this.#answer(request)
    const text = typeof body === 'string' ? body : formatJson(body)
    if (response.destroyed) return
    response.writeHead(status, {
      'content-type': typeof body === 'string' ? PLAIN_TEXT : 'application/json',
      'content-length': Buffer.byteLength(text),
      'x-content-type-options': 'nosniff',
      ...(this.#parting && request.httpVersionMajor === 1 && { connection: 'close' }),
    })
    response.end(text)
  }

  async #answer(request: IncomingMessage): Promise<WebhookReply> {
    const { handlers, log } = this.#options
    const path = URL.parse(request.url ?? '', 'https://localhost')?.pathname ?? ''
    const handler = Object.hasOwn(handlers, path) ? handlers[path] : undefined
    const refusal = handler === undefined ? refuse(404, '404 page not found') : refusalOf(request)
    if (refusal !== undefined) {
      request.resume()
      return refusal
    }
    try {
      const read = await this.#read(request)
      if ('status' in read) return read
      return await this.#inTime(handler!(read.value))
    } catch (error) {
      log.error({ op: 'webhook', path, error, msg: 'request failed' })
      return refuse(500, 'Internal Server Error')
    }
  }

  /** The parsed body, or an error answer if it is too long or not JSON. */
  async #read(request: IncomingMessage): Promise<{ value: unknown } | WebhookReply> {
    const chunks: Buffer[] = []
    let length = 0
    try {
      for await (const chunk of request as AsyncIterable<Buffer>) {
        length += chunk.length
        this.#held += chunk.length
        if (length > MAX_BODY) return refuse(413, `the body is longer than ${MAX_BODY} bytes`)
        if (this.#held > MAX_HELD) return refuse(503, 'too many requests at once')
        chunks.push(chunk)
      }
      return { value: parseJson(Buffer.concat(chunks).toString('utf8')) }
    } catch (error) {
      return refuse(400, `the body is not JSON: ${(error as Error).message}`)
    } finally {
      this.#held -= length
    }
  }

  async #inTime(reply: Promise<WebhookReply>): Promise<WebhookReply> {
    let late = () => {}
    const timeout = new Promise<WebhookReply>(resolve => {
      late = () => resolve(refuse(504, 'the review took too long'))
    })
    const timer = this.#options.clock.after(ANSWER_MS, () => late())
    try {
      return await Promise.race([reply, timeout])
    } finally {
      timer.cancel()
    }
  }
}

function refusalOf({ method, headers }: IncomingMessage): WebhookReply | undefined {
  if (method !== 'POST') return refuse(405, 'Method Not Allowed')
  const type = headers['content-type'] ?? ''
  if (!/^application\/json *(;|$)/i.test(type)) return refuse(415, `contentType=${type}, expected application/json`)
  const length = Number(headers['content-length'] ?? 0)
  return length > MAX_BODY ? refuse(413, `the body is longer than ${MAX_BODY} bytes`) : undefined
}

function refuse(status: number, body: string): WebhookReply {
  return { status, body: `${body}\n` }
}

/** Loaded only if it is enabled, because it needs 6 MB. HTTP/1.1 is still served. */
async function openHttp2(tls: TlsOptions, listener: RequestListener): Promise<TlsServer> {
  const { createSecureServer } = await import('node:http2')
  const server = createSecureServer({ ...LIMITS, ...tls, allowHTTP1: true }, listener as never)
  server.setTimeout(LIMITS.keepAliveTimeout)
  return server as unknown as TlsServer
}
