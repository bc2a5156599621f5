/** What a speaker tells the controllers about unreachable nodes, in an annotation of its ConfigurationState. */
import { type ConfigurationStateResource, UNREACHABLE_NODES_ANNOTATION } from '../../../api/index.ts'

export interface Finding {
  /**
   * When the finding was made or renewed, by the speaker's wall clock. No controller goes by this time, but each one
   * skips a node without it.
   */
  readonly timeMs: number
  /** The last request of a controller after which the speaker still found the node dead. Empty if there was none. */
  readonly request: string
}

/** By node. */
export type Report = ReadonlyMap<string, Finding>

/** No node can have this name. */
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
      report.set(node, { timeMs, request: typeof request === 'string' ? request : '' })
    }
    return report
  } catch {
    return new Map()
  }
}

/**
 * A renewal makes the controllers look at the node again. All speakers renew at the same times of day, so that one
 * request of a controller serves all renewals.
 */
export function isDueForRenewal(reportedMs: number, nowMs: number): boolean {
  return Math.floor(nowMs / RENEW_MS) !== Math.floor(reportedMs / RENEW_MS)
}
