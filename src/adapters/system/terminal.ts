/** Output for people: colours only on terminals, no foreign escape codes, and aligned columns. */
import { styleText } from 'node:util'
import { escapeControls } from '../../core/text/controls.ts'

/** Set by a parent process that prints to a terminal for this one. */
const onTerminal = process.stdout.isTTY || process.env.METALLB_COLOUR === '1'

export type Style = 'bold' | 'dim' | 'green' | 'red' | 'yellow'

export function style(text: string, as: Style): string {
  return hasColours() ? styleText(as, text, { validateStream: false }) : text
}

function hasColours(): boolean {
  return onTerminal && !process.env.NO_COLOR
}

/** Control characters other than tab and line feed, and those that change the direction of writing. */
const CONTROLS = /[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu
/** The same without the codes of `style`. */
const FOREIGN_CONTROLS = new RegExp(String.raw`(?!\x1b\[(?:1|2|22|31|32|33|39)m)(?:${CONTROLS.source})`, 'gu')

/** Escapes the control characters of a whole output, and keeps its layout. */
export function printable(text: string, keepsColours = hasColours()): string {
  return escapeControls(text, keepsColours ? FOREIGN_CONTROLS : CONTROLS)
}

export function print(text: string): void {
  process.stdout.write(printable(text))
}

export function printError(text: string): void {
  process.stderr.write(printable(text))
}

/** Rows with their columns padded to the widest cell, two spaces apart, each line indented by `indent`. */
export function table(rows: readonly (readonly string[])[], indent = ''): string {
  const widths: number[] = []
  for (const row of rows) for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length)
  const lines = rows.map(row => row.map((cell, i) => cell.padEnd(widths[i]!)).join('  '))
  return lines.map(line => `${indent}${line.trimEnd()}`).join('\n')
}
