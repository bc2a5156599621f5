import { memoizedByName } from '../collections/memoized.ts'
import { formatPrefix } from '../ip/index.ts'
import { selects } from '../kubernetes/labels.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Admission } from './admission.ts'
import { decideBgp } from './bgp.ts'
import { type ClusterState, lastKnownNode } from './cluster-state.ts'
import { admissionOf } from './explain.ts'
import { reaches } from './route-warnings.ts'

export interface BgpNodeExplanation {
  readonly node: string
  readonly announces: boolean
  /** Never empty; logs use the first code. */
  readonly reasons: readonly Reason[]
  readonly warnings: readonly Reason[]
  /** If it announces: each prefix once. */
  readonly prefixes: readonly string[]
  /** Names of the BGPPeers that get at least one of the prefixes, ascending. */
  readonly peers: readonly string[]
}

export interface BgpExplanation {
  readonly service: string
  /** Whether there are peers or advertisements at all. */
  readonly configured: boolean
  /** Why no node can announce the Service; empty if its addresses are valid. */
  readonly refused: readonly Reason[]
  /** In name order: every Node object and every node an advertisement names. */
  readonly nodes: readonly BgpNodeExplanation[]
}

/**
 * For each node, or for those in `names`: whether and why it announces the Service by BGP, and to which peers. Speakers
 * decide the same.
 */
export function explainBgp(service: Service, state: ClusterState, names = bgpNodeNames(state)): BgpExplanation {
  const { peers = [], advertisements = [] } = state.config.bgp ?? {}
  const configured = peers.length > 0 || advertisements.length > 0
  const admission = admissionOf(service, state)
  const nodes = configured ? names.map(node => explainNode(admission, node, state)) : []
  return { service: service.key, configured, refused: 'pool' in admission ? [] : admission.reasons, nodes }
}

function bgpNodeNames({ nodes, config }: ClusterState): string[] {
  const advertised = (config.bgp?.advertisements ?? []).flatMap(({ nodes }) => [...nodes])
  return [...new Set([...nodes.keys(), ...advertised])].sort()
}

function explainNode(admission: Admission, node: string, state: ClusterState): BgpNodeExplanation {
  if (!('pool' in admission))
    return { node, announces: false, reasons: admission.reasons, warnings: [], prefixes: [], peers: [] }
  const seen = asSeenBy(node, state)
  const { announces, reasons, warnings, routes } = decideBgp(admission, node, seen)
  const peers = (seen.config.bgp?.peers ?? []).filter(peer => routes.some(route => reaches(route, peer)))
  return {
    node,
    announces,
    reasons: reasons(),
    warnings,
    prefixes: [...new Set(routes.map(({ prefix }) => formatPrefix(prefix)))],
    peers: peers.map(({ name }) => name).sort(),
  }
}

/** A speaker tells the peers of its own node from the others. */
export const asSeenBy = memoizedByName((node, state: ClusterState): ClusterState => {
  const { bgp } = state.config
  if (bgp === undefined) return state
  const labels = lastKnownNode(node, state)?.labels ?? {}
  const peers = bgp.peers.filter(({ nodeSelectors }) => selects(nodeSelectors, labels))
  const otherPeers = [...bgp.peers.filter(peer => !peers.includes(peer)), ...(bgp.otherPeers ?? [])]
  return { ...state, config: { ...state.config, bgp: { ...bgp, peers, otherPeers } } }
})
