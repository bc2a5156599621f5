/** What `metallbctl diagnose` prints: the verdict in one sentence, then each phase with its checks. */
import { type Style, style } from '../../../adapters/system/terminal.ts'
import { shortList } from '../../../core/words.ts'
import {
  type Candidate,
  type Check,
  type Diagnosis,
  LONGEST_HEADLINE,
  type Status,
  type Verdict,
} from '../../../inspect/diagnose/index.ts'

const WORDS: Readonly<Record<Status, readonly [word: string, as: Style]>> = {
  pass: ['ok', 'green'],
  warn: ['warning', 'bold'],
  fail: ['fails', 'red'],
  unknown: ['unknown', 'bold'],
  skipped: ['-', 'dim'],
}

export function diagnosisText({ subject, verdict, phases, checks, unread }: Diagnosis): string {
  const { fix, anchor, candidates, alsoOn, effects = [], others = [], outside = [] } = verdict
  const lines = [headline(subject, verdict)]
  if (alsoOn !== undefined) lines.push(`The same on: ${shortList(alsoOn)}`)
  lines.push(...effects.map(text => `Because of it: ${text}`))
  if (fix !== undefined) lines.push(`Next: ${fix}`)
  if (candidates !== undefined) lines.push('Possible causes:', ...candidates.map(candidateLine))
  lines.push(...others.map(text => `Also fails: ${text}`))
  if (outside.length > 0)
    lines.push(
      'Not tested, because it is outside the cluster; check that these hold:',
      ...outside.map(one => `  ${one}`),
    )
  if (anchor !== undefined) lines.push(`Guide: docs/guide/troubleshooting.md#${anchor}`)
  lines.push('')
  for (const { phase, status } of phases) {
    const own = checks.filter(check => check.phase === phase && !repeatsItsCause(check, checks))
    if (own.length === 0) continue
    const [word, as] = WORDS[status]
    // Tests from several nodes may find the same.
    const texts = new Set(own.map(check => checkLines(check, verdict).join('\n')))
    lines.push(`${phase.padEnd(14)} ${style(word, as)}`, ...texts)
  }
  if (unread.length > 0) lines.push('', `Not known, because you may not list them: ${unread.join(', ')}`)
  return `${lines.join('\n')}\n`
}

/** A test may show the very setting that another check has read, or its statement without the reason. */
function repeatsItsCause({ isEffect, phase, summary }: Check, checks: readonly Check[]): boolean {
  const [statement = ''] = summary.split(': ')
  const saysIt = (other: Check) => other.summary.startsWith(other.phase === phase ? statement : summary)
  return isEffect === true && checks.some(other => !other.isEffect && saysIt(other))
}

function candidateLine({ cause, test }: Candidate): string {
  return `  ${cause} (true if ${test})`
}

/** If the names are long, the cause gets its lines to itself. */
function headline(subject: string, verdict: Verdict): string {
  const { status, summary } = verdict
  const lead = leadOf(verdict)
  const start = `${style(subject, 'bold')}:${status === 'fail' ? style(lead, 'red') : lead}`
  return `${start}${`${subject}:${lead} ${summary}`.length > LONGEST_HEADLINE ? '\n' : ' '}${summary}`
}

function leadOf({ status, phase, problem }: Verdict): string {
  if (status === 'fail') return ` ${phase} fails:`
  if (status === 'unknown' && problem !== undefined) return ` ${phase} may fail:`
  if (status === 'unknown') return ` no failure was found, but ${phase} could not be checked:`
  return status === 'warn' ? ` nothing fails, with a warning about ${phase}:` : ''
}

function checkLines({ status, problem, summary, evidence = [], fix, isEffect }: Check, verdict: Verdict): string[] {
  // What is only a warning by itself may be the cause of the failure.
  const isCause = problem !== undefined && problem === verdict.problem && fix === verdict.fix
  const [word] = WORDS[isCause && verdict.status === 'fail' ? 'fail' : status]
  const mark = status === 'pass' || status === 'skipped' ? '' : `${word}${isEffect ? ' as a result' : ''}: `
  const advice = fix === undefined || fix === verdict.fix || isEffect ? [] : [`    next: ${fix}`]
  return [`  ${mark}${summary}`, ...evidence.map(line => `    ${line}`), ...advice]
}

export function diagnosisJson(diagnosis: Diagnosis): string {
  return `${JSON.stringify(diagnosis, null, 2)}\n`
}
