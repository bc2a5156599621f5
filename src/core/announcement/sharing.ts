/** Services that share addresses, and the nodes that serve them together although their Pods differ. */
import { formatAddress } from '../ip/index.ts'
import { byAge, handlesClass, type Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import { type Admitted, admit, objectOf } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Rule } from './preferences.ts'

/** A Service with the nodes that could announce it if it had its addresses alone. */
export interface Sharer extends Admitted {
  readonly candidates: ReadonlySet<string>
}

/** The Service and all that share an address with it, directly or through others. */
export function sharersOf(admitted: Admitted, { config, options, holdersOf }: ClusterState): Admitted[] {
  const group = new Map([[admitted.service.key, admitted]])
  const seen = new Set<string>()
  for (const { addresses } of group.values()) {
    for (const address of addresses) {
      const text = formatAddress(address)
      if (seen.has(text)) continue
      seen.add(text)
      for (const service of holdersOf(address)) {
        if (group.has(service.key) || !handlesClass(service, options.lbClass)) continue
        const admission = admit(service, config)
        if ('pool' in admission) group.set(service.key, admission)
      }
    }
  }
  return [...group.values()]
}

/** Whether the Pods of one of these Services may limit the nodes of the others. */
export function needsCommonNode(group: readonly Admitted[]): boolean {
  return group.length > 1 && group.some(({ pool, service }) => pool.shareLocalServices && service.localTrafficPolicy)
}

/** The Service and its sharers, the oldest first. Undefined if they need no common node. */
export function localSharersOf(admitted: Admitted, state: ClusterState): Admitted[] | undefined {
  if (!admitted.pool.shareLocalServices) return undefined
  const group = sharersOf(admitted, state)
  return needsCommonNode(group) ? group.sort((a, b) => byAge(a.service, b.service)) : undefined
}

/** Against nodes that cannot serve the Service. */
export function servesRule({ service, candidates }: Sharer): Rule {
  return node => (candidates.has(node) ? undefined : cannotServe(service, node))
}

export function candidatesOfAny(group: readonly Sharer[]): Set<string> {
  return new Set(group.flatMap(({ candidates }) => [...candidates]))
}

/** The reason of a Service that none of the chosen nodes can serve. It becomes an event, so it names no other. */
export function whyLeftOut({ service, candidates }: Sharer, chosen: ReadonlySet<string>): Reason | undefined {
  if ([...chosen].some(node => candidates.has(node))) return undefined
  return {
    code: 'noCommonNode',
    ...worded({
      statement: 'no working node can serve both this Service and the older ones that share its address',
      fix: COMMON_NODE_FIX,
    }),
    object: objectOf(service),
  }
}

export const COMMON_NODE_FIX = 'use Pod affinity to run their Pods on the same nodes'

function cannotServe({ key }: Service, node: string): Reason {
  return { code: 'cannotServeSharer', message: `node ${node} cannot serve Service ${key}, which shares the address` }
}
