/** The list of nodes, and one node. */

import { sentence } from '../../core/text/words.ts'
import type { Model, NodeRow } from '../../inspect/console/index.ts'
import { Card, Empty, Facts, Heading } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { Problems } from '../parts/problems.tsx'
import { addressKey } from '../parts/rows.ts'
import { Badge, Notice, STATUSES } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { linkTo } from '../route.ts'
import { areAnnouncersKnown, stateOfNode, whyUnknown } from '../statuses.ts'
import { figure } from '../text.ts'
import { ServiceTable } from './services.tsx'
import { SessionTable, sessionsUpText } from './sessions.tsx'

/** What both the list and the view of one node show. */
function factColumns(model: Model): Column<NodeRow>[] {
  const isKnown = areAnnouncersKnown(model)
  const areRoutersKnown = whyUnknown(model, 'bgppeers') === undefined
  const load = (title: string, by: 'layer2' | 'bgp'): Column<NodeRow> => ({
    title,
    cell: node => (isKnown ? figure(node.addresses[by]) : 'not known'),
    sortBy: node => node.addresses[by],
  })
  const sessions: Column<NodeRow> = {
    title: 'BGP sessions',
    cell: ({ id }) =>
      areRoutersKnown ? sessionsUpText(model.sessions.filter(({ node }) => node === id)) : 'not known',
    sortBy: node => node.sessionsUp,
  }
  return [
    {
      title: 'Address',
      cell: node => <span class="address">{node.address}</span>,
      sortBy: node => addressKey(node.address),
    },
    load('Layer 2 addresses', 'layer2'),
    ...(model.routers.length > 0 || !areRoutersKnown ? [load('BGP addresses', 'bgp'), sessions] : []),
    {
      title: 'Version',
      cell: ({ version, state }) => version ?? (state === 'no speaker' ? 'none' : 'not known'),
      sortBy: node => node.version,
    },
  ]
}

function NodeBadge({ node, model }: { readonly node: NodeRow; readonly model: Model }) {
  const { status, word } = stateOfNode(node, model)
  return <Badge status={status}>{word}</Badge>
}

export function NodesView({ model }: { readonly model: Model }) {
  const statusOf = (node: NodeRow) => stateOfNode(node, model).status
  const columns: Column<NodeRow>[] = [
    { title: 'Node', cell: ({ id }) => <Link view="nodes" name={id} />, sortBy: ({ id }) => id },
    {
      title: 'Status',
      cell: node => <NodeBadge node={node} model={model} />,
      sortBy: node => STATUSES.indexOf(statusOf(node)),
    },
    ...factColumns(model),
  ]
  return (
    <>
      <Heading title="Nodes">What each node announces, and the state of its speaker.</Heading>
      <div class="card">
        <Table
          label="nodes"
          rows={model.nodes}
          columns={columns}
          textsOf={({ id, address, state, version }) => [id, address, state, version]}
          statusOf={statusOf}
          empty={whyUnknown(model, 'nodes') ?? 'The cluster has no node.'}
        />
      </div>
    </>
  )
}

export function NodeView({ model, name }: { readonly model: Model; readonly name: string }) {
  const node = model.nodes.find(({ id }) => id === name)
  const heading = (
    <Heading
      title={name}
      badge={node && <NodeBadge node={node} model={model} />}
      back={{ title: 'Nodes', href: linkTo('nodes') }}
    />
  )
  if (node === undefined)
    return (
      <>
        {heading}
        <Empty>{whyUnknown(model, 'nodes') ?? 'There is no such node.'}</Empty>
      </>
    )
  const problems = model.problems.filter(({ nodes }) => nodes.includes(name))
  const facts = Object.fromEntries(factColumns(model).map(({ title, cell }) => [title, cell(node)]))
  return (
    <>
      {heading}
      {node.problem !== undefined && problems.length === 0 && (
        <Notice status={stateOfNode(node, model).status}>{sentence(node.problem)}</Notice>
      )}
      <Facts facts={{ ...facts, Scheduling: node.cordoned ? 'cordoned' : undefined }} />
      <Problems problems={problems} />
      {model.routers.length > 0 && (
        <SessionTable model={model} sessions={model.sessions.filter(one => one.node === name)} />
      )}
      <Card title="Services that it announces">
        <ServiceTable
          services={model.services.filter(({ layer2, bgp }) => layer2.includes(name) || bgp.includes(name))}
          empty={
            areAnnouncersKnown(model) ? 'It announces no Service.' : 'It is not known which Services it announces.'
          }
        />
      </Card>
    </>
  )
}
