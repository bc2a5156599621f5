/** How long an address may be out of service. That depends on its protocol, and on what has failed. */
import { ENDS_PROGRAMS, type Fault, type FaultKind, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { blocksChecks, isHealthy, mayMissChanges, unconfirmedLosses } from './health.ts'
import { hasHeartbeats } from './history.ts'
import { detectionMs, pauseWaitMs, type Run, type Subject } from './judge.ts'
import type { Moment } from './moments.ts'

/** The bounds for a single fault in layer 2. */
const SINGLE: Partial<Record<FaultKind, string>> = {
  'link-down': 'served-crash',
  reboot: 'served-crash',
  'node-removed': 'served-crash',
  'address-lost': 'served-crash',
  'speaker-killed': 'served-speaker',
  'speaker-frozen': 'served-speaker',
  partition: 'served-partition',
  'one-way-loss': 'served-partition',
  rollout: 'served-planned',
  'node-drained': 'served-planned',
  'node-excluded': 'served-planned',
  'node-deleted': 'served-planned',
  'node-hangs': 'served-hang',
  'node-reset': 'served-hang',
  'node-shutdown': 'served-hang',
}

/** After these, a node returns with all its programs. */
const OF_NETWORK: readonly FaultKind[] = ['link-down', 'partition', 'one-way-loss', 'address-lost']
/** After these, not even the node's kernel answers. */
const SILENCING: readonly FaultKind[] = [...OF_NETWORK, 'reboot', 'node-removed']
/** A node that is off, or has yet to join, takes no part in a failover. */
const ABSENT: readonly FaultKind[] = ['reboot', 'node-removed', 'speaker-pending']

/** A real client needs time to give a connection up, and to repeat ARP. */
const REAL_CLIENT_MS = 2000
/** Memberlist alone finds this many dead nodes within the bound of `served`. */
const LOSSES_WITHIN_BOUND = 3

export function servedBoundMs(run: Run, subject: Subject, first: Moment, last: Moment): number {
  if (subject.service.protocol === 'bgp') return boundMs('served')
  const mayMissRecord = run.options.noFailBack && run.options.nodes.some(node => mayMissChanges(node, first))
  const failoverMs = failoverBoundMs(run, subject, first, last)
  return withCacheMs(failoverMs, run, subject.address, first, last) + (mayMissRecord ? boundMs('missed-record') : 0)
}

function failoverBoundMs(run: Run, { service }: Subject, first: Moment, last: Moment): number {
  const { options, simulated } = run
  const recent = momentsAround(run, first.clockMs, last)
  const single = singleFaultBound(recent, first)
  const healthy = options.nodes.filter(node => isHealthy(node, first))
  const hasWitness = hasHeartbeats(run) && healthy.length >= 2
  const furtherLosses = Math.max(0, ...healthy.map(node => unconfirmedLosses(node, first, run) - LOSSES_WITHIN_BOUND))
  // The real kube-proxy sends a random share of the connections to the Pods of a dead node.
  const isMeasurable = simulated !== undefined || service.policy === 'Local'
  if (single === undefined || !hasWitness || !isMeasurable)
    return boundMs('served') + detectionMs(run) + furtherLosses * boundMs('unconfirmed')
  const isSilent = faultsIn([first]).some(({ kind }) => SILENCING.includes(kind))
  const waitMs = isSilent || blocksChecks(run) ? pauseWaitMs(run, service) : 0
  // The others probe a silent node while the detection time runs.
  const singleMs =
    single === 'served-hang'
      ? Math.max(boundMs(single), boundMs('served-crash') + detectionMs(run))
      : boundMs(single) + detectionMs(run) + waitMs
  const firewallMs = blocksChecks(run) ? boundMs('firewall') : 0
  // A node that boots before it is given up keeps its clients, which wait for kube-proxy.
  const bootsEarly = recent.some(
    ({ event, clockMs }) =>
      event?.kind === 'repair' &&
      ENDS_PROGRAMS.includes(event.fault.kind) &&
      clockMs < first.clockMs + singleMs + firewallMs,
  )
  return bootsEarly ? boundMs('served') + detectionMs(run) : singleMs + firewallMs + (simulated ? 0 : REAL_CLIENT_MS)
}

/** The name of the short bound, if the outage has only one possible cause. */
function singleFaultBound(recent: readonly Moment[], first: Moment): string | undefined {
  const isLongGone = (fault: Fault) =>
    ABSENT.includes(fault.kind) && recent.every(({ faults }) => faults.all.includes(fault))
  const [fault, ...others] = faultsIn(recent).filter(fault => !isLongGone(fault))
  if (fault === undefined || others.length > 0) return undefined
  if (first.faults.all.includes(fault)) return SINGLE[fault.kind]
  const hasEnded = recent.some(({ clockMs, faults }) => clockMs <= first.clockMs && faults.all.includes(fault))
  return hasEnded && OF_NETWORK.includes(fault.kind) ? 'served-return' : undefined
}

/** A client that has missed the gratuitous packets waits for their next repetition, or else for its entry to expire. */
function withCacheMs(failoverMs: number, run: Run, address: string, first: Moment, last: Moment): number {
  // The entry went wrong when the client lost the owner. Other nodes may have become able since. A connection alone
  // shows nothing, because a node that has given the address up still forwards.
  const hasOwner = ({ connects, announcers }: Moment) => connects[address] && Boolean(announcers[address]?.length)
  const served = run.moments.findLastIndex(moment => moment.clockMs < first.clockMs && hasOwner(moment))
  const failedMs = Math.max(run.moments[served + 1]!.clockMs, first.clockMs - boundMs('neighbor-cache'))
  if (!mayHaveMissedPackets(momentsAround(run, failedMs, last), address)) return failoverMs
  const outage = run.moments.slice(run.moments.indexOf(first), run.moments.indexOf(last) + 1)
  const isSure = (node: string) => outage.every(moment => isSureOwner(node, moment, run))
  const repeats = last.announcers[address]!.some(isSure) || isOnlyOneNodeLost(momentsAround(run, failedMs, last))
  // Each repetition comes half as late again as the one before.
  const repetitionMs = failoverMs + (first.clockMs - run.moments[served + 1]!.clockMs) / 2
  return Math.min(boundMs('neighbor-cache'), repeats ? repetitionMs : Infinity)
}

/** The others have kept their links and have no rival, so they repeat without the API server or a majority. */
function isOnlyOneNodeLost(recent: readonly Moment[]): boolean {
  const [loss, ...others] = faultsIn(recent).filter(({ on }) => on.join() !== 'client')
  return others.length === 0 && loss?.on.length === 1 && !recent.at(-1)!.faults.hasLink(loss.on[0]!)
}

function isSureOwner(node: string, moment: Moment, { options, apiNode }: Run): boolean {
  const { faults } = moment
  const reached = options.nodes.filter(other => isHealthy(other, moment) && faults.reach(node, other))
  return 2 * reached.length > options.nodes.length && faults.reachesApi(node, apiNode) && !mayMissChanges(node, moment)
}

function mayHaveMissedPackets(recent: readonly Moment[], address: string): boolean {
  const faults = faultsIn(recent)
  const hidesAnnouncements = faults.some(({ on, towards = [] }) => [...on, ...towards].includes('client'))
  const hidesSecondOwner =
    faults.some(({ towards }) => towards !== undefined) &&
    recent.some(one => (one.announcers[address]?.length ?? 0) > 1)
  return (
    (hidesAnnouncements || hidesSecondOwner) && faults.length > 1 && Boolean(recent.at(-1)!.announcers[address]?.length)
  )
}

/** Those of an outage, and of the time before it in which its cause may lie. */
function momentsAround({ moments }: Run, fromMs: number, last: Moment): Moment[] {
  return moments.filter(({ clockMs }) => clockMs > fromMs - boundMs('served') && clockMs <= last.clockMs)
}

function faultsIn(moments: readonly Moment[]): Fault[] {
  return [...new Set(moments.flatMap(({ faults }) => faults.all))].filter(({ kind }) => !HARMLESS.includes(kind))
}
