/** The conditions of a MetalLB resource, with upstream's types. */
import {
  type Condition,
  type DaemonSetResource,
  type DeploymentResource,
  MAX_CONDITION_MESSAGE,
} from '../../api/index.ts'
import { formatTimestamp } from '../../core/kubernetes/timestamp.ts'

/** Why the resource is not installed as requested. */
export interface InstallProblem {
  readonly reason: 'IncorrectMetalLBResourceName' | 'InvalidSpec' | 'SyncFailed' | 'WouldDowngrade'
  readonly message: string
}

export interface Installation {
  readonly refusal?: InstallProblem
  /** What the rollout still waits for, a sentence each. Undefined if nothing is installed. */
  readonly waiting?: readonly string[]
}

/** What the rollout of a Deployment still waits for. Undefined if it is complete. */
export function deploymentWaits(
  name: string,
  generation: number,
  { spec, status = {} }: Partial<DeploymentResource> = {},
): string | undefined {
  const desired = spec?.replicas ?? 1
  const { updatedReplicas = 0, availableReplicas = 0, replicas = 0 } = status
  const isComplete = updatedReplicas >= desired && availableReplicas >= desired && replicas <= desired
  if ((status.observedGeneration ?? 0) >= generation && isComplete) return undefined
  return `Deployment ${name}: ${updatedReplicas} of ${desired} Pods are up to date, ${availableReplicas} available`
}

export function daemonSetWaits(
  name: string,
  generation: number,
  { status = {} }: Partial<DaemonSetResource> = {},
): string | undefined {
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled = 0, numberAvailable = 0 } = status
  const isComplete = updatedNumberScheduled >= desired && numberAvailable >= desired
  if ((status.observedGeneration ?? 0) >= generation && isComplete) return undefined
  return `DaemonSet ${name}: ${updatedNumberScheduled} of ${desired} Pods are up to date, ${numberAvailable} available`
}

/** `lastTransitionTime` changes only with the status. Otherwise each write would cause another one. */
export function conditionsOf(
  { refusal, waiting }: Installation,
  before: readonly Condition[],
  nowMs: number,
): Condition[] {
  const isComplete = waiting?.length === 0
  const rollout = waiting === undefined ? 'NotInstalled' : isComplete ? 'RolledOut' : 'RollingOut'
  const missing = waiting?.join('; ') ?? ''
  const conditions: [type: string, isTrue: boolean, reason: string, message: string][] = [
    ['Available', isComplete, rollout, missing],
    ['Upgradeable', isComplete, rollout, missing],
    ['Progressing', waiting !== undefined && !isComplete, rollout, missing],
    ['Degraded', refusal !== undefined, refusal?.reason ?? 'AsExpected', refusal?.message ?? ''],
  ]
  return conditions.map(([type, isTrue, reason, message]) => {
    const status = isTrue ? 'True' : 'False'
    const former = before.find(condition => condition.type === type)
    const lastTransitionTime = former?.status === status ? former.lastTransitionTime : formatTimestamp(nowMs)
    return { type, status, reason, message: message.slice(0, MAX_CONDITION_MESSAGE), lastTransitionTime }
  })
}

export function sameConditions(one: readonly Condition[], other: readonly Condition[]): boolean {
  const text = (list: readonly Condition[]) =>
    JSON.stringify(list.map(({ type, status, reason, message }) => [type, status, reason, message]))
  return text(one) === text(other)
}
