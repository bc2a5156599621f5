/** Prints rows in columns, as `kubectl get` does. */
import { type Style, style } from '../../../adapters/system/terminal.ts'
import { escapeControls } from '../../../core/text/controls.ts'

export type Cell = string | { readonly text: string; readonly style: Style }

export interface Column<Row> {
  readonly title: string
  /** Shown only with `-o wide`. */
  readonly isWide?: true
  cell(row: Row, isWide: boolean): Cell
}

const GAP = '   '

/** Columns only grow, so that rows that are printed later stand under the earlier ones. */
export class Columns {
  readonly #widths: number[] = []

  text(rows: readonly (readonly Cell[])[]): string {
    const cleaned = rows.map(row =>
      row.map(cell =>
        typeof cell === 'string' ? { text: escapeControls(cell) } : { ...cell, text: escapeControls(cell.text) },
      ),
    )
    for (const row of cleaned)
      for (const [index, { text }] of row.entries())
        this.#widths[index] = Math.max(this.#widths[index] ?? 0, text.length)
    return cleaned.map(row => `${this.#line(row)}\n`).join('')
  }

  #line(row: readonly { text: string; style?: Style }[]): string {
    const cells = row.map(({ text, style: as }, index) => {
      const padding = ' '.repeat(this.#widths[index]! - text.length)
      return (as === undefined ? text : style(text, as)) + padding
    })
    return cells.join(GAP).trimEnd()
  }
}
