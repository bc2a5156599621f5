/** The routes to announce, indexed by prefix, so that a change of one Service looks only at its own prefixes. */

import { routeKey, type ServiceRoute } from '../../../core/announcement/index.ts'
import type { Community } from '../../../core/config/index.ts'
import { bgpPeerOf } from '../../../core/config/index.ts'
import { formatPrefix, type Prefix } from '../../../core/ip/index.ts'
import { DEFAULT_LOCAL_PREF, type Route } from '../../../protocols/bgp/index.ts'
import type { Routes } from './backend.ts'

export class Rib implements Routes {
  readonly #services = new Map<string, readonly ServiceRoute[]>()
  /** By prefix, then by Service. A prefix is withdrawn when its last Service is gone. */
  readonly #prefixes = new Map<string, { prefix: Prefix; routes: Map<string, ServiceRoute[]> }>()
  readonly #changed = new Map<string, Prefix>()
  /** Prefixes where only the weight has changed. These can wait. */
  readonly #reweighed = new Map<string, Prefix>()

  set(service: string, routes: readonly ServiceRoute[]): void {
    const marks = sameButWeight(this.routesOf(service), routes) ? this.#reweighed : this.#changed
    this.#remove(service, marks)
    if (routes.length === 0) return
    this.#services.set(service, routes)
    for (const route of routes) {
      const key = formatPrefix(route.prefix)
      const entry = this.#prefixes.getOrInsertComputed(key, () => ({ prefix: route.prefix, routes: new Map() }))
      entry.routes.set(service, [...(entry.routes.get(service) ?? []), route])
      marks.set(key, route.prefix)
    }
  }

  delete(service: string): void {
    this.#remove(service, this.#changed)
  }

  #remove(service: string, marks: Map<string, Prefix>): void {
    for (const { prefix } of this.#services.get(service) ?? []) {
      const key = formatPrefix(prefix)
      const entry = this.#prefixes.get(key)
      entry?.routes.delete(service)
      if (entry?.routes.size === 0) this.#prefixes.delete(key)
      marks.set(key, prefix)
    }
    this.#services.delete(service)
  }

  routesOf(service: string): readonly ServiceRoute[] {
    return this.#services.get(service) ?? []
  }

  services(): Iterable<string> {
    return this.#services.keys()
  }

  /** Prefixes whose routes may have changed since the last call. */
  takeChanged(): Prefix[] {
    const changed = [...this.#changed.values()]
    for (const key of this.#changed.keys()) this.#reweighed.delete(key)
    this.#changed.clear()
    return changed
  }

  get isReweighed(): boolean {
    return this.#reweighed.size > 0
  }

  takeReweighed(): Prefix[] {
    const changed = [...this.#reweighed.values()]
    this.#reweighed.clear()
    return changed
  }

  /** The peer's route for the prefix, with `maxPaths` copies at most. Undefined if there is none. */
  routeFor(peer: string, prefix: Prefix, maxPaths = 1): Route | undefined {
    const byService = [...(this.#prefixes.get(formatPrefix(prefix))?.routes.values() ?? [])]
    return merged(
      byService.map(routes => routes.filter(route => goesTo(route, peer))),
      maxPaths,
    )
  }

  *routesFor(peer: string, maxPaths?: number): Iterable<Route> {
    for (const { prefix } of this.#prefixes.values()) {
      const route = this.routeFor(peer, prefix, maxPaths)
      if (route !== undefined) yield route
    }
  }
}

function sameButWeight(before: readonly ServiceRoute[], after: readonly ServiceRoute[]): boolean {
  const keyOf = ({ linkBandwidth: _bandwidth, paths: _paths, ...route }: ServiceRoute) => routeKey(route)
  const known = new Set(before.map(keyOf))
  return before.length === after.length && after.length > 0 && after.every(route => known.has(keyOf(route)))
}

export function goesTo({ peers }: ServiceRoute, peer: string): boolean {
  return peers === 'all' || peers.has(bgpPeerOf(peer))
}

/** Combines the routes of several Services for one prefix: all communities, and the most preferred values. */
function merged(byService: readonly (readonly ServiceRoute[])[], maxPaths: number): Route | undefined {
  const [first, ...others] = byService.flat()
  if (first === undefined) return undefined
  const communities = new Map<string, Community>()
  let best = first
  for (const route of [first, ...others]) {
    if (preference(route, best) > 0) best = route
    for (const community of route.communities) communities.set(`${community.kind} ${community.parts}`, community)
  }
  const { prefix, localPref, prepend, med } = best
  const linkBandwidth = byService.reduce((sum, routes) => sum + bandwidthOf(routes), 0)
  const paths = maxPaths === 1 ? 1 : byService.reduce((sum, routes) => sum + pathsOf(routes), 0)
  const options = { ...(prepend !== undefined && { prepend }), ...(med !== undefined && { med }) }
  const attributes = {
    ...(linkBandwidth > 0 && { linkBandwidth }),
    ...(paths > 1 && { paths: Math.min(paths, maxPaths) }),
    communities: [...communities.values()],
    ...(localPref !== undefined && { localPref }),
    ...options,
  }
  return { prefix, attributes }
}

/** Several advertisements of one Service have the same endpoints, so these are counted once. */
function bandwidthOf(routes: readonly ServiceRoute[]): number {
  return Math.max(0, ...routes.map(({ linkBandwidth = 0 }) => linkBandwidth))
}

function pathsOf(routes: readonly ServiceRoute[]): number {
  return Math.max(0, ...routes.map(({ paths = 1 }) => paths))
}

/** Positive if routers prefer `a`: higher preference, shorter path, lower MED (RFC 4271 section 9.1.2). */
function preference(a: ServiceRoute, b: ServiceRoute): number {
  const byLocalPref = (a.localPref ?? DEFAULT_LOCAL_PREF) - (b.localPref ?? DEFAULT_LOCAL_PREF)
  return byLocalPref || (b.prepend ?? 0) - (a.prepend ?? 0) || (b.med ?? 0) - (a.med ?? 0)
}
