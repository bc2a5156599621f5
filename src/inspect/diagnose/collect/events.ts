/** Reads the warnings that Kubernetes has about Pods, and about the workloads that create them. */
import type { EventResource, PodResource } from '../../../api/index.ts'
import { type LiveCluster, listKind, tried } from '../../source/index.ts'
import type { Warning } from '../foreign/kubernetes.ts'
import { oneLine } from './logs.ts'

const KINDS = ['Pod', 'DaemonSet', 'ReplicaSet', 'StatefulSet']

/** The newest last. `BackOff` is left out: it follows every failure of a container, and never says which. */
export async function warningsIn(namespace: string | undefined, { kube }: Pick<LiveCluster, 'kube'>) {
  const all = (await tried(listKind(kube, 'events', { namespace })))
    ?.filter(({ involvedObject: { kind = '' } }) => KINDS.includes(kind))
    .sort(byTime)
  const successes = new Map(all?.flatMap((event, index) => (isSuccess(event) ? [[subjectOf(event), index]] : [])))
  return all
    ?.filter(({ type, reason }, index) => {
      const isOver = index < (successes.get(subjectOf(all[index]!)) ?? 0)
      return type === 'Warning' && reason !== 'BackOff' && !isOver
    })
    .map(
      ({ involvedObject: { kind = '', name = '' }, message = '' }): Warning => ({
        kind,
        name,
        message: oneLine(message),
      }),
    )
}

/** Events stay for an hour. Those before a Pod was created or placed are about a trouble that is over. */
function isSuccess({ reason }: EventResource): boolean {
  return reason === 'SuccessfulCreate' || reason === 'Scheduled'
}

function subjectOf({ involvedObject: { kind, name } }: EventResource): string {
  return `${kind} ${name}`
}

/** The reasons of a speaker's events about its memberlist address, and that of kubelet for a new container. */
const ADDRESS_REASONS = ['memberlistAddressLost', 'memberlistAddressRestored', 'Started']

/** Those of the Pods whose speaker has lost its memberlist address. It cannot be queried there, but writes an event. */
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

function byTime(a: EventResource, b: EventResource): number {
  return (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? '')
}
