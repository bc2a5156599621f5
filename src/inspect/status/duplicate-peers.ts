/** BGPPeers that have no session on a node, because an older one has it. */
import { duplicatesByNode } from '../../api/index.ts'
import { memoized } from '../../core/collections/memoized.ts'
import { bgpPeerOf, duplicateText } from '../../core/config/index.ts'
import { bgpModeOf, type Cluster } from '../source/index.ts'
import type { Found } from './problem-row.ts'

const duplicatesIn = memoized(({ snapshot, pods }: Cluster) => duplicatesByNode(snapshot, bgpModeOf(pods)))

export function isDuplicateOn(node: string, peer: string, cluster: Cluster): boolean {
  return duplicatesIn(cluster).get(node)?.has(bgpPeerOf(peer)) ?? false
}

/** Warnings, because the router has its sessions. Services that lack a route fail by themselves. */
export function duplicateProblems(cluster: Cluster): Found[] {
  return [...duplicatesIn(cluster)].flatMap(([node, duplicates]) =>
    Array.from(
      duplicates,
      ([name, original]): Found => ({
        status: 'warn',
        part: 'bgp',
        code: 'duplicatePeer',
        summary: duplicateText(name, original),
        fix: `delete one of them, or correct the peerAddress or nodeSelectors of BGPPeer ${name}`,
        routers: [name],
        nodes: [node],
      }),
    ),
  )
}
