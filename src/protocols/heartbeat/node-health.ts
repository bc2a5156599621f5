/**
 * The wire format of a node's health, in heartbeats and in memberlist's meta: one list of names. The report follows the
 * syntax of interface names, because a heartbeat with any other name is refused. Its entries begin with a colon, which
 * Linux allows in no name: `:confirmed`, `:cordon`, `:31234`. Every release ignores the entries that it does not know.
 */

import { FORWARDING, type NodeReport } from '../../core/announcement/index.ts'
import { memoized } from '../../core/collections/memoized.ts'
import type { NodeHealth } from '../../ports/index.ts'
import { decodeAddresses, decodeSubnets, encodeAddresses, encodeSubnets } from './subnets.ts'

const CORDON = ':cordon'
const PORTLESS = ':portless'
const KUBE_PROXY = ':proxy'
const KEEPS_CONNECTIONS = ':keep'
const AGENT_SILENT = ':noagent'
const OUTDATED = ':noapi'
/** Followed by the tag of a link. */
const WITHOUT_NDP = ':-'
/** Followed by the tag of a BGPPeer. */
const PEER_DOWN = ':!'
const FAILING_PORT = /^:\d+$/
const MAX_CACHED = 2048

/** Each packet repeats the sender's report. */
const encoded = /* @__PURE__ */ memoized(encodeReport)
/** By the joined list. Nodes that say the same share one value, which is also copied between threads only once. */
const decoded = new Map<string, NodeHealth>()

/** Undefined if no interfaces are published: an empty list would mean that none is usable. */
export function encodeHealth({ interfaces, report }: NodeHealth): readonly string[] | undefined {
  if (interfaces === undefined || report === undefined) return interfaces
  return [...encoded(report), ...interfaces].sort()
}

export function decodeHealth(entries: readonly string[] | undefined): NodeHealth {
  if (!entries?.some(isOfReport)) return { interfaces: entries }
  const key = entries.join('/') // no name has a slash
  const cached = decoded.get(key)
  if (cached !== undefined) return cached
  const report = decodeReport(entries)
  const health = { interfaces: entries.filter(entry => !isOfReport(entry)), ...(report && { report }) }
  if (decoded.size >= MAX_CACHED) decoded.clear()
  decoded.set(key, health)
  return health
}

function isOfReport(entry: string): boolean {
  return entry.startsWith(':')
}

function encodeReport(report: NodeReport): string[] {
  const entries = [`:${report.forwarding}`, ...encodeSubnets(report.subnets), ...encodeAddresses(report.addresses)]
  if (report.outdated) entries.push(OUTDATED)
  if (report.drainCordoned) entries.push(CORDON)
  if (report.portless) entries.push(PORTLESS)
  if (report.runsKubeProxy) entries.push(KUBE_PROXY)
  if (report.keepsConnections) entries.push(KEEPS_CONNECTIONS)
  if (report.isAgentSilent) entries.push(AGENT_SILENT)
  for (const tag of report.withoutNdp ?? []) entries.push(WITHOUT_NDP + tag)
  for (const tag of report.downPeers ?? []) entries.push(PEER_DOWN + tag)
  for (const port of report.failingPorts) entries.push(`:${port}`)
  return entries
}

function decodeReport(entries: readonly string[]): NodeReport | undefined {
  const forwarding = FORWARDING.find(word => entries.includes(`:${word}`))
  if (forwarding === undefined) return undefined
  const tagsAfter = (mark: string) => entries.flatMap(entry => (entry.startsWith(mark) ? entry.slice(mark.length) : []))
  const downPeers = tagsAfter(PEER_DOWN)
  const withoutNdp = tagsAfter(WITHOUT_NDP)
  return {
    forwarding,
    failingPorts: entries.filter(entry => FAILING_PORT.test(entry)).map(entry => Number(entry.slice(1))),
    drainCordoned: entries.includes(CORDON),
    ...(entries.includes(PORTLESS) && { portless: true }),
    ...(entries.includes(KUBE_PROXY) && { runsKubeProxy: true }),
    ...(entries.includes(KEEPS_CONNECTIONS) && { keepsConnections: true }),
    ...(entries.includes(AGENT_SILENT) && { isAgentSilent: true }),
    outdated: entries.includes(OUTDATED),
    ...(withoutNdp.length > 0 && { withoutNdp }),
    ...(downPeers.length > 0 && { downPeers }),
    subnets: decodeSubnets(entries),
    addresses: decodeAddresses(entries),
  }
}
