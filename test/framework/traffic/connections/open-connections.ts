/** Open TCP connections through Service addresses, and what a change does to them. */
import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { type Host, waitFor } from '../../../../src/lab/index.ts'
import type { ConnectionState } from './hold.ts'

const CLIENT = fileURLToPath(new URL('client.ts', import.meta.url))
const HUNG_AFTER_MS = 15_000

export interface ConnectionCounts {
  readonly alive: number
  /** Reset or closed. */
  readonly broken: number
  /** Still open, but without an echo. */
  readonly hung: number
}

export class OpenConnections {
  states: readonly ConnectionState[] = []
  readonly #child: ChildProcess

  /**
   * Spreads `count` connections over the addresses, and waits until each has echoed. They use local ports from
   * `firstPort` on. Without it, the kernel chooses.
   */
  static async open(client: Host, addresses: readonly string[], count = 100, firstPort = 0): Promise<OpenConnections> {
    const connections = await OpenConnections.start(client, addresses, count, firstPort)
    const { alive } = await connections.count(60_000)
    if (alive === count) return connections
    connections.close()
    throw new Error(`only ${alive} of ${count} connections opened: ${connections.errors.join(', ')}`)
  }

  /** The same without waiting for echoes, for addresses at which some connections are going to fail. */
  static async start(
    client: Host,
    addresses: readonly string[],
    count: number,
    firstPort = 0,
  ): Promise<OpenConnections> {
    const command = [process.execPath, CLIENT, String(count), String(firstPort), ...addresses]
    const connections = new OpenConnections(client.start(command))
    await waitFor(() => connections.states.length === count, 'the client to start')
    return connections
  }

  private constructor(child: ChildProcess) {
    this.#child = child
    createInterface({ input: child.stdout! }).on('line', line => {
      if (!child.killed) this.states = JSON.parse(line) // the signal may cut the last line
    })
  }

  /** Address, cause and time of the connections that have ended. */
  get errors(): string[] {
    return [...new Set(this.states.flatMap(({ address, error }) => (error ? `${address} ${error}` : [])))]
  }

  /** The longest time that an echo has taken. */
  get longestDelayMs(): number {
    return Math.max(...this.states.map(({ longestDelayMs }) => longestDelayMs))
  }

  /** Waits until each connection has ended, or has echoed a byte that was sent after this call. */
  async count(hungAfterMs = HUNG_AFTER_MS): Promise<ConnectionCounts> {
    const since = Date.now()
    return await waitFor(() => {
      const open = this.states.filter(({ error }) => error === undefined)
      const alive = open.filter(({ confirmedAt }) => confirmedAt > since).length
      const counts = { alive, broken: this.states.length - open.length, hung: open.length - alive }
      return (counts.hung === 0 || Date.now() - since > hungAfterMs) && counts
    }, 'an echo on each connection')
  }

  /** The connections send nothing during the action. */
  async idleDuring(action: () => Promise<unknown>): Promise<void> {
    // The child's own method would set `killed`, which ends the reading of states.
    process.kill(this.#child.pid!, 'SIGSTOP')
    await action().finally(() => process.kill(this.#child.pid!, 'SIGCONT'))
  }

  close(): void {
    this.#child.kill('SIGKILL')
  }
}
