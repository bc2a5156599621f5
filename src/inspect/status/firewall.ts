/**
 * The checks between nodes that a firewall blocks. One is a problem if an enabled option needs it. Otherwise it is a
 * note, because clients fare no worse than with upstream.
 */
import { groupBy } from '../../core/collections/group-by.ts'
import type { BlockedCheck } from '../../speaker-api/index.ts'
import type { Observed } from './observed.ts'
import type { Found } from './problem-row.ts'

export function firewallProblems(observed: Observed): Found[] {
  return blockedChecks(observed)
    .filter(({ disables }) => disables.length > 0)
    .map(({ message, fix, nodes }) => ({
      status: 'warn',
      part: 'speakers',
      code: 'nodeCheckBlocked',
      summary: message,
      fix,
      nodes,
    }))
}

/** Each has the nodes that any speaker names. */
export function blockedChecks({ answers }: Observed): BlockedCheck[] {
  const all = answers?.views.flatMap(view => view.learned?.blockedChecks ?? []) ?? []
  return [...groupBy(all, ({ message }) => message).values()].map(group => ({
    ...group[0],
    nodes: [...new Set(group.flatMap(({ nodes }) => nodes))].sort(),
  }))
}
