import type { LinkAddress, NetworkInterface, PassingKernel, PassingRoute, PassingRules } from '../../../ports/index.ts'
import { NetlinkReader } from '../netlink/reader.ts'
import { NETLINK_NETFILTER, NetlinkClient } from '../netlink/request.ts'
import { listConnections } from './conntrack.ts'
import { PassingTable } from './table.ts'

/** Needs CAP_NET_ADMIN. Its sockets stay open until the process ends. */
export class LinuxPassing implements PassingKernel {
  readonly connections = listConnections
  readonly #tables: readonly PassingTable[]
  readonly #reader = new NetlinkReader()
  #interfaces = this.#reader.current()

  /** `port` is the UDP port of the messages. */
  constructor(port: number) {
    const netlink = new NetlinkClient(NETLINK_NETFILTER)
    this.#tables = [new PassingTable(netlink, 'ipv4', port), new PassingTable(netlink, 'ipv6', port)]
  }

  interfaces(): readonly NetworkInterface[] {
    const now = performance.now()
    this.#reader.read(now)
    if (this.#reader.takeChanges(now).length > 0) this.#interfaces = [...this.#reader.current()]
    return this.#interfaces
  }

  leasedRoutes(): PassingRoute[] | undefined {
    const leased = this.#tables.map(table => table.leasedRoutes()).filter(routes => routes !== undefined)
    return leased.length === 0 ? undefined : leased.flat()
  }

  install(rules: PassingRules): void {
    for (const table of this.#tables) table.install(rules)
  }

  held(): LinkAddress[] {
    return this.#tables.flatMap(table => table.held())
  }

  changeHeld({ add = [], remove = [] }: Parameters<PassingKernel['changeHeld']>[0]): void {
    for (const table of this.#tables) table.changeHeld(add, remove)
  }

  extendLease(): void {
    for (const table of this.#tables) table.extendLease()
  }

  remove(): void {
    for (const table of this.#tables) table.remove()
  }
}
