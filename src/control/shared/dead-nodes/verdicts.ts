/** Decides from the speakers' reports which nodes are dead. */
import type { Reason } from '../../../core/reasons/reason.ts'
import { FRESH_MS, isFresh, type Report } from './report.ts'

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
export function judgeNodes(reports: readonly Report[], nowMs: number, stillMarked = 0): Map<string, RemovalVerdict> {
  const speakers = reports.length
  const needed = Math.max(MIN_REPORTS, Math.floor(speakers / 2) + 1)
  const allowed = Math.floor(speakers / NODES_PER_DEAD_NODE)
  const timesByNode = reportTimes(reports)
  // Stale reports count here, because reports are stale for a while before each renewal.
  const unreachable = [...timesByNode.values()].filter(times => times.length >= needed).length

  function judge(node: string, times: readonly number[]): RemovalVerdict {
    const finding = `${times.length} of ${speakers} speakers get no heartbeat and no answer from node ${node}`
    if (times.length < needed) return { code: 'tooFewReports', message: `${finding}, but ${needed} must agree` }
    if (unreachable + stillMarked > allowed) {
      const state = stillMarked === 0 ? 'are unreachable' : 'are unreachable or still have marked Pods,'
      const message = `${finding}, but ${unreachable + stillMarked} nodes ${state} and the limit is ${allowed}`
      return { code: 'tooManyNodes', message }
    }
    if (times.filter(time => isFresh(time, nowMs)).length < needed) {
      const message = `${finding}, but their reports are older than ${FRESH_MS / 1000} s, or the clocks differ`
      return { code: 'staleReports', message }
    }
    return { code: 'nodeUnreachable', message: finding }
  }

  return new Map([...timesByNode].map(([node, times]) => [node, judge(node, times)]))
}

function reportTimes(reports: readonly Report[]): Map<string, number[]> {
  const timesByNode = new Map<string, number[]>()
  for (const report of reports)
    for (const [node, time] of report) {
      if (!timesByNode.has(node)) timesByNode.set(node, [])
      timesByNode.get(node)?.push(time)
    }
  return timesByNode
}
