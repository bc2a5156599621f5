/** Reads the table that test/upstream/report.ts prints, from the page that quotes it. */
export const PAGE = 'docs/performance.md'
const HEADING = '## Beside upstream in one cluster'

/** In the order of the figures in a cell. */
export const INSTALLATIONS = ['upstream', 'ours by default', 'ours with high availability']

export interface Figure {
  readonly seconds: number
  readonly isWorse: boolean
}

export interface Row {
  readonly cluster: string
  readonly event: string
  /** One for each column. A cell is empty if the event was not measured. */
  readonly cells: readonly Figure[][]
}

export interface Table {
  readonly columns: readonly string[]
  readonly rows: readonly Row[]
}

export function readTable(page: string): Table {
  const section = page.split(`${HEADING}\n`)[1]?.split('\n## ')[0]
  const lines = section?.match(/^\| cluster \| event \|.*(\n\|.*)+/m)?.[0].split('\n')
  if (lines === undefined) throw new Error(`${PAGE} has no table of events under "${HEADING}"`)
  const [header = [], , ...rows] = lines.map(line => line.split(/ *\| */).slice(1, -1))
  return {
    columns: header.slice(2),
    rows: rows.map(([cluster = '', event = '', ...cells]) => ({ cluster, event, cells: cells.map(figuresOf) })),
  }
}

function figuresOf(cell: string): Figure[] {
  if (cell === 'not measured') return []
  const figures = cell.split(' / ').map(text => ({
    seconds: Number.parseFloat(text.replaceAll('*', '')),
    isWorse: text.startsWith('**'),
  }))
  if (figures.length !== INSTALLATIONS.length || figures.some(({ seconds }) => Number.isNaN(seconds)))
    throw new Error(`${PAGE}: the cell "${cell}" must have the seconds of ${INSTALLATIONS.join(' / ')}`)
  return figures
}
