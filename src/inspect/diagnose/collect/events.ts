/** Reads the warnings that Kubernetes has about Services, Pods, and the workloads that create Pods. */

import { type EventResource, type PodResource, parseService, STATUS_CONTESTED } from '../../../api/index.ts'
import { admit } from '../../../core/announcement/index.ts'
import { type Cluster, type LiveCluster, listKind, parsedConfig, tried } from '../../source/index.ts'
import type { Evidence } from '../evidence.ts'
import type { Warning } from '../foreign/kubernetes.ts'
import { oneLine } from './logs.ts'

const KINDS = ['Pod', 'DaemonSet', 'ReplicaSet', 'StatefulSet']

/** The warnings that still hold, the newest last. Undefined if the user may not list events. */
export async function warningsIn(namespace: string | undefined, { kube }: Pick<LiveCluster, 'kube'>) {
  const events = await tried(listKind(kube, 'events', { namespace }))
  if (events === undefined) return undefined
  const ofWorkloads = events.filter(({ involvedObject: { kind = '' } }) => KINDS.includes(kind)).sort(byTime)
  return sinceLastSuccess(ofWorkloads).filter(isUsefulWarning).map(warningOf)
}

/** Events stay for an hour. An object's events from before its Pod was created or placed are about a past trouble. */
function sinceLastSuccess(events: readonly EventResource[]): EventResource[] {
  const lastSuccess = new Map<string, number>()
  for (const [index, event] of events.entries())
    if (event.reason === 'SuccessfulCreate' || event.reason === 'Scheduled') lastSuccess.set(subjectOf(event), index)
  return events.filter((event, index) => index >= (lastSuccess.get(subjectOf(event)) ?? 0))
}

/** `BackOff` follows every failure of a container, and never says which. */
function isUsefulWarning({ type, reason }: EventResource): boolean {
  return type === 'Warning' && reason !== 'BackOff'
}

function warningOf({ involvedObject: { kind = '', name = '' }, message = '' }: EventResource): Warning {
  return { kind, name, message: oneLine(message) }
}

function subjectOf({ involvedObject: { kind, name } }: EventResource): string {
  return `${kind} ${name}`
}

/** The reasons of a speaker's events about its memberlist address, and that of kubelet for a new container. */
const ADDRESS_REASONS = ['memberlistAddressLost', 'memberlistAddressRestored', 'Started']

/** The Pods whose speaker has lost its memberlist address. Such a speaker cannot be queried, but writes an event. */
export async function podsWithoutAddress(
  pods: readonly PodResource[],
  { kube, namespace }: Pick<LiveCluster, 'kube' | 'namespace'>,
): Promise<string[]> {
  if (pods.length === 0) return []
  const all = (await tried(listKind(kube, 'events', { namespace }))) ?? []
  const relevant = all.filter(({ reason = '' }) => ADDRESS_REASONS.includes(reason)).sort(byTime)
  const newest = new Map(relevant.map(({ involvedObject, reason }) => [involvedObject.name, reason]))
  return pods.map(({ metadata }) => metadata.name).filter(name => newest.get(name) === 'memberlistAddressLost')
}

/** Reads nothing while every load balancer Service, or the one with the key `only`, has an address of a pool. */
export async function evidenceAboutOtherWriters(
  { kube }: Pick<LiveCluster, 'kube'>,
  cluster: Cluster,
  only?: string,
): Promise<Evidence> {
  const parsed = parsedConfig(cluster.snapshot)
  if (!('config' in parsed)) return {}
  const waiting = cluster.services
    .filter(({ spec }) => spec?.type === 'LoadBalancer')
    .map(parseService)
    .filter(service => service.key === (only ?? service.key) && !('pool' in admit(service, parsed.config)))
  const namespaces = [...new Set(waiting.map(({ namespace }) => namespace))]
  if (namespaces.length === 0) return {}
  const namespace = namespaces.length === 1 ? namespaces[0] : undefined
  const fieldSelector = `reason=${STATUS_CONTESTED}`
  const events = (await tried(listKind(kube, 'events', { namespace, fieldSelector }))) ?? []
  // Matched by UID, because events outlast a Service that was created again, for example with a class.
  const newest = new Map(events.sort(byTime).map(({ involvedObject, message = '' }) => [involvedObject.uid, message]))
  const contested = waiting.filter(({ uid }) => newest.has(uid)).map(({ key, uid }) => [key, oneLine(newest.get(uid)!)])
  return contested.length === 0 ? {} : { contested: Object.fromEntries(contested) }
}

function byTime(a: EventResource, b: EventResource): number {
  return (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? '')
}
