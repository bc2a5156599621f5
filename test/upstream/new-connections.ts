/** A client that opens connections to echo servers at a steady rate, and records those that fail. */
import { request } from '../framework/traffic/requests.ts'
import { CONNECT_INTERVAL_MS } from './results.ts'

/** The kernel of a node that hangs completes the handshake, so only an echo counts. */
const ECHO_TIMEOUT_MS = 2000

/**
 * The kernel would soon reuse the port of a failed connection, whose conntrack entry still leads to a dead Pod. The
 * count is prime, so that a port goes to another address in each round.
 */
const PORTS = { first: 2000, count: 30_011 }
let opened = 0
const nextPort = () => PORTS.first + (opened++ % PORTS.count)

export class NewConnections {
  readonly #startedAt = Date.now()
  readonly #failures: { address: string; sentAt: number }[] = []
  readonly #pending = new Set<{ sentAt: number }>()
  readonly #timer: NodeJS.Timeout

  constructor(addresses: readonly string[]) {
    this.#timer = setInterval(() => {
      for (const address of addresses) void this.#connect(address)
    }, CONNECT_INTERVAL_MS)
  }

  async #connect(address: string): Promise<void> {
    const attempt = { address, sentAt: Date.now() }
    this.#pending.add(attempt)
    const { outcome } = await request(address, { timeout: ECHO_TIMEOUT_MS, localPort: nextPort() })
    this.#pending.delete(attempt)
    if (outcome !== 'answered') this.#failures.push(attempt)
  }

  /** All connections that were opened before this time have ended. */
  get knownUntil(): number {
    const [oldest] = this.#pending
    return oldest?.sentAt ?? Date.now()
  }

  /** For how long every connection has succeeded. */
  get servedForMs(): number {
    return this.knownUntil - this.#failures.reduce((last, { sentAt }) => Math.max(last, sentAt), this.#startedAt)
  }

  /** When the failed connections to the address were opened, in milliseconds after `from`. */
  failures(address: string, from: number, to: number): number[] {
    return this.#failures
      .filter(failure => failure.address === address && failure.sentAt >= from && failure.sentAt < to)
      .map(({ sentAt }) => sentAt - from)
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}
