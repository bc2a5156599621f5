/** The guarantees about the paths that new connections can take. Only the simulation records these. */
import { ENDS_PROGRAMS, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { canRunSpeaker, canServe, isGivenUp, isHealthy, isOutdated, mayHaveWrongRules, passesCheck } from './health.ts'
import { hasHeartbeats } from './history.ts'
import { announces, byNode, detectionMs, type Judge, type Run, type Subject } from './judge.ts'
import { type Moment, throughout } from './moments.ts'
import { canWithdraw, wakes } from './stops.ts'

export function noDeadRoute(run: Run, { service, address }: Subject): Judge {
  const { moments, options } = run
  const isInTouch = byNode(run, node => canWithdraw(node, address, run))
  const isSilent = (node: string, moment: Moment) =>
    !canRunSpeaker(node, moment) || !moment.faults.reach(node, 'router')
  // A speaker that wakes sends its overdue KEEPALIVE, which restarts the router's hold timer (RFC 4271 section 8.2.2).
  const isHeardWaking = (node: string, moment: Moment) => wakes(node, moment) && moment.faults.routes(node, 'router')
  const hasTimedOut = byNode(run, node =>
    throughout(moments, [boundMs('hold-time'), 0], moment => isSilent(node, moment) && !isHeardWaking(node, moment)),
  )
  const hasSession = byNode(run, node =>
    throughout(moments, [boundMs('hold-time'), 0], moment => !isSilent(node, moment)),
  )
  /** For each node: the nodes that had a Pod and could serve when it last knew the Service. */
  const known = byNode(run, (): string[] => [])
  return (moment, i) => {
    const able = options.nodes.filter(node => canServe(node, service, moment, run))
    const withPod = able.filter(node => moment.endpoints[service.name]?.includes(node))
    for (const node of options.nodes) if (!isOutdated(node, service, moment)) known[node] = withPod
    if (able.length === 0) return undefined
    const knowsSuccessor = (node: string) =>
      known[node]!.some(other => able.includes(other) && passesCheck(other, moment) && moment.faults.reach(node, other))
    const couldKnow = (node: string) =>
      (isGivenUp(node, moment) && knowsSuccessor(node)) ||
      (!isOutdated(node, service, moment) && !mayHaveWrongRules(node, service, able, moment, run))
    // The route still serves the other Service on the address, and no node can replace it without a session.
    const awaitsSession = (node: string) =>
      service.sharer !== undefined &&
      moment.endpoints[service.sharer.name]?.includes(node) === true &&
      !able.some(other => hasSession[other]![i] || announces(other, address, moment))
    const paths = moment.paths[address] ?? []
    return options.nodes
      .filter(node => paths.some(({ via }) => via === node) && !paths.some(({ via, works }) => via === node && works))
      .filter(node => hasTimedOut[node]![i] || (isInTouch[node]![i] && couldKnow(node) && !awaitsSession(node)))
      .map(node => `the router has a route by ${node}, through which no connection succeeds`)
  }
}

/** Fewer speakers cannot outvote a dead one. */
const MIN_NODES_FOR_REMOVAL = 3

export function endpointsRemoved(run: Run, { service, address }: Subject): Judge {
  const { moments, options } = run
  const { fastEndpointRemoval, removalDelayMs = 0, nodes, closedPorts = [] } = options
  const canProbe = hasHeartbeats(run) && closedPorts.length === 0
  if (!fastEndpointRemoval || !canProbe || nodes.length < MIN_NODES_FOR_REMOVAL) return () => undefined
  const isOnlyLoss = byNode(run, dead => {
    const othersWork = (moment: Moment) => hasOnlyFaultsOn(dead, moment, run)
    return throughout(moments, [boundMs('served'), 0], othersWork)
  })
  const isDead = byNode(run, node => {
    const hasCrashed = throughout(
      moments,
      [removalDelayMs + detectionMs(run), 0],
      ({ faults }) => !faults.hasLink(node),
    )
    const hangMs = Math.max(removalDelayMs, boundMs('hung')) + detectionMs(run)
    // A node whose ports are closed may only be restarting k3s.
    const hangs = ({ faults }: Moment) =>
      faults.hit(node, 'node-hangs') && !faults.hit(node, 'kubelet-stopped', ...ENDS_PROGRAMS)
    const hasHung = throughout(moments, [hangMs, 0], hangs)
    return moments.map((_, i) => hasCrashed[i] || hasHung[i])
  })
  const wasKnown = byNode(run, node => wasKnownAlive(node, run))
  return (moment, i) => {
    const dead = nodes.find(node => isDead[node]![i] && isOnlyLoss[node]![i] && wasKnown[node]![i])
    if (dead === undefined || !moment.endpoints[service.name]?.some(node => node !== dead)) return undefined
    const isUsed = moment.paths[address]?.some(({ via, pod }) => pod === dead && via !== dead)
    return isUsed ? [`connections fail at the Pod on ${dead}`] : []
  }
}

/** All other nodes, their speakers and the control plane work. */
function hasOnlyFaultsOn(dead: string, moment: Moment, { options, apiNode }: Run): boolean {
  const { faults } = moment
  const works = (node: string) => isHealthy(node, moment) && passesCheck(node, moment)
  return (
    dead !== apiNode &&
    !faults.has('api-unreachable', 'api-requests-fail', 'controller-killed') &&
    faults.all.every(({ kind, on }) => HARMLESS.includes(kind) || on.join() === dead) &&
    options.nodes.every(node => node === dead || works(node))
  )
}

/** For each moment: whether the node's present faults hit it in good health, and no documented limit applies. */
function wasKnownAlive(node: string, { moments, options }: Run): boolean[] {
  const isFaulty = ({ faults }: Moment) =>
    faults.all.some(({ kind, on }) => !HARMLESS.includes(kind) && on.includes(node))
  const isEstablished = throughout(
    moments,
    [boundMs('established'), 0],
    moment => !isFaulty(moment) && options.nodes.every(one => isHealthy(one, moment)),
  )
  let isKnown = false
  return moments.map((moment, i) => {
    if (!isFaulty(moment)) isKnown = isEstablished[i]!
    // A new speaker has never probed the node. Behind a partition, kubelet sets the Pods ready again for good.
    const hasNewSpeaker = moment.event?.kind === 'speaker' && moment.event.node !== node
    if (hasNewSpeaker || moment.faults.hit(node, 'partition', 'one-way-loss')) isKnown = false
    return isKnown
  })
}
