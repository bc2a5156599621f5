import { documentOf, isForPrograms } from '../listing.ts'
import { type Cell, Columns } from './columns.ts'
import type { Table } from './tables.ts'

export interface Row {
  readonly id: string
}

/** With the words of the API's watch events. */
export interface RowChange {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly item: Row
}

/** Makes the text of one table, also in several parts. The titles come once, before the first row. */
export class TablePrinter {
  readonly #table: Table
  readonly #output: string
  readonly #columns = new Columns()
  #areTitlesDue: boolean

  constructor(table: Table, output: string, withTitles: boolean) {
    this.#table = table
    this.#output = output
    this.#areTitlesDue = withTitles
  }

  rows(rows: readonly Row[]): string {
    return this.changes(rows.map(item => ({ type: 'ADDED', item })))
  }

  changes(changes: readonly RowChange[]): string {
    if (isForPrograms(this.#output)) return changes.map(one => documentOf(one, this.#output, true)).join('')
    if (changes.length === 0) return ''
    const isWide = this.#output === 'wide'
    const columns = this.#table.columns.filter(column => isWide || !column.isWide)
    const titles: Cell[][] = this.#areTitlesDue ? [columns.map(({ title }) => title)] : []
    this.#areTitlesDue = false
    const lines = changes.map(({ type, item }) => [
      ...columns.map(column => column.cell(item, isWide)),
      ...(type === 'DELETED' ? ['(deleted)'] : []),
    ])
    return this.#columns.text([...titles, ...lines])
  }
}
