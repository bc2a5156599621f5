/** Finds the Deployment, StatefulSet or DaemonSet that should create a missing Pod. */
import type { DeploymentResource } from '../../../api/index.ts'
import { type Labels, selectorMatches } from '../../../core/kubernetes/labels.ts'
import { type LiveCluster, listKind, messageIn, tried, typeOfKind } from '../../source/index.ts'
import type { Evidence, Role, Workload } from '../evidence.ts'
import { isCreateForbidden } from '../foreign/kubernetes.ts'
import { oneLine } from './logs.ts'

export interface Reading extends Pick<LiveCluster, 'kube' | 'http' | 'namespace'> {
  /** A missing Pod may be created as a dry run. */
  readonly mayTry?: boolean
}

type Found = DeploymentResource & { readonly kind: string }

const KINDS: Readonly<Record<Role, readonly ('deployments' | 'statefulSets' | 'daemonSets')[]>> = {
  controller: ['deployments'],
  speaker: ['daemonSets'],
  frr: ['daemonSets'],
  service: ['deployments', 'statefulSets', 'daemonSets'],
}

/** `selector` is that of the Service. MetalLB's own workloads are known by the name of their container. */
export async function evidenceAboutWorkload(role: Role, live: Reading, selector: Labels = {}): Promise<Evidence> {
  const { kube, namespace } = live
  const lists = await Promise.all(
    KINDS[role].map(async name =>
      (await tried(listKind(kube, name, { namespace })))?.map(
        (one): Found => ({ ...one, kind: typeOfKind(name).kind }),
      ),
    ),
  )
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
  return isCreateForbidden(message) ? undefined : { kind, name, message }
}
