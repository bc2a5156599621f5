import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { KeyPair } from '../../ports/index.ts'
import { http, https } from '../system/node-http.ts'
import { OpenConnections } from './connections.ts'
import type { TlsOptions } from './tls-options.ts'

export interface Answer {
  readonly status?: number
  /** Media type. Default: plain text. */
  readonly type?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body: string
}

export const PLAIN_TEXT = 'text/plain; charset=utf-8'
/** Limits, so that slow or many clients cannot overload the daemon. */
const LIMITS = { headersTimeout: 10_000, requestTimeout: 20_000, keepAliveTimeout: 60_000, maxHeaderSize: 16_384 }
const MAX_CONNECTIONS = 128

/**
 * Node ends the process if a listener throws or rejects. With this one a failure ends only its request: with status
 * 500, or by closing the connection if the answer has begun.
 */
export function guarded(serve: (request: IncomingMessage, response: ServerResponse) => Promise<void>): RequestListener {
  return (request, response) =>
    void serve(request, response).catch(() => {
      if (response.headersSent || response.destroyed) response.destroy()
      else response.writeHead(500, { 'content-type': PLAIN_TEXT }).end('Internal Server Error')
    })
}

/** What a server knows about the client of a request. */
export interface Caller {
  readonly token: string | undefined
  readonly usesTls: boolean
}

type Answerer = (url: URL, caller: Caller) => Promise<Answer>

/** Answers GET and HEAD with one function. A rejection becomes status 500. */
export function openServer(answer: Answerer, tls?: TlsOptions & KeyPair): Server {
  const listener = guarded(async (request, response) => {
    request.resume()
    const { status = 200, type = PLAIN_TEXT, headers, body } = await answerOf(answer, request)
    response.writeHead(status, {
      ...headers,
      'content-type': type,
      'content-length': Buffer.byteLength(body),
      'x-content-type-options': 'nosniff',
    })
    response.end(request.method === 'HEAD' ? undefined : body)
  })
  return tls ? https.createServer({ ...LIMITS, ...tls }, listener) : http.createServer(LIMITS, listener)
}

async function answerOf(answer: Answerer, { method, url, headers, socket }: IncomingMessage): Promise<Answer> {
  const target = URL.parse(url ?? '', 'http://localhost')
  if (target === null) return { status: 400, body: 'Bad Request' }
  if (method !== 'GET' && method !== 'HEAD') return { status: 405, body: 'Method Not Allowed' }
  const token = /^bearer +(\S+)$/i.exec(headers.authorization ?? '')?.[1]
  return await answer(target, { token, usesTls: 'encrypted' in socket })
}

/** The first byte from every TLS client (RFC 8446 section 5.1). No HTTP request begins with it. */
const TLS_HANDSHAKE = 0x16

/** Lets an HTTPS server answer plain HTTP on its port too, while `isAllowed` says so. To be called before `listen`. */
export function acceptPlainHttp(server: Server, isAllowed: () => boolean): void {
  // Node's HTTPS server starts TLS at the event `connection`, and HTTP at `secureConnection`.
  const [startTls] = server.listeners('connection')
  server.removeAllListeners('connection')
  server.on('connection', (socket: Socket) => {
    const drop = () => socket.destroy()
    socket.on('error', drop)
    socket.setTimeout(LIMITS.headersTimeout, drop)
    socket.once('data', (first: Buffer) => {
      socket.setTimeout(0, drop)
      socket.pause()
      socket.unshift(first)
      if (first[0] === TLS_HANDSHAKE || !isAllowed()) startTls!.call(server, socket)
      else server.emit('secureConnection', socket.resume())
    })
  })
}

const connections = new WeakMap<Server, OpenConnections>()

/** Resolves with the port. Without a host, it listens on all IPv4 and IPv6 addresses. */
export async function listen(
  server: Server,
  port: number,
  host?: string,
  maxConnections = MAX_CONNECTIONS,
): Promise<number> {
  connections.set(server, new OpenConnections(server, maxConnections))
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen({ port, host }, () => {
      server.off('error', reject)
      resolve()
    })
  })
  return (server.address() as AddressInfo).port
}

/**
 * Node's closeAllConnections skips connections during the TLS handshake, and the server would wait 2 minutes for each.
 */
export function endConnections(server: Server): void {
  connections.get(server)?.closeAll()
}

export async function close(server: Server): Promise<void> {
  const closed = new Promise(resolve => server.close(resolve))
  endConnections(server)
  await closed
}
