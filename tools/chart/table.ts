/** Reads the tables that test/upstream/table.ts prints, from the page that quotes them. */
export const PAGE = 'test/upstream/RESULTS.md'

/** The tables have a column for upstream, and one each for ours without and with high availability. */
const COLUMNS = 3

export interface RowKey {
  readonly cluster: string
  readonly event: string
  readonly service: string
}

export interface Figure {
  readonly seconds: number
  readonly breaksConnections: boolean
  readonly isWorse: boolean
}

export interface Row {
  /** The version of ours that was measured. */
  readonly version: string
  readonly upstream: Figure
  /** With high availability, which `npm run deploy` installs. */
  readonly ours: Figure
}

export interface PrintedRow {
  /** Of the event, or of its repair. */
  readonly title: string
  readonly isRepair: boolean
  readonly service: string
  /** One for each installation, upstream first. */
  readonly cells: readonly string[]
}

export function readRow(page: string, { cluster, event, service }: RowKey): Row {
  const caption = new RegExp(`^Measured on (.+) with \`.* --cluster ${cluster}\``, 'm')
  const section = page.split(/^#+ /m).find(text => caption.test(text)) ?? ''
  const row = printedRowsOf(section)
    .filter(({ title, isRepair }) => title.includes(`\`${event}\``) && !isRepair)
    .find(one => one.service === service || one.service === 'all')
  if (row === undefined) throw new Error(`${PAGE} has no row "${service}" for ${event} in the cluster ${cluster}`)
  const figures = row.cells.map(figureOf)
  if (figures.length !== COLUMNS || figures.some(({ seconds }) => Number.isNaN(seconds)))
    throw new Error(
      `${PAGE}: the row "${row.cells.join(' | ')}" of ${event} must have the seconds of each installation`,
    )
  return { version: section.match(caption)![1]!, upstream: figures[0]!, ours: figures.at(-1)! }
}

/** The first column names an event only in the first of its rows, and the repair after it begins with "…". */
export function printedRowsOf(text: string): PrintedRow[] {
  const rows: PrintedRow[] = []
  let event = ''
  let repair = ''
  for (const line of text.match(/^\|.*/gm) ?? []) {
    const [first = '', service = '', ...cells] = line.split(/ *\| */).slice(1, -1)
    if (first.startsWith('…')) repair = first.slice(1)
    else if (first) [event, repair] = [first, '']
    rows.push({ title: event + repair, isRepair: repair !== '', service, cells })
  }
  return rows
}

export function figureOf(cell: string): Figure {
  return {
    seconds: Number.parseFloat(cell.replaceAll('*', '')),
    breaksConnections: /reset|stalled/.test(cell),
    isWorse: cell.startsWith('**'),
  }
}
