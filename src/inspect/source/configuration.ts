import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { isConfiguration } from './cluster.ts'
import { demand, ESSENTIAL, listSnapshot } from './snapshot.ts'

/** What `validate` checks in a cluster. */
export interface ClusterObjects {
  readonly objects: readonly KubeObject[]
  /** Services, and kinds of the configuration, that the user may not list or the cluster does not have. */
  readonly unread: readonly string[]
}

/** @throws KubeError */
export async function readLive(kube: Pick<KubeApi, 'list'>, namespace: string): Promise<ClusterObjects> {
  const snapshot = demand(await listSnapshot(kube, 'validate', { namespace }), ESSENTIAL)
  const unread = snapshot.filter(kind => kind.state !== 'read' && (isConfiguration(kind) || kind.name === 'services'))
  return { objects: snapshot.flatMap(({ value = [] }) => value), unread: unread.map(({ type }) => type.kind).sort() }
}
