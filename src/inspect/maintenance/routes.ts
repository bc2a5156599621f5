/** The BGP routes that a node should send, and whether it does. */
import { asSeenBy, type ClusterState, decideBgp, leastPreferred } from '../../core/announcement/index.ts'
import { formatCommunity } from '../../core/config/index.ts'
import { formatPrefix } from '../../core/ip/index.ts'
import { counted, shortList } from '../../core/text/words.ts'
import type { Outcome } from './progress.ts'
import type { Situation } from './situation.ts'

const GRACEFUL_SHUTDOWN = formatCommunity(leastPreferred({ communities: [] }).communities[0]!)

/** By prefix: whether the route has the community GRACEFUL_SHUTDOWN. */
export type Routes = ReadonlyMap<string, boolean>

/** Routes for which the node has no peer are left out. */
export function wantedRoutes(node: string, now: Situation): Routes {
  const wanted = new Map<string, boolean>()
  if (!now.isMember(node) && now.answerOf(node) === undefined) return wanted
  const state = stateOf(node, now)
  const known = state.config.bgp?.peers ?? []
  for (const admitted of now.services.values())
    for (const { prefix, peers, communities } of decideBgp(admitted, node, state).routes) {
      if (!known.some(({ name }) => peers === 'all' || peers.has(name))) continue
      const text = formatPrefix(prefix)
      wanted.set(text, wanted.get(text) || communities.map(formatCommunity).includes(GRACEFUL_SHUTDOWN))
    }
  return wanted
}

/** Speakers may differ in their flags. */
export function stateOf(node: string, now: Situation): ClusterState {
  const options = now.answerOf(node)?.speaker.options ?? now.state.options
  return asSeenBy(node, { ...now.state, options })
}

/**
 * The routes in sessions that are up, or whose state frr-k8s does not report. Undefined if the speaker has not
 * answered.
 */
export function sentRoutes(node: string, now: Situation): Routes | undefined {
  const sessions = now.answerOf(node)?.neighbors.filter(({ state }) => state === 'established' || state === 'unknown')
  const routes = sessions?.flatMap(({ routes }) => routes).filter(({ notSent }) => notSent === undefined)
  return routes && new Map(routes.map(({ prefix, communities }) => [prefix, communities.includes(GRACEFUL_SHUTDOWN)]))
}

/** The prefixes, among `prefixes`, for which no node sends a route without GRACEFUL_SHUTDOWN, apart from `node`. */
export function withoutOtherRoute(prefixes: Iterable<string>, node: string, now: Situation): Set<string> {
  const left = new Set(prefixes)
  for (const other of now.state.nodes.keys()) {
    if (left.size === 0) break
    if (other === node) continue
    for (const [prefix, isLowered] of sentRoutes(other, now) ?? wantedRoutes(other, now))
      if (!isLowered) left.delete(prefix)
  }
  return left
}

/** Undefined if there is no such route. `what` ends the sentence "waiting for 2 BGP routes". */
export function pendingRoutes(prefixes: readonly string[], what: string): Outcome | undefined {
  if (prefixes.length === 0) return undefined
  return { kind: 'waiting', message: `${counted(prefixes.length, 'BGP route')} ${what}: ${shortList(prefixes)}` }
}

/** No object shows the communities of a route, so only the speaker can confirm them. */
export function unconfirmedRoutes(node: string, now: Situation): Outcome {
  const { error = 'its Pod is not known', isUnreachable } = now.silenceOf(node) ?? {}
  // If others answer, the user has the permissions, and this speaker may have just started with a new certificate.
  if (isUnreachable || now.facts.speakers.length > 0)
    return { kind: 'waiting', message: `the speaker on ${node} to answer: ${error}` }
  const message = `the BGP routes of ${node} cannot be checked, because its speaker cannot be queried: ${error}`
  return { kind: 'unknown', message }
}
