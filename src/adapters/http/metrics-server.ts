/** HTTPS server for metrics and other data that needs authorisation. */
import { X509Certificate } from 'node:crypto'
import type { Server } from 'node:http'
import type { Server as TlsServer } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  ACCESS_NOT_CHECKED,
  type Clock,
  ERROR_HEADER,
  type KeyPair,
  type LogFields,
  type Logger,
  NEEDS_POST,
  REVIEW_FORBIDDEN,
  type Task,
} from '../../ports/index.ts'
import type { Authorize } from './access-review.ts'
import { CertificateDirectory } from './certificate.ts'
import { selfSigned } from './self-signed.ts'
import { type Answer, close, listen, openServer } from './server.ts'
import type { TlsOptions } from './tls-options.ts'

export interface HttpHandler {
  (url: URL): Answer | Promise<Answer>
  /** Without it, every request needs `get`, and none is logged. */
  readonly access?: (url: URL) => AccessRule
}

export interface AccessRule {
  /** What the caller's role must allow on the path, whatever the HTTP method. Read-only roles lack `post`. */
  readonly verb: 'get' | 'post'
  /** If set, the request is logged with its user and these fields. */
  readonly audit?: LogFields
}

export interface MetricsServerOptions {
  readonly clock: Clock
  readonly log: Logger
  readonly port: number
  /** Default: all IPv4 and IPv6 addresses. */
  readonly host?: string
  readonly tls: TlsOptions
  /** The value of --metrics-cert-dir. */
  readonly certDir?: string
  /** Used instead of certDir. */
  readonly certFiles?: { readonly cert: string; readonly key: string }
  readonly authorize: Authorize
  /** GET handlers by path, e.g. `/metrics`. */
  readonly routes: Readonly<Record<string, HttpHandler>>
  /** Called at the start and after each change with the SHA-256 fingerprint of the served certificate. */
  readonly serves?: (fingerprint: string) => void
}

export class MetricsServer implements Task {
  readonly name = 'metrics server'
  readonly #options: MetricsServerOptions
  readonly #certificate: CertificateDirectory
  #server: Server | undefined
  #port = 0

  constructor(options: MetricsServerOptions) {
    const { clock, log, certDir, certFiles: files } = options
    this.#options = options
    const dir = certDir || join(tmpdir(), 'k8s-metrics-server', 'serving-certs')
    this.#certificate = new CertificateDirectory({ clock, log, dir, ...(files && { files }) })
  }

  /** The port in use, if 0 was requested. */
  get port(): number {
    return this.#port
  }

  async start(): Promise<void> {
    const { tls, port, host, clock } = this.#options
    const pair = this.#certificate.read() ?? selfSigned(['localhost', '127.0.0.1'], clock.now())
    const server = openServer((url, token) => this.#answer(url, token), { ...tls, ...pair })
    this.#server = server
    this.#port = await listen(server, port, host)
    this.#reportFingerprint(pair)
    this.#certificate.watch(pair => {
      ;(server as TlsServer).setSecureContext({ ...tls, ...pair })
      this.#reportFingerprint(pair)
    })
  }

  async stop(): Promise<void> {
    this.#certificate.stop()
    if (this.#server !== undefined) await close(this.#server)
  }

  #reportFingerprint({ cert }: KeyPair): void {
    this.#options.serves?.(new X509Certificate(cert).fingerprint256)
  }

  async #answer(url: URL, token: string | undefined): Promise<Answer> {
    const { routes, authorize, log } = this.#options
    const route = Object.hasOwn(routes, url.pathname) ? routes[url.pathname] : undefined
    if (route === undefined) return { status: 404, body: '404 page not found\n' }
    const { verb, audit } = route.access?.(url) ?? { verb: 'get' }
    const access = [token, verb, url.pathname] as const
    const decision = await (audit ? authorize(...access, audit) : authorize(...access))
    if (decision !== 'ok') {
      const { status, text, isReviewForbidden } = decision
      const unchecked = isReviewForbidden ? REVIEW_FORBIDDEN : ACCESS_NOT_CHECKED
      const code = status === 500 ? unchecked : status === 403 && verb === 'post' && NEEDS_POST
      return { status, body: text, headers: code ? { [ERROR_HEADER]: code } : {} }
    }
    try {
      return await route(url)
    } catch (error) {
      log.error({ op: 'http', path: url.pathname, error, msg: 'request failed' })
      throw error
    }
  }
}
