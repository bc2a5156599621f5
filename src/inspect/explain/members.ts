/** Finds the nodes whose speaker can be working, from Pods and Nodes. */
import type { NodeResource } from '../../api/index.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import type { Answers, Cluster } from '../source/index.ts'
import { podsOf } from '../source/index.ts'
import { whyIdle } from './processes.ts'

export interface Members {
  /** Undefined if no speaker Pod is known and no Node is down. Then every Node counts. */
  readonly nodes: ReadonlySet<string> | undefined
  /** Why the speakers of the other nodes cannot be working. */
  readonly absent: ReadonlyMap<string, Reason>
}

export function membersOf({ pods, snapshot: { nodes = [] } }: Cluster): Members {
  const absent = new Map<string, Reason>()
  const present = new Set<string>()
  const speakers = podsOf('speaker', pods)
  for (const pod of speakers) {
    const [node, reason] = [pod.spec?.nodeName, whyIdle(pod)]
    if (node === undefined) continue
    if (reason === undefined) present.add(node)
    else absent.set(node, reason)
  }
  if (speakers.length === 0) for (const { metadata } of nodes) present.add(metadata.name)
  for (const node of present) absent.delete(node)
  for (const node of nodes) {
    const reason = whyDown(node)
    if (reason === undefined) continue
    absent.set(node.metadata.name, reason)
    present.delete(node.metadata.name)
  }
  return { nodes: speakers.length === 0 && absent.size === 0 ? undefined : present, absent }
}

/** The nodes that are not ready, and whose speaker the other speakers still hear. */
export function runningOnUnreadyNodes(absent: Members['absent'], views: Answers['views']): string[] {
  const isHeard = (node: string) => views.some(({ speaker }) => speaker.members?.includes(node))
  return [...absent].flatMap(([node, { code }]) => (code === 'nodeNotReady' && isHeard(node) ? node : []))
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
