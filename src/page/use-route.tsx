import { useEffect, useState } from 'preact/hooks'
import { formatRoute, parseRoute, type Query, type Route } from './route.ts'

export function useRoute(): Route {
  const [hash, setHash] = useState(location.hash)
  useEffect(() => {
    const update = () => setHash(location.hash)
    update() // it may have changed since the first drawing
    addEventListener('hashchange', update)
    return () => removeEventListener('hashchange', update)
  }, [])
  return parseRoute(hash)
}

/** Adds no entry to the browser's history, so Back leaves the view and does not undo each typed letter. */
export function changeQuery(change: Query): void {
  const route = parseRoute(location.hash)
  history.replaceState(null, '', formatRoute({ ...route, query: { ...route.query, ...change } }))
  dispatchEvent(new Event('hashchange'))
}
