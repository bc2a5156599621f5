/** What the control plane can still do when one of its servers dies. */
import { leases, type NodeResource } from '../../../api/index.ts'
import { whyDown } from '../../explain/index.ts'
import { type Cluster, type LiveCluster, tried } from '../../source/index.ts'
import { readyEndpointsOf } from './pods.ts'

const SERVER_LABELS = ['node-role.kubernetes.io/control-plane', 'node.kubernetes.io/microk8s-controlplane']
const LEADER_LEASE = { namespace: 'kube-system', name: 'kube-controller-manager' }

/** The nodes that run the control plane. Each is taken for a member of etcd. */
export interface Servers {
  readonly working: ReadonlySet<string>
  readonly down: readonly string[]
  /** The others keep a majority of all servers when a working one dies. */
  readonly surviveLoss: boolean
}

/**
 * Not every distribution labels its servers, but the endpoints of the Service `kubernetes` are the API servers.
 * Undefined if nothing says where the control plane runs.
 */
export function serversOf(cluster: Cluster): Servers | undefined {
  const endpoints = [...readyEndpointsOf('default/kubernetes', cluster.endpointSlices).values()].flat()
  const apiAddresses = endpoints.flatMap(({ addresses = [] }) => addresses)
  const isServer = ({ metadata, status }: NodeResource) =>
    SERVER_LABELS.some(label => metadata.labels?.[label] !== undefined) ||
    status?.addresses?.some(({ address }) => apiAddresses.includes(address))
  const all = (cluster.snapshot.nodes ?? []).filter(isServer)
  if (all.length === 0 && apiAddresses.length === 0) return undefined
  const working = new Set<string>()
  const down: string[] = []
  for (const node of all) {
    if (whyDown(node) === undefined) working.add(node.metadata.name)
    else down.push(node.metadata.name)
  }
  return { working, down, surviveLoss: working.size - 1 > all.length / 2 }
}

/**
 * How long the other controller managers wait for a leader that has died. Undefined if its Lease cannot be read, or if
 * no other could take over.
 */
export async function readLeaderLeaseMs(
  { kube }: Pick<LiveCluster, 'kube'>,
  cluster: Cluster,
): Promise<number | undefined> {
  if (!serversOf(cluster)?.surviveLoss) return undefined
  const seconds = (await tried(kube.get(leases, LEADER_LEASE)))?.spec?.leaseDurationSeconds
  return seconds === undefined ? undefined : seconds * 1000
}
