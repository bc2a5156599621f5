/** Prints a verdict as text and as JSON (docs/reference/metallbctl.md#validate). */

import { style } from '../../../adapters/system/terminal.ts'
import { type Config, formatProblem } from '../../../core/config/index.ts'
import { shortList } from '../../../core/text/words.ts'
import { configJson, type Difference, type PlacedProblem, type Verdict } from '../../../inspect/validate/index.ts'

export function verdictText({ valid, problems, config, notes }: Verdict): string {
  const errors = problems.filter(({ severity }) => severity === 'error').length
  const counts = `${plural(errors, 'error')}, ${plural(problems.length - errors, 'warning')}`
  const summary = valid
    ? `${style('valid', 'green')}: ${config ? `${contents(config)}, ` : ''}${counts}`
    : `${style('invalid', 'red')}: ${counts}`
  return [...problems.map(problemText), ...notes.map(note => `note: ${note}\n`), `${summary}\n`].join('')
}

function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

function contents({ pools, l2Advertisements, bgp }: Config): string {
  const advertisements = l2Advertisements.length + (bgp?.advertisements.length ?? 0)
  const parts = [
    plural(pools.length, 'pool'),
    plural(advertisements, 'advertisement'),
    plural(bgp?.peers.length ?? 0, 'peer'),
  ]
  return parts.join(', ')
}

function problemText(problem: PlacedProblem): string {
  const { place, severity, hint } = problem
  const where = place === undefined ? '' : `${style(`${place.file}:${place.line}:${place.column}:`, 'bold')} `
  const lines = [`${where}${style(severity, severity === 'error' ? 'red' : 'bold')}: ${formatProblem(problem)}`]
  if (place !== undefined && !mayBeSecret(problem)) lines.push(...excerpt(place))
  if (hint !== undefined) lines.push(`    hint: ${hint}`)
  return `${lines.join('\n')}\n`
}

/** Lines with passwords and lines of Secrets are not shown, because reports end up in CI logs. */
function mayBeSecret({ kind, place }: PlacedProblem): boolean {
  return kind === 'Secret' || /password["']?\s*:/i.test(place?.text ?? '')
}

const WIDEST = 160

function excerpt({ text, line, column, length }: NonNullable<PlacedProblem['place']>): string[] {
  if (text === '' || text.length > WIDEST) return []
  const margin = ' '.repeat(String(line).length)
  const before = text.slice(0, column - 1).replace(/[^\t]/g, ' ')
  const pointer = style('^'.repeat(Math.min(length, Math.max(text.length - column + 1, 1))), 'red')
  return [`  ${style(`${line} |`, 'dim')} ${text}`, `  ${margin} ${style('|', 'dim')} ${before}${pointer}`]
}

export function verdictJson({ valid, problems, config, notes }: Verdict) {
  return {
    valid,
    problems: problems.map(({ severity, kind, name, namespace, path, message, hint, place }) => ({
      severity,
      kind,
      name,
      namespace: namespace ?? '',
      path,
      message,
      hint: hint ?? '',
      ...(place === undefined ? {} : { file: place.file, line: place.line, column: place.column }),
    })),
    notes,
    ...(config === undefined ? {} : { config: configJson(config) }),
  }
}

export function differenceText({ before, after, refused, changes, uncompared }: Difference): string {
  const lines = changes.flatMap(({ action, kind, namespace, name, diff }) => [
    style(`${action} ${kind} ${namespace}/${name}`, 'bold'),
    ...diff.map(colored),
  ])
  if (uncompared.length > 0) lines.push(`not compared, because values are encrypted: ${shortList(uncompared)}`)
  else if (changes.length === 0) lines.push('applying the files changes nothing')
  if (refused) lines.push(style('the API server refuses the change', 'red'))
  else if (!before.valid)
    lines.push(
      after.valid
        ? 'the configuration of the cluster becomes valid'
        : 'the configuration of the cluster is not valid before the change either',
    )
  else if (!after.valid) lines.push(style('the configuration becomes invalid', 'red'))
  return `${lines.join('\n')}\n`
}

function colored(line: string): string {
  return line.startsWith('+') ? style(line, 'green') : line.startsWith('-') ? style(line, 'red') : line
}
