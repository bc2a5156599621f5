/** Finds the Deployment, StatefulSet or DaemonSet that should create a missing Pod, and says why it does not. */
import { type DeploymentResource, daemonSets, deployments, statefulSets } from '../../../api/index.ts'
import { type Labels, selectorMatches } from '../../../core/labels.ts'
import type { ResourceType } from '../../../core/object.ts'
import { type Component, type LiveCluster, messageIn, tried } from '../../source/index.ts'
import { oneLine } from '../collect/logs.ts'
import type { Evidence, Role, Workload } from '../evidence.ts'
import type { Known } from '../facts.ts'
import { remedyFor } from '../foreign/complaints.ts'
import { type Fault, startOf } from '../foreign/error-chains.ts'
import { whyNowhere } from './placement.ts'

export interface Reading extends Pick<LiveCluster, 'kube' | 'http' | 'namespace'> {
  /** A missing Pod may be created as a dry run. */
  readonly mayTry?: boolean
}

type Found = DeploymentResource & { readonly kind: string }

const KINDS: Readonly<Record<Role, readonly ResourceType<DeploymentResource>[]>> = {
  controller: [deployments],
  speaker: [daemonSets],
  frr: [daemonSets],
  service: [deployments, statefulSets, daemonSets],
}

/** `selector` is that of the Service. MetalLB's own workloads are known by the name of their container. */
export async function cluesAboutWorkload(role: Role, live: Reading, selector: Labels = {}): Promise<Evidence> {
  const { kube, namespace } = live
  const list = async (type: ResourceType<DeploymentResource>) =>
    (await tried(kube.list(type, { namespace })))?.map((one): Found => ({ ...one, kind: type.kind }))
  const lists = await Promise.all(KINDS[role].map(list))
  const isMeant = ({ spec }: Partial<Found>) =>
    role === 'service'
      ? selectorMatches({ matchLabels: selector }, spec?.template.metadata?.labels ?? {})
      : spec?.template.spec.containers.some(({ name }) => name === role)
  const all = lists.flatMap(found => found ?? []).filter(isMeant)
  const found = all.find(({ spec }) => spec.replicas !== 0) ?? all[0]
  if (found === undefined) return lists.includes(undefined) ? {} : { workloads: { [role]: 'none' } }
  const { kind, metadata, spec } = found
  const { nodeSelector, tolerations, affinity } = spec.template.spec
  const workload: Workload =
    kind === 'DaemonSet'
      ? { kind, name: metadata.name, placement: { nodeSelector, tolerations, affinity } }
      : { kind, name: metadata.name, replicas: spec.replicas, isPaused: spec.paused }
  const refusal = live.mayTry ? await refusalOf(found, live) : undefined
  return { workloads: { [role]: workload }, ...(refusal && { warnings: [refusal] }) }
}

/**
 * Kubernetes reports a refused Pod in an event, but drops events of an object that has had many. A dry run gets the
 * refusal of this moment. The template of a StatefulSet is no whole Pod.
 */
async function refusalOf({ kind, metadata: { name }, spec }: Found, { http, namespace }: Reading) {
  if (kind === 'StatefulSet' || spec.replicas === 0) return undefined
  const metadata = { ...spec.template.metadata, generateName: `${name}-` }
  const body = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: spec.template.spec })
  const path = `/api/v1/namespaces/${namespace}/pods?dryRun=All`
  const answer = await tried(http.request({ method: 'POST', path, body }))
  if (answer === undefined || answer.status < 400) return undefined
  const message = oneLine(messageIn(answer.text))
  // A user without the right gets the same status as a Pod that breaks a rule.
  return message.includes('cannot create resource') ? undefined : { kind, name, message }
}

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
export function whyNoPod(role: Exclude<Role, 'frr'>, namespace: string, { cluster, clues }: Known): Fault | undefined {
  const workload = workloadOf(role, clues)
  if (workload === 'none') return role === 'service' ? undefined : deleted(role, namespace)
  if (workload === undefined) return role === 'service' ? undefined : refused(role, role, namespace, clues)
  const { kind, name, replicas, isPaused, placement } = workload
  const [kubectl, object] = [`kubectl -n ${namespace}`, `${kind.toLowerCase()} ${name}`]
  if (replicas === 0)
    return {
      why: `${kind} ${name} has 0 replicas`,
      fix: `${kubectl} scale ${object} --replicas=${role === 'controller' ? 2 : 1}`,
    }
  const nowhere = placement && whyNowhere(placement, cluster, role === 'speaker' ? undefined : `${kind} ${name}`)
  const paused = { why: `${kind} ${name} is paused`, fix: `${kubectl} rollout resume ${object}` }
  return nowhere ?? refused(role, name, namespace, clues) ?? (isPaused ? paused : undefined)
}

function deleted(component: Component, namespace: string): Fault {
  const { kind } = KINDS[component][0]!
  return {
    why: `namespace ${namespace} has no ${kind} of it`,
    fix: `install MetalLB again, with the ${kind} ${component}; or give --metallb-namespace if it runs elsewhere`,
  }
}

/** Pod Security, a quota, a missing ServiceAccount or a policy engine. A Deployment's ReplicaSets have its name. */
export function refused(role: Role, workload: string, namespace: string, clues: Known['clues']): Fault | undefined {
  const event = clues?.warnings?.findLast(({ kind, name }) => kind !== 'Pod' && name.includes(workload))
  if (event === undefined) return undefined
  const rule = event.message.replace(/^(.*? is forbidden|Error creating): /, '')
  const why = `the API server refuses its Pod (${startOf(rule.replace(/ for: .*/, ''), 110)})`
  const owner = `${event.kind} ${event.name}`
  if (!rule.startsWith('violates PodSecurity'))
    return { why, fix: remedyFor(event.message) ?? `correct the Pod template of ${owner}: ${rule}` }
  const label = `kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=privileged --overwrite`
  if (role === 'speaker' || role === 'frr') return { why, fix: `${owner} needs the node's network, so run ${label}` }
  return { why, fix: `correct the securityContext of ${owner}; if its Pods need these privileges, run ${label}` }
}
