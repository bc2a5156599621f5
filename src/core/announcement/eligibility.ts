/** Which nodes are candidates for the addresses of one Service. */
import { memoized } from '../collections/memoized.ts'
import type { BgpAdvertisement, L2Advertisement } from '../config/index.ts'
import { selects } from '../kubernetes/labels.ts'
import { annotationOf, EXCLUDE_LABEL, type Node } from '../kubernetes/service.ts'
import { followsLink } from '../link-prefix/index.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Admitted } from './admission.ts'
import { type AnnouncementOptions, type ClusterState, lastKnownNode } from './cluster-state.ts'
import { sendsNoReport } from './common-rules.ts'
import { servingEndpoints } from './endpoints.ts'

export interface Eligibility extends Admitted, Candidates {
  /** Advertisements of the pool that match the Service. */
  readonly ads: readonly L2Advertisement[]
  readonly hasEndpoints: boolean
  /** With traffic policy Local: the nodes with an endpoint that can serve. */
  readonly localNodes: ReadonlySet<string> | undefined
  /** The advertisement that forbids sharing an address. */
  readonly conflict: L2Advertisement | undefined
  /** The sum of the advertisements' preferences, by node. */
  readonly scores: ReadonlyMap<string, number>
}

interface Candidates {
  /** Nodes that can announce it. Some may be passed over for others (`preferences.ts`). */
  readonly candidates: ReadonlySet<string>
  /** Nodes that would be candidates if they had a usable interface. */
  readonly withoutInterface: ReadonlySet<string>
  /** Nodes that would be candidates if their speaker knew prefixes from a link. */
  readonly tooOld: readonly string[]
}

const NOBODY: Candidates = { candidates: new Set(), withoutInterface: new Set(), tooOld: [] }

export function eligibilityOf(admitted: Admitted, state: ClusterState): Eligibility {
  const { service, pool } = admitted
  const ads = advertisementsOf(admitted, state.config.l2Advertisements)
  const serving = servingEndpoints(admitted, state)
  const local = service.localTrafficPolicy ? new Set(serving.map(({ nodeName }) => nodeName ?? '')) : undefined
  const shares = annotationOf(service, 'allow-shared-ip') !== undefined
  const conflict = shares ? ads.find(({ serviceSelectors }) => serviceSelectors.length > 0) : undefined
  const isUnannounceable = serving.length === 0 || conflict !== undefined
  const selection = selectionOf(ads, hasLinkPrefix(admitted), state)
  const { candidates, withoutInterface, tooOld } = isUnannounceable ? NOBODY : selection.among(local)
  return {
    service,
    addresses: admitted.addresses,
    pool,
    ads,
    hasEndpoints: serving.length > 0,
    localNodes: local,
    conflict,
    scores: selection.scores,
    candidates,
    withoutInterface,
    tooOld,
  }
}

/** The advertisements of the Service's pool that match its labels. */
export function advertisementsOf<Ad extends L2Advertisement | BgpAdvertisement>(
  { service, pool }: Admitted,
  ads: readonly Ad[],
): Ad[] {
  return ads.filter(({ pools, serviceSelectors }) => pools.has(pool.name) && selects(serviceSelectors, service.labels))
}

/** What all Services with the same advertisements have in common. */
interface Selection {
  readonly scores: ReadonlyMap<string, number>
  /** Undefined: among all nodes. */
  among(nodes: ReadonlySet<string> | undefined): Candidates
}

const selectionsIn = memoized((_: ClusterState) => new Map<string, Selection>())

export function selectionOf(ads: readonly L2Advertisement[], isFromLink: boolean, state: ClusterState): Selection {
  const selections = selectionsIn(state)
  const key = [isFromLink, ...ads.map(ad => state.config.l2Advertisements.indexOf(ad))].join()
  if (!selections.has(key)) selections.set(key, select(ads, isFromLink, state))
  return selections.get(key)!
}

function select(ads: readonly L2Advertisement[], isFromLink: boolean, state: ClusterState): Selection {
  const eligible = eligibleNodes(state)
  const candidatesAmong = (nodes: ReadonlySet<string>): Candidates => {
    const selected = [...nodes].filter(node => eligible.has(node) && ads.some(ad => ad.nodes.has(node)))
    const tooOld = isFromLink ? ignoringLinkPrefix(selected, state) : []
    const capable = selected.filter(node => !tooOld.includes(node))
    const lacking = new Set(withoutInterface(capable, ads, state.interfaces))
    return { candidates: new Set(capable.filter(node => !lacking.has(node))), withoutInterface: lacking, tooOld }
  }
  const all = candidatesAmong(eligible)
  return { scores: scoresOf(ads), among: nodes => (nodes === undefined ? all : candidatesAmong(nodes)) }
}

/** Whether the node stays a candidate whichever other nodes become one. */
export function isUnconditionalCandidate(node: string, eligibility: Eligibility, state: ClusterState): boolean {
  if (!eligibility.candidates.has(node) || lacksInterface(node, eligibility.ads, state.interfaces)) return false
  return !hasLinkPrefix(eligibility) || !sendsNoReport(node, state)
}

export function hasLinkPrefix({ pool, addresses }: Admitted): boolean {
  return addresses.some(address => followsLink(pool, address))
}

/**
 * To upstream's speakers, an address with a prefix from a link is in no pool, so they would not answer if they were
 * elected. Empty if no other candidate would remain, as without memberlist, where no speaker has a report.
 */
function ignoringLinkPrefix(candidates: readonly string[], state: ClusterState): string[] {
  const ignoring = candidates.filter(node => sendsNoReport(node, state))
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
  const without = candidates.filter(node => lacksInterface(node, ads, published))
  return without.length < candidates.length ? without : []
}

function lacksInterface(node: string, ads: readonly L2Advertisement[], published: ClusterState['interfaces']): boolean {
  const selected = selectedInterfaces(ads, node)
  return selected !== 'all' && ![...selected].some(name => published?.get(node)?.has(name))
}

/** Why a node is no candidate for any Service. */
export function nodeReasons(name: string, state: ClusterState): Reason[] {
  const { members, nodes } = state
  const reasons: Reason[] = []
  const object = { kind: 'Node', name }
  if (members !== undefined && !members.has(name))
    reasons.push({ code: 'memberMissing', message: 'no live speaker on this node', object })
  if (members === undefined && !nodes.has(name)) reasons.push({ code: 'nodeMissing', message: 'no such node', object })
  return [...reasons, ...objectionsTo(name, state)]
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

/** There are none against a node whose object has never been seen. */
export function objectionsTo(name: string, state: ClusterState): Exclusion[] {
  const node = lastKnownNode(name, state)
  return node === undefined ? [] : objections(node, state.options)
}

/** Nodes that may be candidates: their speaker runs, and they are reachable and not excluded. */
export const eligibleNodes = memoized(
  (state: ClusterState): ReadonlySet<string> =>
    new Set([...(state.members ?? state.nodes.keys())].filter(node => nodeReasons(node, state).length === 0)),
)

function scoresOf(ads: readonly L2Advertisement[]): Map<string, number> {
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
