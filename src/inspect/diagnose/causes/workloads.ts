import type { Component } from '../../source/index.ts'
import type { Evidence, Role, Workload } from '../evidence.ts'
import type { ClusterEvidence } from '../facts.ts'
import type { Fault } from '../finding.ts'
import { remedyFor } from '../foreign/complaints.ts'
import { refusalIn } from '../foreign/kubernetes.ts'
import { whyNowhere } from './placement.ts'

/** Undefined if it is not known. Bundles of earlier releases have a few of its fields in other places. */
export function workloadOf(
  role: Role,
  { workloads, scaledToZero, placement }: Evidence = {},
): Workload | 'none' | undefined {
  if (workloads?.[role] !== undefined) return workloads[role]
  if (role === 'controller' && scaledToZero) return { kind: 'Deployment', name: scaledToZero, replicas: 0 }
  return role === 'speaker' && placement ? { kind: 'DaemonSet', name: 'speaker', placement } : undefined
}

/** Why the workload has created no Pod. Undefined if nothing shows that. */
export function whyNoPod(
  role: Exclude<Role, 'frr'>,
  namespace: string,
  { cluster, clues }: ClusterEvidence,
): Fault | undefined {
  const workload = workloadOf(role, clues)
  if (workload === 'none') return role === 'service' ? undefined : deleted(role, namespace)
  if (workload === undefined) return role === 'service' ? undefined : refused(role, role, namespace, clues)
  const { kind, name, replicas, isPaused, placement } = workload
  const [kubectl, object] = [`kubectl -n ${namespace}`, `${kind.toLowerCase()} ${name}`]
  if (replicas === 0)
    return {
      cause: `${kind} ${name} has 0 replicas`,
      fix: `${kubectl} scale ${object} --replicas=${role === 'controller' ? 2 : 1}`,
    }
  const nowhere = placement && whyNowhere(placement, cluster, role === 'speaker' ? undefined : `${kind} ${name}`)
  const paused = { cause: `${kind} ${name} is paused`, fix: `${kubectl} rollout resume ${object}` }
  return nowhere ?? refused(role, name, namespace, clues) ?? (isPaused ? paused : undefined)
}

function deleted(component: Component, namespace: string): Fault {
  const kind = component === 'controller' ? 'Deployment' : 'DaemonSet'
  const unless = component === 'speaker' ? ', unless another program announces the addresses' : ''
  return {
    cause: `namespace ${namespace} has no ${kind} of it`,
    fix: `install the ${kind} ${component}${unless}; or give --metallb-namespace if it runs elsewhere`,
  }
}

/** Pod Security, a quota, a missing ServiceAccount or a policy engine. A Deployment's ReplicaSets have its name. */
export function refused(
  role: Role,
  workload: string,
  namespace: string,
  clues: ClusterEvidence['clues'],
): Fault | undefined {
  const event = clues?.warnings?.findLast(({ kind, name }) => kind !== 'Pod' && name.includes(workload))
  if (event === undefined) return undefined
  const { rule, gist, isPodSecurity } = refusalIn(event.message)
  const whose = role === 'service' ? `that of ${(workloadOf(role, clues) as Workload).kind} ${workload}` : 'its Pod'
  const cause = `the API server refuses ${whose} (${gist})`
  const owner = `${event.kind} ${event.name}`
  if (!isPodSecurity) return { cause, fix: remedyFor(event.message) ?? `correct the Pod template of ${owner}: ${rule}` }
  const label = `kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=privileged --overwrite`
  if (role === 'speaker' || role === 'frr') return { cause, fix: `${owner} needs the node's network, so run ${label}` }
  return { cause, fix: `correct the securityContext of ${owner}; if its Pods need these privileges, run ${label}` }
}
