/** Whether a node announces a Service by BGP, and which prefixes to which peers. */
import { type BgpAdvertisement, type Community, formatCommunity, type Pool } from '../config/index.ts'
import { attributeConflict } from '../config/rules/index.ts'
import { type Address, formatPrefix, prefixOf } from '../ip/index.ts'
import { selects } from '../kubernetes/labels.ts'
import type { Endpoint } from '../kubernetes/service.ts'
import type { Reason, ReasonCode } from '../reasons/reason.ts'
import { type Admitted, objectOf } from './admission.ts'
import { bgpPreference } from './bgp-preference.ts'
import { SharedRoutes } from './bgp-sharing.ts'
import type { ClusterState } from './cluster-state.ts'
import { anyOf, type Dependency, INDEPENDENT } from './dependency.ts'
import { leastPreferred } from './drain.ts'
import { nodeReasons, objectionsTo } from './eligibility.ts'
import { servingEndpoints } from './endpoints.ts'
import { type AdvertisedPrefix, routeWarnings } from './route-warnings.ts'
import { isExclusion, skippedByLabel } from './skipped.ts'
import { whyAllWithheld, withheldBy } from './withheld.ts'

/** A prefix that one advertisement makes of one address. */
export interface ServiceRoute extends AdvertisedPrefix {
  readonly localPref?: number
  readonly prepend?: number
  readonly med?: number
  /** Bytes per second, for routers that divide traffic by it (draft-ietf-idr-link-bandwidth). */
  readonly linkBandwidth?: number
  /** Copies of the path for peers that take several: the endpoints of the node (RFC 7911). Absent: 1. */
  readonly paths?: number
  /** Ascending, each once. */
  readonly communities: readonly Community[]
}

export interface BgpDecision {
  readonly announces: boolean
  /** `owner`, or the code of the first reason. */
  readonly code: ReasonCode
  readonly reasons: () => readonly [Reason, ...Reason[]]
  /** As in `NotAnnounced`. */
  readonly cause: () => ReasonCode
  /** Empty if it does not announce. */
  readonly routes: readonly ServiceRoute[]
  /** Problems that do not keep the Service from being announced. */
  readonly warnings: readonly Reason[]
  readonly dependsOn: Dependency
}

/** Every node decides for itself: there is no election. */
export function decideBgp(
  admitted: Admitted,
  node: string,
  state: ClusterState,
  shared = new SharedRoutes(node, state),
): BgpDecision {
  const ofPool = (state.config.bgp?.advertisements ?? []).filter(({ pools }) => pools.has(admitted.pool.name))
  const matches = ({ serviceSelectors }: BgpAdvertisement) => selects(serviceSelectors, admitted.service.labels)
  const everywhere = ofPool.filter(matches)
  const against = (name: string) =>
    reasonsAgainst(admitted, name, state, selecting(name, ofPool), selecting(name, everywhere))
  const [first, ...others] = against(node)
  if (first !== undefined) {
    const isOnlyExcluded = [first, ...others].every(isExclusion)
    const reasons = () => [first, ...others, ...(isOnlyExcluded ? skipped(node, everywhere, state) : [])] as const
    const dependsOn = isOnlyExcluded ? anyOf(notExcluded(everywhere, state)) : INDEPENDENT
    return refusal(first.code, reasons, dependsOn, everywhere.length === 0 ? 'notAdvertised' : first.code)
  }
  const withheld = withheldBy(node, admitted, state, ownNode => [...against(ownNode), ...nodeReasons(ownNode, state)])
  const veto = whyAllWithheld(withheld, admitted)
  if (veto !== undefined) return refusal(veto.code, () => [veto], 'all')
  const { withdrawn, lowered, warnings, dependsOn } = bgpPreference(
    admitted,
    node,
    everywhere,
    state,
    shared.of(admitted),
  )
  if (withdrawn !== undefined) return refusal(withdrawn[0].code, () => withdrawn, dependsOn)
  const behind = endpointsBehind(admitted, node, state)
  const copies = weighsByCopies(admitted, state)
  const ads = selecting(node, everywhere)
  const unannounced = [...withheld.values()].filter(({ code }) => code === 'ownNodeCannotAnnounce')
  const made = admitted.addresses
    .filter(address => !withheld.has(address))
    .flatMap(address => ads.map(ad => routeOf(address, ad, behind, copies)))
  const routes = lowered.length === 0 ? made : made.map(leastPreferred)
  return {
    announces: true,
    code: 'owner',
    cause: () => 'owner',
    reasons: () => [announces(routes), ...lowered, ...withheld.values()],
    routes,
    warnings: [...warnings, ...unannounced, ...routeWarnings(admitted, routes, state.config.bgp?.peers ?? [])],
    dependsOn: withheld.size > 0 ? 'all' : dependsOn,
  }
}

function selecting(node: string, ads: readonly BgpAdvertisement[]): BgpAdvertisement[] {
  return ads.filter(({ nodes }) => nodes.has(node))
}

function refusal(code: ReasonCode, reasons: BgpDecision['reasons'], dependsOn: Dependency, cause = code): BgpDecision {
  return { announces: false, code, reasons, cause: () => cause, routes: [], warnings: [], dependsOn }
}

/** In upstream's order; logs use the code of the first. */
function reasonsAgainst(
  admitted: Admitted,
  node: string,
  state: ClusterState,
  ofNode: readonly BgpAdvertisement[],
  ads: readonly BgpAdvertisement[],
): Reason[] {
  const { service, pool } = admitted
  const reasons: Reason[] = []
  const object = objectOf(service)
  if (ofNode.length === 0) {
    const message = `no BGPAdvertisement for pool ${pool.name} selects node ${node}`
    reasons.push({ code: 'notOwner', message })
  } else if (ads.length === 0) {
    const names = ofNode.map(({ name }) => name).join(', ')
    const message = `no advertisement matching service: ${names} select other services`
    reasons.push({ code: 'noMatchingAdvertisement', message, object, field: 'metadata.labels' })
  }
  const conflict = conflictOf(ads, pool)
  if (conflict !== undefined) reasons.push(conflict)
  reasons.push(...objectionsTo(node, state))
  const serving = servingEndpoints(admitted, state)
  if (service.localTrafficPolicy && !serving.some(({ nodeName }) => nodeName === node)) {
    const message = `externalTrafficPolicy is Local and no endpoint on node ${node} can serve`
    reasons.push({ code: 'noLocalEndpoints', message, object, field: 'spec.externalTrafficPolicy' })
  }
  if (serving.length === 0)
    reasons.push({ code: 'noEndpoints', message: 'no endpoint of the service can serve', object })
  return reasons
}

/** Only if every node that the advertisements select has the label. */
function skipped(node: string, ads: readonly BgpAdvertisement[], state: ClusterState): Reason[] {
  const [other] = notExcluded(ads, state)
  return other === undefined ? skippedByLabel([...new Set(ads.flatMap(ad => [...ad.nodes]))], node) : []
}

function* notExcluded(ads: readonly BgpAdvertisement[], state: ClusterState): Iterable<string> {
  for (const ad of ads)
    for (const name of ad.nodes) {
      if (!objectionsTo(name, state).some(isExclusion)) yield name
    }
}

const ATTRIBUTE_NAMES = { localPref: 'LOCAL_PREF', asPathPrepend: 'as-path prepend' } as const

/** One prefix cannot have two values of an attribute for one peer. */
function conflictOf(ads: readonly BgpAdvertisement[], { ranges }: Pool): Reason | undefined {
  const families = new Set(ranges.map(({ family }) => family))
  for (const [index, a] of ads.entries())
    for (const b of ads.slice(index + 1)) {
      const conflict = attributeConflict(a, b, families)
      if (conflict === undefined) continue
      const what = `${ATTRIBUTE_NAMES[conflict.field]} (${conflict.values.join(' vs ')})`
      return {
        code: 'conflictingAdvertisements',
        message: `advertisements '${a.name}' and '${b.name}' have conflicting ${what}`,
        object: { kind: 'BGPAdvertisement', name: b.name },
        field: `spec.${conflict.field}`,
      }
    }
  return undefined
}

/** The endpoints that traffic reaches through the node: with policy Local its own, else all. */
function endpointsBehind(admitted: Admitted, node: string, state: ClusterState): Endpoint[] {
  const serving = servingEndpoints(admitted, state)
  return admitted.service.localTrafficPolicy ? serving.filter(({ nodeName }) => nodeName === node) : serving
}

/**
 * Without policy Local every node reaches all endpoints. All nodes then have the same weight, and one path is enough.
 */
function weighsByCopies({ service }: Admitted, { config }: ClusterState): boolean {
  return service.localTrafficPolicy && (config.bgp?.peers ?? []).some(({ maxPaths }) => maxPaths !== undefined)
}

function routeOf(address: Address, ad: BgpAdvertisement, behind: readonly Endpoint[], copies: boolean): ServiceRoute {
  const { name, aggregationLength, peers, localPref, prepend, med, communities } = ad
  const { bandwidthPerEndpoint: bandwidth } = ad
  const linkBandwidth = bandwidth && bandwidth * countOf(address, behind)
  const paths = copies ? countOf(address, behind) : 1
  return {
    prefix: prefixOf(address, aggregationLength[address.family]),
    advertisement: name,
    peers,
    communities,
    ...(localPref !== undefined && { localPref }),
    ...(prepend !== undefined && { prepend }),
    ...(med !== undefined && { med }),
    ...(linkBandwidth && { linkBandwidth }),
    ...(paths > 1 && { paths }),
  }
}

/** A pod of a dual-stack Service has an endpoint of each family. */
function countOf({ family }: Address, behind: readonly Endpoint[]): number {
  const isOfFamily = (text: string) => text.includes(':') === (family === 'ipv6')
  return behind.filter(({ addresses }) => addresses.some(isOfFamily)).length
}

function announces(routes: readonly ServiceRoute[]): Reason {
  const prefixes = [...new Set(routes.map(({ prefix, prepend }) => formatPrefix(prefix) + prependText(prepend)))]
  return { code: 'owner', message: `announces ${prefixes.join(' and ')}` }
}

/** Follows the prefix in a sentence. */
export function prependText(prepend: number | undefined): string {
  return prepend ? ` with AS path prepend ${prepend}` : ''
}

/** Equal for equal routes only. */
export function routeKey(route: ServiceRoute): string {
  const { prefix, peers, localPref, prepend, med, linkBandwidth, paths, communities, advertisement } = route
  const to = peers === 'all' ? '*' : [...peers].sort().join()
  return [
    formatPrefix(prefix),
    to,
    localPref ?? '',
    prepend ?? '',
    med ?? '',
    linkBandwidth ?? '',
    paths ?? '',
    communities.map(formatCommunity).join(),
    advertisement,
  ].join(' ')
}
