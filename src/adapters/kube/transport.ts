/** Connections to the API server: one with HTTP/2 if the server supports it, otherwise several. */
import { once } from 'node:events'
import { isIP } from 'node:net'
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls'
import { http, https } from '../system/node-http.ts'
import { type RequestSignal, unlessAborted } from './abort.ts'
import type { Access, Identity } from './access.ts'
import { type Answer, type Carrier, hostOf, type Message, type Reply, TCP_KEEPALIVE_MS } from './carrier.ts'
import { Http1Connections } from './http1.ts'
import { Http2Connection } from './http2.ts'
import { proxyAgent } from './proxy.ts'

/** The time limit for a connection attempt. */
const CONNECT_MS = 10_000
const POOL = { keepAlive: true, keepAliveMsecs: TCP_KEEPALIVE_MS, scheduling: 'lifo' } as const

interface Current {
  readonly server: string
  readonly identity: Identity
  readonly opening: Promise<Carrier>
  carrier?: Carrier
}

export class Transport {
  readonly #access: Access
  #current: Current | undefined

  constructor(access: Access) {
    this.#access = access
  }

  async send(identity: Identity, message: Message, signal: RequestSignal): Promise<Reply> {
    return (await this.#opened(identity, signal)).send(message, signal)
  }

  async fetch(identity: Identity, message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer> {
    return (await this.#opened(identity, signal)).fetch(message, signal, maxBytes)
  }

  /** To be called when a request had no answer in time. */
  suspect(): void {
    const carrier = this.#current?.carrier
    if (carrier === undefined)
      this.close() // the next request opens another connection
    else carrier.suspect()
  }

  close(): void {
    const closing = this.#current
    this.#current = undefined
    closing?.opening.then(
      carrier => carrier.close(),
      () => {},
    )
  }

  #opened(identity: Identity, signal: RequestSignal): Carrier | Promise<Carrier> {
    const { carrier, opening } = this.#carrierFor(identity)
    return carrier ?? unlessAborted(opening, signal)
  }

  /**
   * The client certificate belongs to the connection. A new one needs a new connection, and running watches keep
   * theirs.
   */
  #carrierFor(identity: Identity): Current {
    const server = this.#access.server.href
    const current = this.#current
    const same = current?.server === server && sameCertificate(current.identity, identity)
    if (same && current.carrier?.usable !== false) return current
    this.close()
    const next: Current = { server, identity, opening: this.#open(identity) }
    this.#current = next
    next.opening.then(
      carrier => {
        next.carrier = carrier
      },
      () => {
        if (this.#current === next) this.#current = undefined
      },
    )
    return next
  }

  async #open(identity: Identity): Promise<Carrier> {
    const access = this.#access
    const { server, proxy } = access
    if (proxy !== undefined) return new Http1Connections(access, identity, await proxyAgent(proxy, POOL))
    if (server.protocol === 'http:') return new Http1Connections(access, identity, new http.Agent(POOL))
    const socket = await connectTls(access, identity)
    if (socket.alpnProtocol === 'h2') return new Http2Connection(server, socket)
    socket.destroy()
    return new Http1Connections(access, identity, new https.Agent(POOL))
  }
}

/** The server chooses HTTP/2 by ALPN. */
async function connectTls({ server, tls }: Access, { cert, key }: Identity): Promise<TLSSocket> {
  const host = hostOf(server)
  const servername = tls.servername ?? (isIP(host) === 0 ? host : undefined)
  const target = { host, port: Number(server.port || 443), servername, ALPNProtocols: ['h2', 'http/1.1'] }
  const socket = connect({ ...(tls as ConnectionOptions), cert, key, ...target })
  socket.on('error', () => {}) // the reader gets the error too, if there still is one
  socket.setNoDelay(true)
  socket.setKeepAlive(true, TCP_KEEPALIVE_MS)
  const signal = AbortSignal.timeout(CONNECT_MS)
  try {
    await once(socket, 'secureConnect', { signal })
    return socket
  } catch (error) {
    socket.destroy()
    throw signal.aborted ? new Error(`no connection within ${CONNECT_MS} ms`) : error
  }
}

function sameCertificate(a: Identity, b: Identity): boolean {
  return a.cert === b.cert && a.key === b.key
}
