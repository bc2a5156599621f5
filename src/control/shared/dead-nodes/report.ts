/** What a speaker tells the controllers about unreachable nodes, in an annotation of its ConfigurationState. */
import { type ConfigurationStateResource, UNREACHABLE_NODES_ANNOTATION } from '../../../api/index.ts'

export interface Finding {
  /** When it was made or renewed, by the speaker's wall clock. Controllers of 0.6.0 go by this time. */
  readonly timeMs: number
  /**
   * The last request of a controller after which the speaker still found the node dead. It is empty if there was none,
   * and absent from a speaker of 0.6.0.
   */
  readonly request?: string | undefined
}

/** By node. */
export type Report = ReadonlyMap<string, Finding>

/** No node can have this name, and controllers of 0.6.0 skip an entry that is not a number. */
const REQUESTS_KEY = '_requests'
const RENEW_MS = 5000

/** For example `{"node2":1767225600000,"_requests":{"node2":"k3x9"}}`. An empty report has no annotation. */
export function formatReport(report: Report): string | undefined {
  if (report.size === 0) return undefined
  const byNode = (field: keyof Finding) => Object.fromEntries([...report].map(([node, one]) => [node, one[field]]))
  return JSON.stringify({ ...byNode('timeMs'), [REQUESTS_KEY]: byNode('request') })
}

/** Invalid text reports nothing. */
export function reportOf({ metadata }: ConfigurationStateResource): Report {
  const report = new Map<string, Finding>()
  const text = metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION]
  if (text === undefined) return report
  try {
    const { [REQUESTS_KEY]: requests, ...times } = JSON.parse(text)
    for (const [node, timeMs] of Object.entries(times)) {
      const request = requests?.[node]
      if (typeof timeMs !== 'number') continue
      report.set(node, typeof request === 'string' ? { timeMs, request } : { timeMs })
    }
    return report
  } catch {
    return new Map()
  }
}

/**
 * A renewal makes the controllers look at the node again. All speakers renew at the same times of day, so that a
 * controller of 0.6.0 finds their reports fresh together.
 */
export function isDueForRenewal(reportedMs: number, nowMs: number): boolean {
  return Math.floor(nowMs / RENEW_MS) !== Math.floor(reportedMs / RENEW_MS)
}
