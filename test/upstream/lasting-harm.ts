/** Counts what an application behind an ingress loses for good: sticky sessions, and the Pods of a stuck rollout. */
import { apply, kubectl, plan } from '../framework/kubernetes/cluster.ts'
import { countOldPods, startStuckRollout } from '../framework/kubernetes/stuck-rollout.ts'
import { StickySessions } from '../framework/traffic/sticky-sessions.ts'
import { serviceYaml, WEB_CONTAINER, workloadYaml } from '../framework/workloads/index.ts'
import type { Installation, Losses } from './results.ts'

export interface HarmWatch {
  count(): Promise<Losses>
  stop(): Promise<void>
}

/** `address` is that of the installation's ingress controller. */
export async function watchLastingHarm(installation: Installation, address: string): Promise<HarmWatch> {
  const app = `stuck-${installation}`
  const nodes = plan.nodes.length
  const metadata = `annotations: { metallb.io/remove-endpoints: '${installation === 'ha'}' }`
  // The nodes have no room for further CPU requests.
  const servers = workloadYaml('DaemonSet', app, { containers: [{ ...WEB_CONTAINER, resources: {} }] })
  await apply(servers + serviceYaml(app, app, '', metadata).replace('LoadBalancer', 'ClusterIP'))
  await startStuckRollout('daemonset', app)
  const sessions = await StickySessions.open(address, nodes)
  return {
    count: async () => ({ sessions: sessions.moved, Pods: nodes - (await countOldPods(app)) }),
    async stop() {
      sessions.stop()
      await kubectl('delete', '--namespace=default', '--cascade=foreground', `daemonset/${app}`)
    },
  }
}
