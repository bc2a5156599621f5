/** The nodes of one group. The more nodes the cluster has, the less is shown of each. */
import { useState } from 'preact/hooks'
import type { Model, NodeRow, ServiceRow } from '../../inspect/console/index.ts'
import { Few } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { ICONS } from '../parts/problems.tsx'
import { addressKey, sorted } from '../parts/rows.ts'
import { Badge, StatusIcon } from '../parts/status.tsx'
import { linkTo } from '../route.ts'
import { areAnnouncersKnown, stateOfNode } from '../statuses.ts'
import { count, figure } from '../text.ts'

export function detailFor({ nodes: { length } }: Model): 'cards' | 'names' | 'dots' {
  if (length <= 6) return 'cards'
  return length <= 48 ? 'names' : 'dots'
}

interface Props {
  readonly nodes: readonly NodeRow[]
  readonly model: Model
}

export function Members({ nodes, model }: Props) {
  const [isOpen, setOpen] = useState(false)
  if (nodes.length === 0) return <p class="members quiet">These routers select no node.</p>
  const detail = detailFor(model)
  const names = new Set(nodes.map(({ id }) => id))
  const announced = (by: 'layer2' | 'bgp') => model.services.filter(row => row[by].some(node => names.has(node)))
  const [layer2, bgp] = [announced('layer2'), announced('bgp')]
  const isKnown = areAnnouncersKnown(model)
  if (detail === 'cards')
    return (
      <div class="members">
        <ul class="node-cards">
          {nodes.map(node => (
            <NodeCard
              key={node.id}
              node={node}
              model={model}
              services={layer2.filter(row => row.layer2.includes(node.id))}
            />
          ))}
        </ul>
        {bgp.length > 0 && (
          <div class="routed">
            <small>Announced by BGP</small>
            <AddressChips services={bgp} protocol="bgp" />
          </div>
        )}
      </div>
    )
  const loads = [
    ...(layer2.length > 0 ? [`${count(layer2.length, 'Service')} by layer 2`] : []),
    ...(bgp.length > 0 ? [`${count(bgp.length, 'Service')} by BGP`] : []),
  ]
  const hasDots = detail === 'dots' && !isOpen
  const named = hasDots ? nodes.filter(node => ['fail', 'warn'].includes(stateOfNode(node, model).status)) : nodes
  return (
    <div class={`members ${layer2.length > 0 ? 'on-layer2' : ''}`}>
      <div class="row">
        <h3>{count(nodes.length, 'node')}</h3>
        <small>{isKnown ? loads.join(' · ') || 'no Service' : 'Services not known'}</small>
        {detail === 'dots' && (
          <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? 'Hide names' : 'Show names'}
          </button>
        )}
      </div>
      {hasDots && <Dots nodes={nodes} model={model} />}
      <Few items={named} most={hasDots ? 4 : named.length} class="chips">
        {node => <NodeChip node={node} model={model} isLoadKnown={isKnown} />}
      </Few>
    </div>
  )
}

interface NodeProps {
  readonly node: NodeRow
  readonly model: Model
}

function NodeCard({ node, model, services }: NodeProps & { readonly services: readonly ServiceRow[] }) {
  const { status, word } = stateOfNode(node, model)
  const idle = areAnnouncersKnown(model) ? 'answers for no address by layer 2' : 'its addresses are not known'
  return (
    <li class={`box node-card ${status} ${services.length > 0 ? 'on-layer2' : ''}`}>
      <div class="thing">
        <ICONS.nodes />
        <div>
          <Link view="nodes" name={node.id} />
          <small>{node.address}</small>
        </div>
      </div>
      <div class="load">
        {services.length > 0 ? (
          <AddressChips services={services} protocol="layer2" />
        ) : (
          <small>{node.problem ?? idle}</small>
        )}
      </div>
      <Badge status={status}>{word}</Badge>
    </li>
  )
}

function AddressChips({ services, protocol }: { readonly services: readonly ServiceRow[]; readonly protocol: string }) {
  const held = services.flatMap(({ id, addresses }) => addresses.map(address => ({ id, address })))
  return (
    <Few items={sorted(held, ({ address }) => addressKey(address))} most={4} class="chips">
      {({ id, address }) => (
        <a class={`chip ${protocol}`} href={linkTo('services', id)}>
          <b class="address">{address}</b> {id}
        </a>
      )}
    </Few>
  )
}

function NodeChip({ node, model, isLoadKnown }: NodeProps & { readonly isLoadKnown: boolean }) {
  const { status, word } = stateOfNode(node, model)
  const load = `${count(node.layer2, 'Service')} by layer 2, ${figure(node.bgp)} by BGP`
  return (
    <a class={`chip ${status}`} href={linkTo('nodes', node.id)} title={isLoadKnown ? load : undefined}>
      <StatusIcon status={status} isSilent={status !== 'pass'} />
      <span>
        {node.id}
        {status !== 'pass' && <b> · {word}</b>}
      </span>
    </a>
  )
}

/** For the mouse. The keyboard and screen readers have the button that shows the names. */
function Dots({ nodes, model }: Props) {
  return (
    <div class="dots" aria-hidden="true">
      {nodes.map(node => {
        const { status, word } = stateOfNode(node, model)
        return (
          <a key={node.id} href={linkTo('nodes', node.id)} tabIndex={-1} title={`${node.id}: ${word}`}>
            {status === 'pass' ? <span class="dot" /> : <StatusIcon status={status} isSilent />}
          </a>
        )
      })}
    </div>
  )
}
