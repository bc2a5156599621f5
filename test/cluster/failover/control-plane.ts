/** Which parts of the control plane depend on a node, and when it works again without that node. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Connection, KubeClient, loadAccess } from '../../../src/adapters/kube/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { systemRandom } from '../../../src/adapters/system/random.ts'
import { leases } from '../../../src/api/index.ts'
import { POD_CIDR } from '../../../src/lab/index.ts'
import { setTable } from '../../framework/faults/network.ts'
import { dir, kube, node, plan } from '../../framework/kubernetes/cluster.ts'
import { MACHINES } from '../../framework/kubernetes/machine.ts'
import { API_SERVICE } from '../../framework/kubernetes/setup/components.ts'
import { until } from '../../framework/until.ts'

export const SERVERS = MACHINES.filter(machine => machine.has('kube-apiserver')).map(({ name }) => name)

/** The programs whose leader is on the node. */
export async function leadersOn(name: string): Promise<string[]> {
  if (!SERVERS.includes(name)) return []
  const { stdout } = await node(name).exec(['curl', '--silent', 'http://127.0.0.1:2379/metrics'])
  const { spec } = await kube.get(leases, { namespace: 'kube-system', name: 'kube-controller-manager' })
  return [
    ...(/^etcd_server_is_leader 1$/m.test(stdout) ? ['etcd'] : []),
    ...(spec?.holderIdentity?.startsWith(`${name}_`) ? ['kube-controller-manager'] : []),
  ]
}

/** When the server first accepts a write. Writes overlap, because one that went to a dead leader waits for 7 s. */
export async function firstWriteOn(server: string): Promise<number> {
  const kubeconfig = join(dir, `admin-${server}.kubeconfig`)
  const admin = readFileSync(process.env.KUBECONFIG!, 'utf8')
  writeFileSync(kubeconfig, admin.replace(plan.nodes[0]!.address, node(server).address), { mode: 0o600 })
  const connection = new Connection({
    access: await loadAccess({ kubeconfig }),
    clock: systemClock,
    userAgent: 'tests',
  })
  const client = new KubeClient(connection, systemRandom)
  let acceptedAt: number | undefined
  const write = async () => {
    await client.create(leases, { metadata: { namespace: 'default', name: `write-${Date.now()}` } })
    acceptedAt ??= Date.now()
  }
  const timer = setInterval(() => write().catch(() => {}), 100)
  try {
    return await until(() => acceptedAt, `${server} to accept a write`)
  } finally {
    clearInterval(timer)
    connection.close()
  }
}

/** Pods that connect to the API's cluster IP during `work` get this server, as they may by kube-proxy's chance. */
export async function withApiServer(server: string, work: () => Promise<unknown>): Promise<void> {
  const rule = `ip saddr ${POD_CIDR} ip daddr ${API_SERVICE} tcp dport 443 dnat ip to ${node(server).address}:6443`
  const setChains = (...chains: string[]) => Promise.all(plan.nodes.map(one => setTable(one, 'server', chains)))
  await setChains(`chain prerouting { type nat hook prerouting priority -150; ${rule}; }`)
  await work().finally(() => setChains())
}
