/** The guarantees about which node announces an address. */

import { createHash } from 'node:crypto'
import { boundMs } from './bounds.ts'
import {
  canServe,
  isHealthy,
  isOutdated,
  isResponsive,
  mayMissChanges,
  passesCheck,
  unconfirmedLosses,
} from './health.ts'
import type { Header, WatchedService } from './history.ts'
import {
  announces,
  byNode,
  detectionMs,
  holdDownMs,
  type Judge,
  LAG_MS,
  problemIf,
  type Run,
  type Subject,
  settleMs,
} from './judge.ts'
import { type Moment, throughout } from './moments.ts'
import { isRelabelling } from './node-state.ts'

/** With `outdated`, it also looks at the pairs of nodes that are exempt otherwise. */
export function oneOwner(run: Run, { service, address }: Subject, among: 'informed' | 'outdated' = 'informed'): Judge {
  const { nodes } = run.options
  const all = nodes.flatMap((a, i) => nodes.slice(i + 1).map(b => [a, b] as const))
  const missesReturn = missedReturns(run, service)
  return moment => {
    const applies = ([a, b]: readonly [string, string]) =>
      moment.faults.reach(a, b) &&
      [a, b].every(node => isResponsive(node, moment)) &&
      (among === 'outdated'
        ? !missesReturn(a, b, moment) && !missesReturn(b, a, moment)
        : [a, b].every(node => isInformed(node, service, moment, run)))
    if (!all.some(applies)) return undefined
    return all
      .filter(pair => pair.every(node => announces(node, address, moment)) && applies(pair))
      .map(pair => `${pair.join(' and ')} both answer`)
  }
}

/**
 * A node that gets its Node object back sends no gratuitous packets. So a speaker that has missed the return hears no
 * claim, and acts only when its watches catch up or it notices that they are dead.
 */
function missedReturns({ moments }: Run, service: WatchedService) {
  const returns = moments.flatMap(moment =>
    moment.event?.kind === 'repair' && moment.event.fault.kind === 'node-deleted'
      ? { nodes: moment.event.fault.on, moment }
      : [],
  )
  return (node: string, returned: string, { clockMs }: Moment): boolean =>
    returns.some(({ nodes, moment }) => {
      const isRecent = clockMs >= moment.clockMs && clockMs < moment.clockMs + boundMs('outdated')
      return isRecent && nodes.includes(returned) && isOutdated(node, service, moment)
    })
}

/** The history does not have the controller's records of owners, so any of them may have been missed. */
export function isInformed(node: string, service: WatchedService, moment: Moment, { options }: Run): boolean {
  return !isOutdated(node, service, moment) && !(options.noFailBack && mayMissChanges(node, moment))
}

/** A node may take an address when the others notice a change, and once more when all of them agree. */
const MAX_GAINS = 2

export function fewMoves(run: Run, { service, address }: Subject): Judge {
  const { moments } = run
  /** The nodes that began to announce it since the last event that explains a move. */
  let gains: string[] = []
  /** For each node whose watches lag: the changes that it has yet to see. Each explains a move when it arrives. */
  const unseen = byNode(run, () => 0)
  return (moment, i) => {
    const { event, faults } = moment
    if (event === undefined) return []
    const isOwnChange = event.kind === 'endpoints' && [service.name, service.sharer?.name].includes(event.service)
    if (isOwnChange || ['fault', 'repair', 'speaker', 'stall'].includes(event.kind)) gains = []
    for (const node of run.options.nodes) {
      if (!faults.hit(node, 'watches-lag')) unseen[node] = 0
      else if (isOwnChange || isRelabelling(event)) unseen[node]!++
    }
    if (event.kind !== 'announcers' || event.address !== address || i === 0) return []
    const gaining = event.nodes.filter(node => !announces(node, address, moments[i - 1]!))
    for (const node of gaining) {
      if (unseen[node]! > 0) unseen[node]!--
      else gains.push(node)
    }
    const isLeftToExcluded = event.nodes.length > 0 && event.nodes.every(node => faults.hit(node, 'node-excluded'))
    const rightful = gains.find(node => isFit(node, service, moment, run) && !mayMissChanges(node, moment))
    if (isLeftToExcluded && rightful !== undefined) return [`${rightful} gives it back to an excluded node`]
    // It yields at each announcement of the owner, and answers again when its query gets no reply.
    // That owner may not hear the client either, so the history need not list it.
    const queriesInVain = (node: string) =>
      faults.hit(node, 'address-lost') &&
      run.options.nodes.some(other => faults.passes(other, node) && !faults.passes(node, other))
    return gaining
      .filter(node => gains.filter(other => other === node).length > MAX_GAINS && !queriesInVain(node))
      .map(node => `${node} takes it again and again`)
  }
}

export function noFailBack(run: Run, subject: Subject): Judge {
  const { moments, options, apiNode } = run
  const { service, address } = subject
  if (!options.noFailBack) return () => undefined
  const isRecorded = byNode(run, owner =>
    throughout(moments, [boundMs('recorded') + holdDownMs(run), LAG_MS], moment => {
      const { faults } = moment
      return (
        isFit(owner, service, moment, run) &&
        faults.reachesApi(owner, apiNode) &&
        !faults.has('controller-killed', 'memberlist-secret-deleted', 'partition', 'one-way-loss') &&
        options.nodes.every(node => !mayMissChanges(node, moment))
      )
    }),
  )
  const runningIn = ({ faults }: Moment) =>
    options.nodes.filter(node => faults.hasLink(node) && faults.runsPrograms(node))
  // The announcer is only the interim owner beside a node that runs without its speaker, or if it has lost most nodes.
  const getsRecorded = byNode(run, owner =>
    throughout(
      moments,
      [boundMs('recorded'), 0],
      moment =>
        moment.announcers[address]?.join() === owner &&
        // The record takes two writes, each of which may fail any number of times.
        !moment.faults.has('api-requests-fail') &&
        2 * runningIn(moment).length >= options.nodes.length &&
        runningIn(moment).every(node => isHealthy(node, moment)),
    ),
  )
  let recorded: string | undefined
  return (moment, i) => {
    const owner = options.nodes.find(node => isRecorded[node]![i] && (node === recorded || getsRecorded[node]![i]))
    recorded = owner
    return owner === undefined
      ? undefined
      : problemIf(!announces(owner, address, moment), `it has left its recorded owner ${owner}`)
  }
}

/** No rule prefers another node. */
export function isFit(node: string, service: WatchedService, moment: Moment, run: Run): boolean {
  if (moment.lateNodes.includes(node) || moment.faults.hit(node, 'node-drained')) return false
  const lacksRule = !moment.faults.runsKubeProxy(node) && moment.nodes[node]!.proxyView.missed.includes(service.name)
  const needsLocalPod = service.policy === 'Local' || service.sharer !== undefined
  if (needsLocalPod && lacksRule) return false
  return canServe(node, service, moment, run) && passesCheck(node, moment)
}

/** For each moment: whether hold-down is over for the node. None is held after all have been without a link. */
function pastHoldDown(node: string, run: Run, fit: readonly boolean[]): boolean[] {
  const { moments, options } = run
  const isLongAfterOutage = throughout(moments, [boundMs('established'), 0], ({ faults }) =>
    options.nodes.some(other => faults.hasLink(other)),
  )
  let untilMs = settleMs(run)
  return moments.map(({ clockMs, faults }, i) => {
    const isConnected = options.nodes.every(other => !faults.hasLink(other) || faults.reach(node, other))
    if (
      !isLongAfterOutage[i] &&
      clockMs > boundMs('established') &&
      options.holdDownSeconds * 1000 > boundMs('established')
    )
      untilMs = 0
    else if (!fit[i] || !isConnected) untilMs = clockMs + settleMs(run)
    return options.holdDownSeconds === 0 || clockMs >= untilMs
  })
}

/** For each node and moment: whether the node announced the address when it was established, and still is. */
function establishedAnnouncers(run: Run, { service, address }: Subject): Record<string, boolean[]> {
  const { moments } = run
  // A session can end up to its hold time after a fault.
  const beforeMs = service.protocol === 'bgp' ? boundMs('served') : boundMs('established')
  return byNode(run, node => {
    const fit = moments.map(moment => isFit(node, service, moment, run))
    const isFree = pastHoldDown(node, run, fit)
    let holds = false
    return throughout(moments, [beforeMs, LAG_MS], (_, i) => fit[i]!).map((isEstablished, i) => {
      const moment = moments[i]!
      const hasSuccessor = run.options.nodes.some(
        other => announces(other, address, moment) && isPreferred(other, node, service, run),
      )
      holds =
        isEstablished &&
        (service.protocol === 'bgp' || isFree[i]!) &&
        !hasSuccessor &&
        (holds || announces(node, address, moment))
      return holds
    })
  })
}

export function noTakeover(run: Run, subject: Subject): Judge {
  const { service, address } = subject
  const { moments } = run
  const owns = establishedAnnouncers(run, subject)
  // Without link a node knows that it is cut off. Behind a partition, or frozen, it needs time to find the owner again.
  const knows = (node: string, owner: string, moment: Moment) =>
    !moment.faults.hasLink(node) ||
    (moment.faults.reach(node, owner) && isResponsive(node, moment) && !isOutdated(node, service, moment))
  const knowsOwner = (node: string, owner: string, i: number) =>
    throughout(moments, [boundMs('established'), LAG_MS], moment => knows(node, owner, moment))[i]
  const lacksEndpoint = byNode(run, node =>
    throughout(moments, [boundMs('established'), LAG_MS], ({ endpoints }) => !endpoints[service.name]?.includes(node)),
  )
  return (moment, i) => {
    const { event } = moment
    const owner = run.options.nodes.find(node => owns[node]![i - 1])
    if (owner === undefined) return undefined
    const claims = (node: string) =>
      (announces(node, address, moment) && !announces(node, address, moments[i - 1]!)) ||
      (event?.kind === 'gratuitous' && event.address === address && event.node === node)
    return run.options.nodes
      .filter(node => claims(node) && node !== owner && knowsOwner(node, owner, i))
      .flatMap(node => {
        if (service.policy === 'Local' && lacksEndpoint[node]![i]) return `${node} claims it without a local endpoint`
        const isWorse = isPreferred(owner, node, service, run) && !isPreferred(node, owner, service, run)
        return problemIf(
          isWorse && !mayHaveFailedToJoin(node, owner, i, run),
          `${node} claims it, although the election prefers its healthy owner ${owner}`,
        )
      })
  }
}

/** The node's speaker has just started or got its link back, and the owner's main thread has kept its join waiting. */
function mayHaveFailedToJoin(node: string, owner: string, i: number, { moments }: Run): boolean {
  const now = moments[i]!
  const isAway = ({ faults, nodes }: Moment) => !faults.hasLink(node) || nodes[node]!.speaker !== 'started'
  const lastAway = moments.findLastIndex((moment, j) => j < i && isAway(moment))
  const back = moments[lastAway + 1]!
  if (lastAway < 0 || now.clockMs - back.clockMs >= boundMs('established')) return false
  const stalls = moments.flatMap(({ event }) => (event?.kind === 'stall' && event.node === owner ? event : []))
  const overlapsMs = stalls.map(({ at, ms }) => Math.max(0, Math.min(at, now.at) - Math.max(at - ms, back.at)))
  return overlapsMs.reduce((sum, ms) => sum + ms, 0) >= boundMs('join-timeout')
}

/** For each moment: whether the node has had its link for long enough to catch up. */
export function pastRejoining(node: string, { moments }: Run): boolean[] {
  return throughout(moments, [boundMs('rejoining'), 0], ({ faults }) => !faults.hit(node, 'link-down'))
}

export function noWithdrawal(run: Run, subject: Subject): Judge {
  const { service, address } = subject
  const holds = establishedAnnouncers(run, subject)
  // The client does not see the successor if that cannot reach it.
  const isHidden = (node: string, { faults }: Moment) => faults.hasLink(node) && !faults.reach(node, 'client')
  const hasRejoined = byNode(run, node => pastRejoining(node, run))
  // A speaker that wakes has yet to detect the nodes that failed meanwhile, and leaves their addresses to them.
  const isAwake = (node: string, { faults }: Moment) => !faults.hit(node, 'node-hangs', 'speaker-frozen')
  const hasDetected = byNode(run, node =>
    throughout(run.moments, [detectionMs(run), 0], moment => isAwake(node, moment)),
  )
  return (moment, i) => {
    const isRejoining = (node: string) =>
      (moment.faults.hasLink(node) && !hasRejoined[node]![i]) || (isAwake(node, moment) && !hasDetected[node]![i])
    const mayYield = (node: string) =>
      run.options.nodes.some(
        other =>
          (isHidden(other, moment) || isRejoining(other) || !isInformed(other, service, moment, run)) &&
          isPreferred(other, node, service, run),
      )
    // It may elect a node by an outdated record, or balance among dead nodes that it still counts.
    const mayElectWrongly = (node: string) =>
      service.protocol === 'layer2' &&
      (!isInformed(node, service, moment, run) ||
        (run.options.balancedPlacement && unconfirmedLosses(node, moment, run) > 2))
    const holders = run.options.nodes.filter(node => holds[node]![i] && !mayYield(node) && !mayElectWrongly(node))
    if (holders.length === 0) return undefined
    return holders.filter(node => !announces(node, address, moment)).map(node => `healthy ${node} withdrew it`)
  }
}

const digests = new Map<string, string>()

/** As the layer 2 guide describes the election, without the product's code. Two options may prefer any node. */
function isPreferred(
  node: string,
  other: string,
  { protocol, addresses }: WatchedService,
  { options }: Header,
): boolean {
  if (protocol === 'bgp' || node === other) return false
  const digestOf = (name: string) => {
    const text = `${name}#${addresses[0]}`
    if (!digests.has(text)) digests.set(text, createHash('sha256').update(text).digest('hex'))
    return digests.get(text)!
  }
  return options.balancedPlacement || options.noFailBack || digestOf(node) < digestOf(other)
}
