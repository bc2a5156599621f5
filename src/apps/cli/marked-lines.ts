/** The layout that `status` and `diagnose` share. */
import type { Style } from '../../adapters/system/terminal.ts'
import { escapeControls } from '../../core/text/controls.ts'
import type { Status } from '../../inspect/diagnose/index.ts'

/** They differ in shape too, for pipes and for readers who do not tell the colours apart. */
export const MARKS: Readonly<Record<Status, readonly [mark: string, as: Style]>> = {
  pass: ['✓', 'green'],
  warn: ['!', 'yellow'],
  fail: ['✗', 'red'],
  unknown: ['?', 'yellow'],
  skipped: ['-', 'dim'],
}

export const TITLE_WIDTH = 15

/** Breaks at spaces, and leaves room for the indentation. */
export function wrapped(text: string, { width }: { readonly width?: number }, indent = 2): string[] {
  const lines = ['']
  for (const word of escapeControls(text).split(' ')) {
    const line = lines.pop()!
    if (line === '') lines.push(word)
    else if (width && line.length + word.length + indent + 1 > width) lines.push(line, word)
    else lines.push(`${line} ${word}`)
  }
  return lines
}
