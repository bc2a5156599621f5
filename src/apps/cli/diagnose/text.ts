/** What `metallbctl diagnose` prints, in the layout of `status`. */
import { style } from '../../../adapters/system/terminal.ts'
import { type Diagnosis, headlineOf, type Line, render } from '../../../inspect/diagnose/index.ts'
import { MARKS, TITLE_WIDTH, wrapped } from '../marked-lines.ts'

export interface Layout {
  readonly isVerbose?: boolean
  /** The width of the terminal. Without it lines are not broken. */
  readonly width?: number
}

const VERDICT_LABEL_WIDTH = 9

export function diagnosisText(diagnosis: Diagnosis, layout: Layout = {}): string {
  const { verdict, phases, notes } = render(diagnosis, layout.isVerbose ?? false)
  const [, colour] = MARKS[diagnosis.verdict.status]
  const headline = wrapped(`${diagnosis.subject}: ${headlineOf(diagnosis.verdict)}`, layout, 0)
  const blocks = [
    [
      ...headline.map(line => style(style(line, colour), 'bold')),
      ...verdict.flatMap(line => linesOf(line, VERDICT_LABEL_WIDTH, layout)),
    ],
    ...[phases, notes].map(block => block.flatMap(line => linesOf(line, TITLE_WIDTH, layout))),
  ]
  return blocks.flatMap(lines => (lines.length > 0 ? `${lines.join('\n')}\n` : [])).join('\n')
}

function linesOf({ status, label = '', text, isBrief }: Line, labelWidth: number, layout: Layout): string[] {
  const column = labelWidth + text.length - text.trimStart().length
  const indent = column + (text.startsWith('- ') ? 4 : 2)
  const [first, ...rest] = wrapped(text, layout, indent + (isBrief ? 2 : 0))
  const line = `${status ? style(...MARKS[status]) : ' '} ${label.padEnd(column)}${first}`
  return isBrief && rest.length > 0 ? [`${line} …`] : [line, ...rest.map(more => ' '.repeat(indent) + more)]
}

export function diagnosisJson(diagnosis: Diagnosis): string {
  return `${JSON.stringify(diagnosis, null, 2)}\n`
}
