/** Nodes and routers, with the state of each session between them. */
import { useEffect, useState } from 'preact/hooks'
import type { Model, SessionRow } from '../inspect/console/index.ts'
import { count, duration } from './text.ts'

export function BgpView({ model: { nodes, routers, sessions, cluster } }: { readonly model: Model }) {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(timer)
  }, [])
  const silent = cluster[0]?.silent ?? []
  const at = new Map<string, SessionRow[]>()
  for (const one of sessions) {
    const key = `${one.node} ${one.router}`
    at.set(key, [...(at.get(key) ?? []), one])
  }
  return (
    <section aria-labelledby="bgp">
      <h2 id="bgp">BGP</h2>
      {silent.map(text => (
        <p key={text} class="banner">
          The sessions of {text}
        </p>
      ))}
      {routers.length === 0 ? (
        <p>There is no BGPPeer.</p>
      ) : (
        <div class="wide">
          <table>
            <thead>
              <tr>
                <th scope="col">Node</th>
                {routers.map(({ id, address, asn }) => (
                  <th key={id} scope="col">
                    {id} <small>{`${address} AS ${asn}`}</small>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {nodes.map(({ id: node }) => (
                <tr key={node}>
                  <th scope="row">{node}</th>
                  {routers.map(({ id }) => (
                    <td key={id}>
                      {(at.get(`${node} ${id}`) ?? []).map(session => (
                        <Session key={session.id} {...session} now={now} />
                      ))}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </section>
  )
}

function Session({ state, word, sent = 0, wanted = 0, since, why, now }: SessionRow & { readonly now: number }) {
  const ago = since === undefined ? '' : duration(Math.max(0, now - since))
  if (state === 'up')
    return (
      <div class="session up">
        <b>{word}</b> {ago && `for ${ago}`}
        <small>
          {sent === wanted ? count(sent, 'prefix', 'prefixes') : `${sent} of ${count(wanted, 'prefix', 'prefixes')}`}
          {why !== undefined && `, last reset: ${why}`}
        </small>
      </div>
    )
  return (
    <div class={`session ${state}`}>
      <b class={state === 'down' ? 'bad' : ''}>{word}</b> {ago && `closed ${ago} ago`}
      {why !== undefined && <small>{why}</small>}
    </div>
  )
}
