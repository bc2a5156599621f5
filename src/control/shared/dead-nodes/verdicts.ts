/** Decides from the speakers' reports which nodes are dead. */
import type { Reason } from '../../../core/reasons/reason.ts'
import { FRESH_MS } from './freshness.ts'
import type { Finding, Report } from './report.ts'

/** Only `nodeUnreachable` allows removing endpoints. */
export type RemovalVerdict = Reason<'nodeUnreachable' | 'tooFewReports' | 'staleReports' | 'tooManyNodes'>

export const MIN_REPORTS = 2
/** At most one of this many nodes is treated as dead. More at once is probably a fault of the network. */
const NODES_PER_DEAD_NODE = 3

/**
 * A verdict for each reported node. `reports` has one entry for every speaker, also for those that report nothing. More
 * than half of them must agree, which the smaller side of a partition cannot achieve. `stillMarked` nodes are
 * back, but their Pods are not ready yet.
 */
export function judgeNodes(
  reports: readonly Report[],
  isFresh: (finding: Finding) => boolean,
  stillMarked = 0,
): Map<string, RemovalVerdict> {
  const speakers = reports.length
  const needed = Math.max(MIN_REPORTS, Math.floor(speakers / 2) + 1)
  const allowed = Math.floor(speakers / NODES_PER_DEAD_NODE)
  const byNode = findingsByNode(reports)
  // Stale reports count here, because speakers confirm their reports only on request.
  const unreachable = [...byNode.values()].filter(findings => findings.length >= needed).length

  function judge(node: string, findings: readonly Finding[]): RemovalVerdict {
    const summary = `${findings.length} of ${speakers} speakers get no heartbeat and no answer from node ${node}`
    if (findings.length < needed) return { code: 'tooFewReports', message: `${summary}, but ${needed} must agree` }
    if (unreachable + stillMarked > allowed) {
      const state = stillMarked === 0 ? 'are unreachable' : 'are unreachable or still have marked Pods,'
      const message = `${summary}, but ${unreachable + stillMarked} nodes ${state} and the limit is ${allowed}`
      return { code: 'tooManyNodes', message }
    }
    if (findings.filter(isFresh).length < needed) {
      const message = `${summary}, but too few have confirmed that within the last ${FRESH_MS / 1000} s`
      return { code: 'staleReports', message }
    }
    return { code: 'nodeUnreachable', message: summary }
  }

  return new Map([...byNode].map(([node, findings]) => [node, judge(node, findings)]))
}

function findingsByNode(reports: readonly Report[]): Map<string, Finding[]> {
  const byNode = new Map<string, Finding[]>()
  for (const report of reports)
    for (const [node, finding] of report) {
      if (!byNode.has(node)) byNode.set(node, [])
      byNode.get(node)?.push(finding)
    }
  return byNode
}
