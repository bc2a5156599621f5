import { configurationName } from '../../../control/speaker/frr-k8s/index.ts'
import { selectorMatches } from '../../../core/kubernetes/labels.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { whyIdle } from '../../explain/index.ts'
import { bgpModeOf, type Cluster, frrK8sPods, type LiveCluster, listKind, podsOf, tried } from '../../source/index.ts'
import type { Evidence, FrrAddition } from '../evidence.ts'
import { warningsIn } from './events.ts'
import { logsOf } from './read-evidence.ts'
import { evidenceAboutWorkload } from './workloads.ts'

/** frr-k8s often has a namespace of its own. Any tenant could give a Pod its label, but not the node's network. */
export async function withFrrK8sPods(cluster: Cluster, { kube }: Pick<LiveCluster, 'kube'>): Promise<Cluster> {
  if (bgpModeOf(cluster.pods) !== 'frr-k8s' || frrK8sPods(cluster.pods).length > 0) return cluster
  const found = await tried(listKind(kube, 'pods', { labelSelector: 'app.kubernetes.io/component=frr-k8s' }))
  return { ...cluster, pods: [...cluster.pods!, ...frrK8sPods(found).filter(({ spec }) => spec?.hostNetwork)] }
}

/** What else configures FRR, and why Pods of frr-k8s are missing or not ready. */
export async function evidenceAboutFrrK8s(live: LiveCluster, cluster: Cluster): Promise<Evidence> {
  if (bgpModeOf(cluster.pods) !== 'frr-k8s') return {}
  const daemons = frrK8sPods(cluster.pods)
  const idle = daemons.filter(pod => whyIdle(pod) !== undefined)
  const isLacking = daemons.length < podsOf('speaker', cluster.pods).length
  const namespace = daemons[0]?.metadata.namespace ?? live.namespace
  const [frrAdditions, logs, warnings, workload] = await Promise.all([
    additionsIn(live, cluster),
    logsOf(idle, live, cluster),
    idle.length > 0 || isLacking ? warningsIn(namespace, live) : undefined,
    isLacking ? evidenceAboutWorkload('frr', { ...live, namespace }) : {},
  ])
  return { frrAdditions, logs, warnings, ...workload }
}

async function additionsIn({ kube }: LiveCluster, { snapshot }: Cluster): Promise<FrrAddition[] | undefined> {
  const { nodes = [] } = snapshot
  const own = new Set(nodes.map(({ metadata }) => configurationName(metadata.name)))
  return (await tried(listKind(kube, 'frrConfigurations')))
    ?.filter(({ metadata }) => !own.has(metadata.name))
    .map(({ metadata, spec = {} }) => ({
      key: objectKey(metadata),
      isRaw: Boolean(spec.raw?.rawConfig),
      nodes: nodes
        .filter(node => selectorMatches(spec.nodeSelector ?? {}, node.metadata.labels ?? {}))
        .map(node => node.metadata.name),
    }))
}
