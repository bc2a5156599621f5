/** The list of BGP routers, and one router. */
import type { Model, RouterRow } from '../../inspect/console/index.ts'
import { Empty, Facts, Few, Heading } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { Problems } from '../parts/problems.tsx'
import { addressKey } from '../parts/rows.ts'
import { Badge, Notice, STATUSES } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { linkTo } from '../route.ts'
import { statusOfRouter, whyUnknown } from '../statuses.ts'
import { count } from '../text.ts'
import { SessionTable, sessionsUpText } from './sessions.tsx'

const sessionsWith = (name: string, { sessions }: Model) => sessions.filter(({ router }) => router === name)

/** What both the list and the view of one router show. */
function factColumns(model: Model): Column<RouterRow>[] {
  return [
    {
      title: 'Address',
      cell: ({ address }) => <span class="address">{address || 'gateway of each node'}</span>,
      sortBy: row => addressKey(row.address),
    },
    { title: 'AS', cell: ({ asn }) => asn, sortBy: ({ asn }) => asn },
    {
      title: 'Sessions',
      cell: ({ id }) => (whyUnknown(model, 'nodes') ? 'not known' : sessionsUpText(sessionsWith(id, model))),
      sortBy: ({ sessionsUp }) => sessionsUp,
    },
  ]
}

export function RoutersView({ model }: { readonly model: Model }) {
  const statusOf = (router: RouterRow) => statusOfRouter(router, model)
  const columns: Column<RouterRow>[] = [
    { title: 'Router', cell: ({ id }) => <Link view="bgp" name={id} />, sortBy: ({ id }) => id },
    { title: 'Status', cell: row => <Badge status={statusOf(row)} />, sortBy: row => STATUSES.indexOf(statusOf(row)) },
    ...factColumns(model),
  ]
  const { silent } = model.cluster[0]!
  return (
    <>
      <Heading title="Routers">The BGPPeers, and the sessions that nodes have with them.</Heading>
      <div class="card">
        <Table
          label="routers"
          rows={model.routers}
          columns={columns}
          textsOf={({ id, address, asn }) => [id, address, asn]}
          statusOf={statusOf}
          empty={whyUnknown(model, 'bgppeers') ?? 'There is no BGPPeer.'}
        />
      </div>
      {silent.length > 0 && (
        <Notice status="unknown">
          <p>The prefixes and resets of {count(silent.length, 'speaker')} are not known.</p>
          <Few items={silent} most={1} class="lines quiet">
            {text => text}
          </Few>
        </Notice>
      )}
      {model.routers.length > 0 && <SessionTable model={model} sessions={model.sessions} />}
    </>
  )
}

export function RouterView({ model, name }: { readonly model: Model; readonly name: string }) {
  const router = model.routers.find(({ id }) => id === name)
  const badge = router && <Badge status={statusOfRouter(router, model)} />
  return (
    <>
      <Heading title={name} badge={badge} back={{ title: 'Routers', href: linkTo('bgp') }} />
      {router === undefined ? (
        <Empty>{whyUnknown(model, 'bgppeers') ?? 'There is no such BGPPeer.'}</Empty>
      ) : (
        <>
          <Facts facts={Object.fromEntries(factColumns(model).map(({ title, cell }) => [title, cell(router)]))} />
          <Problems problems={model.problems.filter(({ routers }) => routers.includes(name))} />
          <SessionTable model={model} sessions={sessionsWith(name, model)} />
        </>
      )}
    </>
  )
}
