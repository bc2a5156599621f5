/** The guarantees of bounds.md, each as a function of the moments of a history. */

import { ENDS_PROGRAMS, type FaultKind, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { alwaysAnswered, connectionsKept } from './handover.ts'
import {
  canServe,
  hasRules,
  isGivenUp,
  isHealthy,
  isOutdated,
  isResponsive,
  mayHaveWrongRules,
  passesCheck,
} from './health.ts'
import { announces, byNode, type Judge, LAG_MS, problemIf, type Run, type Subject, settleMs } from './judge.ts'
import { type Moment, throughout } from './moments.ts'
import { fewMoves, noFailBack, noTakeover, noWithdrawal, oneOwner } from './owners.ts'
import { endpointsRemoved, noDeadRoute } from './paths.ts'
import { shortOutage } from './short-outage.ts'
import { stops } from './stops.ts'

function stableAddress({ moments }: Run): Judge {
  return ({ event, assigned }, i) => {
    if (event?.kind !== 'assigned') return []
    const { service, addresses } = event
    const before = moments[i - 1]?.assigned[service] ?? []
    const shares = (other: string) => other !== service && assigned[other]!.some(each => addresses.includes(each))
    return [
      ...before.filter(address => !addresses.includes(address)).map(address => `${service} lost ${address}`),
      ...Object.keys(assigned)
        .filter(shares)
        .map(other => `${service} got an address of ${other}`),
    ]
  }
}

function noCrash(run: Run): Judge {
  const { moments } = run
  const isLeftAlone = byNode(run, node =>
    throughout(moments, [LAG_MS, LAG_MS], moment => {
      const isEnded = moment.faults.hit(node, 'speaker-killed', ...ENDS_PROGRAMS)
      const { speaker, renumberedUntil } = moment.nodes[node]!
      return !isEnded && speaker !== 'replaced' && moment.clockMs >= renumberedUntil
    }),
  )
  // A kubelet may still start the container of a Pod that has just been deleted, and ends it after the grace period.
  const deletedWhileDown = moments.filter(
    ({ event }, i) =>
      event?.kind === 'speaker' && event.state === 'replaced' && moments[i - 1]?.nodes[event.node]?.speaker === 'ended',
  )
  const isOfDeletedPod = (node: string, nowMs: number) =>
    deletedWhileDown.some(
      ({ nodes, clockMs }) =>
        nodes[node]!.speaker === 'replaced' && clockMs < nowMs && nowMs < clockMs + boundMs('starting'),
    )
  return ({ event, clockMs }, i) =>
    event?.kind === 'speaker' &&
    event.state === 'ended' &&
    isLeftAlone[event.node]![i] &&
    !isOfDeletedPod(event.node, clockMs)
      ? [`the speaker of ${event.node} ended by itself`]
      : []
}

const noUncaughtError: Judge = ({ event }) => (event?.kind === 'error' ? [event.stack] : [])

/** The default of `--quiet-takeover`. */
const QUIET_TAKEOVER_MS = 300_000

/** Whether the owner is back from one of these faults, and may have left its clients with the node that took over. */
function ownerReturnedFrom(kinds: readonly FaultKind[], address: string, run: Run): (moment: Moment) => boolean {
  const returns = run.moments.flatMap(({ event, clockMs }) =>
    event?.kind === 'repair' && kinds.includes(event.fault.kind) ? event.fault.on.map(node => ({ node, clockMs })) : [],
  )
  return moment =>
    returns.some(({ node, clockMs }) => {
      const agoMs = moment.clockMs - clockMs
      return agoMs >= 0 && agoMs < QUIET_TAKEOVER_MS && announces(node, address, moment)
    })
}

/** After a hang or the deletion of its Node object, a client returns to the owner when it next asks for the address. */
function brokenConnection(run: Run, { service, address }: Subject): (moment: Moment) => string[] {
  const mayReturn = ownerReturnedFrom(service.protocol === 'layer2' ? ['node-deleted', 'node-hangs'] : [], address, run)
  const nextHopAt = (moment: Moment | undefined) => moment?.paths[address]?.[0]?.via
  const hasJustMoved = (moment: Moment) =>
    nextHopAt(moment) !== nextHopAt(run.moments.findLast(({ clockMs }) => clockMs < moment.clockMs))
  return moment => {
    const isReset = moment.event?.kind === 'reset' && moment.event.address === address
    return problemIf(isReset && !(mayReturn(moment) && hasJustMoved(moment)), 'an open connection broke')
  }
}

function served(run: Run, { service, address }: Subject): Judge {
  const hasOwnerReturned = ownerReturnedFrom(['node-hangs', 'speaker-frozen', 'node-deleted'], address, run)
  return moment => {
    const { faults, nodes, announcers, connects } = moment
    const able = run.options.nodes.filter(node => canServe(node, service, moment, run))
    const connected = run.options.nodes.filter(node => faults.reach(node, 'client'))
    const hasSuccessor = service.protocol === 'layer2' && able.some(node => passesCheck(node, moment))
    const mayOwn = (node: string) => !hasSuccessor || !isGivenUp(node, moment)
    // The others elect an outdated node for an endpoint that it does not know yet.
    const isElectable = (node: string) =>
      service.protocol === 'layer2' && (service.policy === 'Cluster' || moment.endpoints[service.name]?.includes(node))
    if (
      able.length === 0 ||
      connected.filter(mayOwn).some(node => isOutdated(node, service, moment) && isElectable(node))
    )
      return undefined
    const isKubeProxyWrong = announcers[address]
      ?.filter(mayOwn)
      .some(node => mayHaveWrongRules(node, service, able, moment, run))
    const although = `although ${able.join(', ')} can serve it`
    const owesRoute = (node: string) =>
      service.protocol === 'bgp' && passesCheck(node, moment) && nodes[node]!.proxyView.missed.length === 0
    const withoutRoute = able.filter(node => owesRoute(node) && !announces(node, address, moment))
    const left = service.protocol === 'layer2' ? nodeToLeave(address, moment, hasOwnerReturned(moment)) : undefined
    return [
      ...problemIf(left !== undefined, `the client stays with ${left}, ${although}`),
      ...withoutRoute.map(node => `the router has no route by healthy ${node}`),
      ...problemIf(!announcers[address]?.length, `no node announces it, ${although}`),
      ...problemIf(!connects[address] && !isKubeProxyWrong, `no connection succeeds, ${although}`),
    ]
  }
}

/**
 * The client's next hop, if it should have another one. Connections may succeed there, but nobody would notice its
 * failure. A node whose speaker is absent keeps its clients, and so does one that took over while the owner hung or
 * had no Node object: the owner watches both.
 */
function nodeToLeave(address: string, moment: Moment, hasOwnerReturned: boolean): string | undefined {
  const { paths, connects, announcers, faults } = moment
  const node = paths[address]?.[0]?.via
  if (node === undefined || !connects[address]) return undefined
  const isReplaced = announcers[address]?.length && !announces(node, address, moment)
  const hasGivenUp = isReplaced && !hasOwnerReturned && isHealthy(node, moment) && passesCheck(node, moment)
  return hasGivenUp || !faults.runsPrograms(node) ? node : undefined
}

function undisturbed(run: Run, { service, address }: Subject): Judge {
  const isCalm = throughout(run.moments, [boundMs('served') + settleMs(run), LAG_MS], moment => {
    const { event, faults, nodes, isStalled } = moment
    const isFit = (node: string) =>
      isHealthy(node, moment) && passesCheck(node, moment) && !nodes[node]!.proxyView.missed.includes(service.name)
    const isRebalanced = run.options.balancedPlacement && faults.has('service-burst')
    if (isStalled || isRebalanced || event?.kind === 'endpoints' || !run.options.nodes.every(isFit)) return false
    return (
      faults.all.every(({ kind }) => HARMLESS.includes(kind)) &&
      run.options.nodes.some(node => canServe(node, service, moment, run))
    )
  })
  const breaksIn = brokenConnection(run, { service, address })
  return (moment, i) => {
    const { connects, paths } = moment
    if (!isCalm[i]) return undefined
    const hasFailingPath = paths[address]?.some(({ works }) => !works) ?? false
    return [...problemIf(!connects[address] || hasFailingPath, 'a new connection failed'), ...breaksIn(moment)]
  }
}

function connectionsStay(run: Run, { service, address }: Subject): Judge {
  const {
    nodes: all,
    holdDownSeconds,
    balancedPlacement,
    requireMajority,
    without = [],
    closedPorts = [],
  } = run.options
  const hasInterimOwners = all.length > (requireMajority ? 2 : 1) && without.length + closedPorts.length === 0
  if (holdDownSeconds > 0 || balancedPlacement || !hasInterimOwners) return () => undefined
  // Without the API server a Node becomes not ready, and a deleted Secret replaces a speaker out of turn.
  const hindering: FaultKind[] = ['api-unreachable', 'memberlist-secret-deleted']
  const allowed: FaultKind[] = ['speaker-frozen', 'speaker-killed', 'rollout', ...HARMLESS]
  const hasWoken = byNode(run, node =>
    throughout(run.moments, [boundMs('waking'), 0], ({ faults }) => !faults.hit(node, 'speaker-frozen')),
  )
  const isCalm = run.moments.map((moment, i) => {
    const { event, faults, nodes, lateNodes, clockMs } = moment
    const forwards = (node: string) =>
      hasRules(node, moment) &&
      passesCheck(node, moment) &&
      clockMs >= nodes[node]!.renumberedUntil &&
      !isOutdated(node, service, moment) &&
      !nodes[node]!.proxyView.missed.includes(service.name)
    const isLate = (node: string) => lateNodes.includes(node) || !hasWoken[node]![i]
    const absent = run.options.nodes.filter(node => !isHealthy(node, moment) || isLate(node))
    // A rollout waits for each speaker, which takes less than the time that it gets here for its start.
    const isInTurn = (node: string) =>
      isResponsive(node, moment) && !isLate(node) && clockMs >= nodes[node]!.outOfTurnUntil
    return (
      event?.kind !== 'endpoints' &&
      faults.all.every(({ kind }) => allowed.includes(kind) && !hindering.includes(kind)) &&
      run.options.nodes.every(forwards) &&
      (absent.length <= 1 || absent.every(isInTurn)) &&
      (absent.length === 0 || service.policy === 'Cluster' || moment.endpoints[service.name]?.length !== 1)
    )
  })
  const staysCalm = throughout(run.moments, [boundMs('served') + settleMs(run), LAG_MS], (_, i) => isCalm[i]!)
  const isBack = byNode(run, node => hasRecovered(node, run, isCalm))
  const breaksIn = brokenConnection(run, { service, address })
  return (moment, i) => {
    if (!staysCalm[i] || !all.every(node => isBack[node]![i])) return undefined
    return breaksIn(moment)
  }
}

/**
 * For each moment: whether the node has been established since the last disturbance. Until then it may still take
 * back addresses that it has lost in a failover, which breaks their connections.
 */
function hasRecovered(node: string, { moments }: Run, isCalm: readonly boolean[]): boolean[] {
  const isEstablished = throughout(
    moments,
    [boundMs('established'), 0],
    (moment, i) => isCalm[i]! && isHealthy(node, moment),
  )
  let isBack = true
  return moments.map((_, i) => {
    isBack = isCalm[i]! && (isBack || isEstablished[i]!)
    return isBack
  })
}

function safeRollout(run: Run, { address }: Subject): Judge {
  const { moments, options } = run
  // These keep a new speaker from its routes, or replace one out of turn.
  const hindering: FaultKind[] = ['api-unreachable', 'health-port-opens', 'memberlist-secret-deleted']
  const isAllowed = (kind: FaultKind) => kind === 'rollout' || (HARMLESS.includes(kind) && !hindering.includes(kind))
  const applies = throughout(
    moments,
    [boundMs('served'), LAG_MS],
    moment =>
      moment.faults.all.every(({ kind }) => isAllowed(kind)) &&
      run.options.nodes.every(node => passesCheck(node, moment)),
  )
  return (moment, i) => {
    if (!applies[i]) return undefined
    const isInTurn = (node: string) =>
      moment.nodes[node]!.isFromRollout && moment.clockMs >= moment.nodes[node]!.outOfTurnUntil
    const lost = options.bgpNodes.filter(node => isInTurn(node) && !announces(node, address, moment))
    return problemIf(lost.length > 1, 'a rollout has taken the routes of several nodes')
  }
}

/** The judges of each guarantee, with the address that each looks at. */
export function judgesOf(run: Run): Record<string, { subject?: Subject; judge: Judge }[]> {
  const all = run.services.flatMap(service => service.addresses.map(address => ({ service, address })))
  const layer2 = all.filter(({ service }) => service.protocol === 'layer2')
  const routed = all.filter(({ service }) => service.protocol === 'bgp')
  const spread = all.filter(({ service }) => service.policy === 'Cluster')
  const routedByAll = routed.filter(({ service }) => service.policy === 'Cluster' && !service.sharer)
  const each = (subjects: readonly Subject[], make: (run: Run, subject: Subject) => Judge) =>
    subjects.map(subject => ({ subject, judge: make(run, subject) }))
  return {
    // The simulation has no allocator: it writes the addresses itself.
    ...(!run.simulated && { 'stable-address': [{ judge: stableAddress(run) }] }),
    'one-owner': each(layer2, oneOwner),
    'one-owner-outdated': each(layer2, (_, subject) => oneOwner(run, subject, 'outdated')),
    served: each(all, served),
    stops: each(all, stops),
    ...(run.simulated && {
      'no-dead-route': each(routed, noDeadRoute),
      'endpoints-removed': each(spread, endpointsRemoved),
      'short-outage': each(layer2, shortOutage),
      'always-answered': each(layer2, alwaysAnswered),
      'connections-kept': each(layer2, connectionsKept),
    }),
    'no-takeover': each(all, noTakeover),
    'no-withdrawal': each(all, noWithdrawal),
    'few-moves': each(all, fewMoves),
    'no-fail-back': each(layer2, noFailBack),
    undisturbed: each(all, undisturbed),
    'connections-stay': each(layer2, connectionsStay),
    'safe-rollout': each(routedByAll, safeRollout),
    'no-crash': [{ judge: noCrash(run) }, { judge: noUncaughtError }],
  }
}
