/** How much of a node's health is published. It shares the 512 bytes of memberlist's meta with the node's MACs. */
import { ALL_PEERS, type NodeReport } from '../../../core/announcement/index.ts'
import type { NodeHealth } from '../../../ports/index.ts'
import { decodeHealth, encodeAddresses, encodeHealth, encodeSubnets } from '../../../protocols/heartbeat/index.ts'
import { publishable } from './meta.ts'

const MAX_DOWN_PEERS = 4
const MAX_LINKS_WITHOUT_NDP = 4
/** Further Services are announced without waiting for kube-proxy. */
const MAX_PORTS = 16
/** For interfaces, subnets and addresses. It is fixed, so that ports and peers that come and go move no address. */
const MAX_LINK_BYTES = 192

/**
 * The health as the other speakers will decode it, by which this one must elect too. If there is no room, addresses
 * become unknown, then subnets, then ports and peers are left out, then the whole report.
 */
export function fitHealth({ interfaces, report }: NodeHealth): NodeHealth {
  const listWith = (report?: NodeReport) => publishable(encodeHealth({ interfaces, report }))
  if (interfaces === undefined || report === undefined) return { interfaces: listWith() }
  const { downPeers = [], subnets, addresses } = report
  const links = [...interfaces, ...encodeSubnets(subnets)]
  const fits = (entries: readonly string[]) => entries.join('/').length <= MAX_LINK_BYTES
  const limited: NodeReport = {
    ...report,
    failingPorts: report.failingPorts.slice(0, MAX_PORTS),
    withoutNdp: report.withoutNdp?.slice(0, MAX_LINKS_WITHOUT_NDP),
    downPeers: downPeers.length > MAX_DOWN_PEERS ? [ALL_PEERS] : downPeers,
    ...(subnets && !fits(links) && { subnets: 'unknown' }),
    ...(addresses && !fits([...links, ...encodeAddresses(addresses)]) && { addresses: 'unknown' }),
  }
  return decodeHealth(listWith(limited) ?? listWith({ ...limited, failingPorts: [], downPeers: [] }) ?? listWith())
}
