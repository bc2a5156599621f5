/** Draws commands and their output as an SVG that plays in a loop. It needs no script, so it plays in a README. */

export interface Take {
  readonly command: string
  /** With the colour codes of metallbctl. */
  readonly output: string
}

export const COLUMNS = 100

const CELL = { width: 8.4, height: 19 }
const MARGIN = 18
const SECONDS_PER_KEY = 0.05
const SECONDS_TO_READ = 6

const CSS = `
text { font: 14px ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace }
text { fill: #d1d7e0; white-space: pre }
.bold { font-weight: bold; fill: #f0f6fc }
.dim { fill: #9198a1 } .red { fill: #ff7b72 } .green { fill: #56d364 } .yellow { fill: #e3b341 }
.take { opacity: 0 } .take:first-of-type { opacity: 1 }
@media (prefers-reduced-motion) { * { animation: none !important } }`

const CODE_OR_CHARACTER = /\p{Cc}\[(\d+)m|./gsu
/** By the parameter of the code (ECMA-48 section 8.3.117). */
const WEIGHTS: Readonly<Record<string, string>> = { 1: 'bold', 2: 'dim', 22: '' }
const COLOURS: Readonly<Record<string, string>> = { 31: 'red', 32: 'green', 33: 'yellow', 39: '' }

/** The screen is cleared before each command. Without animation the first one is shown. */
export function svgOf(takes: readonly Take[]): string {
  const screens = takes.map(({ command, output }) => ({ command, lines: linesOf(output) }))
  const total = takes.reduce((sum, { command }) => sum + typingTime(command) + SECONDS_TO_READ, 0)
  const width = Math.ceil(COLUMNS * CELL.width) + 2 * MARGIN
  const height = (Math.max(...screens.map(({ lines }) => lines.length)) + 1) * CELL.height + 2 * MARGIN
  const rules: string[] = []
  /** Returns the attribute that shows an element between two times. */
  const during = (from: number, to: number) => {
    const [name, percent] = [`k${rules.length}`, (time: number) => `${((100 * time) / total).toFixed(2)}%`]
    rules.push(`@keyframes ${name} { 0% { opacity: 0 } ${percent(from)} { opacity: 1 } ${percent(to)} { opacity: 0 } }`)
    return `style="animation: ${name} ${total.toFixed(2)}s step-end infinite"`
  }
  let start = 0
  const groups = screens.map(({ command, lines }) => {
    const [typed, end] = [start + typingTime(command), start + typingTime(command) + SECONDS_TO_READ]
    const keys = [...command].map((key, index) => {
      const shown = during(start + index * SECONDS_PER_KEY, end)
      return `<g ${shown}>${textAt(0, { column: index + 2, text: key, classes: 'bold' })}</g>`
    })
    const prompt = textAt(0, { column: 0, text: '$', classes: 'green' })
    const output = lines.flatMap((spans, row) => spans.map(span => textAt(row + 1, span))).join('\n')
    const opening = `<g class="take" ${during(start, end)}>`
    start = end
    return [opening, prompt, ...keys, `<g ${during(typed, end)}>`, output, '</g></g>'].join('\n')
  })
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    '<title>A terminal with metallbctl</title>',
    `<style>${CSS}\n${rules.join('\n')}\n</style>`,
    '<rect width="100%" height="100%" rx="8" fill="#151b23"/>',
    ...groups,
    '</svg>\n',
  ].join('\n')
}

function typingTime(command: string): number {
  return (command.length + 8) * SECONDS_PER_KEY
}

interface Span {
  readonly column: number
  readonly text: string
  readonly classes: string
}

/** Lines that are too long go on in the next one, as in a terminal. */
function linesOf(output: string): Span[][] {
  const lines: Span[][] = [[]]
  let [weight, colour, column] = ['', '', 0]
  for (const [token, code] of output.replaceAll('\r', '').trimEnd().matchAll(CODE_OR_CHARACTER)) {
    if (code !== undefined) {
      weight = WEIGHTS[code] ?? weight
      colour = COLOURS[code] ?? colour
      continue
    }
    if (token === '\n' || column === COLUMNS) {
      lines.push([])
      column = 0
    }
    if (token === '\n') continue
    const [line, classes] = [lines.at(-1)!, `${weight} ${colour}`.trim()]
    const last = line.at(-1)?.classes === classes ? line.pop()! : { column, text: '', classes }
    line.push({ ...last, text: last.text + token })
    column++
  }
  return lines
}

/** The length is given, so that columns stay aligned in every font. */
function textAt(row: number, { column, text, classes }: Span): string {
  const shown = text.trim()
  if (shown === '') return ''
  const x = (MARGIN + (column + text.indexOf(shown)) * CELL.width).toFixed(1)
  const place = `x="${x}" y="${MARGIN + 14 + row * CELL.height}" textLength="${(shown.length * CELL.width).toFixed(1)}"`
  return `<text ${place} class="${classes}">${shown.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`
}
