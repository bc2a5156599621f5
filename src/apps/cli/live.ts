/** What the commands read from a live cluster. */
import { type Access, Connection, KubeClient, loadAccess } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom as random } from '../../adapters/system/random.ts'
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  communities,
  configurationStates,
  endpointSlices,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  pods,
  serviceL2Statuses,
  services,
} from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/object.ts'
import type { Cluster } from '../../inspect/explain/index.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'

/** The cluster, from the flags of the command. A string is the path of the kubeconfig. */
export type ClusterChoice = string | undefined | { readonly kubeconfig?: string; readonly context?: string }

/** Returns a client for the cluster, and the credentials. @throws CredentialsError */
export async function openCluster(choice: ClusterChoice): Promise<{ access: Access; kube: KubeClient }> {
  const access = await loadAccess(typeof choice === 'object' ? choice : { kubeconfig: choice })
  return { access, kube: new KubeClient(new Connection({ access, clock }), random) }
}

/** @throws CredentialsError */
export async function connect(choice: ClusterChoice): Promise<KubeClient> {
  return (await openCluster(choice)).kube
}

/** Returns undefined if the user may not list the kind, or the cluster does not have it. @throws KubeError */
export async function listKnown<T extends KubeObject>(
  kube: Pick<KubeApi, 'list'>,
  type: ResourceType<T>,
  namespace: string,
): Promise<T[] | undefined> {
  try {
    return await kube.list(type, { namespace })
  } catch (error) {
    if (error instanceof KubeError && (error.code === 'FORBIDDEN' || error.code === 'NOT_FOUND')) return undefined
    throw error
  }
}

/** Lists a kind in one namespace, or in the whole cluster. */
type List = <T extends KubeObject>(type: ResourceType<T>, namespace?: string) => Promise<T[] | undefined>

/** Reads the cluster with the user's rights. Optional kinds that the user may not list count as unknown. @throws KubeError */
export async function readCluster(kube: KubeClient, namespace: string): Promise<Cluster> {
  const every: List = (type, within) => kube.list(type, within === undefined ? {} : { namespace: within })
  return await read(namespace, every, type => listKnown(kube, type, namespace))
}

/**
 * Reads what is needed to explain Services in the namespace `own`. Kinds that the user may not list are named in `unread`. If that is
 * Services or endpoints, those of `own` are read. @throws KubeError
 */
export async function readPermitted(kube: KubeClient, namespace: string, own: string): Promise<Cluster> {
  const unread = new Set<string>()
  const missing = new Set<string>()
  const permitted: List = async (type, within) => {
    try {
      return await kube.list(type, within === undefined ? {} : { namespace: within })
    } catch (error) {
      if (!(error instanceof KubeError) || (error.code !== 'FORBIDDEN' && error.code !== 'NOT_FOUND')) throw error
      if (error.code === 'FORBIDDEN') unread.add(type.plural)
      else missing.add(type.plural)
      return undefined
    }
  }
  const near: List = async (type, within) => {
    const all = await permitted(type, within)
    if (all !== undefined || !type.namespaced || within !== undefined) return all
    const near = await permitted(type, own)
    if (near !== undefined && unread.delete(type.plural)) unread.add(`${type.plural} of other namespaces`)
    return near
  }
  const cluster = await read(namespace, near, type => permitted(type, namespace))
  return {
    ...cluster,
    ...(unread.size > 0 && { unread: [...unread].sort() }),
    ...(missing.size > 0 && { missing: [...missing].sort() }),
  }
}

async function read(namespace: string, list: List, optional: List): Promise<Cluster> {
  const [pools, l2, community, node, ns, service, slices, pod, statuses, peers, bgp, bfd, states] = await Promise.all([
    list(ipAddressPools, namespace),
    list(l2Advertisements, namespace),
    list(communities, namespace),
    list(nodes),
    list(namespaces),
    list(services),
    list(endpointSlices),
    optional(pods),
    optional(serviceL2Statuses),
    optional(bgpPeers),
    optional(bgpAdvertisements),
    optional(bfdProfiles),
    optional(configurationStates),
  ])
  const config = { pools, l2Advertisements: l2, communities: community, nodes: node, namespaces: ns }
  return {
    snapshot: { ...config, peers, bgpAdvertisements: bgp, bfdProfiles: bfd },
    services: service ?? [],
    endpointSlices: slices ?? [],
    pods: pod,
    l2Statuses: statuses ?? [],
    configurationStates: states,
  }
}
