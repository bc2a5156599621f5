/** Checks for combinations of peers that FRR does not support on one node. */

import { type ConfiguredPeer, oldestFirst } from '../../core/config/index.ts'
import { selectorErrors } from '../../core/config/rules/index.ts'
import { type BGPPeerResource, PEER_FROM } from '../bgp-peer.ts'
import { warnAnnotations, warnFrrLimits } from './frr-k8s.ts'
import { type Report, reportOn } from './objects.ts'
import { selectedNames } from './selectors.ts'
import type { Labelled, ShareNode } from './snapshot.ts'

type Spec = NonNullable<BGPPeerResource['spec']>

interface Rule {
  readonly path: string
  readonly differ: (later: Spec, earlier: Spec) => boolean
  readonly message: (later: Spec, earlier: Spec) => string
}

const RULES: readonly Rule[] = [
  {
    path: 'spec.routerID',
    differ: (p, q) => (p.routerID ?? '') !== (q.routerID ?? ''),
    message: (p, q) =>
      `peer ${p.routerID || `${identifier(p)} (no routerID)`} has RouterID different from ` +
      `${q.routerID || `${identifier(q)} (no routerID)`}, ` +
      'in FRR mode peers selecting the same node must all have the same RouterID',
  },
  {
    path: 'spec.peerAddress',
    differ: (p, q) => identifier(p) === identifier(q),
    message: p =>
      `peer ${identifier(p)} already exists, FRR mode doesn't support duplicate BGPPeers selecting the same node`,
  },
  {
    path: 'spec.myASN',
    differ: (p, q) => p.myASN !== q.myASN && (p.vrf ?? '') === (q.vrf ?? ''),
    message: (p, q) =>
      `peer ${identifier(p)} has myAsn different from ${identifier(q)}, ` +
      'in FRR mode peers selecting the same node must have the same myAsn within the same VRF',
  },
]

/** For each peer and rule, the oldest peer that it conflicts with. A speaker leaves out the peer with the error. */
export function checkFrr(
  resources: readonly BGPPeerResource[],
  nodes: readonly Labelled[],
  report: Report,
  shareNode?: ShareNode,
): void {
  const peers = oldestFirst(resources, ({ metadata }) => metadata.creationTimestamp).map(resource => ({
    resource,
    spec: specOf(resource),
    nodes: nodesOf(resource, nodes),
  }))
  for (const [index, { resource, spec, nodes: own }] of peers.entries()) {
    const onSameNode = peers
      .slice(0, index)
      .filter(
        earlier =>
          shareNode?.(spec.nodeSelectors ?? [], earlier.spec.nodeSelectors ?? []) ?? overlap(own, earlier.nodes),
      )
    for (const { path, differ, message } of RULES) {
      const conflicting = onSameNode.find(({ spec: earlier }) => differ(spec, earlier))
      if (conflicting === undefined) continue
      const conflictsWith = conflicting.resource.metadata.name
      const hint = `the other peer is BGPPeer ${conflictsWith}`
      reportOn('BGPPeer', resource, report).error({
        path,
        message: message(spec, conflicting.spec),
        hint,
        conflictsWith,
      })
    }
  }
}

/** Two BGPPeers for the same gateways are duplicates too, so the annotation stands for the address. */
function specOf({ metadata, spec = { myASN: 0 } }: BGPPeerResource): Spec {
  return { ...spec, peerAddress: spec.peerAddress || metadata.annotations?.[PEER_FROM] }
}

type Nodes = ReadonlySet<string> | 'every' | 'unknown'

/** The nodes that open the session. `every` if no node is known, `unknown` if a selector is invalid. */
function nodesOf({ spec }: BGPPeerResource, nodes: readonly Labelled[]): Nodes {
  const selectors = spec?.nodeSelectors ?? []
  if (selectors.some(selector => selectorErrors(selector).length > 0)) return 'unknown'
  return nodes.length === 0 || selectors.length === 0 ? 'every' : selectedNames(selectors, nodes)
}

function overlap(a: Nodes, b: Nodes): boolean {
  if (a === 'unknown' || b === 'unknown') return false
  if (a === 'every') return b === 'every' || b.size > 0
  return b === 'every' ? a.size > 0 : !a.isDisjointFrom(b)
}

function identifier({ peerAddress, interface: name = '', vrf }: Spec): string {
  return `${peerAddress || name}${vrf ? `-${vrf}` : ''}`
}

/** Warns about settings that FRR does not support. FRR mode only. `parsed`: the same peers with their passwords. */
export function warnFrr(peers: readonly BGPPeerResource[], parsed: readonly ConfiguredPeer[], report: Report): void {
  for (const peer of peers) {
    warnFrrLimits(peer, parsed, 'FRR', report)
    const single = 'has no effect in FRR mode: FRR sends one path for each address'
    warnAnnotations('BGPPeer', peer, ['add-path'], single, report)
    const unsigned = 'is not possible in FRR mode: FRR has no TCP-AO, and there will be no session'
    warnAnnotations('BGPPeer', peer, ['tcp-ao-secret'], unsigned, report)
  }
}
