/** Where test packets were lost, taken together by place and cause. */
import { groupBy } from '../../../core/sets.ts'
import { shortList } from '../../../core/words.ts'
import { endpointsOf, hasLocalPolicy, hasLostItsPod, isLetIn, type ServiceSubject } from '../facts.ts'
import { type Details, type Finding, fail, warn } from '../finding.ts'
import type { Fate, Traced } from './follow.ts'

export interface Loss {
  /** The first of its kind, and its series. */
  readonly fate: Fate
  readonly series: Traced
  readonly all: readonly { readonly fate: Fate; readonly series: Traced }[]
  /** The nodes that saw the packets last. */
  readonly nodes: readonly string[]
  readonly lost: number
  /** How many took the same way and were not lost. */
  readonly passed: number
}

/** One lost packet is no fault. */
export const LEAST_LOST = 2
/** With fewer packets, an endpoint may get none by chance. */
const FOR_EACH_ENDPOINT = 4

/** The largest first. Packets in the name of a host outside count only where those of nodes show no fault. */
export function lossesOf(subject: ServiceSubject): Loss[] {
  const all = tracedIn(subject)
  const onLink = grouped(all.filter(({ kind }) => kind === 'node'))
  if (onLink.some(loss => !sparesClients(loss, subject))) return onLink
  return [...onLink, ...grouped(standInsOf(subject))]
}

/** Without those of packets for Pods that are gone: wherever these end, the path is not at fault. */
export function lossesOnPath(subject: ServiceSubject): Loss[] {
  return lossesOf(subject).filter(({ all }) =>
    all.some(({ fate: { to } }) => to === undefined || !hasLostItsPod(to.address, subject)),
  )
}

/** Without those that `loadBalancerSourceRanges` keeps out. */
export function tracedIn(subject: ServiceSubject): Traced[] {
  return (subject.probes?.traced ?? []).filter(({ source }) => isLetIn(source, subject.service))
}

/** A rule may treat what begins within the node differently. Then the series for comparison is lost too. */
export function standInsOf(subject: ServiceSubject): Traced[] {
  const all = tracedIn(subject)
  const spoilt = grouped(all.filter(({ kind }) => kind === 'comparison')).flatMap(loss => loss.all)
  return all
    .filter(({ kind }) => kind === 'client' || kind === 'gateway')
    .filter(({ through }) => !spoilt.some(({ series }) => series.through === through))
    .filter(({ fates }) => !fates.some(fate => fate.interface === 'lo' && fate.obstacle?.why === 'reversePath'))
}

/** Whether the fate of every test packet through the node is known. The other tests then have nothing to add. */
export function isFollowed(node: string, subject: ServiceSubject): boolean {
  const own = tracedIn(subject).filter(({ kind, through }) => kind === 'node' && through === node)
  return own.length > 0 && own.every(({ fates }) => fates.every(({ end }) => end !== 'unknown'))
}

function grouped(all: readonly Traced[]): Loss[] {
  const lost = all.flatMap(series =>
    series.fates.filter(({ end }) => end !== 'passed' && end !== 'unknown').map(fate => ({ fate, series })),
  )
  const keyOf = ({ fate, series }: (typeof lost)[number]) => {
    const { end, obstacle, node, isAnswer, hasWrongMac, to } = fate
    if (end === 'network' && !hasWrongMac && passedBeside(fate, series).length > 0) return 'sporadic'
    const place = end === 'pod' ? to?.address : end === 'network' ? isOnLink(fate, series) : obstacle && node
    return [end, obstacle?.why, place, isAnswer, hasWrongMac, fate.isHeld].join()
  }
  return [...groupBy(lost, keyOf).values()]
    .map(group => {
      const sorted = group.toSorted((a, b) => b.fate.count - a.fate.count)
      return {
        series: sorted[0]!.series,
        // Kernels limit the rate of ICMP errors, so most rejected packets get none.
        fate: { ...sorted[0]!.fate, rejection: sorted.find(({ fate }) => fate.rejection)?.fate.rejection },
        all: sorted,
        nodes: [...new Set(group.map(({ fate }) => fate.node!))].sort(),
        lost: countOf(group.map(({ fate }) => fate)),
        passed: countOf([...new Set(group.flatMap(({ fate, series }) => passedBeside(fate, series)))]),
      }
    })
    .filter(({ lost }) => lost >= LEAST_LOST)
    .sort((a, b) => b.lost - a.lost)
}

function passedBeside(fate: Fate, series: Traced): Fate[] {
  const isAnyEndpoint = fate.to === undefined || isOnLink(fate, series)
  return series.fates.filter(({ end, to }) => end === 'passed' && (isAnyEndpoint || to?.address === fate.to?.address))
}

export function countOf(fates: readonly Fate[]): number {
  return fates.reduce((sum, { count }) => sum + count, 0)
}

/** Whether it was lost on the link between the sender and the announcing node, and not between that and a Pod. */
export function isOnLink({ end, isAnswer, node, to }: Fate, { through }: Traced): boolean {
  return end === 'network' && (isAnswer ? node === through : to === undefined)
}

function sparesClients({ all }: Loss, subject: ServiceSubject): boolean {
  return all.every(({ fate, series }) => isFaultOfSender(fate, series, subject) || podAdmitsClient(fate, subject))
}

/** If the packets of another node do pass the link, the fault is at the sender, which clients do not need. */
function isFaultOfSender(fate: Fate, lost: Traced, subject: ServiceSubject): boolean {
  return (
    isOnLink(fate, lost) &&
    tracedIn(subject).some(
      ({ from, via, port, protocol, fates }) =>
        from !== lost.from &&
        [via, port, protocol].join() === [lost.via, lost.port, lost.protocol].join() &&
        fates.every(({ end }) => end === 'passed'),
    )
  )
}

/** With the policy Local a Pod sees the source of packets, and may admit `--client` but no node. */
function podAdmitsClient({ end, to }: Fate, subject: ServiceSubject): boolean {
  const ofClient = tracedIn(subject)
    .flatMap(({ kind, fates }) => (kind === 'client' ? fates : []))
    .filter(fate => fate.to?.address === to?.address && fate.to?.port === to?.port)
  const hasPassed = ofClient.length > 0 && ofClient.every(fate => fate.end === 'passed')
  return end === 'pod' && hasLocalPolicy(subject) && hasPassed
}

/** The gateway only stands for hosts that are no nodes, and a rule against it may be meant. */
export function report(loss: Loss, subject: ServiceSubject, summary: string, details: Details): Finding {
  const { nodes, series } = loss
  const isHarmless = series.kind === 'gateway' || sparesClients(loss, subject)
  return (isHarmless ? warn : fail)(summary, { ...(nodes.length === 1 ? { node: nodes[0] } : { nodes }), ...details })
}

/** `packets`, or `5 of 48 packets`. */
export function share({ lost, passed }: Loss, what = 'packets'): string {
  return passed === 0 ? what : `${lost} of ${lost + passed} ${what}`
}

/** `from 192.0.2.7 to 192.0.2.10 port 80`. The source is named only if it makes the difference. */
export function flowOf({ kind, source, address, port, protocol }: Traced): string {
  const from = kind === 'client' ? `from the client ${source} ` : kind === 'gateway' ? `from ${source} ` : ''
  return `${from}to ${address} ${protocol === 'UDP' ? 'UDP ' : ''}port ${port}`
}

export function endpointAt(address: string | undefined, subject: ServiceSubject) {
  const { nodeName: node, targetRef } = endpointsOf(subject).find(one => one.addresses?.includes(address!)) ?? {}
  const pod = targetRef?.name
  return { address, node, pod, name: pod === undefined ? `the endpoint ${address}` : `Pod ${pod} (${address})` }
}

/** The endpoints that the packets were for. If they were lost before that shows: those that got none. */
export function endpointsBehind({ fate, series, all, passed }: Loss, subject: ServiceSubject) {
  if (fate.to !== undefined)
    return [...new Set(all.flatMap(({ fate }) => fate.to?.address ?? []))].map(one => endpointAt(one, subject))
  const alike = tracedIn(subject).filter(({ through, port, kind }) =>
    [through === series.through, port === series.port, kind === series.kind].every(Boolean),
  )
  const reached = alike.flatMap(({ fates }) => fates.map(({ to }) => to?.address))
  const eligible = endpointsOf(subject)
    .filter(({ conditions }) => conditions?.ready !== false)
    .filter(({ nodeName }) => !hasLocalPolicy(subject) || nodeName === series.through)
    .flatMap(({ addresses = [] }) => addresses.slice(0, 1))
    .filter(address => address.includes(':') === series.address.includes(':'))
  const isChance = passed > 0 && countOf(alike.flatMap(({ fates }) => fates)) < FOR_EACH_ENDPOINT * eligible.length
  return isChance ? [] : eligible.filter(one => !reached.includes(one)).map(one => endpointAt(one, subject))
}

export function namesOf({ nodes }: Loss): string {
  return shortList(nodes)
}
