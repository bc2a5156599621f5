/** Finds BGPPeers that would have the same session on a node. Only the oldest of them gets it. */
import { type Duplicates, duplicatesAmong, oldestFirst, routerOf, sessionEndsOf } from '../../core/config/index.ts'
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import { type BGPPeerResource, bgpPeers, NODE_OVERRIDES } from '../bgp-peer.ts'
import { type Report, reportOn } from './objects.ts'
import { peersByNode, validPeers } from './peers.ts'
import { selectedNames } from './selectors.ts'
import type { ConfigSnapshot, Labelled, ShareNode } from './snapshot.ts'

interface Selection {
  readonly name: string
  readonly selectors: readonly LabelSelector[]
  readonly nodes: ReadonlySet<string>
}

/** Only a warning, because upstream accepts them. Peers with node overrides are checked by the speaker. */
export function warnDuplicateSessions(
  resources: readonly BGPPeerResource[],
  nodes: readonly Labelled[],
  report: Report,
  shareNode?: ShareNode,
): void {
  const seen = new Map<string, Selection[]>()
  for (const resource of oldestFirst(resources, ({ metadata }) => metadata.creationTimestamp)) {
    const [peer] = validPeers([resource])
    if (peer === undefined || resource.metadata.annotations?.[NODE_OVERRIDES] !== undefined) continue
    const key = sessionEndsOf(peer)
    const own = { name: peer.name, selectors: peer.nodeSelectors, nodes: selectedNames(peer.nodeSelectors, nodes) }
    const earlier = seen.get(key) ?? []
    const [duplicate, shared] = duplicateOf(own, earlier, shareNode)
    if (duplicate !== undefined)
      reportOn(bgpPeers.kind, resource, report).warning({
        path: resource.spec?.interface ? 'spec.interface' : 'spec.peerAddress',
        message:
          `BGPPeer ${duplicate} has the same address, port, VRF and source on ${shared}: ` +
          'only the older of them has a session there',
        hint: 'use different nodeSelectors or another sourceAddress',
        conflictsWith: duplicate,
      })
    seen.set(key, [...earlier, own])
  }
}

/** By the name of each node, with its overrides. `mode` is the BGP mode. */
export function duplicatesByNode(snapshot: ConfigSnapshot, mode = 'native'): Map<string, Duplicates> {
  const keyOf = mode === 'native' ? sessionEndsOf : routerOf
  return new Map([...peersByNode(snapshot)].map(([node, peers]) => [node, duplicatesAmong(peers, keyOf)]))
}

function duplicateOf(
  own: Selection,
  earlier: readonly Selection[],
  shareNode?: ShareNode,
): [duplicate: string, where: string] | [] {
  for (const { name, selectors, nodes } of earlier) {
    if (shareNode?.(own.selectors, selectors)) return [name, 'the nodes that both select']
    for (const node of own.nodes) if (nodes.has(node)) return [name, `node ${node}`]
  }
  return []
}
