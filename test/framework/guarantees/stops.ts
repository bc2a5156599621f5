/** The guarantee that a node which must not announce an address does not. */
import { boundMs } from './bounds.ts'
import { isOutdated, isResponsive, mayMissChanges, reachesRouter } from './health.ts'
import { hasHeartbeats, type WatchedService } from './history.ts'
import { announces, byNode, detectionMs, type Judge, LAG_MS, type Run, type Subject, settleMs } from './judge.ts'
import { type Moment, throughout } from './moments.ts'
import { isFit, isInformed, pastRejoining } from './owners.ts'

interface Prohibition {
  /** Follows "although". */
  readonly reason: string
  /** For each moment: whether it applies, and the node has had the time to notice that. */
  readonly applies: readonly boolean[]
}

export function stops(run: Run, { service, address }: Subject): Judge {
  const prohibitions = byNode(run, node => prohibitionsOf(node, service, run))
  const canStop = byNode(run, node =>
    service.protocol === 'bgp' ? canWithdraw(node, address, run) : canStopAnswering(node, address, run),
  )
  return (moment, i) => {
    const forbidden = run.options.nodes.flatMap(node => {
      const reason = prohibitions[node]!.find(({ applies }) => applies[i])?.reason
      return reason !== undefined && canStop[node]![i] ? { node, reason } : []
    })
    if (forbidden.length === 0) return undefined
    return forbidden
      .filter(({ node }) => announces(node, address, moment))
      .map(({ node, reason }) => `${node} announces it, although ${reason}`)
  }
}

/** For each moment. A node whose link returns does not wait for its watches if no other node answers. */
function canStopAnswering(node: string, address: string, run: Run): boolean[] {
  const hasRejoined = pastRejoining(node, run)
  const isAlone = ({ announcers }: Moment) => announcers[address]?.join() === node
  return run.moments.map((moment, i) => isResponsive(node, moment) && (hasRejoined[i]! || !isAlone(moment)))
}

/** For each moment: whether the router would get a withdrawal at once. TCP waits longer after an interruption. */
export function canWithdraw(node: string, address: string, { moments }: Run): boolean[] {
  let fromMs = 0
  return moments.map(moment => {
    if (!reachesRouter(node, moment)) fromMs = moment.clockMs + boundMs('hold-time')
    else if (!announces(node, address, moment)) fromMs = 0
    return moment.clockMs >= fromMs
  })
}

function prohibitionsOf(node: string, service: WatchedService, run: Run): Prohibition[] {
  const { moments, options, simulated } = run
  const knownFor = (ms: number, condition: (moment: Moment, index: number) => boolean) =>
    throughout(moments, [ms, 0], (moment, i) => condition(moment, i) && !isOutdated(node, service, moment))
  const isExcluded = hasLabel(node, 'node-excluded', run)
  const common = [
    {
      reason: 'it has the label that excludes it',
      applies: knownFor(0, (_, i) => isExcluded[i]!),
    },
    {
      reason: 'it has no endpoint to send connections to',
      // A real Pod still serves while it terminates, and the history has only the ready ones.
      applies: knownFor(simulated ? 0 : boundMs('terminating'), moment => !hasEndpoint(node, service, moment)),
    },
  ]
  if (service.protocol === 'bgp') return common
  return [
    ...common,
    ...(options.requireMajority ? [{ reason: 'it is in a minority', applies: inMinority(node, run) }] : []),
    { reason: 'it is drained, and another node can serve it', applies: isRelieved(node, service, run) },
  ]
}

/** For each moment. A Node object that is deleted cannot get a label, but its speaker remembers those that it had. */
function hasLabel(node: string, kind: 'node-excluded' | 'node-drained', { moments }: Run): boolean[] {
  let isSet = false
  return moments.map(({ faults }) => {
    isSet = faults.hit(node, kind) && (isSet || !faults.hit(node, 'node-deleted'))
    return isSet
  })
}

/** For this Service, or for the one that shares its address. */
function hasEndpoint(node: string, { name, policy, sharer }: WatchedService, { endpoints }: Moment): boolean {
  if (sharer !== undefined && endpoints[sharer.name]?.includes(node)) return true
  return endpoints[name]?.some(other => policy === 'Cluster' || other === node) ?? true
}

function inMinority(node: string, run: Run): boolean[] {
  const { moments, options, simulated } = run
  const isVoter = byNode(run, other => countsAsVoter(other, node, run))
  const memberlistMs = boundMs('served') + options.nodes.length * boundMs('unconfirmed')
  const isMinority = moments.map((moment, i) => {
    const heard = heardBy(node, moment, run)
    const voters = options.nodes.filter(other => heard.includes(other) || isVoter[other]![i])
    const isOutvoted =
      2 * heard.length < voters.length || (2 * heard.length === voters.length && heard[0] !== voters[0])
    return isOutvoted && isResponsive(node, moment) && !moment.faults.hit(node, 'address-lost')
  })
  const lastsFor = (ms: number) => throughout(moments, [ms + (simulated ? 0 : LAG_MS), 0], (_, i) => isMinority[i]!)
  const byHeartbeats = lastsFor(detectionMs(run))
  // Only memberlist can drop a speaker that the node has heard through others, or of which a waking one has told it.
  // A speaker that has stood still lists the speakers that died meanwhile, and passes that list on.
  let indirectUntilMs = 0
  return lastsFor(memberlistMs).map((byMemberlist, i) => {
    const moment = moments[i]!
    const isIndirect = (other: string) => other !== node && !moment.faults.routes(other, node)
    const heard = heardBy(node, moment, run)
    if (heard.some(isIndirect) || heard.some(other => other !== node && wakes(other, moment)))
      indirectUntilMs = moment.clockMs + memberlistMs
    return hasHeartbeats(run) && moment.clockMs >= indirectUntilMs ? byHeartbeats[i]! : byMemberlist
  })
}

/** The node's speaker runs again after it has stood still. */
export function wakes(node: string, { event }: Moment): boolean {
  if (event?.kind !== 'repair' || !event.fault.on.includes(node)) return false
  return event.fault.kind === 'node-hangs' || event.fault.kind === 'speaker-frozen'
}

/** For each moment: whether `node` has seen the other speaker's present Pod run. A crash leaves the Pod in place. */
function countsAsVoter(other: string, node: string, { moments, apiNode }: Run): boolean[] {
  let hasSeen = true
  return throughout(moments, [boundMs('established'), 0], moment => {
    const { faults, nodes } = moment
    const { speaker } = nodes[other]!
    if (speaker === 'replaced' || faults.hit(other, 'speaker-pending', 'node-removed')) hasSeen = false
    else hasSeen ||= speaker === 'started' && faults.reachesApi(node, apiNode) && !mayMissChanges(node, moment)
    return hasSeen
  })
}

/** The nodes whose speakers this one may hear, itself included. Memberlist also reaches them through others. */
function heardBy(node: string, moment: Moment, run: Run): string[] {
  const { faults, nodes } = moment
  const running = run.options.nodes.filter(
    other => nodes[other]!.speaker !== 'ended' && !faults.hit(other, 'speaker-frozen', 'node-hangs'),
  )
  const heard = new Set([node])
  for (const listener of heard) for (const other of running) if (faults.routes(other, listener)) heard.add(other)
  return run.options.nodes.filter(other => heard.has(other))
}

function isRelieved(node: string, service: WatchedService, run: Run): boolean[] {
  const { moments, options } = run
  const isDrained = hasLabel(node, 'node-drained', run).map(
    (isSet, i) => isSet && isInformed(node, service, moments[i]!, run),
  )
  if (!isDrained.includes(true)) return isDrained
  const isSuccessor = options.nodes.map(other =>
    throughout(
      moments,
      [settleMs(run), 0],
      moment => isFit(other, service, moment, run) && moment.faults.reach(node, other) && isResponsive(node, moment),
    ),
  )
  return moments.map((_, i) => isDrained[i]! && isSuccessor.some(applies => applies[i]))
}
