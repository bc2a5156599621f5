/** The routers, the nodes, and the addresses at the nodes that answer for them. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Entry, Model, NodeRow, ServiceRow } from '../inspect/console/index.ts'
import { Links } from './links.tsx'
import { count } from './text.ts'
import { EntryList } from './timeline-view.tsx'

/** More than these would fill the page. The rest is counted. */
const ADDRESSES_SHOWN = 12
const TROUBLES_SHOWN = 8

export function ClusterView({ model, timeline }: { readonly model: Model; readonly timeline: readonly Entry[] }) {
  const { nodes, services } = model
  const owned = ownedBy(services)
  const troubles = services.filter(({ problem }) => problem !== undefined)
  return (
    <>
      <section aria-labelledby="network">
        <h2 id="network" class="unseen">
          Network
        </h2>
        <Links model={model} />
        <Moving>
          {nodes.map(node => (
            <NodeCard key={node.id} node={node} owned={owned.get(node.id) ?? []} model={model} />
          ))}
        </Moving>
        {nodes.length === 0 && <p>No nodes are known.</p>}
      </section>
      <div class="columns">
        <section aria-labelledby="troubles">
          <h2 id="troubles">
            {troubles.length === 0 ? 'Services' : `Out of reach: ${count(troubles.length, 'Service')}`}
          </h2>
          {troubles.length === 0 && (
            <p>
              {services.length === 0
                ? 'There is no Service of type LoadBalancer yet.'
                : services.some(({ isUnknown }) => isUnknown)
                  ? `${count(services.length, 'Service')}. Which nodes announce them is not known.`
                  : `${count(services.length, 'Service')}, and every one is announced.`}
            </p>
          )}
          <ul class="plain">
            {troubles.slice(0, TROUBLES_SHOWN).map(({ id, problem }) => (
              <li key={id}>
                <a href={`#services/${id}`}>{id}</a> <span class="bad">{problem}</span>
              </li>
            ))}
          </ul>
          {troubles.length > TROUBLES_SHOWN && <a href="#services/broken">All {troubles.length}</a>}
        </section>
        <section aria-labelledby="latest">
          <h2 id="latest">Latest changes</h2>
          <EntryList entries={timeline.slice(-6)} />
        </section>
      </div>
    </>
  )
}

function ownedBy(services: readonly ServiceRow[]): Map<string, ServiceRow[]> {
  const owned = new Map<string, ServiceRow[]>()
  for (const service of services)
    for (const node of service.layer2) {
      const list = owned.get(node)
      if (list === undefined) owned.set(node, [service])
      else list.push(service)
    }
  return owned
}

interface CardProps {
  readonly node: NodeRow
  readonly owned: readonly ServiceRow[]
  readonly model: Model
}

function NodeCard({ node, owned, model: { sessions } }: CardProps) {
  const { id, address, problem, cordoned, drained, layer2, bgp } = node
  const own = sessions.filter(one => one.node === id)
  const down = own.filter(({ state }) => state === 'down')
  const isCutOff = down.length > 0 && down.length === own.length
  const more = owned.length - ADDRESSES_SHOWN
  return (
    <li class={problem === undefined ? 'node' : 'node broken'}>
      <h3>
        {id} <small>{address}</small>
      </h3>
      {problem !== undefined && <p class="bad">{problem}</p>}
      {cordoned && <p>cordoned</p>}
      {drained && <p>drained: the last choice for every Service</p>}
      <ul class="addresses" aria-label={`Addresses that ${id} answers for`}>
        {owned.slice(0, ADDRESSES_SHOWN).map(({ id: service, addresses }) => (
          <li key={service} data-moves={service}>
            <a href={`#services/${service}`} title={service}>
              {addresses.join(', ')} <small>{service.slice(service.indexOf('/') + 1)}</small>
            </a>
          </li>
        ))}
      </ul>
      {more > 0 && (
        <a href={`#services/${encodeURIComponent(id)}`}>and {count(more, 'more Service', 'more Services')}</a>
      )}
      {layer2 === 0 && problem === undefined && <p class="quiet">answers for no address</p>}
      {bgp > 0 && !isCutOff && <p>advertises {count(bgp, 'Service')} by BGP</p>}
      {own.length > 0 && (
        <p class={down.length > 0 ? 'bad' : 'quiet'}>
          {own.length - down.length} of {count(own.length, 'BGP session')} up
        </p>
      )}
    </li>
  )
}

/** Lets an address glide to its new node, so that the eye can follow. */
function Moving({ children }: { readonly children: preact.ComponentChildren }) {
  const list = useRef<HTMLUListElement>(null)
  const places = useRef(new Map<string, DOMRect>())
  useLayoutEffect(() => {
    const before = places.current
    places.current = new Map()
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches
    for (const element of list.current!.querySelectorAll<HTMLElement>('[data-moves]')) {
      const [id, now] = [element.dataset.moves!, element.getBoundingClientRect()]
      const was = before.get(id)
      places.current.set(id, now)
      if (isCalm || was === undefined || Math.abs(was.x - now.x) < 2) continue
      const from = { transform: `translate(${was.x - now.x}px, ${was.y - now.y}px)` }
      element.animate([from, { transform: 'none' }], { duration: 700, easing: 'ease-in-out' })
    }
  })
  return (
    <ul class="nodes" ref={list}>
      {children}
    </ul>
  )
}
