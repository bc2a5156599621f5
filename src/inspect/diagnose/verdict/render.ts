/** Chooses what is shown of a diagnosis: the verdict, a line for each phase, and details only for what fails. */
import { manualCommand } from '../../../core/text/manual.ts'
import { sentence, shortList } from '../../../core/text/words.ts'
import type { Diagnosis } from '../diagnose.ts'
import { type Phase, type Status, sentenceOf } from '../finding.ts'
import type { Stop } from '../path/route.ts'
import { type Check, isUnfinished, problemsAmong, type Verdict } from './rank.ts'

export interface Line {
  readonly status?: Status
  readonly label?: string
  readonly text: string
  /** The text may be cut off at the edge of the terminal. */
  readonly isBrief?: boolean
}

const TITLES: Readonly<Record<Phase, string>> = {
  installation: 'Installation',
  configuration: 'Configuration',
  allocation: 'Allocation',
  announcement: 'Announcement',
  'l2-answer': 'Layer 2',
  'bgp-advertise': 'BGP',
  node: 'Forwarding',
  endpoints: 'Endpoints',
}

const WORST_FIRST: readonly (Status | 'untested')[] = ['fail', 'unknown', 'warn', 'untested', 'pass', 'skipped']
const MAX_CANDIDATES = 3
const MAX_FINDINGS_OF_PHASE = 2

export function headlineOf({ status, phase, problem, statement, impact }: Verdict): string {
  const text = sentenceOf({ statement, impact })
  if (status === 'warn') return `Warning (${TITLES[phase!]}): ${text}`
  if (status === 'unknown') return `${problem ? 'Possible problem' : 'Not fully checked'}: ${text}`
  return status === 'fail' ? sentence(text) : text
}

/** The lines that follow the headline. */
export function render(diagnosis: Diagnosis, isVerbose: boolean): Record<'verdict' | 'phases' | 'notes', Line[]> {
  const { verdict, phases, checks, path, unread } = diagnosis
  const { status, cause, alsoOn = [], candidates = [], fix, anchor, outside = [] } = verdict
  const isHealthy = status === 'pass'
  const guesses = likeliest(
    candidates.map(({ cause, test }) => `${cause} (if ${test})`),
    isVerbose,
  )
  const unfinished = checks.find(isUnfinished)
  return {
    verdict: [
      ...labelled(isHealthy ? 'Seen' : 'Cause', cause),
      ...labelled('Path', (isVerbose || path?.disposition === 'lost') && path?.stops.map(stopText).join(' → ')),
      ...labelled('Also on', shortList(alsoOn)),
      ...labelled('Next', !isHealthy && fix),
      ...guesses.map((text, index) => ({ label: index ? 'Or' : 'Possibly', text })),
      ...labelled('Guide', anchor && manualCommand(`docs/guide/troubleshooting.md#${anchor}`)),
    ],
    phases: phases.flatMap(({ phase, status }) => {
      const ofPhase = checks.filter(check => check.phase === phase)
      // Tests from several nodes may find the same.
      const own = [...new Map(ofPhase.map(check => [check.summary, check])).values()]
      own.sort((a, b) => rankOf(a) - rankOf(b))
      const lines = isVerbose ? own.flatMap(check => inFull(check, verdict)) : inBrief(own, verdict)
      return lines.map((line, index) => (index === 0 ? { ...line, status, label: TITLES[phase] } : line))
    }),
    notes: [
      ...labelled('No permission', unread.length > 0 && `to list ${unread.join(', ')}`),
      ...likeliest(outside, isVerbose).map((text, index) => ({ label: index ? '' : 'Not tested', text: `- ${text}` })),
      ...labelled('Next', isHealthy && fix),
      ...labelled('Unfinished', unfinished && `${unfinished.statement}: ${unfinished.fix}`),
    ],
  }
}

function likeliest(causes: readonly string[], isVerbose: boolean): readonly string[] {
  if (isVerbose || causes.length <= MAX_CANDIDATES) return causes
  return [...causes.slice(0, MAX_CANDIDATES), `${causes.length - MAX_CANDIDATES} more: --verbose lists all`]
}

function rankOf({ status, isUntested }: Check): number {
  return WORST_FIRST.indexOf(isUntested ? 'untested' : status)
}

function stopText({ name, state }: Stop): string {
  return { reached: name, lost: `✗ ${name}`, unknown: `(${name})` }[state]
}

function labelled(label: string, text: string | false | undefined): Line[] {
  return text ? [{ label, text }] : []
}

function inBrief(checks: readonly Check[], verdict: Verdict): Line[] {
  const found = problemsAmong(checks)
  const isInHeadline = ({ summary, problem, node }: Check) =>
    summary === verdict.summary || (problem === verdict.problem && verdict.alsoOn?.includes(node!))
  const others = found.filter(check => !check.isEffect && !isInHeadline(check))
  const shown = others
    .filter(check => !check.node || check === others.find(({ problem }) => problem === check.problem))
    .slice(0, MAX_FINDINGS_OF_PHASE)
  const lines = [
    ...(found.some(isInHeadline) ? [{ text: 'see above' }] : []),
    ...shown.flatMap(check =>
      check.status === 'fail' ? inFull({ ...check, evidence: [] }, verdict) : { text: textOf(check) },
    ),
    ...(others.length > shown.length
      ? [{ text: `and ${others.length - shown.length} more: --verbose lists all` }]
      : []),
  ]
  const main =
    found[0] ??
    checks.find(({ isUntested }) => isUntested) ??
    checks.findLast(({ status }) => status === 'pass') ??
    checks.find(check => !isUnfinished(check))
  return lines.length > 0 || main === undefined ? lines : [{ text: main.statement, isBrief: !found[0] }]
}

function inFull(check: Check, verdict: Verdict): Line[] {
  const { evidence = [], fix, isEffect } = check
  const next = fix === undefined || fix === verdict.fix || isEffect ? [] : [`Next: ${fix}`]
  return [textOf(check), ...[...evidence, ...next].map(text => `  ${text}`)].map(text => ({ text }))
}

const PREFIXES: Partial<Record<Status, string>> = { fail: 'Failed: ', warn: 'Warning: ', unknown: 'Unknown: ' }

function textOf({ status, summary, isEffect }: Check): string {
  return `${isEffect ? 'As a result: ' : (PREFIXES[status] ?? '')}${summary}`
}
