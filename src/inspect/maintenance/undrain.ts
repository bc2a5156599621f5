/** Does a node that lost the drain label take traffic again? */
import {
  type Admitted,
  drainReason,
  nodesNotForwarding,
  objections,
  outdatedNodes,
} from '../../core/announcement/index.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { counted, shortList } from '../../core/text/words.ts'
import { membersOf } from '../explain/index.ts'
import { soleNodeOf } from '../status/index.ts'
import { movesOf, nothingMoves, type OnOneNode, type Outcome, type Progress, pendingMoves } from './progress.ts'
import { pendingRoutes, type Routes, sentRoutes, stateOf, unconfirmedRoutes, wantedRoutes } from './routes.ts'
import type { Situation } from './situation.ts'

export function undrainProgress(node: string, before: Situation, now: Situation): Progress {
  // A node that cannot announce yet should own nothing, so without this it would be done at once.
  const obstacle = stillDrained(node, now) ?? waitingFor(speakerTrouble(node, now) ?? nodeTrouble(node, now))
  if (obstacle !== undefined) return nothingMoves(obstacle)
  const keys = [...now.services.keys()].filter(key => now.ownerOf(key) === node)
  const wanted = wantedRoutes(node, now)
  const restored = [...wanted].flatMap(([prefix, isLowered]) => (isLowered ? [] : prefix))
  const done: Outcome = { kind: 'done', message: doneMessage(node, now) }
  const pending = pendingMoves(keys, now) ?? routesNotSent(wanted, node, now)
  return {
    moves: movesOf(keys, before, now),
    stays: [],
    routes: restored.map(prefix => ({ prefix, gracefulShutdown: false, staysInUse: false })),
    onOneNode: pending === undefined ? servicesOnOneNode(now) : undefined,
    outcome: pending ?? done,
  }
}

/** Those with several Pods come first, because their owners expect them to survive the loss of a node. */
function servicesOnOneNode({ services, facts }: Situation): OnOneNode[] {
  const found = [...services.keys()].flatMap(service => {
    const sole = soleNodeOf(service, facts.cluster)
    return sole === undefined ? [] : { service, node: sole.node, pods: sole.pods.length }
  })
  return found.sort((a, b) => b.pods - a.pods)
}

function doneMessage(node: string, now: Situation): string {
  const { nodes, options } = stateOf(node, now)
  const [exclusion] = nodes.has(node) ? objections(nodes.get(node)!, options) : []
  if (exclusion === undefined) return `node ${node} is in service${keptByOthers(node, now)}`
  return `node ${node} is no longer drained, but announces nothing: ${formatReason(exclusion)}`
}

function keptByOthers(node: string, now: Situation): string {
  const isKept = ({ service }: Admitted) => {
    const recorded = recordOf(service, 'layer2Owner')
    return recorded !== undefined && recorded !== node && recorded === now.ownerOf(service.key)
  }
  const count = [...now.services.values()].filter(isKept).length
  return count === 0 ? '' : `; other nodes keep ${counted(count, 'layer 2 Service')} (--no-fail-back)`
}

function waitingFor(message: string | undefined): Outcome | undefined {
  return message === undefined ? undefined : { kind: 'waiting', message }
}

function stillDrained(node: string, now: Situation): Outcome | undefined {
  const { nodes, reports, options } = stateOf(node, now)
  const reason = drainReason(nodes.get(node), reports?.get(node) ?? options)
  if (reason === undefined) return undefined
  const isLabelled = drainReason(nodes.get(node), { drainCordoned: false }) !== undefined
  const message = isLabelled
    ? `${reason.message} again`
    : `node ${node} stays drained, because it is cordoned and its speaker has --drain-cordoned: ` +
      `run kubectl uncordon ${node}`
  return { kind: 'blocked', message }
}

/** Right after a reboot the Pod and the Node may still be shown as ready, so the speaker's own answer counts most. */
function speakerTrouble(node: string, now: Situation): string | undefined {
  const speaker = `the speaker on ${node}`
  const answer = now.answerOf(node)
  if (answer !== undefined) return answer.speaker.waiting && `${speaker}, which is ${answer.speaker.waiting}`
  const { nodes, absent } = membersOf(now.facts.cluster)
  const reason = absent.get(node)
  if (reason !== undefined) return `${speaker}: ${formatReason(reason)}`
  if (nodes?.has(node) === false) return `${speaker}: the node has no speaker Pod`
  const silence = now.silenceOf(node)
  return silence?.isUnreachable && `${speaker} to answer: ${silence.error}`
}

function nodeTrouble(node: string, { facts, state }: Situation): string | undefined {
  const deciding = facts.speakers.filter(({ speaker }) => speaker.waiting === undefined)
  const unaware = deciding.filter(({ speaker }) => speaker.members?.includes(node) === false).map(one => one.node)
  if (unaware.length > 0) return `the speakers on ${shortList(unaware)} to see the one on ${node}`
  if (nodesNotForwarding(state.reports ?? new Map()).has(node)) return `kube-proxy on ${node} to pass its health check`
  if (outdatedNodes(state.reports).includes(node)) return `${node} to recover from its loss of the API server`
  if (state.held?.has(node)) return `the hold-down period of ${node} to end (--hold-down)`
  return undefined
}

/** One session is enough for a route, because a peer that is down for good must not keep the node out of service. */
function routesNotSent(wanted: Routes, node: string, now: Situation): Outcome | undefined {
  if (wanted.size === 0) return undefined
  const sent = sentRoutes(node, now)
  if (sent === undefined) return unconfirmedRoutes(node, now)
  const { neighbors } = now.answerOf(node)!
  const down = neighbors.filter(({ state }) => state !== 'established' && state !== 'unknown')
  const missing = [...wanted.keys()].filter(prefix => !sent.has(prefix))
  // Such as an IPv6 route for peers that take only IPv4.
  const refused = new Set(neighbors.flatMap(({ routes }) => routes.flatMap(one => (one.notSent ? one.prefix : []))))
  const lowered = [...sent].flatMap(([prefix, isLowered]) => (isLowered && wanted.get(prefix) === false ? prefix : []))
  if (missing.length > 0 && down.length > 0)
    return waitingFor(`a BGP session of ${node} with ${shortList(down.map(({ name }) => name))}`)
  const unsent = missing.filter(prefix => !refused.has(prefix))
  return pendingRoutes([...unsent, ...lowered], 'to be sent without GRACEFUL_SHUTDOWN')
}
