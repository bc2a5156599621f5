/** Finds BGPPeers that would have the same session on a node. Only one of them gets it (see control/speaker/bgp). */
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import { type BGPPeerResource, bgpPeers, NODE_OVERRIDES, PEER_FROM, routerIn } from '../bgp-peer.ts'
import { type Report, reportOn } from './objects.ts'
import { selectedNames } from './selectors.ts'
import type { Labelled, ShareNode } from './snapshot.ts'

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
  for (const resource of resources) {
    const { metadata, spec } = resource
    if (spec === undefined || metadata.annotations?.[NODE_OVERRIDES] !== undefined) continue
    const { interface: device = '', peerPort = 179, vrf = '', sourceAddress = '' } = spec
    const key = [routerIn(spec), metadata.annotations?.[PEER_FROM], peerPort, vrf, sourceAddress].join(' ')
    const selectors = spec.nodeSelectors ?? []
    const own = { name: metadata.name, selectors, nodes: selectedNames(selectors, nodes) }
    const earlier = seen.get(key) ?? []
    const [duplicate, shared] = duplicateOf(own, earlier, shareNode)
    if (duplicate !== undefined)
      reportOn(bgpPeers.kind, resource, report).warning({
        path: device ? 'spec.interface' : 'spec.peerAddress',
        message:
          `BGPPeer ${duplicate} has the same address, port, VRF and source on ${shared}: ` +
          'one of them has no session there',
        hint: 'use different nodeSelectors or another sourceAddress',
        conflictsWith: duplicate,
      })
    seen.set(key, [...earlier, own])
  }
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
