/** Whether a node that can announce a Service by BGP leaves its traffic to better nodes. */
import type { BgpAdvertisement } from '../config/index.ts'
import { objectKey } from '../kubernetes/object.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Admitted } from './admission.ts'
import { BgpPaths } from './bgp-paths.ts'
import type { SharedRoute } from './bgp-sharing.ts'
import { type ClusterState, lastKnownNode } from './cluster-state.ts'
import { type Dependency, INDEPENDENT } from './dependency.ts'
import { drainReason } from './drain.ts'
import { eligibleNodes } from './eligibility.ts'
import { servingEndpoints } from './endpoints.ts'
import { choose, noCandidateForwards, preferencesIn, type Rule } from './preferences.ts'
import { whyLeftOut } from './sharing.ts'

export interface BgpPreference {
  /** Why the node sends no route. */
  readonly withdrawn?: readonly [Reason, ...Reason[]]
  /** Why it asks routers to prefer other nodes (RFC 8326). */
  readonly lowered: readonly Reason[]
  readonly warnings: readonly Reason[]
  readonly dependsOn: Dependency
}

/** `ads`: the advertisements that match the Service, on any node. */
export function bgpPreference(
  admitted: Admitted,
  node: string,
  ads: readonly BgpAdvertisement[],
  state: ClusterState,
  shared: SharedRoute | undefined,
): BgpPreference {
  const preferences = preferencesIn(state)
  const rules = [...preferences.bgpHealth([admitted]), ...endpointRules(admitted, state)]
  const drained = drainReason(lastKnownNode(node, state), state.options)
  if (shared === undefined && !rules.some(rule => rule(node)))
    return { lowered: loweredBy(drained), warnings: [], dependsOn: INDEPENDENT }
  const paths = new BgpPaths(admitted, ads, state)
  const competing = () => candidatesOf(admitted, ads, state).filter(one => one === node || paths.reachesRouter(one))
  const choice = shared?.choice ?? choose(new Set(competing()), rules)
  const passedOver = choice.passedOver.get(node)
  // Other objections are only doubts: the node may well serve, and a router without a route delivers nothing.
  const mayServe = passedOver !== undefined && passedOver.code !== 'cannotServeSharer'
  // Without the API server, a node would not learn that the others have lost their Pods and withdrawn.
  const isNeeded = mayServe && (passedOver.code === 'apiServerLost' || paths.isLastPath(node, choice.candidates))
  // Routers that honour the community move the traffic first, so that the withdrawal loses no packet.
  const isLeaving =
    passedOver?.code === 'localEndpointsTerminating' &&
    state.recentChanges?.(objectKey(passedOver.object!))?.leaving.has(node)
  if (passedOver !== undefined && !isLeaving && !isNeeded) {
    const leftOut = shared && whyLeftOut(shared.sharers.get(admitted.service.key)!, choice.candidates)
    return { withdrawn: leftOut ? [leftOut, passedOver] : [passedOver], lowered: [], warnings: [], dependsOn: 'all' }
  }
  return {
    lowered: loweredBy(passedOver ?? shared?.fallback, drained),
    warnings: preferences.forwarding.some(rule => rule(node)) ? [noCandidateForwards(node)] : [],
    dependsOn: 'all',
  }
}

/** Whether a new or terminating endpoint may move the Service's route to this node, or away from it. */
export function mayMoveRoute(admitted: Admitted, node: string, state: ClusterState): boolean {
  if (!state.config.bgp?.advertisements.some(ad => ad.pools.has(admitted.pool.name))) return false
  const rules = endpointRules(admitted, state)
  if (rules.length === 0) return false
  const nodes = servingEndpoints(admitted, state).flatMap(({ nodeName }) => nodeName ?? [])
  return nodes.includes(node) && nodes.some(one => rules.some(rule => rule(one)))
}

function endpointRules(admitted: Admitted, state: ClusterState): Rule[] {
  const preferences = preferencesIn(state)
  return [...preferences.newEndpoints(admitted), ...preferences.terminating(admitted)]
}

function loweredBy(...reasons: (Reason | undefined)[]): Reason[] {
  const effect = 'routers should prefer other nodes (GRACEFUL_SHUTDOWN)'
  return reasons.filter(one => one !== undefined).map(one => ({ ...one, message: `${one.message}: ${effect}` }))
}

function candidatesOf(admitted: Admitted, ads: readonly BgpAdvertisement[], state: ClusterState): string[] {
  const local = new Set(servingEndpoints(admitted, state).map(({ nodeName }) => nodeName))
  const canAnnounce = (node: string) =>
    ads.some(({ nodes }) => nodes.has(node)) && (!admitted.service.localTrafficPolicy || local.has(node))
  return [...eligibleNodes(state)].filter(canAnnounce)
}
