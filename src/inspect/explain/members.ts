/** Finds the nodes whose speaker can be working, from Pods and Nodes. */
import type { NodeResource, PodResource } from '../../api/index.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import type { Answers, Cluster } from '../source/index.ts'
import { podsOf } from '../source/index.ts'
import { whyIdle } from './processes.ts'

export interface Members {
  /** Undefined if no speaker Pod is known and no Node is down. Then every Node counts. */
  readonly nodes: ReadonlySet<string> | undefined
  /** By node: why its speaker's Pod, or the node itself, is not ready. Only the stale ones are among `nodes`. */
  readonly absent: ReadonlyMap<string, Reason>
  /** Nodes whose speaker was ready and still runs. It goes on announcing, but may learn of no changes. */
  readonly stale: ReadonlySet<string>
}

export function membersOf({ pods, snapshot: { nodes = [] } }: Cluster): Members {
  const absent = new Map<string, Reason>()
  const present = new Set<string>()
  const stale = new Set<string>()
  const speakers = podsOf('speaker', pods)
  for (const pod of speakers) {
    const [node, reason] = [pod.spec?.nodeName, whyIdle(pod)]
    if (node === undefined) continue
    if (reason === undefined) present.add(node)
    else absent.set(node, reason)
    if (reason !== undefined && hasLostReadiness(pod)) stale.add(node)
  }
  if (speakers.length === 0) for (const { metadata } of nodes) present.add(metadata.name)
  for (const node of present) {
    absent.delete(node)
    stale.delete(node)
  }
  for (const node of nodes) {
    const reason = whyDown(node)
    if (reason === undefined) continue
    absent.set(node.metadata.name, reason)
    present.delete(node.metadata.name)
    stale.delete(node.metadata.name)
  }
  const isUnknown = speakers.length === 0 && absent.size === 0
  return { nodes: isUnknown ? undefined : new Set([...present, ...stale]), absent, stale }
}

/**
 * Whether the Pod stopped being ready while the speaker's present process ran. One that has never been ready may be
 * waiting at its start. Kubelet writes both times, by one clock, and in a form that sorts as text.
 */
function hasLostReadiness(pod: PodResource): boolean {
  const { metadata, status: { conditions = [], containerStatuses = [] } = {} } = pod
  const startedAt = speakerIn(pod)?.state?.running?.startedAt
  const unreadySince = conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime
  if (startedAt === undefined || unreadySince === undefined || metadata.deletionTimestamp !== undefined) return false
  // Without FRR beside it, the speaker has no routes. In the Pod of a dead node, all containers are shown as ready.
  return unreadySince > startedAt && containerStatuses.every(({ name, ready }) => (name === 'speaker' ? !ready : ready))
}

/** The nodes whose speaker runs although its Pod or its node is not ready. */
export function runningUnready(cluster: Cluster, views: Answers['views']): string[] {
  const { absent, stale } = membersOf(cluster)
  const lists = views.flatMap(({ speaker: { members } }) => (members ? [members] : []))
  // A stale speaker that the others do not hear may hang.
  const isHeard = (node: string) => (lists.length === 0 ? stale.has(node) : lists.some(list => list.includes(node)))
  const answers = (node: string) => views.some(view => view.node === node)
  const lacksSidecar = (node: string) =>
    podsOf('speaker', cluster.pods).some(pod => pod.spec?.nodeName === node && isOnlySidecarUnready(pod))
  return [...absent]
    .filter(([node, { code }]) => answers(node) || isHeard(node) || (code === 'podNotReady' && lacksSidecar(node)))
    .map(([node]) => node)
}

function isOnlySidecarUnready(pod: PodResource): boolean {
  return speakerIn(pod)?.ready === true && pod.status!.containerStatuses!.some(({ ready }) => !ready)
}

function speakerIn({ status }: PodResource) {
  return status?.containerStatuses?.find(({ name }) => name === 'speaker')
}

export function whyDown({ metadata: { name }, status }: NodeResource): Reason | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  if (ready === undefined || ready.status === 'True') return undefined
  const message = `is not ready${ready.message ? `: ${ready.message}` : ''}`
  return { code: 'nodeNotReady', message, object: { kind: 'Node', name } }
}

/** Adds to each node without a working speaker what is known about that speaker. */
export function withMissingSpeakers<R extends { readonly node: string; readonly reasons: readonly Reason[] }>(
  rows: readonly R[],
  { absent }: Members,
): R[] {
  return rows.map(row => {
    const known = absent.get(row.node)
    if (known === undefined) return row
    const reasons = row.reasons.map(reason =>
      reason.code === 'memberMissing' ? { ...known, code: reason.code } : reason,
    )
    return { ...row, reasons }
  })
}
