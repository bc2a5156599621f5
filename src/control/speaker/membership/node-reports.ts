/**
 * A node's report travels as further entries in its list of usable interfaces, such as `:confirmed`, `:cordon` and
 * `:31234`. Heartbeats have no other room that earlier releases accept, and Linux allows no colon in the name of an
 * interface.
 */
import { ALL_PEERS, FORWARDING, type NodeReport } from '../../../core/announcement/index.ts'
import type { Published } from './interfaces.ts'
import { publishable } from './meta.ts'

const CORDON = ':cordon'
const PORTLESS = ':portless'
/** Followed by the tag of a BGPPeer. */
const PEER_DOWN = ':!'
const MAX_DOWN_PEERS = 4
/** Every speaker that announces addresses with a prefix from a link says so. */
const LINK_PREFIX = ':prefix'
/**
 * Leaves room for the node's MACs in memberlist's meta. Further Services are announced without waiting for kube-proxy.
 */
const MAX_PORTS = 16

/**
 * The list to publish; undefined if the interfaces cannot be published. Ports and peers are left out first, then the
 * whole report.
 */
export function withReport(
  interfaces: readonly string[] | undefined,
  report: NodeReport | undefined,
): readonly string[] | undefined {
  if (interfaces === undefined || report === undefined) return publishable(interfaces)
  const entries = [...interfaces, `:${report.forwarding}`, LINK_PREFIX, ...(report.drainCordoned ? [CORDON] : [])]
  if (report.portless) entries.push(PORTLESS)
  const { downPeers = [] } = report
  const peers = (downPeers.length > MAX_DOWN_PEERS ? [ALL_PEERS] : downPeers).map(tag => PEER_DOWN + tag)
  const ports = report.failingPorts.slice(0, MAX_PORTS).map(port => `:${port}`)
  return publishable([...entries, ...peers, ...ports]) ?? publishable(entries) ?? publishable(interfaces)
}

/** Nodes without a report are absent. Unknown entries are ignored, since later releases may add some. */
export function reportsIn(published: Published): Map<string, NodeReport> {
  const reports = new Map<string, NodeReport>()
  for (const [node, entries] of published) {
    const forwarding = FORWARDING.find(word => entries.has(`:${word}`))
    if (forwarding === undefined) continue
    const failingPorts = [...entries].filter(entry => /^:\d+$/.test(entry)).map(entry => Number(entry.slice(1)))
    const downPeers = [...entries].flatMap(entry => (entry.startsWith(PEER_DOWN) ? entry.slice(PEER_DOWN.length) : []))
    reports.set(node, {
      forwarding,
      failingPorts,
      drainCordoned: entries.has(CORDON),
      ...(entries.has(PORTLESS) && { portless: true }),
      ...(downPeers.length > 0 && { downPeers }),
      ...(!entries.has(LINK_PREFIX) && { ignoresLinkPrefix: true }),
    })
  }
  return reports
}

export function interfacesIn(published: Published): Published {
  const namesIn = (entries: ReadonlySet<string>) => new Set([...entries].filter(entry => !entry.startsWith(':')))
  return new Map([...published].map(([node, entries]) => [node, namesIn(entries)]))
}
