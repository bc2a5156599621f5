/** The page's copy of what the server sends. */
import type { Changes, Model, Rows } from '../inspect/console/index.ts'

type Row = Rows[keyof Rows]

/** Changed rows keep their place. New ones are put where their names belong. */
export function withChanges(model: Model, changes: Changes): Model {
  const tables = Object.entries(changes).map(([table, { set, gone }]) => {
    const rows = new Map<string, Row>(model[table as keyof Model].map(row => [row.id, row]))
    for (const id of gone) rows.delete(id)
    const isLonger = set.some(({ id }) => !rows.has(id))
    for (const row of set) rows.set(row.id, row)
    const list = [...rows.values()]
    return [table, isLonger ? list.sort((a, b) => byName(a.id, b.id)) : list]
  })
  return { ...model, ...(Object.fromEntries(tables) as Partial<Model>) }
}

const { compare: byName } = new Intl.Collator('en', { numeric: true })
