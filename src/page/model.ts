/** The page's copy of what the server sends. */
import type { Changes, Model, Rows } from '../inspect/console/index.ts'
import { byName } from './parts/rows.ts'

type Row = Rows[keyof Rows]

/** The server sends Services in the order of their characters. People expect web-9 before web-10. */
export function inOrder(model: Model): Model {
  const byId = (a: Row, b: Row) => byName(a.id, b.id)
  return { ...model, services: model.services.toSorted(byId), failover: model.failover.toSorted(byId) }
}

/** Changed rows keep their place. New ones are put where their names belong, and problems by their rank. */
export function withChanges(model: Model, changes: Changes): Model {
  const tables = Object.entries(changes).map(([table, { set, gone }]) => {
    const rows = new Map<string, Row>(model[table as keyof Model].map(row => [row.id, row]))
    for (const id of gone) rows.delete(id)
    const isLonger = set.some(({ id }) => !rows.has(id))
    for (const row of set) rows.set(row.id, row)
    const list = [...rows.values()]
    if (table === 'problems') return [table, (list as Rows['problems'][]).sort((a, b) => a.rank - b.rank)]
    return [table, isLonger ? list.sort((a, b) => byName(a.id, b.id)) : list]
  })
  return { ...model, ...(Object.fromEntries(tables) as Partial<Model>) }
}
