import { parseNode } from '../../api/index.ts'
import { type AnnouncementOptions, drainReason } from '../../core/announcement/index.ts'
import { formatReason } from '../../core/reason.ts'
import { groupBy } from '../../core/sets.ts'
import { membersOf } from '../explain/index.ts'
import { type Cluster, speakerOptions } from '../source/index.ts'
import type { ServiceRow } from './services.ts'

export interface NodeRow {
  readonly id: string
  readonly address: string
  /** Why it cannot announce. */
  readonly problem?: string
  readonly cordoned: boolean
  /** By its label, or by a cordon if its own speaker has `--drain-cordoned`. */
  readonly drained: boolean
  /** The number of Services that it announces by each protocol. */
  readonly layer2: number
  readonly bgp: number
}

/** Sorted by name, with numbers in their order: node2 before node10. */
export function nodeRows(
  cluster: Cluster,
  services: readonly ServiceRow[],
  flags: Partial<AnnouncementOptions>,
): NodeRow[] {
  const podsByNode = groupBy(cluster.pods ?? [], ({ spec }) => spec?.nodeName)
  const { absent, nodes: members } = membersOf(cluster)
  const [layer2, bgp] = [countsOf(services, 'layer2'), countsOf(services, 'bgp')]
  return (cluster.snapshot.nodes ?? [])
    .map(node => {
      const { metadata, spec, status } = node
      const { name } = metadata
      const reason = absent.get(name)
      const missing = members?.has(name) === false ? 'no speaker runs on it' : undefined
      const own = reason?.object?.kind === 'Node' ? reason.message : reason && formatReason(reason)
      const problem = own ?? missing
      return {
        id: name,
        address: status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '',
        ...(problem !== undefined && { problem }),
        cordoned: spec?.unschedulable === true,
        drained: drainReason(parseNode(node), speakerOptions(podsByNode.get(name), flags)) !== undefined,
        layer2: layer2.get(name) ?? 0,
        bgp: bgp.get(name) ?? 0,
      }
    })
    .sort((a, b) => byNumber(a.id, b.id))
}

function countsOf(services: readonly ServiceRow[], protocol: 'layer2' | 'bgp'): Map<string, number> {
  const counts = new Map<string, number>()
  for (const service of services) for (const node of service[protocol]) counts.set(node, (counts.get(node) ?? 0) + 1)
  return counts
}

export function byNumber(a: string, b: string): number {
  const [x, y] = [a, b].map(text => text.replace(/\d+/g, digits => digits.padStart(12, '0')))
  return x! < y! ? -1 : x! > y! ? 1 : 0
}
