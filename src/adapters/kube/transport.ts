/** Connections to the API server: one with HTTP/2 if the server supports it, otherwise several. */
import { afterRunningFor, type Timer } from '../../ports/index.ts'
import { backgroundClock, systemClock } from '../system/clock.ts'
import { http, https } from '../system/node-http.ts'
import { type RequestSignal, unlessAborted } from './abort.ts'
import type { Access, Identity } from './access.ts'
import { type Answer, type Carrier, type Message, RefusedError, type Reply, TCP_KEEPALIVE_MS } from './carrier.ts'
import { connectTls } from './dial.ts'
import { Http1Connections } from './http1.ts'
import { Http2Connection } from './http2.ts'
import { proxyAgent } from './proxy.ts'

/** A request or a ping is late after this time. */
const LATE_MS = 500
/** After a new connection has been made, the old one still has this long to answer. */
const LAST_CHANCE_MS = 250
/** For a request that the server refuses without starting it. */
const MAX_ATTEMPTS = 6
const POOL = { keepAlive: true, keepAliveMsecs: TCP_KEEPALIVE_MS, scheduling: 'lifo' } as const

interface Current {
  readonly server: string
  readonly identity: Identity
  readonly opening: Promise<Carrier>
  carrier?: Carrier
  isTested?: boolean
}

export class Transport {
  readonly #access: Access
  #current: Current | undefined

  constructor(access: Access) {
    this.#access = access
  }

  /** Only HTTP/2 has one connection that `test` can check. */
  get isConnected(): boolean {
    const carrier = this.#current?.carrier
    return carrier instanceof Http2Connection && carrier.usable
  }

  send(identity: Identity, message: Message, signal: RequestSignal): Promise<Reply> {
    return this.#exchange(identity, signal, carrier => carrier.send(message, signal))
  }

  fetch(identity: Identity, message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer> {
    return this.#exchange(identity, signal, carrier => carrier.fetch(message, signal, maxBytes))
  }

  /** To be called when a request had no answer in time. */
  suspect(): void {
    const carrier = this.#current?.carrier
    if (carrier === undefined)
      this.close() // the next request opens another connection
    else carrier.suspect()
  }

  /**
   * Replaces the connection if it stays silent while a new one is made. A server that is only slow answers a ping
   * sooner than a handshake, and so keeps its clients.
   */
  async test(): Promise<void> {
    const current = this.#current
    const old = current?.carrier
    if (current === undefined || current.isTested || !(old instanceof Http2Connection)) return
    current.isTested = true
    const answered = new AbortController()
    const { signal } = answered
    old.ping(() => answered.abort())
    let fresh: Carrier | undefined
    try {
      if (!(await staysSilent(old, LATE_MS, signal))) return
      fresh = await this.#open(current.identity, signal)
      if (!(await staysSilent(old, LAST_CHANCE_MS, signal))) return
      if (this.#current === current)
        this.#current = { ...current, opening: Promise.resolve(fresh), carrier: fresh, isTested: false }
      old.abandon()
    } catch {
      // The old connection has answered, or no other can be made.
    } finally {
      current.isTested = false
      if (this.#current?.carrier !== fresh) fresh?.close()
    }
  }

  async #exchange<T>(identity: Identity, signal: RequestSignal, request: (carrier: Carrier) => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#testIfLate(request(await this.#opened(identity, signal)))
      } catch (error) {
        if (!(error instanceof RefusedError) || attempt === MAX_ATTEMPTS) throw error
      }
    }
  }

  #testIfLate<T>(answer: Promise<T>): Promise<T> {
    const timer = afterRunningFor(backgroundClock, LATE_MS, () => void this.test())
    return answer.finally(() => timer.cancel())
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

  /** The client certificate belongs to the connection, so a new one needs a new connection. */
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

  async #open(identity: Identity, signal?: AbortSignal): Promise<Carrier> {
    const access = this.#access
    const { server, proxy } = access
    const isTls = server.protocol === 'https:'
    if (isTls) {
      const socket = await connectTls(access, identity, signal)
      if (socket.alpnProtocol === 'h2') return new Http2Connection(server, socket)
      socket.destroy()
    }
    if (proxy !== undefined) return new Http1Connections(access, identity, await proxyAgent(proxy, POOL))
    return new Http1Connections(access, identity, isTls ? new https.Agent(POOL) : new http.Agent(POOL))
  }
}

/** Any byte counts, because the answer to a ping may wait behind a long list. */
async function staysSilent(connection: Http2Connection, ms: number, signal: AbortSignal): Promise<boolean> {
  const { bytesRead } = connection
  let timer: Timer | undefined
  const waited = new Promise<void>(resolve => {
    timer = afterRunningFor(systemClock, ms, resolve)
  })
  await unlessAborted(waited, signal).finally(() => timer?.cancel())
  return connection.bytesRead === bytesRead
}

function sameCertificate(a: Identity, b: Identity): boolean {
  return a.cert === b.cert && a.key === b.key
}
