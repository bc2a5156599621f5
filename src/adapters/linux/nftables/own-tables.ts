/** Which of a node's tables are the agent's. A cluster has only one installation of MetalLB. */
import { NETLINK_NETFILTER, NetlinkClient } from '../netlink/request.ts'
import { KNOWN_TABLES } from './known-tables.ts'
import { listTables, NftTable } from './table.ts'

/**
 * Removes the tables that a newer release has left for a feature that this one lacks, and returns their names.
 * They are recognized by their comment, because an administrator may name a table `metallb-…` too.
 */
export function removeUnknownTables(): string[] {
  const netlink = new NetlinkClient(NETLINK_NETFILTER)
  try {
    const unknown = (['ipv4', 'ipv6'] as const)
      .flatMap(family => listTables(netlink, family))
      .filter(({ name, isOwn }) => isOwn && !KNOWN_TABLES.has(name))
    for (const { family, name } of unknown) new NftTable(netlink, family, name).remove()
    return [...new Set(unknown.map(({ name }) => name))]
  } finally {
    netlink.close()
  }
}
