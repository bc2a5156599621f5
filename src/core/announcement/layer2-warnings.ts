/** What a Service asks of layer 2 and does not get, although it may be announced. */
import { groupBy } from '../collections/group-by.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import { handlesClass, PREFERRED_NODE_ANNOTATION, type Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import { excerpt } from '../text/excerpt.ts'
import { nearest } from '../text/nearest.ts'
import { shortList } from '../text/words.ts'
import { objectOf } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'

/** `answered` are the addresses that layer 2 announces. */
export function layer2Warnings(service: Service, answered: readonly Address[], state: ClusterState): Reason[] {
  return [...unknownPreferredNode(service, state), ...addressesOnOneNode(answered)]
}

/** Empty if no Node is known, as in files that leave them out. A speaker may run on a node without a Node object. */
function unknownPreferredNode(service: Service, { nodes, members, options }: ClusterState): Reason[] {
  const name = service.annotations[PREFERRED_NODE_ANNOTATION]
  if (name === undefined || service.type !== 'LoadBalancer' || !handlesClass(service, options.lbClass)) return []
  if (nodes.size === 0 || nodes.has(name) || members?.has(name)) return []
  const wording = worded({
    statement: `there is no node "${excerpt(name)}", so the annotation has no effect`,
    fix: nearest(name, [...nodes.keys()]) ?? 'name a node that exists, or remove the annotation',
  })
  const field = `metadata.annotations[${PREFERRED_NODE_ANNOTATION}]`
  return [{ code: 'preferredNodeMissing', ...wording, object: objectOf(service), field }]
}

/**
 * A Service has one election for all its addresses. Users who put several of one family into DNS expect that they do
 * not fail together.
 */
function addressesOnOneNode(answered: readonly Address[]): Reason[] {
  const several = [...groupBy(answered, ({ family }) => family).values()].filter(({ length }) => length > 1).flat()
  if (several.length === 0) return []
  const wording = worded({
    statement: `in layer 2, ${shortList(several.map(formatAddress))} share one node, and fail together with it`,
    fix: 'for redundancy through DNS, create a Service for each address, with different preferred nodes',
  })
  return [{ code: 'addressesShareNode', ...wording }]
}
