import { connect } from 'node:net'
import type { LinkAddress, OutputTest, PassingKernel, PassingRoute, PassingRules } from '../../../ports/index.ts'
import { listConnections } from '../netlink/conntrack.ts'
import { tablesNamed } from '../nftables/synced-table.ts'
import { PassingTable } from './table.ts'

/** The SYN is sent at once, and would be repeated after a second. */
const OUTPUT_TEST_MS = 200

/** Needs CAP_NET_ADMIN. Its socket stays open until the process ends. */
export class LinuxPassing implements PassingKernel {
  readonly connections = listConnections
  readonly #tables: readonly PassingTable[]
  readonly #port: number

  /** `port` is the UDP port of the messages. */
  constructor(port: number) {
    this.#port = port
    this.#tables = tablesNamed('metallb-keep-connections').map(table => new PassingTable(table, port))
  }

  test(): void {
    for (const table of this.#tables) table.test()
  }

  leasedRoutes(): PassingRoute[] | undefined {
    const leased = this.#tables.map(table => table.leasedRoutes()).filter(routes => routes !== undefined)
    return leased.length === 0 ? undefined : leased.flat()
  }

  install(rules: PassingRules): void {
    for (const table of this.#tables) table.install(rules)
  }

  isIntact(): boolean {
    return this.#tables.every(table => table.isIntact())
  }

  hasHeldChanged(): boolean {
    return this.#tables.some(table => table.hasHeldChanged())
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
