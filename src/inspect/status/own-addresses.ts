/** Dual-stack Services that look announced, although their nodes leave one address to the node that has it. */
import { parseNode, parseService } from '../../api/index.ts'
import { explainBgp, explainLayer2 } from '../../core/announcement/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { type Reason, wordingOf } from '../../core/reasons/reason.ts'
import { clusterStateOf, type ExplainOptions } from '../explain/index.ts'
import { type Cluster, parsedConfig } from '../source/index.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

/** The addresses that Node objects list. */
export function listedAddresses({ snapshot: { nodes = [] } }: Cluster): Set<string> {
  return new Set(nodes.flatMap(node => parseNode(node).addresses.map(formatAddress)))
}

export function partlyAnnounced(cluster: Cluster, rows: readonly ServiceRow[], options: ExplainOptions): Found[] {
  const ofNodes = listedAddresses(cluster)
  const suspects = rows.filter(({ addresses }) => addresses.length > 1 && addresses.some(ip => ofNodes.has(ip)))
  if (suspects.length === 0) return []
  const parsed = parsedConfig(cluster.snapshot)
  if (!('config' in parsed)) return []
  const services = cluster.services.map(parseService)
  const state = clusterStateOf(cluster, parsed.config, services, options)
  return suspects.flatMap(({ id, layer2, bgp }) => {
    const service = services.find(({ key }) => key === id)!
    const reason = [...explainLayer2(service, state, [...layer2]).nodes, ...explainBgp(service, state, [...bgp]).nodes]
      .flatMap(({ announces, reasons }) => (announces ? reasons : []))
      .find(({ code }) => code === 'ownNodeCannotAnnounce')
    return reason === undefined ? [] : problemOf(id, reason)
  })
}

function problemOf(service: string, reason: Reason): Found {
  const { statement, fix } = wordingOf(reason)
  return { status: 'fail', part: 'services', code: 'notAnnounced', summary: statement, fix, services: [service] }
}
