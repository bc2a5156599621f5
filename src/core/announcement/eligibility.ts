/** Which nodes are candidates for the addresses of one Service. */
import type { L2Advertisement } from '../config/index.ts'
import { selects } from '../labels.ts'
import { followsLink } from '../link-prefix/index.ts'
import type { Reason } from '../reason.ts'
import { annotationOf, EXCLUDE_LABEL, type Node } from '../service.ts'
import type { Admitted } from './admission.ts'
import type { AnnouncementOptions, ClusterState } from './cluster-state.ts'
import { servingEndpoints } from './endpoints.ts'

export interface Eligibility extends Admitted {
  /** Advertisements of the pool that match the Service. */
  readonly ads: readonly L2Advertisement[]
  readonly hasEndpoints: boolean
  /** With traffic policy Local: the nodes with an endpoint that can serve. */
  readonly localNodes: ReadonlySet<string> | undefined
  /** The advertisement that forbids sharing an address. */
  readonly conflict: L2Advertisement | undefined
  /** Nodes that can announce it. Some may be passed over for others (`preferences.ts`). */
  readonly candidates: ReadonlySet<string>
  /** Nodes that would be candidates if they had a usable interface. */
  readonly withoutInterface: ReadonlySet<string>
  /** Nodes that would be candidates if their speaker knew prefixes from a link. */
  readonly tooOld: readonly string[]
}

/** `eligible`: the result of `eligibleNodes`. */
export function eligibilityOf(admitted: Admitted, state: ClusterState, eligible: readonly string[]): Eligibility {
  const { service, pool } = admitted
  const ads = state.config.l2Advertisements.filter(
    ({ pools, serviceSelectors }) => pools.has(pool.name) && selects(serviceSelectors, service.labels),
  )
  const serving = servingEndpoints(admitted, state)
  const local = service.localTrafficPolicy ? new Set(serving.map(({ nodeName }) => nodeName ?? '')) : undefined
  const shares = annotationOf(service, 'allow-shared-ip') !== undefined
  const conflict = shares ? ads.find(({ serviceSelectors }) => serviceSelectors.length > 0) : undefined
  const isUnannounceable = serving.length === 0 || conflict !== undefined
  const selected = isUnannounceable
    ? []
    : eligible.filter(node => ads.some(ad => ad.nodes.has(node)) && (local === undefined || local.has(node)))
  const tooOld = hasLinkPrefix(admitted) ? ignoringLinkPrefix(selected, state) : []
  const candidates = tooOld.length === 0 ? selected : selected.filter(node => !tooOld.includes(node))
  const lacking = new Set(withoutInterface(candidates, ads, state.interfaces))
  return {
    ...admitted,
    ads,
    hasEndpoints: serving.length > 0,
    localNodes: local,
    conflict,
    candidates: new Set(candidates.filter(node => !lacking.has(node))),
    withoutInterface: lacking,
    tooOld,
  }
}

export function hasLinkPrefix({ pool, addresses }: Admitted): boolean {
  return addresses.some(address => followsLink(pool, address))
}

/**
 * To speakers of upstream and of earlier releases such an address is in no pool, so they would not answer if they were
 * elected. Empty if no other candidate would remain, as without memberlist, where no speaker has a report.
 */
function ignoringLinkPrefix(candidates: readonly string[], { reports, gracefullyStopped }: ClusterState): string[] {
  if (reports === undefined) return []
  const ignoring = candidates.filter(node =>
    reports.has(node) ? reports.get(node)!.ignoresLinkPrefix : !gracefullyStopped?.has(node),
  )
  return ignoring.length < candidates.length ? ignoring : []
}

/**
 * Candidates that can use none of the selected interfaces. Empty if any candidate does not publish its interfaces,
 * because such speakers elect without this rule, or if no other candidate would remain.
 */
function withoutInterface(
  candidates: readonly string[],
  ads: readonly L2Advertisement[],
  published: ClusterState['interfaces'] = new Map(),
): string[] {
  if (ads.every(({ interfaces }) => interfaces === 'all')) return []
  if (!candidates.every(node => published.has(node))) return []
  const without = candidates.filter(node => {
    const selected = selectedInterfaces(ads, node)
    return selected !== 'all' && ![...selected].some(name => published.get(node)!.has(name))
  })
  return without.length < candidates.length ? without : []
}

/** Why a node is no candidate for any Service. */
export function nodeReasons(name: string, { members, nodes, options }: ClusterState): Reason[] {
  const reasons: Reason[] = []
  const node = nodes.get(name)
  const object = { kind: 'Node', name }
  if (members !== undefined && !members.has(name))
    reasons.push({ code: 'memberMissing', message: 'no live speaker on this node', object })
  if (members === undefined && node === undefined)
    reasons.push({ code: 'nodeMissing', message: 'no such node', object })
  if (node !== undefined) reasons.push(...objections(node, options))
  return reasons
}

export type Exclusion = Reason<'nodeNetworkUnavailable' | 'nodeLabeledExcludeBalancers'>

/** Why the node must not announce by any protocol, by its Node object. */
export function objections({ name, networkUnavailable, labels }: Node, options: AnnouncementOptions): Exclusion[] {
  const reasons: Exclusion[] = []
  const object = { kind: 'Node', name }
  if (networkUnavailable)
    reasons.push({
      code: 'nodeNetworkUnavailable',
      message: "speaker's node has NodeNetworkUnavailable condition",
      object,
      field: 'status.conditions',
    })
  if (!options.ignoreExcludeLb && Object.hasOwn(labels, EXCLUDE_LABEL))
    reasons.push({
      code: 'nodeLabeledExcludeBalancers',
      message: `speaker's node has labeled '${EXCLUDE_LABEL}'`,
      object,
      field: 'metadata.labels',
    })
  return reasons
}

/** Nodes that may be candidates: their speaker runs, and they are reachable and not excluded. */
export function eligibleNodes(state: ClusterState): string[] {
  return [...(state.members ?? state.nodes.keys())].filter(node => nodeReasons(node, state).length === 0)
}

/** The sum of the preferences of all advertisements, by node. */
export function scoresOf(ads: readonly L2Advertisement[]): Map<string, number> {
  const scores = new Map<string, number>()
  for (const { preferredNodes } of ads)
    for (const [node, score] of preferredNodes) scores.set(node, (scores.get(node) ?? 0) + score)
  return scores
}

/** 'all' if any advertisement that selects the node has no `interfaces`, else every name that they list. */
export function selectedInterfaces(ads: readonly L2Advertisement[], node: string): ReadonlySet<string> | 'all' {
  const names = new Set<string>()
  for (const { nodes, interfaces } of ads) {
    if (!nodes.has(node)) continue
    if (interfaces === 'all') return 'all'
    for (const name of interfaces) names.add(name)
  }
  return names
}
