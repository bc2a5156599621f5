/** Starts and removes a Kubernetes cluster in the network of a lab. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  buildNetwork,
  inside,
  labDirectory,
  must,
  type Plan,
  planLab,
  run,
  tearDown,
} from '../../../../src/lab/index.ts'
import { kubernetesDaemons, PATH } from '../../programs.ts'
import { until } from '../../until.ts'
import { removeCgroup, setFrozen } from './cgroups.ts'
import { Components, type ProxyMode, startContainerd } from './components.ts'
import { Node } from './node.ts'
import { addOverlay, OVERLAY_MTU } from './overlay.ts'
import { QUICK_PROBES } from './quick-probes.ts'

export interface ClusterOptions {
  readonly name: string
  readonly nodes: number
  /** How many of the nodes run etcd and the control plane. Default: 1. */
  readonly servers?: number
  /** A release such as `1.30`, in place of the one that `install_kubernetes` installs. */
  readonly kubernetes?: string
  readonly proxy: ProxyMode
  readonly apiPort?: number
  /** The share of requests that the API servers answer with GOAWAY, at most 0.02. Default: 0. */
  readonly goawayChance?: number
  /** The API server has the admission plugin AlwaysPullImages. */
  readonly alwaysPulls?: boolean
  /** Pods are ready within a second of their programs. It is for scenarios whose subject is not a rollout's pace. */
  readonly hasQuickProbes?: boolean
  /** etcd 3.5 in place of 3.4.16, whose reads can stall for 7 s after an election. */
  readonly hasNewerEtcd?: boolean
  /** Pods are connected by VXLAN, kube-proxy listens only on loopback, and kube-router enforces NetworkPolicies. */
  readonly isLikeK3s?: boolean
}

export const planOf = ({ name, nodes }: ClusterOptions): Plan => planLab(`k8s-${name}`, nodes)

/** The command prefix that runs a program on the client, with kubectl and Helm set up for the cluster. */
export function onClient(options: ClusterOptions): string[] {
  const { name, client } = planOf(options)
  const variables = {
    PATH,
    KUBECONFIG: join(labDirectory(name), 'admin.kubeconfig'),
    KUBECACHEDIR: join(labDirectory(name), 'kubectl-cache'),
    TEST_CLUSTER: JSON.stringify(options),
    GOGC: '400', // kubectl and Helm take less processor time
    NO_PROXY: '*',
    no_proxy: '*',
  }
  return [...inside(client.netns), 'env', ...Object.entries(variables).map(pair => pair.join('='))]
}

/** Replaces a cluster of the same name. `archives` have the images, since the nodes reach no registry. */
export async function startCluster(options: ClusterOptions, archives: readonly string[]): Promise<void> {
  await removeCluster(options)
  const { isLikeK3s, kubernetes, apiPort = 6443, servers = 1 } = options
  const plan = planOf(options)
  const dir = labDirectory(plan.name)
  const kubectl = (what: string, ...args: string[]) =>
    until(async () => (await run([...onClient(options), 'kubectl', ...args])).code === 0, `${what} (logs: ${dir})`)
  mkdirSync(dir, { mode: 0o700 })
  await buildNetwork(plan, { uplinks: true })
  if (isLikeK3s) await addOverlay(plan)
  const components = await Components.create(plan.nodes.slice(0, servers), apiPort)
  writeFileSync(join(dir, 'admin.kubeconfig'), await components.kubeconfig('admin', ['system:masters']), {
    mode: 0o600,
  })

  const path = kubernetes ? `${kubernetesDaemons(kubernetes)}:${PATH}` : PATH
  const nodes = await Promise.all(plan.nodes.map(node => Node.boot(node, join(dir, node.name), path)))
  for (const node of nodes.slice(0, servers)) await components.startApiServer(node, options)
  await Promise.all(nodes.map(node => startRuntime(node, archives, isLikeK3s ? OVERLAY_MTU : undefined)))
  await kubectl('the API server to be ready', 'get', '--raw=/readyz')
  if (options.hasQuickProbes) await must([...onClient(options), 'kubectl', 'create', '-f-'], { input: QUICK_PROBES })
  for (const node of nodes.slice(0, servers)) await components.startControllers(node)
  for (const node of nodes) await components.startKubelet(node)
  for (const node of nodes) {
    await kubectl(`${node.plan.name} to be ready`, 'wait', '--for=condition=Ready', `node/${node.plan.name}`)
    await components.startProxy(node, options.proxy, isLikeK3s ? '127.0.0.1' : '0.0.0.0')
    if (isLikeK3s) await components.startFirewall(node)
  }
  await kubectl('the default service account', 'get', 'serviceaccount', 'default')
  // The controller manager removes this taint some seconds after a node is ready.
  const taints = () => must([...onClient(options), 'kubectl', 'get', 'nodes', '--output=jsonpath={..taints}'])
  await until(async () => !(await taints()).includes('not-ready'), 'the nodes to lose their not-ready taint')
}

export async function startRuntime(node: Node, archives: readonly string[], podMtu?: number): Promise<void> {
  startContainerd(node, podMtu)
  await until(() => node.must(['ctr', 'version']).catch(() => undefined), `containerd to answer (logs: ${node.dir})`)
  for (const archive of archives) await node.must(['ctr', '--namespace=k8s.io', 'images', 'import', archive])
}

/** Does nothing if there is no such cluster. */
export async function removeCluster(options: ClusterOptions): Promise<void> {
  const { name, nodes } = planOf(options)
  for (const { netns } of nodes) setFrozen(netns, false) // with cgroup v1, a frozen process cannot be killed
  await tearDown(name)
  for (const { netns } of nodes) await removeCgroup(netns)
}
