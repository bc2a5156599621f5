import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { Cluster } from '../source/index.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

/** Services in the grace period of a deleted pool. They are still announced, so their rows show no problem. */
export function missingPoolProblems({ services }: Cluster, rows: readonly ServiceRow[]): Found[] {
  const waiting = services.filter(({ status }) =>
    status?.conditions?.some(({ type, reason }) => type === ALLOCATED_CONDITION && reason === 'WaitingForPool'),
  )
  const keys = new Set(waiting.map(({ metadata }) => objectKey(metadata)))
  return rows
    .filter(({ id, problem }) => problem === undefined && keys.has(id))
    .map(({ id, pool }) => ({
      status: 'warn',
      part: 'pools',
      code: 'waitingForPool',
      summary: `${pool ? `pool ${pool}` : 'a pool'} is missing: its Services keep their addresses for a grace period`,
      fix: 'create the pool again, or let the Services request another one',
      services: [id],
    }))
}
