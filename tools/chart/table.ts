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

export function readRow(page: string, { cluster, event, service }: RowKey): Row {
  const caption = new RegExp(`^Measured on (.+) with \`.* --cluster ${cluster}\``, 'm')
  const section = page.split(/^#+ /m).find(text => caption.test(text)) ?? ''
  const row = rowsOfEvent(section, event).find(([name]) => name === service || name === 'all')
  if (row === undefined) throw new Error(`${PAGE} has no row "${service}" for ${event} in the cluster ${cluster}`)
  const figures = row.slice(1).map(figureOf)
  if (figures.length !== COLUMNS || figures.some(({ seconds }) => Number.isNaN(seconds)))
    throw new Error(`${PAGE}: the row "${row.join(' | ')}" of ${event} must have the seconds of each installation`)
  return { version: section.match(caption)![1]!, upstream: figures[0]!, ours: figures.at(-1)! }
}

/** The cells after the first column, which names the event only in the first of its rows. */
function rowsOfEvent(section: string, event: string): string[][] {
  const rows: string[][] = []
  let isWanted = false
  for (const line of section.match(/^\|.*/gm) ?? []) {
    const [title, ...cells] = line.split(/ *\| */).slice(1, -1)
    if (title) isWanted = title.includes(`\`${event}\``)
    if (isWanted) rows.push(cells)
  }
  return rows
}

function figureOf(cell: string): Figure {
  return {
    seconds: Number.parseFloat(cell.replaceAll('*', '')),
    breaksConnections: /reset|stalled/.test(cell),
    isWorse: cell.startsWith('**'),
  }
}
