/** Finds attributes of a BGPAdvertisement that none of its peers is sent. */
import { acceptsPrepend, type Config, type ConfiguredPeer, type Problem } from '../../core/config/index.ts'
import { bgpAdvertisements } from '../bgp-advertisement.ts'
import { NODE_OVERRIDES } from '../bgp-peer.ts'
import { AS_PATH_PREPEND } from '../parse/bgp-options.ts'
import type { ConfigSnapshot } from '../parse/index.ts'
import { reportOn } from '../parse/objects.ts'

/** A peer with node overrides may be internal on some nodes and external on others, so it rules out a warning. */
export function lintRouteAttributes({ bgp }: Config, snapshot: ConfigSnapshot): Problem[] {
  if (bgp === undefined) return []
  const problems: Problem[] = []
  const withOverrides = new Set(
    snapshot.peers?.flatMap(({ metadata }) => (metadata.annotations?.[NODE_OVERRIDES] ? metadata.name : [])),
  )
  const resources = new Map(snapshot.bgpAdvertisements?.map(resource => [resource.metadata.name, resource]))
  for (const { name, peers: names, localPref, prepend, isPrependInSpec } of bgp.advertisements) {
    const peers = bgp.peers.filter(peer => names === 'all' || names.has(peer.name))
    if (peers.length === 0 || peers.some(peer => withOverrides.has(peer.name))) continue
    const resource = resources.get(name) ?? { metadata: { name } }
    const report = reportOn(bgpAdvertisements.kind, resource, problem => void problems.push(problem))
    // RFC 4271 section 5.1.5
    if (localPref && peers.every(acceptsPrepend))
      report.warning({
        path: 'spec.localPref',
        message: 'has no effect: only peers of the same AS get it, and all peers of the advertisement are external',
        hint: 'set asPathPrepend on the less preferred routes, or set the preference on the router',
      })
    // RFC 4271 section 5.1.2
    if (prepend && peers.every(isInternal))
      report.warning({
        path: isPrependInSpec ? 'spec.asPathPrepend' : `metadata.annotations[${AS_PATH_PREPEND}]`,
        message: 'has no effect: only peers of another AS get it, and all peers of the advertisement are internal',
        hint: 'use localPref',
      })
  }
  return problems
}

function isInternal({ remoteAs, myAsn, localAsn = myAsn }: ConfiguredPeer): boolean {
  return remoteAs === 'internal' || remoteAs === localAsn
}
