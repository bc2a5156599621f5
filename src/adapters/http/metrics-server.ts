/** HTTPS server for metrics and other data that needs authorisation. */
import { X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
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
import { type Answer, acceptPlainHttp, type Caller, close, listen, openServer } from './server.ts'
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
  readonly hosts?: readonly string[]
  readonly tls: TlsOptions
  /** The value of --metrics-cert-dir. */
  readonly certDir?: string
  /** Used instead of certDir. */
  readonly certFiles?: { readonly cert: string; readonly key: string }
  readonly authorize: Authorize
  /** GET handlers by path, e.g. `/metrics`. */
  readonly routes: Readonly<Record<string, HttpHandler>>
  /** The routes that anybody may request by plain HTTP, on the same port. Without any, the port speaks only TLS. */
  readonly plainPaths?: () => readonly string[]
  /** Called at the start and after each change with the SHA-256 fingerprint of the served certificate. */
  readonly serves?: (fingerprint: string) => void
}

const NOT_FOUND: Answer = { status: 404, body: '404 page not found\n' }

/**
 * The `hosts` for an address in upstream's flags. Go takes `localhost` for 127.0.0.1, and either wildcard for the
 * addresses of both families.
 */
export function listenAddresses(...hosts: string[]): string[] | undefined {
  if (hosts.some(host => ['', '0.0.0.0', '::'].includes(host))) return undefined
  return [...new Set(hosts.map(host => (host === 'localhost' ? '127.0.0.1' : host)))]
}

const DEFAULT_CERT_DIR = join(tmpdir(), 'k8s-metrics-server', 'serving-certs')

export class MetricsServer implements Task {
  readonly name = 'metrics server'
  readonly #options: MetricsServerOptions
  readonly #certificate: CertificateDirectory
  readonly #servers: Server[] = []
  #port = 0

  constructor(options: MetricsServerOptions) {
    const { clock, log, certDir, certFiles: files } = options
    this.#options = options
    const dir = certDir || DEFAULT_CERT_DIR
    this.#certificate = new CertificateDirectory({ clock, log, dir, ...(files && { files }) })
  }

  /** The port in use, if 0 was requested. */
  get port(): number {
    return this.#port
  }

  async start(): Promise<void> {
    const { tls, hosts = [undefined], plainPaths, certDir, certFiles, clock } = this.#options
    const pair = this.#certificate.read() ?? selfSigned(['localhost', '127.0.0.1'], clock.now())
    this.#port = this.#options.port
    for (const host of hosts) {
      const server = openServer((url, caller) => this.#answer(url, caller), { ...tls, ...pair })
      if (plainPaths !== undefined) acceptPlainHttp(server, () => plainPaths().length > 0)
      this.#servers.push(server)
      this.#port = await listen(server, this.#port, host)
    }
    this.#reportFingerprint(pair)
    // A volume is mounted before its container starts. Without one, polling would wake an idle daemon for nothing.
    if (!certDir && certFiles === undefined && !existsSync(DEFAULT_CERT_DIR)) return
    this.#certificate.watch(pair => {
      for (const server of this.#servers) (server as TlsServer).setSecureContext({ ...tls, ...pair })
      this.#reportFingerprint(pair)
    })
  }

  async stop(): Promise<void> {
    this.#certificate.stop()
    await Promise.all(this.#servers.map(close))
  }

  #reportFingerprint({ cert }: KeyPair): void {
    this.#options.serves?.(new X509Certificate(cert).fingerprint256)
  }

  async #answer(url: URL, { token, usesTls }: Caller): Promise<Answer> {
    const { routes, plainPaths, log } = this.#options
    const route = Object.hasOwn(routes, url.pathname) ? routes[url.pathname] : undefined
    if (route === undefined) return NOT_FOUND
    if (!usesTls && !plainPaths?.().includes(url.pathname)) return NOT_FOUND
    const refusal = usesTls ? await this.#refusal(route, url, token) : undefined
    if (refusal !== undefined) return refusal
    try {
      return await route(url)
    } catch (error) {
      log.error({ op: 'http', path: url.pathname, error, msg: 'request failed' })
      throw error
    }
  }

  /** Undefined if the token may request the URL. */
  async #refusal(route: HttpHandler, url: URL, token: string | undefined): Promise<Answer | undefined> {
    const { authorize } = this.#options
    const { verb, audit } = route.access?.(url) ?? { verb: 'get' }
    const access = [token, verb, url.pathname] as const
    const decision = await (audit ? authorize(...access, audit) : authorize(...access))
    if (decision === 'ok') return undefined
    const { status, text, isReviewForbidden } = decision
    const unchecked = isReviewForbidden ? REVIEW_FORBIDDEN : ACCESS_NOT_CHECKED
    const code = status === 500 ? unchecked : status === 403 && verb === 'post' && NEEDS_POST
    return { status, body: text, headers: code ? { [ERROR_HEADER]: code } : {} }
  }
}
