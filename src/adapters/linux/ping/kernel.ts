import type { Address } from '../../../core/ip/index.ts'
import type { PingKernel, PingRules } from '../../../ports/index.ts'
import { deleteConnections } from '../netlink/conntrack.ts'
import { queryKernel } from '../netlink/route-query.ts'
import { PROTOCOLS } from '../nftables/packets.ts'
import { tablesNamed } from '../nftables/synced-table.ts'
import { rulesetOf } from './ruleset.ts'

/** Needs CAP_NET_ADMIN. Its socket stays open until the process ends. */
export class LinuxPing implements PingKernel {
  readonly #tables = tablesNamed('metallb-ping')

  install(rules: PingRules): void {
    for (const table of this.#tables) table.write(rulesetOf(table.family, rules))
  }

  hasDirectRoute(address: Address): boolean {
    return queryKernel(query => query.isDirect(address)) ?? false
  }

  releasePings(addresses: readonly Address[]): Promise<void> {
    const values = new Set(addresses.map(({ value }) => value))
    return deleteConnections(
      entry =>
        !entry.isAnswered &&
        (entry.protocol === PROTOCOLS.icmp || entry.protocol === PROTOCOLS.icmpv6) &&
        values.has(entry.destination.value),
    )
  }

  remove(): void {
    for (const table of this.#tables) table.remove()
  }
}
