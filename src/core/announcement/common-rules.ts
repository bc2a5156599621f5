/** Which of the election's rules all speakers know. */
import { memoized } from '../collections/memoized.ts'
import { shortList } from '../text/words.ts'
import type { ClusterState } from './cluster-state.ts'
import { RULES, type RuleName } from './rules.ts'

type Speakers = Pick<ClusterState, 'members' | 'reports' | 'absentSpeakers'>

/** Whether the node's speaker runs and sends no report. An absent speaker elects nothing, so it does not count. */
export function sendsNoReport(node: string, { reports, absentSpeakers }: Speakers): boolean {
  return reports !== undefined && !reports.has(node) && !absentSpeakers?.has(node)
}

/** If no speaker was queried, all are taken to send reports. */
export const allSendReports: (speakers: Speakers) => boolean = memoized(
  (speakers: Speakers) => !lacksMemberlist(speakers) && membersWithoutReport(speakers).length === 0,
)

export function applies(rule: RuleName, speakers: Speakers): boolean {
  if (RULES[rule] === 'always' || allSendReports(speakers)) return true
  return RULES[rule] === 'with reports or without memberlist' && lacksMemberlist(speakers)
}

/** Why elections ignore the rule; undefined if it applies. */
export function whyIgnored(rule: RuleName, speakers: Speakers): string | undefined {
  if (applies(rule, speakers)) return undefined
  if (lacksMemberlist(speakers)) return 'speakers without memberlist cannot agree on another node'
  const nodes = shortList(membersWithoutReport(speakers).sort())
  return `the speakers on ${nodes} are upstream's or send no report, and elect without this rule`
}

function lacksMemberlist({ members, reports }: Speakers): boolean {
  return reports !== undefined && members === undefined
}

function membersWithoutReport(speakers: Speakers): string[] {
  return [...(speakers.members ?? [])].filter(node => sendsNoReport(node, speakers))
}
