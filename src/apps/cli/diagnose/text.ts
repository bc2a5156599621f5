/** What `metallbctl diagnose` prints: the verdict in one sentence, then each phase with its checks. */
import { type Style, style } from '../../../adapters/system/terminal.ts'
import type { Check, Diagnosis, Status } from '../../../inspect/diagnose/index.ts'

const WORDS: Readonly<Record<Status, readonly [word: string, as: Style]>> = {
  pass: ['ok', 'green'],
  warn: ['warning', 'bold'],
  fail: ['fails', 'red'],
  unknown: ['unknown', 'bold'],
  skipped: ['-', 'dim'],
}

export function diagnosisText({ subject, verdict, phases, checks, unread }: Diagnosis): string {
  const { status, phase, summary, fix } = verdict
  const lines = [`${style(subject, 'bold')}: ${headline(status, phase)}${summary}`]
  if (fix !== undefined) lines.push(`Next: ${fix}`)
  lines.push('')
  for (const { phase, status } of phases) {
    const own = checks.filter(check => check.phase === phase)
    if (own.length === 0) continue
    const [word, as] = WORDS[status]
    lines.push(`${phase.padEnd(14)} ${style(word, as)}`, ...own.flatMap(check => checkLines(check, verdict.summary)))
  }
  if (unread.length > 0) lines.push('', `Not known, because you may not list them: ${unread.join(', ')}`)
  return `${lines.join('\n')}\n`
}

function headline(status: Status, phase: string | undefined): string {
  if (status === 'fail') return style(`${phase} fails: `, 'red')
  if (status === 'unknown') return `no failure was found, but ${phase} could not be checked: `
  return status === 'warn' ? `nothing fails, with a warning about ${phase}: ` : ''
}

function checkLines({ status, summary, evidence = [], fix }: Check, shown: string): string[] {
  const [word] = WORDS[status]
  const mark = status === 'pass' || status === 'skipped' ? '' : `${word}: `
  const advice = fix === undefined || summary === shown ? [] : [`    next: ${fix}`]
  return [`  ${mark}${summary}`, ...evidence.map(line => `    ${line}`), ...advice]
}

export function diagnosisJson(diagnosis: Diagnosis): string {
  return `${JSON.stringify(diagnosis, null, 2)}\n`
}
