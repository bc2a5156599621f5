import type { Model, ServiceRow } from '../../inspect/console/index.ts'
import { Heading } from '../parts/layout.tsx'
import { Addresses, Link, Links } from '../parts/links.tsx'
import { addressKey } from '../parts/rows.ts'
import { Badge, Notice, STATUSES } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { statusOfService, whyUnknown } from '../statuses.ts'
import { count } from '../text.ts'

const COLUMNS: readonly Column<ServiceRow>[] = [
  { title: 'Service', cell: ({ id }) => <Link view="services" name={id} />, sortBy: ({ id }) => id },
  {
    title: 'Status',
    cell: row => <ServiceBadge row={row} />,
    sortBy: row => STATUSES.indexOf(statusOfService(row)),
  },
  {
    title: 'Address',
    cell: ({ addresses }) =>
      addresses.length > 0 ? <Addresses addresses={addresses} /> : <span class="quiet">none</span>,
    sortBy: ({ addresses }) => addressKey(addresses[0]),
  },
  { title: 'Pool', cell: ({ pool }) => pool && <Link view="pools" name={pool} />, sortBy: ({ pool }) => pool },
  { title: 'Announced by', cell: row => <Announcers row={row} />, sortBy: ({ layer2, bgp }) => layer2[0] ?? bgp[0] },
]

export function ServicesView({ model }: { readonly model: Model }) {
  const unknown = whyUnknown(model, 'services')
  return (
    <>
      <Heading title="Services">
        Those of type LoadBalancer, with their addresses and the nodes that announce them.
      </Heading>
      {unknown !== undefined && model.services.length > 0 && <Notice status="unknown">{unknown}</Notice>}
      <div class="card">
        <ServiceTable services={model.services} empty={unknown ?? 'There is no Service of type LoadBalancer.'} />
      </div>
    </>
  )
}

export function ServiceTable({
  services,
  empty,
}: {
  readonly services: readonly ServiceRow[]
  readonly empty: string
}) {
  return (
    <Table
      label="Services"
      rows={services}
      columns={COLUMNS}
      textsOf={({ id, addresses, pool, layer2, bgp }) => [id, ...addresses, pool, ...layer2, ...bgp]}
      statusOf={statusOfService}
      empty={empty}
    />
  )
}

export function ServiceBadge({ row }: { readonly row: ServiceRow }) {
  const status = statusOfService(row)
  if (row.isScaledToZero) return <Badge status={status}>Scaled to zero</Badge>
  if (row.problem === undefined) return <Badge status={status}>{status === 'pass' ? 'Announced' : undefined}</Badge>
  return <Badge status={status}>{row.addresses.length === 0 ? 'No address' : 'Unreachable'}</Badge>
}

function Announcers({ row: { layer2, bgp, problem, isUnknown } }: { readonly row: ServiceRow }) {
  if (problem !== undefined || isUnknown) return <span class="quiet">{problem ?? 'not known'}</span>
  return (
    <div>
      {layer2.length > 0 && (
        <div class="announcers">
          <span class="tag layer2">Layer 2</span>
          <Links view="nodes" names={layer2} />
        </div>
      )}
      {bgp.length > 0 && (
        <div class="announcers">
          <span class="tag bgp">BGP</span>
          {bgp.length > 2 ? count(bgp.length, 'node') : <Links view="nodes" names={bgp} />}
        </div>
      )}
    </div>
  )
}
