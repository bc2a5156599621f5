/** Reads the objects that manifests stand for. */
import { groupBy } from '../../core/collections/group-by.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { Cluster } from '../cluster.ts'

/** kubectl refuses a manifest of another namespace than it is given, such as a Role for Prometheus. */
export async function readLive(cluster: Cluster, manifests: readonly KubeObject[]): Promise<KubeObject[]> {
  const byNamespace = groupBy(manifests, ({ metadata }) => metadata.namespace ?? cluster.namespace)
  const lists = [...byNamespace].map(([namespace, some]) =>
    cluster.withObjects(['get', '--ignore-not-found', '--show-managed-fields', `--namespace=${namespace}`], some),
  )
  return (await Promise.all(lists)).flat()
}
