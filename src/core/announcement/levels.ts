/** Which of the election's rules all speakers know. */
import { memoized } from '../collections/memoized.ts'
import { shortList } from '../text/words.ts'
import type { ClusterState } from './cluster-state.ts'
import type { NodeReport } from './node-report.ts'
import { LEVELS, type Level, RULES, type RuleName } from './rules.ts'

type Speakers = Pick<ClusterState, 'members' | 'reports' | 'absentSpeakers'>

/** A report has no version, but each release has added something that it always sends. */
export function levelOf(report: NodeReport | undefined): Level {
  if (report === undefined) return 'no report'
  if (report.subnets === undefined) return '0.1.0'
  if (report.ignoresStatusRecords) return '0.2.0'
  if (report.addresses === undefined) return '0.3.0'
  if (report.outdated === undefined) return '0.4.0'
  return '0.5.0'
}

export function isAtLeast(level: Level, needed: Level): boolean {
  return LEVELS.indexOf(level) >= LEVELS.indexOf(needed)
}

/** Whether the node's speaker runs and sends no report. An absent speaker elects nothing, so it does not count. */
export function sendsNoReport(node: string, { reports, absentSpeakers }: Speakers): boolean {
  return reports !== undefined && !reports.has(node) && !absentSpeakers?.has(node)
}

/** If no speaker was queried, all are taken to be of this release. */
export const lowestLevel: (speakers: Speakers) => Level = memoized((speakers: Speakers): Level => {
  if (lacksMemberlist(speakers)) return 'no report'
  const present = new Set(levelsByNode(speakers).values())
  return LEVELS.find(level => present.has(level)) ?? LEVELS.at(-1)!
})

export function applies(rule: RuleName, speakers: Speakers): boolean {
  const { level, alsoWithoutMemberlist } = RULES[rule]
  if (alsoWithoutMemberlist && lacksMemberlist(speakers)) return true
  return isAtLeast(lowestLevel(speakers), level)
}

/** Why elections ignore the rule; undefined if it applies. */
export function whyIgnored(rule: RuleName, speakers: Speakers): string | undefined {
  if (applies(rule, speakers)) return undefined
  if (lacksMemberlist(speakers)) return 'speakers without memberlist cannot agree on another node'
  const older = [...levelsByNode(speakers)].filter(([, level]) => !isAtLeast(level, RULES[rule].level))
  const nodes = shortList(older.map(([node]) => node).sort())
  const origin = lowestLevel(speakers) === 'no report' ? "upstream's or of an earlier release" : 'of an earlier release'
  return `the speakers on ${nodes} are ${origin}, and elect without this rule`
}

function lacksMemberlist({ members, reports }: Speakers): boolean {
  return reports !== undefined && members === undefined
}

function levelsByNode(speakers: Speakers): Map<string, Level> {
  const { members = [], reports } = speakers
  const withoutReport = [...members].filter(node => sendsNoReport(node, speakers))
  return new Map([...(reports?.keys() ?? []), ...withoutReport].map(node => [node, levelOf(reports?.get(node))]))
}
