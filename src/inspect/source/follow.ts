import { type Cluster, clusterIn } from './cluster.ts'
import { factOf } from './fact.ts'
import { readHealth } from './health.ts'
import type { LiveCluster } from './live.ts'
import { demand, type Watches, watchSnapshot } from './snapshot.ts'

export interface FollowedCluster {
  current(): Cluster
  /** No watch shows the health. Without an answer, the last one stays. */
  checkHealth(): Promise<void>
}

/** Resolves when everything was read once. For `own` see `Scope`. @throws KubeError */
export async function followCluster(live: LiveCluster, watches: Watches, own?: string): Promise<FollowedCluster> {
  const snapshot = await watchSnapshot(watches, 'status', { namespace: live.namespace, own })
  demand(snapshot())
  let health = await readHealth(live, 'always')
  return {
    current: () => ({ ...clusterIn(snapshot()), ...health }),
    async checkHealth() {
      health = (await factOf(readHealth(live, 'always'))).value ?? health
    },
  }
}
