/** The client for new connections. Only a response counts: the kernel of a hung node still completes a handshake. */
import { connect } from 'node:net'

export const CONNECT_INTERVAL_MS = 100
/**
 * Less than the second after which TCP repeats a lost SYN. The kernels make a connection, however busy the web server
 * is.
 */
const CONNECT_TIMEOUT_MS = 900
const RESPONSE_TIMEOUT_MS = 2000
/** An ingress controller responds also when it reaches no Pod. */
const HTTP_ERROR = /^HTTP\/1\.[01] [45]/

/** `failed`: no connection was made. `broken`: it was made, and brought an HTTP error or no response. */
export type Outcome = 'answered' | 'failed' | 'broken'

interface RequestOptions {
  readonly timeoutMs?: number
  readonly port?: number
  readonly localPort?: number
}

/** Sends one request over a new connection. */
export function request(address: string, options: RequestOptions = {}): Promise<Outcome> {
  const { timeoutMs = RESPONSE_TIMEOUT_MS, port = 80, localPort } = options
  return new Promise(resolve => {
    let outcome: Outcome = 'failed'
    const socket = connect({ host: address, port, localPort, timeout: timeoutMs }, () => {
      outcome = 'broken'
      socket.write('GET /static HTTP/1.0\r\n\r\n')
    })
    // If this process was stalled, the event of the connection comes before the immediate.
    setTimeout(() => setImmediate(() => socket.connecting && socket.destroy()), CONNECT_TIMEOUT_MS)
    socket.once('data', data => {
      if (!HTTP_ERROR.test(String(data))) outcome = 'answered'
      socket.resetAndDestroy()
    })
    socket.on('timeout', () => socket.destroy())
    // A refused SYN gives ECONNREFUSED. A reset may come before this process has seen the connection.
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNRESET' && outcome === 'failed') outcome = 'broken'
    })
    socket.on('close', () => resolve(outcome))
  })
}

/**
 * The kernel would soon reuse the port of a failed connection, whose conntrack entry still leads to a dead Pod. The
 * count is prime, so that a port goes to another address in each round.
 */
const PORTS = { first: 2000, count: 24_001 }
/** Neither this client nor the kernel chooses a local port from here to 32767. */
export const FIRST_FREE_PORT = PORTS.first + PORTS.count
let portsUsed = 0
const nextPort = () => PORTS.first + (portsUsed++ % PORTS.count)

interface Failure {
  readonly address: string
  readonly sentAt: number
  readonly endedAt: number
  readonly outcome: Outcome
}

/** Opens ten connections a second from this process to each address, and records those that get no response. */
export class NewConnections {
  opened = 0
  readonly unanswered: Failure[] = []
  readonly #startedAt = Date.now()
  readonly #pending = new Set<{ sentAt: number }>()
  readonly #timer: NodeJS.Timeout

  constructor(addresses: readonly string[], timeoutMs?: number) {
    this.#timer = setInterval(() => {
      for (const address of addresses) void this.#connect(address, timeoutMs)
    }, CONNECT_INTERVAL_MS)
  }

  async #connect(address: string, timeoutMs?: number): Promise<void> {
    const attempt = { address, sentAt: Date.now() }
    this.opened++
    this.#pending.add(attempt)
    const outcome = await request(address, { timeoutMs, localPort: nextPort() })
    this.#pending.delete(attempt)
    if (outcome !== 'answered') this.unanswered.push({ ...attempt, endedAt: Date.now(), outcome })
  }

  /** All connections that were opened before this time have ended. */
  get knownUntil(): number {
    const [oldest] = this.#pending
    return oldest?.sentAt ?? Date.now()
  }

  /** For how long every connection has succeeded. */
  get servedForMs(): number {
    return this.knownUntil - this.unanswered.reduce((last, { sentAt }) => Math.max(last, sentAt), this.#startedAt)
  }

  /** When the failed connections to the address were opened, in milliseconds after `from`. */
  failures(address: string, from: number, to: number): number[] {
    return this.unanswered
      .filter(failure => failure.address === address && failure.sentAt >= from && failure.sentAt < to)
      .map(({ sentAt }) => sentAt - from)
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}
