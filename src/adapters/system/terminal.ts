/** Output for people: colours only on terminals, no foreign escape codes, and aligned columns. */
import { styleText } from 'node:util'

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
/** What follows the escape character in the codes of `style`. */
const OWN_CODE = /^\[(1|2|22|31|32|33|39)m/

/**
 * Makes control characters visible, so that text from files and objects cannot move the cursor, clear the screen or
 * write to the clipboard. The notation is that of JSON, which stays valid.
 */
export function escapeControls(text: string, keepsColours = hasColours()): string {
  return text.replace(CONTROLS, (character, at: number) => {
    const isColour = keepsColours && character === '\x1b' && OWN_CODE.test(text.slice(at + 1, at + 5))
    return isColour ? character : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
}

export function print(text: string): void {
  process.stdout.write(escapeControls(text))
}

export function printError(text: string): void {
  process.stderr.write(escapeControls(text))
}

/** Rows with their columns padded to the widest cell, two spaces apart, each line indented by `indent`. */
export function table(rows: readonly (readonly string[])[], indent = ''): string {
  const widths: number[] = []
  for (const row of rows) for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length)
  const lines = rows.map(row => row.map((cell, i) => cell.padEnd(widths[i]!)).join('  '))
  return lines.map(line => `${indent}${line.trimEnd()}`).join('\n')
}
