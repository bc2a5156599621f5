/** What the members publish about their nodes. */
import { type NodeReport, sameReport } from '../../../core/announcement/index.ts'
import type { DirectEvidence, NodeHealth } from '../../../ports/index.ts'
import { statusFrom } from './member-status.ts'
import type { ListedMember } from './memberlist.ts'
import { keepMap } from './unchanged.ts'

/** By node. A node that does not publish a part is absent there. */
export interface MemberHealth {
  readonly interfaces: ReadonlyMap<string, ReadonlySet<string>>
  readonly reports: ReadonlyMap<string, NodeReport>
}

export interface HealthSources {
  readonly self: string
  /** What this node publishes. */
  readonly own: NodeHealth
  readonly listed: ReadonlyMap<string, ListedMember>
  readonly direct: ReadonlyMap<string, DirectEvidence>
}

/** Maps and values that have not changed are those of `before`. */
export function healthOf(
  members: ReadonlySet<string>,
  { self, own, listed, direct }: HealthSources,
  before: MemberHealth,
): MemberHealth {
  const interfaces = new Map<string, ReadonlySet<string>>()
  const reports = new Map<string, NodeReport>()
  for (const node of members) {
    const { interfaces: names, report } = node === self ? own : statusFrom(listed.get(node)!, direct.get(node))
    if (names !== undefined) interfaces.set(node, keepNames(before.interfaces.get(node), names))
    const known = before.reports.get(node)
    if (report !== undefined) reports.set(node, known && sameReport(known, report) ? known : report)
  }
  return { interfaces: keepMap(before.interfaces, interfaces), reports: keepMap(before.reports, reports) }
}

function keepNames(before: ReadonlySet<string> | undefined, names: readonly string[]): ReadonlySet<string> {
  return before?.size === names.length && names.every(name => before.has(name)) ? before : new Set(names)
}
