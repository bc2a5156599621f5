/** What stands behind `#` in the page's URL: `#VIEW/NAME?QUERY`. It holds all that a reload must restore. */

export type View = 'cluster' | 'services' | 'nodes' | 'pools' | 'bgp' | 'failover' | 'plan' | 'timeline' | 'lab'

export type Query = Readonly<Record<string, string>>

export interface Route {
  readonly view: string
  /** The Service, node, pool or router. Empty for the list of all. */
  readonly name: string
  readonly query: Query
}

export function parseRoute(hash: string): Route {
  const [, view, path = '', search] = /^#?([^/?]*)\/?([^?]*)\??(.*)$/s.exec(hash)!
  const name = decoded(path)
  const query = Object.fromEntries(new URLSearchParams(search))
  // The name of a Service has a namespace. Any other text filters the list.
  if (view === 'services' && name !== '' && !name.includes('/')) return { view, name: '', query: { ...query, q: name } }
  return { view: view || 'cluster', name, query }
}

/** Empty values of the query are left out. */
export function formatRoute({ view, name, query }: Route): string {
  const path = name === '' ? '' : `/${name.split('/').map(encodeURIComponent).join('/')}`
  const search = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')))
  return `#${view}${path}${search && `?${search}`}`
}

export function linkTo(view: View, name = '', query: Query = {}): string {
  return formatRoute({ view, name, query })
}

/** A URL that was typed by hand may have a stray per cent sign. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
