/** What the client sees: its requests to all addresses, and its ARP table. Times are milliseconds since 1970. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import type { Host } from '../../src/lab/index.ts'

const PROGRAM = fileURLToPath(new URL('./client-process.ts', import.meta.url))
/**
 * Failures have ended after so many successes in a row. That does not happen by chance while one Pod in ten is dead.
 */
const STEADY_REQUESTS = 150
const NEIGHBOR = /^(\S+) .*lladdr (\S+)/

export interface Request {
  readonly address: string
  readonly sent: number
  readonly ended: number
  /** Absent if the request succeeded. */
  readonly error?: string
}

export class Client {
  readonly requests: Request[] = []
  /** The MAC of each address in the ARP table, and since when. */
  readonly neighbors = new Map<string, { readonly mac: string; readonly since: number }>()
  readonly #addresses: readonly string[]
  readonly #timeoutMs: number
  readonly #intervalMs: number
  readonly #children: readonly ChildProcess[]
  /** When the last successful request to each address was sent. */
  readonly #lastSuccess = new Map<string, number>()
  #lastFailure = 0

  constructor(host: Host, addresses: readonly string[], rate: number, timeoutMs: number) {
    this.#addresses = addresses
    this.#timeoutMs = timeoutMs
    this.#intervalMs = 1000 / rate
    const times = [this.#intervalMs, timeoutMs].map(String)
    this.#children = [
      follow(host, ['ip', 'monitor', 'neigh', 'dev', 'eth0'], line => this.#noteNeighbor(line)),
      follow(host, [process.execPath, '--single-threaded', PROGRAM, ...times, ...addresses], line =>
        this.#noteRequest(JSON.parse(line)),
      ),
    ]
  }

  /** Every request that was sent before this time has succeeded or failed. */
  get completeUntil(): number {
    return (this.requests.at(-1)?.ended ?? 0) - this.#timeoutMs
  }

  /** Whether every address has answered after `time` and after the last failure. */
  isServedSince(time: number): boolean {
    const since = Math.max(time, this.#lastFailure)
    const hasAnswered = (address: string) => (this.#lastSuccess.get(address) ?? 0) > since
    return this.completeUntil > since + STEADY_REQUESTS * this.#intervalMs && this.#addresses.every(hasAnswered)
  }

  async stop(): Promise<void> {
    const running = this.#children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)
    const closed = running.map(child => once(child, 'close'))
    for (const child of running) child.kill('SIGKILL')
    await Promise.all(closed)
  }

  #noteRequest(request: Request): void {
    this.requests.push(request)
    if (request.error === undefined) this.#lastSuccess.set(request.address, request.sent)
    else this.#lastFailure = Math.max(this.#lastFailure, request.sent)
  }

  #noteNeighbor(line: string): void {
    const [, address, mac] = NEIGHBOR.exec(line) ?? []
    if (address === undefined || mac === undefined || this.neighbors.get(address)?.mac === mac) return
    this.neighbors.set(address, { mac, since: Date.now() })
  }
}

function follow(host: Host, argv: readonly string[], onLine: (line: string) => void): ChildProcess {
  const child = host.start(argv)
  child.stderr!.pipe(process.stderr)
  createInterface({ input: child.stdout! }).on('line', onLine)
  return child
}
