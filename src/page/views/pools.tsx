/** The list of pools, and one pool. */
import { useMemo } from 'preact/hooks'
import { parseAddress, rangeContains } from '../../core/ip/index.ts'
import type { Model, PoolRow } from '../../inspect/console/index.ts'
import { usageText } from '../../inspect/status/usage-text.ts'
import { Card, Empty, Facts, Few, Heading, Meter } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { Problems } from '../parts/problems.tsx'
import { addressKey, sorted } from '../parts/rows.ts'
import { Badge, Notice, STATUSES } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { linkTo } from '../route.ts'
import { statusOfPool, whyUnknown } from '../statuses.ts'
import { AddressMap, rangesOf } from './address-map.tsx'
import { ServiceTable } from './services.tsx'

/** What both the list and the view of one pool show. */
function factColumns(model: Model): Column<PoolRow>[] {
  return [
    { title: 'In use', cell: pool => <Usage pool={pool} model={model} />, sortBy: ({ percent }) => percent },
    { title: 'Addresses', cell: pool => <Entries pool={pool} />, sortBy: ({ ranges }) => addressKey(ranges[0]?.from) },
    { title: 'Announced by', cell: pool => <Protocols pool={pool} /> },
    { title: 'Assigns', cell: ({ isAutomatic }) => (isAutomatic ? 'automatically' : 'on request') },
  ]
}

function Usage({ pool, model }: { readonly pool: PoolRow; readonly model: Model }) {
  if (pool.percent === undefined) return <span>not known</span>
  return (
    <div class="usage">
      <div class="row">
        <span>{usageText(pool)}</span>
        <b>{pool.percent} %</b>
      </div>
      <Meter percent={pool.percent} status={statusOfPool(pool, model)} />
    </div>
  )
}

function Entries({ pool: { entries, origin } }: { readonly pool: PoolRow }) {
  return (
    <div>
      <Few items={entries} most={3} class="lines">
        {entry => entry}
      </Few>
      {origin === undefined ? entries.length === 0 && 'none' : <small>{origin}</small>}
    </div>
  )
}

function Protocols({ pool: { protocols } }: { readonly pool: PoolRow }) {
  if (protocols === undefined || protocols.length === 0)
    return <span>{protocols ? 'no advertisement' : 'not known'}</span>
  return (
    <span class="row">
      {protocols.map(protocol => (
        <span key={protocol} class={`tag ${protocol}`}>
          {protocol === 'bgp' ? 'BGP' : 'Layer 2'}
        </span>
      ))}
    </span>
  )
}

export function PoolsView({ model }: { readonly model: Model }) {
  const statusOf = (pool: PoolRow) => statusOfPool(pool, model)
  const columns: Column<PoolRow>[] = [
    { title: 'Pool', cell: ({ id }) => <Link view="pools" name={id} />, sortBy: ({ id }) => id },
    { title: 'Status', cell: row => <Badge status={statusOf(row)} />, sortBy: row => STATUSES.indexOf(statusOf(row)) },
    ...factColumns(model),
  ]
  return (
    <>
      <Heading title="Pools">The addresses that Services can get, and how many of them are in use.</Heading>
      <div class="card">
        <Table
          label="pools"
          rows={model.pools}
          columns={columns}
          textsOf={({ id, entries }) => [id, ...entries]}
          statusOf={statusOf}
          empty={whyUnknown(model, 'ipaddresspools') ?? 'There is no IPAddressPool.'}
        />
      </div>
    </>
  )
}

export function PoolView({ model, name }: { readonly model: Model; readonly name: string }) {
  const pool = model.pools.find(({ id }) => id === name)
  const badge = pool && <Badge status={statusOfPool(pool, model)} />
  return (
    <>
      <Heading title={name} badge={badge} back={{ title: 'Pools', href: linkTo('pools') }} />
      {pool ? (
        <Pool pool={pool} model={model} />
      ) : (
        <Empty>{whyUnknown(model, 'ipaddresspools') ?? 'There is no such pool.'}</Empty>
      )}
    </>
  )
}

function Pool({ pool, model }: { readonly pool: PoolRow; readonly model: Model }) {
  const services = useMemo(() => {
    const ranges = rangesOf(pool.ranges)
    const isInside = (text: string) => {
      const address = parseAddress(text)
      return address !== undefined && ranges.some(range => rangeContains(range, address))
    }
    const own = model.services.filter(({ addresses }) => addresses.some(isInside))
    return sorted(own, ({ addresses }) => addressKey(addresses[0]))
  }, [pool, model.services])
  return (
    <>
      <Facts facts={Object.fromEntries(factColumns(model).map(({ title, cell }) => [title, cell(pool)]))} />
      <Problems problems={model.problems.filter(({ pools }) => pools.includes(pool.id))} />
      <Few items={pool.problems} most={3} class="stack">
        {text => <Notice status="warn">{text}</Notice>}
      </Few>
      <AddressMap pool={pool} services={services} model={model} />
      <Card title="Services">
        <ServiceTable
          services={services}
          empty={whyUnknown(model, 'services') ?? 'No Service has an address of this pool.'}
        />
      </Card>
    </>
  )
}
