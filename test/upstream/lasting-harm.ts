/** Counts what an application loses for good, although the node and its Pods return. */
import { ip } from '../../src/lab/index.ts'
import { apply, kubectl, plan } from '../framework/kubernetes/cluster.ts'
import { countOldPods, startStuckRollout } from '../framework/kubernetes/stuck-rollout.ts'
import { BoundClients } from '../framework/traffic/bound-clients.ts'
import { StickySessions } from '../framework/traffic/sticky-sessions.ts'
import { serviceYaml, WEB_CONTAINER, workloadYaml } from '../framework/workloads/index.ts'
import type { Installation, Losses, Service } from './results.ts'
import { addressesOf, affinityAddressOf } from './workload.ts'

/** Affinity goes by the source address, so the client needs many. They lie behind the pools. */
const CLIENT_ADDRESSES = Array.from({ length: 12 }, (_, i) => `192.168.10.${200 + i}`)

export interface HarmWatch {
  count(): Promise<Losses>
  stop(): Promise<void>
}

/** `node` is the one that the event hits. Undefined if the Service has nothing to lose. */
export async function watchLastingHarm(service: Service, node: string): Promise<HarmWatch | undefined> {
  if (service.isIngress) return await watchIngress(service.installation, addressesOf(service, node)[0]!)
  if (service.hasFlows) return await watchBoundClients(service, node)
}

/** Sticky sessions, and the Pods of a stuck rollout. `address` is that of the installation's ingress controller. */
async function watchIngress(installation: Installation, address: string): Promise<HarmWatch> {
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

async function watchBoundClients(service: Service, node: string): Promise<HarmWatch> {
  const flows = await BoundClients.udpFlows(addressesOf(service, node))
  const address = affinityAddressOf(service, node)
  const affinities = address === undefined ? undefined : await openWithAffinity(address)
  return {
    count: async () => ({ 'UDP flows': flows.moved, affinities: affinities?.moved }),
    async stop() {
      flows.stop()
      affinities?.stop()
    },
  }
}

async function openWithAffinity(address: string): Promise<BoundClients> {
  const additions = CLIENT_ADDRESSES.map(source => `address replace ${source}/24 dev eth0`)
  await ip(plan.client.netns, additions)
  return await BoundClients.withAffinity(address, CLIENT_ADDRESSES)
}
