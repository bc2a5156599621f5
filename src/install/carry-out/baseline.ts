/** What worked before the change, so that the closing check blames the change only for what got worse. */
import { type EventResource, services } from '../../api/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { type PlannedAnnouncement, planCluster } from '../../inspect/plan/index.ts'
import { listCluster } from '../../inspect/source/index.ts'
import type { ProblemRow } from '../../inspect/status/index.ts'
import type { Cluster, Status } from '../cluster.ts'
import { belongsTo, type Pod, type Workload } from '../objects.ts'
import type { Change } from '../plan/index.ts'
import type { Host } from '../request.ts'
import { isWorkload } from '../running.ts'
import { versionOf } from './stuck-pods.ts'
import { downSessionsOfUpstream } from './upstream-sessions.ts'

export interface Baseline {
  /** The Services that had an address and were announced, each with its addresses. */
  readonly served: ReadonlyMap<string, readonly string[]>
  /** The Services whose loss the user has accepted. The plan has named them already. */
  readonly accepted: ReadonlySet<string>
  /** The failures of sessions and of MetalLB's own parts, as `keysOf` names them. */
  readonly failures: ReadonlySet<string>
  /** The events of earlier preemptions, as `versionOf` names them. */
  readonly preemptions: ReadonlySet<string>
  /** Those of the change. Only their Pods' preemptions count. */
  readonly workloads: readonly Workload[]
}

const sessionKey = (router: string, node: string) => `session ${router} ${node}`

/** A key for each session or node that the problem concerns. Its words may differ between two releases. */
export function keysOf({ part, code, routers, nodes }: ProblemRow): string[] {
  if (nodes.length === 0) return [code]
  if (part !== 'bgp' || routers.length === 0) return nodes.map(node => `${code} ${node}`)
  return routers.flatMap(router => nodes.map(node => sessionKey(router, node)))
}

export async function addressesIn(cluster: Pick<Cluster, 'list'>): Promise<Map<string, string[]>> {
  const all = (await cluster.list(services)).filter(({ spec }) => spec?.type === 'LoadBalancer')
  return new Map(
    all.map(({ metadata, status }) => [
      objectKey(metadata),
      status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? [],
    ]),
  )
}

type Preemption = EventResource & { related?: { uid?: string } }

/** The scheduler records a preemption at the victim, with the Pod that took its place as the related object. */
export async function preemptionsBy(
  cluster: Pick<Cluster, 'get'>,
  workloads: readonly Workload[],
): Promise<EventResource[]> {
  const events = await cluster.get<Preemption>('events', '--all-namespaces', '--field-selector=reason=Preempted')
  if (events.length === 0) return []
  const ours = (await cluster.get<Pod>('pods')).filter(pod => workloads.some(workload => belongsTo(pod, workload)))
  return events.filter(({ related }) => ours.some(({ metadata }) => metadata.uid === related?.uid))
}

export async function readBaseline({ clock, hash }: Host, cluster: Cluster, change: Change): Promise<Baseline> {
  const accepted = new Set(change.acceptedLosses.map(({ service }) => service))
  const workloads = change.objects.filter(isWorkload)
  const preemptions = new Set((await preemptionsBy(cluster, workloads)).map(versionOf))
  if (change.verb === 'install') return { served: new Map(), accepted, failures: new Set(), preemptions, workloads }
  const [status, addresses, announcements] = await Promise.all([
    cluster.status(),
    addressesIn(cluster),
    plannedAnnouncements(cluster, hash),
  ])
  const problems = change.verb === 'upgrade' ? failuresIn(status) : reliableFailuresIn(status)
  const failures = new Set(problems.flatMap(keysOf))
  if (change.verb === 'take over')
    for (const { router, node } of await downSessionsOfUpstream(clock, cluster, status.routers))
      failures.add(sessionKey(router, node))

  const excused = new Set([
    ...accepted,
    ...problems.filter(({ part }) => part === 'services').flatMap(({ services }) => services),
  ])
  const reachesClients = (announcement: PlannedAnnouncement) =>
    announcement.protocol === 'layer2' ||
    announcement.peers.some(peer => announcement.nodes.some(node => !failures.has(sessionKey(peer, node))))
  const served = [...addresses].filter(
    ([key, { length }]) => length > 0 && !excused.has(key) && (announcements?.get(key)?.some(reachesClients) ?? true),
  )
  return { served: new Map(served), accepted, failures, preemptions, workloads }
}

/** A session that is not reported yet is worth waiting for, unless the user may not read the reports. */
export function failuresIn({ problems, unread }: Status): ProblemRow[] {
  const mayBeReported = (code: string) => code === 'sessionNotReported' && !unread.includes('bgpsessionstates')
  return problems.filter(({ status, code }) => status === 'fail' || mayBeReported(code))
}

/** Upstream's older releases do not report what they announce, so the status can take working Services for broken. */
function reliableFailuresIn({ problems }: Status): ProblemRow[] {
  return problems.filter(({ status, part }) => status === 'fail' && part !== 'services')
}

/** By Service. Undefined if the stored configuration is not valid. */
async function plannedAnnouncements(cluster: Cluster, hash: Host['hash']) {
  const plan = planCluster(await listCluster(cluster, { namespace: cluster.namespace }), { hash })
  if (plan.kind !== 'plan') return undefined
  return new Map(plan.services.map(service => [objectKey(service), service.announcements]))
}
