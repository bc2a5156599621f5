/** What the death of a node would cost. All values and sentences are those of `status` and `get failover`. */
import { sentence } from '../../core/text/words.ts'
import type { FailoverRow, Model } from '../../inspect/console/index.ts'
import { Card, Facts, Heading, Time } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { linkTo } from '../route.ts'
import { whyUnknown } from '../statuses.ts'

const TITLE = 'If a node dies'

const FORECAST: readonly Column<FailoverRow>[] = [
  { title: 'Worst node', cell: ({ node }) => node && <Link view="nodes" name={node} />, sortBy: ({ node }) => node },
  { title: 'Failing connections', cell: ({ fails }) => fails, sortBy: ({ fails }) => fails },
  { title: 'Outage', cell: ({ outage }) => <b>{outage}</b>, sortBy: secondsOf },
  { title: 'Cause', cell: ({ cause }) => <span>{cause}</span>, sortBy: ({ cause }) => cause },
  { title: 'To shorten it', cell: ({ fix }) => fix && <span>{fix}</span>, sortBy: ({ fix }) => fix },
]

const COLUMNS: readonly Column<FailoverRow>[] = [
  { title: 'Service', cell: ({ id }) => <Link view="services" name={id} />, sortBy: ({ id }) => id },
  ...FORECAST,
]

interface Props {
  readonly model: Model
}

export function FailoverView({ model }: Props) {
  const { summary } = model.forecast[0]!
  return (
    <>
      <Heading title="Failover">
        For each Service: the node whose death costs it most, and which of its new connections then fail.
      </Heading>
      <Card title={TITLE} aside={<Age model={model} />}>
        <Summary model={model} />
      </Card>
      <div class="card">
        <Table
          label="Services"
          rows={model.failover}
          columns={COLUMNS}
          textsOf={({ id, node, outage, cause, fix }) => [id, node, outage, cause, fix]}
          empty={whyUnknown(model, 'services') ?? `${sentence(summary)}.`}
        />
      </div>
    </>
  )
}

/** For the overview. */
export function FailoverSummary({ model }: Props) {
  return (
    <Card title={TITLE} aside={<a href={linkTo('failover', '', { sort: '-Outage' })}>For each Service</a>}>
      <Summary model={model} />
    </Card>
  )
}

/** For the page of one Service. */
export function ServiceFailover({ model, name }: Props & { readonly name: string }) {
  const { summary, notCovered } = model.forecast[0]!
  const { protectionsText } = model.summary[0]!
  const row = model.failover.find(({ id }) => id === name)
  // A cluster of one node has no rows, and a new Service has none until the next forecast.
  const withoutRow = model.failover.length === 0 ? summary : 'not calculated yet'
  const values = row ? FORECAST.map(({ title, cell }) => [title, cell(row)]) : [['Forecast', withoutRow]]
  return (
    <Card title={TITLE} aside={<Age model={model} />}>
      <Facts
        class="fields"
        facts={{ ...Object.fromEntries(values), Protections: protectionsText, Limit: row && notCovered }}
      />
    </Card>
  )
}

function Summary({ model }: Props) {
  const facts = { Forecast: model.forecast[0]!.summary, Protections: model.summary[0]!.protectionsText }
  return <Facts class="fields" facts={facts} />
}

function Age({ model }: Props) {
  return (
    <small>
      Calculated at <Time at={model.forecast[0]!.at} />
    </small>
  )
}

/** For sorting. An outage of unknown length comes after all known ones, and before those without an end. */
function secondsOf({ node, seconds, isUnknown }: FailoverRow): number | undefined {
  if (isUnknown) return Number.MAX_VALUE
  return node === undefined ? undefined : (seconds ?? Infinity)
}
