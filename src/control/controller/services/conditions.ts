/** The conditions that describe a Service's allocation. Other conditions are kept. */
import type { ServiceResource } from '../../../api/index.ts'
import { ALLOCATED_CONDITION, type AllocationResult } from '../../../core/allocator/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { JOINED_CONDITIONS } from '../../../core/kubernetes/service.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'

export type Conditions = readonly NonNullable<NonNullable<ServiceResource['status']>['conditions']>[number][]

type Content = Omit<Conditions[number], 'lastTransitionTime'>
type Outcome = Pick<AllocationResult, 'condition' | 'joined'>

const OURS = [ALLOCATED_CONDITION, ...Object.values(JOINED_CONDITIONS)]

/** The Service's conditions with ours replaced. `nowMs` is the wall clock. */
export function withConditions({ status }: ServiceResource, outcome: Outcome, nowMs: number): Conditions {
  const conditions = status?.conditions ?? []
  const ours = contentsOf(outcome).map(content => {
    const before = conditions.find(old => isSameState(old, content))
    return { ...content, lastTransitionTime: before?.lastTransitionTime ?? formatTimestamp(nowMs) }
  })
  return [...ours, ...conditions.filter(({ type }) => !OURS.includes(type))]
}

function contentsOf({ condition, joined }: Outcome): Content[] {
  if (condition === undefined) return []
  const { allocated, reason, message } = condition
  const joins = joined.map(address => ({
    type: JOINED_CONDITIONS[address.family],
    status: 'True',
    reason: 'Joined',
    message: `another Service had ${formatAddress(address)} first`,
  }))
  return [{ type: ALLOCATED_CONDITION, status: allocated ? 'True' : 'False', reason, message }, ...joins]
}

/** To join another address is a transition too. The message names the address. */
function isSameState(a: Content, b: Content): boolean {
  if (a.type !== b.type || a.status !== b.status) return false
  return a.type === ALLOCATED_CONDITION || a.message === b.message
}

/**
 * Whether to write the Service only for its conditions. A Service that has its address but no condition is not written,
 * so that a new controller does not write every Service of the cluster.
 */
export function isWorthWriting({ status }: ServiceResource, outcome: Outcome): boolean {
  const before = (status?.conditions ?? []).filter(({ type }) => OURS.includes(type))
  if (before.length === 0 && outcome.condition?.allocated && outcome.joined.length === 0) return false
  return textOf(before) !== textOf(contentsOf(outcome))
}

function textOf(conditions: readonly Content[]): string {
  const lines = conditions.map(({ type, status, reason, message }) => `${type} ${status} ${reason} ${message}`)
  return lines.sort().join('\n')
}

/** Whether two versions of a Service differ only in conditions. Most often this is the result of our own write. */
export function differInConditionsOnly(before: ServiceResource, after: ServiceResource): boolean {
  if (before.status?.conditions === undefined && after.status?.conditions === undefined) return false
  return contentOf(before) === contentOf(after)
}

function contentOf({ metadata: { labels, annotations, deletionTimestamp }, spec, status }: ServiceResource): string {
  return JSON.stringify([labels, annotations, deletionTimestamp, spec, status?.loadBalancer?.ingress ?? []])
}
