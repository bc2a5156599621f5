import type { ServiceResource } from '../../api/index.ts'
import { objectKey } from '../../core/object.ts'
import type { Reason } from '../../core/reason.ts'
import {
  type Answers,
  type Cluster,
  type Explained,
  type Explanation,
  isHidden,
  type Members,
} from '../explain/index.ts'
import type { Probes } from './probers.ts'

/** What the checks of all phases are made from. */
export interface Facts {
  /** `namespace/name` of the Service. */
  readonly key: string
  readonly cluster: Cluster
  readonly members: Members
  readonly answers: Answers
  readonly explanation: Exclude<Explanation, { kind: 'no such service' }>
  /** Absent while the configuration of the cluster is not valid. */
  readonly explained?: Explained
  /** Why the controller cannot be working. */
  readonly controller?: Reason
  /** Whether the cluster was asked, and not files. */
  readonly isLive: boolean
  /** Absent if no speaker was asked for a probe. */
  readonly probes?: Probes
  /** The client that cannot connect, if one was given. */
  readonly client?: string
}

export function resourceOf({ key, cluster }: Facts): ServiceResource | undefined {
  return cluster.services.find(({ metadata }) => objectKey(metadata) === key)
}

export const HIDDEN = 'you may not read which nodes announce the Service'

/** Whether `HIDDEN` holds. */
export function isHiddenFrom({ cluster, answers }: Facts): boolean {
  return isHidden(cluster, answers)
}

/** Nodes that announce the Service by layer 2, sorted. */
export function layer2Nodes({ explained, answers: { views } }: Facts): readonly string[] {
  if (explained !== undefined) return explained.layer2.announcers.nodes
  return views.filter(({ verdict }) => verdict?.layer2.announces).map(({ node }) => node)
}

/** Nodes that receive client traffic: those that announce the Service by any protocol. */
export function announcingNodes(facts: Facts): string[] {
  const { explained, answers } = facts
  const rows = explained?.bgp.nodes ?? answers.views.flatMap(({ verdict }) => verdict?.bgp ?? [])
  const byBgp = rows.filter(({ announces }) => announces).map(({ node }) => node)
  return [...new Set([...layer2Nodes(facts), ...byBgp])].sort()
}
