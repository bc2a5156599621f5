import type { Entry } from '../../inspect/console/index.ts'
import { Heading, Time } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { StatusIcon } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'

const COLUMNS: readonly Column<Entry>[] = [
  {
    title: 'Time',
    cell: ({ at }) => <Time at={at} />,
    sortBy: ({ id }) => Number(id),
  },
  {
    title: 'About',
    cell: ({ kind, about }) =>
      kind === 'session' ? about : <Link view={kind === 'node' ? 'nodes' : 'services'} name={about} />,
    sortBy: ({ about }) => about,
  },
  {
    title: 'Change',
    cell: ({ isBad, text }) => (
      <span class="with-icon">
        <StatusIcon status={isBad ? 'fail' : 'pass'} />
        <span>{text}</span>
      </span>
    ),
  },
]

export function TimelineView({ entries }: { readonly entries: readonly Entry[] }) {
  return (
    <>
      <Heading title="Timeline">
        Addresses, their nodes, BGP sessions and refusals, since metallbctl ui was started.
      </Heading>
      <div class="card">
        <Table
          label="changes"
          rows={entries.toReversed()}
          columns={COLUMNS}
          textsOf={({ about, text }) => [about, text]}
          empty="Nothing has changed yet."
        />
      </div>
    </>
  )
}
