/** Reads the kernel's connections, as in linux/netfilter/nfnetlink_conntrack.h. */
import { setImmediate as pause } from 'node:timers/promises'
import { addressFromBytes } from '../../../core/ip/index.ts'
import type { TrackedConnection } from '../../../ports/index.ts'
import { attributesOf, NETLINK_NETFILTER, NetlinkClient } from '../netlink/request.ts'
import { IPS_DST_NAT } from '../nftables/packets.ts'

const IPCTNL_MSG_CT_GET = 0x101
const CTA = { original: 1, status: 3, protocolInfo: 4 } as const
const CTA_TUPLE_IP = 1
const CTA_IP = { source4: 1, destination4: 2, source6: 3, destination6: 4 } as const
const CTA_PROTOINFO_TCP = 1
const CTA_PROTOINFO_TCP_STATE = 1
const TCP_CONNTRACK_ESTABLISHED = 3
const IPS_SEEN_REPLY = 0x2
const ENTRIES_PER_TURN = 1000

export async function* listConnections(): AsyncGenerator<TrackedConnection> {
  const netlink = new NetlinkClient(NETLINK_NETFILTER)
  let count = 0
  try {
    for (const body of netlink.dump('list connections', IPCTNL_MSG_CT_GET, new Uint8Array(4))) {
      const connection = parseConnection(body)
      if (connection !== undefined) yield connection
      if (++count % ENTRIES_PER_TURN === 0) await pause()
    }
  } finally {
    netlink.close()
  }
}

function parseConnection(body: Uint8Array): TrackedConnection | undefined {
  const entry = attributesOf(body, 4)
  const status = entry.get(CTA.status)?.at(-1) ?? 0
  if ((status & IPS_DST_NAT) === 0 || (status & IPS_SEEN_REPLY) === 0) return undefined
  const tcp = attributesOf(entry.get(CTA.protocolInfo)).get(CTA_PROTOINFO_TCP)
  if (tcp === undefined) return undefined
  const ip = attributesOf(attributesOf(entry.get(CTA.original)).get(CTA_TUPLE_IP))
  return {
    source: addressFromBytes(ip.get(CTA_IP.source4) ?? ip.get(CTA_IP.source6)!)!,
    destination: addressFromBytes(ip.get(CTA_IP.destination4) ?? ip.get(CTA_IP.destination6)!)!,
    isEstablished: attributesOf(tcp).get(CTA_PROTOINFO_TCP_STATE)?.[0] === TCP_CONNTRACK_ESTABLISHED,
  }
}
