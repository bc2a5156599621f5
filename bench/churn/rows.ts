/** What happens in the cluster, row by row. */
import { setTimeout as sleep } from 'node:timers/promises'
import { collectionPath } from '../../src/adapters/kube/paths.ts'
import { endpointSlices, nodes, pods, services } from '../../src/api/index.ts'
import { NAMESPACE, speakerPod } from '../../src/lab/cluster/objects.ts'
import { Applier, type NodePlan, waitFor } from '../../src/lab/index.ts'
import { extraSpeaker } from '../extra-speakers/index.ts'
import { type Cluster, REAL_NODES } from './cluster.ts'
import { balancerName, nodeConditions, poolOf, serviceOf, sliceOf } from './objects.ts'
import type { Options } from './options.ts'

export interface Row {
  readonly name: string
  readonly title: string
  /** The most CPU time of a speaker, as a share of upstream's. */
  readonly target?: number
  /** The row that creates its objects. */
  readonly needs?: string
  /** How often `change` is called. Default: once. */
  readonly count?: number
  readonly perSecond?: number
  change(cluster: Cluster, n: number): Promise<unknown>
}

/** client-go waits up to a minute between attempts. */
const RECOVERY_MS = 70_000
const merge = (body: object) => ({ type: 'merge', body }) as const

/** The chosen rows and those that they need, in a fixed order. */
export function rowsOf(options: Options): Row[] {
  const all = allRows(options)
  const names = all.map(({ name }) => name)
  const unknown = options.rows.find(name => !names.includes(name))
  if (unknown !== undefined) throw new Error(`there is no row '${unknown}', only ${names.join(', ')}`)
  const needed = all.flatMap(({ name, needs }) => (options.rows.includes(name) ? [name, needs] : []))
  return all.filter(({ name }) => name === 'start' || needed.includes(name))
}

const allRows = (options: Options): Row[] => [
  { name: 'start', title: 'start', target: 0.5, change: start },
  {
    name: 'join',
    title: `${options.nodes} Nodes join`,
    target: 0.3,
    count: options.nodes,
    perSecond: 25,
    change: (cluster, n) => cluster.addNode(n),
  },
  {
    name: 'label',
    title: `a label that nothing selects, on ${options.nodes} Nodes`,
    target: 0.2,
    needs: 'join',
    count: options.nodes,
    change: ({ kube }, n) => kube.patch(nodes, extraSpeaker(n), merge({ metadata: { labels: { rack: `r${n}` } } })),
  },
  {
    name: 'pools',
    title: '3 pools that no Service uses',
    target: 0.2,
    count: 3,
    perSecond: 1,
    change: ({ kube }, n) => new Applier(kube).apply([poolOf(`unused-${n}`, `10.201.${n}.0/24`)]),
  },
  {
    name: 'cluster-ips',
    title: '2000 ClusterIP Services with endpoints',
    target: 0.8,
    count: 2000,
    change: async ({ kube }, n) => {
      await kube.create(services, serviceOf(`internal-${n}`))
      await kube.create(endpointSlices, sliceOf(`internal-${n}`))
    },
  },
  {
    name: 'their-endpoints',
    title: '500 changes of their endpoints',
    target: 1,
    needs: 'cluster-ips',
    count: 500,
    change: ({ kube }, n) => kube.replace(endpointSlices, sliceOf(`internal-${n}`, 1)),
  },
  {
    name: 'endpoints',
    title: "300 changes of load balancers' endpoints",
    target: 1,
    count: 300,
    change: ({ kube }, n) => {
      const revision = 1 + Math.floor(n / options.services)
      return kube.replace(endpointSlices, sliceOf(balancerName(n % options.services), revision))
    },
  },
  {
    name: 'node-status',
    title: '200 status updates of Nodes',
    target: 1,
    needs: 'join',
    count: 200,
    change: ({ kube }, n) => {
      const status = { conditions: nodeConditions(n + 1) }
      return kube.patch(nodes, extraSpeaker(n % options.nodes), merge({ status }), 'status')
    },
  },
  { name: 'idle', title: `${options.idle} s without a change`, change: () => sleep(options.idle * 1000) },
  {
    name: 'rollout',
    title: 'a rollout of the three speakers',
    change: async cluster => {
      for (const node of cluster.plan.nodes) await replaceSpeaker(cluster, node)
    },
  },
  {
    name: 'api-restart',
    title: 'a restart of the API server',
    change: async ({ server }) => {
      await server.kill()
      await server.start()
      await sleep(RECOVERY_MS)
    },
  },
]

/** Ends when the status objects show that every Service is announced. */
export async function start(cluster: Cluster): Promise<void> {
  const { plan, options } = cluster
  await Promise.all([cluster.startController(), ...plan.nodes.map(node => cluster.startSpeaker(node))])
  const byLayer2 = options.simulate && options.present > 0 ? 1 : options.services // simulated speakers write none
  const expected = options.bgp ? REAL_NODES * options.services : byLayer2
  const isAnnounced = async () => {
    await cluster.settle(2)
    return (await cluster.kube.list(cluster.statusType)).length >= expected
  }
  await waitFor(isAnnounced, `${expected} status objects`, 600_000)
}

/** Does the work of the DaemonSet controller, and that of the garbage collector for status objects. */
async function replaceSpeaker(cluster: Cluster, node: NodePlan): Promise<void> {
  const { kube, processes, statusType } = cluster
  const pod = { namespace: NAMESPACE, name: speakerPod(node.name) }
  await processes.stop(({ name }) => name === pod.name)
  await kube.patch(pods, pod, merge({ status: { phase: 'Succeeded' } }), 'status') // deleted without a kubelet
  await kube.delete(pods, pod)
  const path = `${collectionPath(statusType, NAMESPACE)}?labelSelector=metallb.io/node=${node.name}`
  await kube.connection.request({ method: 'DELETE', path })
  await cluster.createSpeakerPod(node)
  await cluster.startSpeaker(node)
  await cluster.settle(5)
}
