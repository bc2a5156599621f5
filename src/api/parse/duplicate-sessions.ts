/** Finds BGPPeers that would have the same session on a node. Only one of them gets it (see control/speaker/bgp). */
import { type BGPPeerResource, bgpPeers, NODE_OVERRIDES, PEER_FROM } from '../bgp-peer.ts'
import { type Report, reportOn } from './objects.ts'
import { selectedNames } from './selectors.ts'
import type { Labelled } from './snapshot.ts'

/** Only a warning, because upstream accepts them. Peers with node overrides are checked by the speaker. */
export function warnDuplicateSessions(
  resources: readonly BGPPeerResource[],
  nodes: readonly Labelled[],
  report: Report,
): void {
  const seen = new Map<string, { name: string; nodes: ReadonlySet<string> }[]>()
  for (const resource of resources) {
    const { metadata, spec } = resource
    if (spec === undefined || metadata.annotations?.[NODE_OVERRIDES] !== undefined) continue
    const { peerAddress = '', interface: device = '', peerPort = 179, vrf = '', sourceAddress = '' } = spec
    const key = [peerAddress, metadata.annotations?.[PEER_FROM], device, peerPort, vrf, sourceAddress].join(' ')
    const selected = selectedNames(spec.nodeSelectors, nodes)
    const earlier = seen.get(key) ?? []
    const [duplicate, shared] = duplicateOf(selected, earlier)
    if (duplicate !== undefined)
      reportOn(bgpPeers.kind, resource, report).warning({
        path: device ? 'spec.interface' : 'spec.peerAddress',
        message:
          `BGPPeer ${duplicate} has the same address, port, VRF and source on node ${shared}: ` +
          'one of them has no session there',
        hint: 'use different nodeSelectors or another sourceAddress',
      })
    seen.set(key, [...earlier, { name: metadata.name, nodes: selected }])
  }
}

function duplicateOf(
  selected: ReadonlySet<string>,
  earlier: readonly { name: string; nodes: ReadonlySet<string> }[],
): [duplicate: string, node: string] | [] {
  for (const { name, nodes } of earlier) for (const node of selected) if (nodes.has(node)) return [name, node]
  return []
}
