/** A table of any length that sorts, filters and has pages. The URL keeps these choices. */
import { ArrowDown, ArrowUp, ChevronLeft, ChevronRight, ListFilter } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { figure } from '../text.ts'
import { changeQuery, useRoute } from '../use-route.tsx'
import { Empty } from './layout.tsx'
import { filtered, type SortKey, sorted } from './rows.ts'
import { STATUS_WORDS, STATUSES, type Status, StatusIcon } from './status.tsx'

const PAGE_ROWS = 25
/** A shorter table is read faster than a filter is typed. */
const FILTER_FROM_ROWS = 4

export interface Column<R> {
  readonly title: string
  readonly cell: (row: R) => ComponentChildren
  readonly sortBy?: (row: R) => SortKey
}

interface Props<R> {
  /** What the rows are, in the plural. */
  readonly label: string
  /** Tells the table's parameters in the URL from those of another table in the same view. */
  readonly prefix?: string
  readonly rows: readonly R[]
  readonly columns: readonly Column<R>[]
  /** What the filter searches. */
  readonly textsOf: (row: R) => readonly (string | undefined)[]
  /** Adds buttons that filter by status. Urgent rows come first unless the user sorts. */
  readonly statusOf?: (row: R) => Status
  /** Stands in place of a table without rows. */
  readonly empty: string
}

/** `sort` is the title of a column, after a minus sign if the order is descending. */
type Choices = Readonly<Record<'q' | 'status' | 'sort' | 'page', string>>

function useChoices(prefix: string): [Choices, (change: Partial<Choices>) => void] {
  const { query } = useRoute()
  const read = (name: keyof Choices) => query[prefix + name] ?? ''
  const choose = (change: Partial<Choices>) => {
    const entries = Object.entries({ page: '', ...change }).map(([name, value]) => [prefix + name, value])
    changeQuery(Object.fromEntries(entries))
  }
  return [{ q: read('q'), status: read('status'), sort: read('sort'), page: read('page') }, choose]
}

export function Table<R>({ label, prefix = '', rows, columns, textsOf, statusOf, empty }: Props<R>) {
  const [{ q, status, sort, page: wantedPage }, choose] = useChoices(prefix)
  if (rows.length === 0) return <Empty>{empty}</Empty>
  const found = filtered(rows, textsOf, q)
  const chosen = statusOf && status !== '' ? found.filter(row => statusOf(row) === status) : found
  const sortBy = columns.find(({ title }) => title === sort.replace(/^-/, ''))?.sortBy
  const urgency = (row: R) => statusOf && STATUSES.indexOf(statusOf(row))
  const ordered = sortBy ? sorted(chosen, sortBy, sort.startsWith('-')) : sorted(chosen, urgency)
  const pages = Math.ceil(ordered.length / PAGE_ROWS)
  const page = Math.max(1, Math.min(Number.parseInt(wantedPage, 10) || 1, pages))
  return (
    <>
      {(rows.length >= FILTER_FROM_ROWS || q + status !== '') && (
        <div class="toolbar">
          <label class="field">
            <ListFilter />
            <input
              type="search"
              aria-label={`Filter ${label}`}
              placeholder={`Filter ${label}`}
              value={q}
              onInput={({ currentTarget }) => choose({ q: currentTarget.value })}
            />
          </label>
          {statusOf && (
            <StatusFilter all={found.map(statusOf)} chosen={status} onChoose={status => choose({ status })} />
          )}
        </div>
      )}
      {ordered.length === 0 ? (
        <Empty>Nothing matches the filter.</Empty>
      ) : (
        <table aria-label={label}>
          <thead>
            <tr>
              {columns.map(column => (
                <Header key={column.title} column={column} sort={sort} onSort={sort => choose({ sort })} />
              ))}
            </tr>
          </thead>
          <tbody>
            {ordered.slice((page - 1) * PAGE_ROWS, page * PAGE_ROWS).map((row, index) => (
              <tr key={index}>
                {columns.map(({ title, cell }) => (
                  <td key={title} data-title={title}>
                    {cell(row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {pages > 1 && <Pager page={page} rows={ordered.length} onTurn={next => choose({ page: String(next) })} />}
    </>
  )
}

interface StatusFilterProps {
  /** The status of each row. */
  readonly all: readonly Status[]
  readonly chosen: string
  readonly onChoose: (status: string) => void
}

function StatusFilter({ all, chosen, onChoose }: StatusFilterProps) {
  const offered = STATUSES.filter(status => status === chosen || all.includes(status))
  return (
    <div class="row">
      {offered.map(status => (
        <button
          key={status}
          type="button"
          aria-pressed={status === chosen}
          onClick={() => onChoose(status === chosen ? '' : status)}
        >
          <StatusIcon status={status} isSilent />
          {STATUS_WORDS[status]} <b>{figure(all.filter(one => one === status).length)}</b>
        </button>
      ))}
    </div>
  )
}

interface HeaderProps<R> {
  readonly column: Column<R>
  readonly sort: string
  readonly onSort: (sort: string) => void
}

function Header<R>({ column: { title, sortBy }, sort, onSort }: HeaderProps<R>) {
  if (sortBy === undefined) return <th scope="col">{title}</th>
  const direction = sort === title ? 'ascending' : sort === `-${title}` ? 'descending' : 'none'
  return (
    <th scope="col" aria-sort={direction}>
      <button type="button" class="link" onClick={() => onSort(direction === 'ascending' ? `-${title}` : title)}>
        {title}
        {direction === 'descending' ? <ArrowDown /> : <ArrowUp />}
      </button>
    </th>
  )
}

interface PagerProps {
  readonly page: number
  readonly rows: number
  readonly onTurn: (page: number) => void
}

function Pager({ page, rows, onTurn }: PagerProps) {
  const [first, last] = [(page - 1) * PAGE_ROWS + 1, Math.min(rows, page * PAGE_ROWS)]
  return (
    <div class="pager">
      <span class="quiet">{`${figure(first)}–${figure(last)} of ${figure(rows)}`}</span>
      <button type="button" aria-label="Previous page" disabled={page === 1} onClick={() => onTurn(page - 1)}>
        <ChevronLeft />
      </button>
      <button type="button" aria-label="Next page" disabled={last === rows} onClick={() => onTurn(page + 1)}>
        <ChevronRight />
      </button>
    </div>
  )
}
