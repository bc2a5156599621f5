/** Sums up the bold cells of the page's tables, in the table with which the page begins. */
import { figureOf, type PrintedRow, printedRowsOf } from './table.ts'

const HEADING = '## Where ours is worse'
const HEADER = ['event', 'ours without high availability', 'ours with high availability']

/** The words of a cell, and what they mean for clients. */
const HARMS = {
  reset: 'resets connections',
  stalled: 'stalls connections',
  restarts: 'restarts speakers',
  'lost sessions': 'moves sticky sessions',
  'lost UDP flows': 'moves UDP flows',
  'lost affinities': 'moves affinities',
  'lost Pods': 'deletes Pods',
}

/** Returns the page with a current table under its first heading. */
export function withSummary(page: string): string {
  const oldTable = new RegExp(`(?<=^${HEADING}\\n[^|]*)(\\|.*\\n)+`, 'm')
  if (!oldTable.test(page)) throw new Error(`the page has no table under "${HEADING}"`)
  const rows = [HEADER, HEADER.map(() => '---'), ...summaryOf(printedRowsOf(page.replace(oldTable, '')))]
  return page.replace(oldTable, () => rows.map(cells => `| ${cells.join(' | ')} |\n`).join(''))
}

/** One row for each event, whichever clusters and Services it was worse in. */
function summaryOf(rows: readonly PrintedRow[]): string[][] {
  const worse = rows.filter(({ cells }) => cells.some(isBold))
  return [...new Set(worse.map(({ title }) => title))].map(title => {
    const ofEvent = worse.filter(row => row.title === title)
    const harmsIn = (column: number) => new Set(ofEvent.flatMap(({ cells }) => harmsOf(cells[column]!, cells[0]!)))
    return [title, ...[1, 2].map(column => [...harmsIn(column)].join(', ') || 'not worse')]
  })
}

const isBold = (cell: string): boolean => figureOf(cell).isWorse

/** A bold cell without a harm of its own has a longer outage, or shares with upstream a harm that ours must not do. */
function harmsOf(ours: string, upstream: string): string[] {
  if (!isBold(ours)) return []
  const harms = harmsNamedIn(ours)
  const own = harms.filter(harm => !harmsNamedIn(upstream).includes(harm))
  if (own.length > 0) return own
  if (figureOf(ours).seconds > figureOf(upstream).seconds) return ['has a longer outage']
  return [`${harms.join(', ')}, as upstream does`]
}

function harmsNamedIn(cell: string): string[] {
  return Object.entries(HARMS).flatMap(([word, harm]) => (cell.includes(word) ? harm : []))
}
