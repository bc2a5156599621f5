/** Whether traffic should leave a node while it still forwards: maintenance (RFC 8326). */
import { type Community, compareCommunities, formatCommunity } from '../config/index.ts'
import { DRAIN_LABEL, type Node } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { type AnnouncementOptions, type ClusterState, lastKnownNode } from './cluster-state.ts'

/** "GRACEFUL_SHUTDOWN", RFC 8326 section 4.1. */
const GRACEFUL_SHUTDOWN: Community = { kind: 'standard', parts: [65535, 0] }

interface Preference {
  readonly localPref?: number
  readonly communities: readonly Community[]
}

/** Makes routers prefer any other path (RFC 8326 section 4.2). The community also works in other ASes. */
export function leastPreferred<T extends Preference>(route: T): T {
  const others = route.communities.filter(one => formatCommunity(one) !== formatCommunity(GRACEFUL_SHUTDOWN))
  return { ...route, localPref: 0, communities: [...others, GRACEFUL_SHUTDOWN].sort(compareCommunities) }
}

/** A cordon alone drains only with `--drain-cordoned`, because a cordoned node may serve for a long time. */
export function drainReason(
  node: Node | undefined,
  { drainCordoned }: Pick<AnnouncementOptions, 'drainCordoned'>,
): Reason | undefined {
  if (node === undefined) return undefined
  const { name, labels, unschedulable } = node
  const object = { kind: 'Node', name }
  if (Object.hasOwn(labels, DRAIN_LABEL) && labels[DRAIN_LABEL] !== 'false')
    return { code: 'nodeDrained', message: `node ${name} is labelled ${DRAIN_LABEL}`, object }
  if (drainCordoned && unschedulable) return { code: 'nodeDrained', message: `node ${name} is cordoned`, object }
  return undefined
}

/** For elections. Each node's own flag counts, so that speakers agree while a rollout changes it. */
export function drainOf(node: string, state: ClusterState): Reason | undefined {
  return drainReason(lastKnownNode(node, state), state.reports?.get(node) ?? state.options)
}
