/** Finds FRR or frr-k8s in a cluster that uses only layer 2. Upstream's chart installs one of them by default. */
import type { PodResource } from '../../api/index.ts'
import { configurationName } from '../../control/speaker/frr-k8s/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { bgpModeOf, type Cluster, frrK8sPods, type LiveCluster, listKind, podsOf, tried } from '../source/index.ts'

/** A list that is not known is undefined. */
interface BgpUse {
  /** Those in MetalLB's namespace. */
  readonly pods: readonly PodResource[] | undefined
  readonly nodes: readonly KubeObject[] | undefined
  readonly peers: readonly KubeObject[] | undefined
  readonly frrConfigurations: readonly KubeObject[] | undefined
}

/** What the containers of FRR mode and the Pod of frr-k8s take on an idle node. */
const SAVED_MEMORY = '55 to 75 MiB'

/** Sends no request unless the answer decides. Without the permission, nothing is claimed. */
export async function readFrrConfigurations({ kube }: LiveCluster, { pods, snapshot }: Cluster) {
  const decides = bgpModeOf(pods) === 'frr-k8s' && snapshot.peers?.length === 0
  return decides ? await tried(listKind(kube, 'frrConfigurations')) : undefined
}

/** One sentence with the value that removes the unused program. Undefined if there is none, or if that is not known. */
export function adviceOnUnusedFrr(use: BgpUse): string | undefined {
  const mode = bgpModeOf(use.pods)
  const isUnused = use.peers?.length === 0 && (mode === 'frr' || (mode === 'frr-k8s' && servesOnlyMetallb(use)))
  if (!isUnused) return undefined
  const [name, value] = mode === 'frr' ? ['FRR', 'speaker.frr.enabled'] : ['frr-k8s', 'frrk8s.enabled']
  const isChart = podsOf('speaker', use.pods)[0]?.metadata.labels?.['app.kubernetes.io/instance'] !== undefined
  const remedy = isChart
    ? `set the value ${value}=false`
    : 'use the manifests of native mode, or give the operator bgpBackend: native'
  return `no BGPPeer needs ${name}: to save ${SAVED_MEMORY} on each node, ${remedy}`
}

/** An frr-k8s in another namespace was installed separately, so no value of MetalLB removes it. */
function servesOnlyMetallb({ pods, nodes = [], frrConfigurations }: BgpUse): boolean {
  const ofSpeakers = new Set(nodes.map(({ metadata }) => configurationName(metadata.name)))
  const areOfSpeakers = frrConfigurations?.every(({ metadata }) => ofSpeakers.has(metadata.name)) ?? false
  return areOfSpeakers && frrK8sPods(pods).length > 0
}
