import { connect } from 'node:net'
import { Listeners } from '../../../core/collections/listeners.ts'
import type {
  LinkAddress,
  OutputTest,
  PassingEvent,
  PassingKernel,
  PassingRoute,
  PassingRules,
} from '../../../ports/index.ts'
import { TICK_MS } from '../../../protocols/holders/index.ts'
import { SystemError } from '../ffi.ts'
import { listConnections } from '../netlink/conntrack.ts'
import { onCommit } from '../nftables/commits.ts'
import { joinLogGroup } from '../nftables/log-group.ts'
import { RulesRefused } from '../nftables/refusal.ts'
import { tablesNamed } from '../nftables/synced-table.ts'
import { PassingTable } from './table.ts'

/** The SYN is sent at once, and would be repeated after a second. */
const OUTPUT_TEST_MS = 200
const EVENTS: readonly PassingEvent[] = ['held', 'passed']

/** The rules need CAP_NET_ADMIN. The netlink socket stays open until the process ends. */
export class LinuxPassing implements PassingKernel {
  readonly connections = listConnections
  readonly onRulesetChange = onCommit
  readonly #tables: readonly PassingTable[]
  readonly #port: number
  #logsEvents = false

  /** `port` is the UDP port of the messages, and also the number of the rules' log group. */
  constructor(port: number) {
    this.#port = port
    this.#tables = tablesNamed('metallb-keep-connections').map(table => new PassingTable(table, port))
  }

  test(): void {
    for (const table of this.#tables) table.test(false)
  }

  leasedRoutes(): PassingRoute[] | undefined {
    const leased = this.#tables.map(table => table.leasedRoutes()).filter(routes => routes !== undefined)
    return leased.length === 0 ? undefined : leased.flat()
  }

  install(rules: PassingRules): void {
    for (const table of this.#tables) table.install(rules, this.#logsEvents)
  }

  isIntact(): boolean {
    return this.#tables.every(table => table.isIntact())
  }

  /** The rules wake this process by logging a packet. Where the kernel cannot do that, their sets are polled. */
  watch(listener: (event: PassingEvent) => void): () => void {
    const listeners = new Listeners<PassingEvent>()
    try {
      for (const table of this.#tables) table.test(true)
      joinLogGroup(this.#port, prefixes => {
        for (const event of EVENTS) if (prefixes === 'lost' || prefixes.includes(event)) listeners.notify(event)
      })
      this.#logsEvents = true
      return listeners.add(listener)
    } catch (error) {
      if (!(error instanceof SystemError || error instanceof RulesRefused)) throw error
      const timer = setInterval(() => this.#poll(listener), TICK_MS)
      return () => clearInterval(timer)
    }
  }

  #poll(listener: (event: PassingEvent) => void): void {
    try {
      for (const table of this.#tables) for (const event of table.pollEvents()) listener(event)
    } catch {
      // A poll that fails may have missed an event, like a log that has lost messages. The listener then reads the sets
      // itself, and reports the error if that fails too.
      for (const event of EVENTS) listener(event)
    }
  }

  held(): LinkAddress[] {
    return this.#tables.flatMap(table => table.held())
  }

  changeHeld({ add = [], remove = [] }: Parameters<PassingKernel['changeHeld']>[0]): void {
    for (const table of this.#tables) table.changeHeld(add, remove)
  }

  linksWithClients(): number[] {
    return this.#tables.flatMap(table => table.linksWithClients())
  }

  testOutput(neighbor: string): void {
    const signal = AbortSignal.timeout(OUTPUT_TEST_MS)
    connect({ host: neighbor, port: this.#port, localPort: this.#port, signal }).on('error', () => {})
  }

  outputTests(): OutputTest[] {
    return this.#tables.flatMap(table => table.outputTests())
  }

  remove(): void {
    for (const table of this.#tables) table.remove()
  }
}
