/** Sends all requests over one connection (RFC 9113). Pings detect a dead one, for which TCP would need minutes. */
import type { ClientHttp2Session, ClientHttp2Stream, IncomingHttpHeaders, IncomingHttpStatusHeader } from 'node:http2'
import type { Socket } from 'node:net'
import { PassThrough, type Readable } from 'node:stream'
import { afterRunningFor } from '../../ports/index.ts'
import { backgroundClock } from '../system/clock.ts'
import { http2 } from '../system/node-http.ts'
import { endOnAbort, type RequestSignal } from './abort.ts'
import { collect } from './body.ts'
import { type Answer, type Carrier, type Message, RefusedError, type Reply, RetirementListeners } from './carrier.ts'

/** The ping interval and its time limit, as in client-go. */
const PING_TIMES = { everyMs: 30_000, pongMs: 15_000 }
/** A large window, so that long lists arrive without a pause every 64 KiB. */
const WINDOW_BYTES = 1 << 20
const CLOSED = 'the server closed the connection'
const CUT_OFF = 'the connection ended within the answer'

type ResponseHeaders = IncomingHttpHeaders & IncomingHttpStatusHeader

export class Http2Connection implements Carrier {
  readonly #session: ClientHttp2Session
  readonly #socket: Socket
  readonly #pongMs: number
  /** Node sends no pings on a session that is closing, so watches must not stay on it. */
  readonly #watches = new RetirementListeners()
  #running = 0
  #suspected = false

  constructor(server: URL, socket: Socket, { everyMs, pongMs } = PING_TIMES) {
    this.#socket = socket
    this.#pongMs = pongMs
    const settings = { enablePush: false, initialWindowSize: WINDOW_BYTES }
    const session = http2.connect(server, { createConnection: () => socket, settings })
    this.#session = session
    session.on('error', () => {}) // its requests report the error
    session.on('connect', () => session.setLocalWindowSize(4 * WINDOW_BYTES))
    session.on('goaway', () => this.#watches.notify('goaway'))
    const pings = setInterval(() => this.#requirePong(), everyMs).unref()
    session.on('close', () => clearInterval(pings))
    socket.on('finish', () => socket.destroy()) // Node would wait for the FIN of a server that hangs
    session.unref()
  }

  get usable(): boolean {
    return !this.#suspected && !this.#session.closed && !this.#session.destroyed
  }

  get bytesRead(): number {
    return this.#socket.bytesRead
  }

  send(message: Message, signal: RequestSignal): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const stream = this.#request(message, signal)
      const body = bodyOf(stream)
      this.#watches.add(stream, message)
      stream.on('error', error => reject(errorOf(stream, error)))
      stream.on('close', () => reject(new Error(CLOSED)))
      stream.on('response', headers => resolve({ status: headers[':status'] ?? 0, headers, body }))
    })
  }

  /** Reads Node's stream directly: a second stream, as `send` returns it, doubles the cost of a short request. */
  async fetch(message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer> {
    const stream = this.#request(message, signal)
    const text = collect(stream, maxBytes)
    // The text stays out of this promise, which the stream's listeners keep until the next full garbage collection.
    const headers = await headersAtEnd(stream)
    return { status: headers[':status'] ?? 0, headers, text: text() }
  }

  /**
   * New requests use another connection until the server answers a ping. Without an answer, all running requests fail.
   */
  suspect(): void {
    this.#suspected = true
    this.#requirePong()
  }

  /** `ended` is called when the server has answered, or with an error. */
  ping(ended: (error: Error | null) => void): void {
    if (this.#session.destroyed) ended(new Error(CLOSED))
    else this.#session.ping(ended)
  }

  /** All running requests fail. */
  abandon(): void {
    this.#session.destroy(new Error('the server does not answer'))
  }

  close(): void {
    this.#session.close()
    this.#watches.notify('replaced')
  }

  #request({ method, path, headers, body }: Message, signal: RequestSignal): ClientHttp2Stream {
    signal.throwIfAborted()
    if (this.#session.closed) throw new RefusedError()
    const all = { ':method': method, ':path': path, ...headers }
    const stream = this.#session.request(all, { endStream: body === undefined })
    endOnAbort(stream, signal, error => {
      stream.close(http2.constants.NGHTTP2_CANCEL)
      stream.destroy(error)
    })
    if (this.#running++ === 0) this.#session.ref()
    stream.on('close', this.#requestEnded)
    if (body !== undefined) stream.end(body)
    return stream
  }

  /** An idle connection does not keep the process running. */
  readonly #requestEnded = () => {
    if (--this.#running === 0) this.#session.unref()
  }

  #requirePong(): void {
    const timer = afterRunningFor(backgroundClock, this.#pongMs, () => this.abandon())
    this.ping(error => {
      timer.cancel()
      if (error === null) this.#suspected = false
    })
  }
}

/** Streams that GOAWAY has excluded end with REFUSED_STREAM too. */
function errorOf(stream: ClientHttp2Stream, error: Error): Error {
  return stream.rstCode === http2.constants.NGHTTP2_REFUSED_STREAM ? new RefusedError() : error
}

/** Resolves when the answer is complete. */
function headersAtEnd(stream: ClientHttp2Stream): Promise<ResponseHeaders> {
  return new Promise((resolve, reject) => {
    let headers: ResponseHeaders | undefined
    stream.on('error', error => reject(errorOf(stream, error)))
    stream.on('response', received => {
      headers = received
    })
    stream.on('close', () => {
      if (headers === undefined) reject(new Error(CLOSED))
      else if (stream.rstCode !== 0) reject(new Error(CUT_OFF))
      else resolve(headers)
    })
  })
}

/**
 * Returns the stream's data, which can be read at any time. Node's own stream counts as closed while there is still
 * data to read, which `for await` treats as an error. And if the connection breaks, it ends like a complete answer.
 */
function bodyOf(stream: ClientHttp2Stream): Readable {
  const body = new PassThrough()
  body.on('error', () => {}) // the reader gets the error too, if there still is one
  body.on('close', () => stream.close(http2.constants.NGHTTP2_CANCEL))
  stream.pipe(body, { end: false })
  stream.on('error', error => body.destroy(error))
  stream.on('close', () => {
    if (stream.rstCode === 0) body.end()
    else body.destroy(new Error(CUT_OFF))
  })
  return body
}
