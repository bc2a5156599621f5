import {
  type Admitted,
  type ClusterState,
  drainReason,
  localSharersOf,
  nodeAddressesIn,
  objections,
  servingEndpoints,
} from '../../core/announcement/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { memoized } from '../../core/collections/memoized.ts'
import { selects } from '../../core/kubernetes/labels.ts'

/** Node names, sorted; never empty. */
export type NodeGroup = readonly string[]

/** Nodes that only their names tell apart. A plan decides for the first node of each group. */
export const nodeGroups = memoized((state: ClusterState): NodeGroup[] => {
  const names = [...new Set([...state.nodes.keys(), ...(state.members ?? [])])].sort()
  return [...groupBy(names, name => traitsOf(name, state)).values()]
})

/** With policy Local: the nodes with an endpoint, each of which needs a decision of its own. */
export function endpointNodes(admitted: Admitted, state: ClusterState): string[] {
  if (!admitted.service.localTrafficPolicy) return []
  return [...new Set(servingEndpoints(admitted, state).flatMap(({ nodeName }) => nodeName ?? []))].sort()
}

/** The nodes that may announce the Service by BGP, in groups that decide alike. */
export function nodeGroupsFor(admitted: Admitted, state: ClusterState): NodeGroup[] {
  if (admitted.service.localTrafficPolicy) return endpointNodes(admitted, state).map(node => [node])
  const sharers = localSharersOf(admitted, state)
  if (sharers === undefined) return nodeGroups(state)
  const withEndpoint = new Set(sharers.flatMap(sharer => endpointNodes(sharer, state)))
  return nodeGroups(state).flatMap(nodes => [...groupBy(nodes, node => (withEndpoint.has(node) ? node : '')).values()])
}

function traitsOf(name: string, state: ClusterState): string {
  const { config, nodes, members, options } = state
  const node = nodes.get(name)
  const { advertisements = [], peers = [] } = config.bgp ?? {}
  return JSON.stringify([
    members?.has(name),
    [...nodeAddressesIn(state).nodesByAddress].flatMap(([ip, owners]) => (owners.includes(name) ? ip : [])),
    node && objections(node, options).map(({ code }) => code),
    drainReason(node, options)?.code,
    [...config.l2Advertisements, ...advertisements].map(ad => ad.nodes.has(name)),
    peers.map(({ nodeSelectors }) => selects(nodeSelectors, node?.labels ?? {})),
  ])
}
