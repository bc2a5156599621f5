/** Which nodes send the route of an address whose Services need a common node. A route attracts all of its ports. */
import { memoized } from '../collections/memoized.ts'
import type { Config } from '../config/index.ts'
import { selects } from '../kubernetes/labels.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Admitted } from './admission.ts'
import { BgpPaths } from './bgp-paths.ts'
import type { ClusterState } from './cluster-state.ts'
import { eligibleNodes, objectionsTo } from './eligibility.ts'
import { servingEndpoints } from './endpoints.ts'
import { type Choice, choose, type Preferences, preferencesIn, type Rule } from './preferences.ts'
import { candidatesOfAny, localSharersOf, type Sharer, servesRule } from './sharing.ts'

export interface SharedRoute {
  /** By Service key. */
  readonly sharers: ReadonlyMap<string, Sharer>
  readonly choice: Choice
  /**
   * Why the node would be passed over if every node had a speaker. Routers may still have the route of a better node:
   * during a graceful restart, or if only memberlist has lost it.
   */
  readonly fallback: Reason | undefined
}

export const mayShareRoutes = memoized(({ pools, bgp }: Config): boolean =>
  pools.some(pool => pool.shareLocalServices && bgp?.advertisements.some(ad => ad.pools.has(pool.name))),
)

/** For one node, and as long as no Service or endpoint changes. */
export class SharedRoutes {
  readonly #node: string
  readonly #state: ClusterState
  readonly #byService = new Map<string, SharedRoute>()

  constructor(node: string, state: ClusterState) {
    this.#node = node
    this.#state = state
  }

  /** Undefined if the nodes of the Service depend on no other Service. */
  of(admitted: Admitted): SharedRoute | undefined {
    const known = this.#byService.get(admitted.service.key)
    if (known !== undefined) return known
    const group = localSharersOf(admitted, this.#state)
    if (group === undefined) return undefined
    const route = this.#decide(group)
    for (const { service } of group) this.#byService.set(service.key, route)
    return route
  }

  #decide(group: readonly Admitted[]): SharedRoute {
    const eligible = eligibleNodes(this.#state)
    const hasSpeaker = (node: string) => node === this.#node || eligible.has(node)
    const possible = group.map(one => ({ ...one, candidates: new Set(this.#possibleNodes(one)) }))
    const present = possible.map(one => ({ ...one, candidates: new Set([...one.candidates].filter(hasSpeaker)) }))
    const objection = this.#choose(possible).passedOver.get(this.#node)
    return {
      sharers: new Map(present.map(one => [one.service.key, one])),
      choice: this.#choose(present),
      fallback: objection?.code === 'cannotServeSharer' ? objection : undefined,
    }
  }

  #choose(group: readonly Sharer[]): Choice {
    const preferences = preferencesIn(this.#state)
    const announceable = group.filter(({ candidates }) => candidates.size > 0)
    const rules = commonNodeRules(announceable, preferences.bgpHealth(announceable), preferences)
    return choose(candidatesOfAny(announceable), rules)
  }

  /** This node counts without a session, so that its routes are ready when one comes up. */
  #possibleNodes(admitted: Admitted): string[] {
    const { config } = this.#state
    const { service, pool } = admitted
    const serving = new Set(servingEndpoints(admitted, this.#state).map(({ nodeName }) => nodeName))
    if (serving.size === 0) return []
    const ads = (config.bgp?.advertisements ?? []).filter(
      ({ pools, serviceSelectors }) => pools.has(pool.name) && selects(serviceSelectors, service.labels),
    )
    const paths = new BgpPaths(admitted, ads, this.#state)
    return ads
      .flatMap(ad => [...ad.nodes])
      .filter(name => !service.localTrafficPolicy || serving.has(name))
      .filter(name => objectionsTo(name, this.#state).length === 0)
      .filter(name => name === this.#node || paths.reachesRouter(name))
  }
}

/**
 * Each Service, from the oldest on, narrows the nodes down to its own. No rule removes the last node, so a Service that
 * has none of the remaining nodes is left out. `health` applies before the second Service, because a common node that
 * does not work would take the oldest one down.
 */
function commonNodeRules(group: readonly Sharer[], health: readonly Rule[], preferences: Preferences): Rule[] {
  const narrowing = group.flatMap((sharer, index) => [
    servesRule(sharer),
    ...(index === 0 ? health : []),
    ...preferences.newEndpoints(sharer),
  ])
  // A terminating endpoint still serves, so it is no reason to leave a Service out.
  return [...narrowing, ...group.flatMap(sharer => preferences.terminating(sharer))]
}
