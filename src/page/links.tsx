/** Lines from the network and the routers to the nodes. The cards of the nodes say the same in words. */
import type { Model, NodeRow, SessionRow } from '../inspect/console/index.ts'

/** With more nodes the cards need several rows, and lines would cross them. */
export const MOST_IN_A_ROW = 6

type State = 'used' | 'idle' | 'broken'

export function Links({ model: { nodes, routers, sessions, services } }: { readonly model: Model }) {
  const hasLayer2 = services.some(({ layer2 }) => layer2.length > 0) || routers.length === 0
  const sources = [
    ...(hasLayer2 ? [{ id: '', title: 'Clients on the network', detail: 'layer 2: ARP and NDP' }] : []),
    ...routers.map(({ id, address, asn }) => ({ id, title: id, detail: `${address} AS ${asn}` })),
  ]
  const x = (index: number, all: readonly unknown[]) => ((index + 0.5) * 100) / all.length
  const isDrawn = nodes.length <= MOST_IN_A_ROW && sources.length <= MOST_IN_A_ROW
  const stateOf = (source: string, node: NodeRow) =>
    source === ''
      ? layer2State(node)
      : sessionState(sessions.filter(one => one.node === node.id && one.router === source))
  return (
    <>
      <ul class="sources">
        {sources.map(({ id, title, detail }) => (
          <li key={id}>
            {title} <small>{detail}</small>
          </li>
        ))}
      </ul>
      {isDrawn && (
        <svg class="links" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {sources.flatMap((source, from) =>
            nodes.map((node, to) => (
              <line
                key={`${source.id} ${node.id}`}
                class={stateOf(source.id, node)}
                x1={x(from, sources)}
                y1={0}
                x2={x(to, nodes)}
                y2={100}
              />
            )),
          )}
        </svg>
      )}
    </>
  )
}

function layer2State({ problem, layer2 }: NodeRow): State {
  if (problem !== undefined) return 'broken'
  return layer2 > 0 ? 'used' : 'idle'
}

function sessionState(sessions: readonly SessionRow[]): State {
  if (sessions.some(({ state }) => state === 'down')) return 'broken'
  return sessions.some(({ state }) => state === 'up') ? 'used' : 'idle'
}
