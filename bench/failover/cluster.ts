/** The lab of a case: a Pod on every node, a Service for each address, and the load balancer. */
import { services } from '../../src/api/kubernetes/index.ts'
import { type Lab, startLab, waitFor } from '../../src/lab/index.ts'
import { sh } from '../../test/framework/lab/commands.ts'
import { layer2Yaml, podYaml } from '../../test/framework/workloads/index.ts'
import type { Balancer } from './balancer.ts'
import { type Case, isKeepalived } from './cases.ts'
import { Keepalived } from './keepalived.ts'
import { schedulingOf } from './scheduling.ts'

/** The default of `--node-monitor-grace-period` since Kubernetes 1.32. */
export const NOT_READY_MS = 50_000
/** The LAN's own prefix is too small, so client and router get a route that puts this one on their link. */
const POOL = '10.200.0.0/20'
const REMOVAL_RBAC = ['deploy/fast-endpoint-removal/role/role.yaml', 'deploy/fast-endpoint-removal/binding.yaml']
/** A thousand Services take minutes on a busy machine. */
const SETUP_MS = 900_000

/** The lab has no node agent, so only a flag gives the time of addresses whose connections are kept. */
const SPEAKER_FLAGS: Readonly<Record<string, string[]>> = {
  'metallb-400ms': ['--failure-detection-time=400ms'],
  'metallb-removal': ['--failure-detection-time=400ms'],
  'metallb-fast': ['--fast-failover'],
}

export interface Cluster {
  readonly lab: Lab
  readonly balancer: Balancer
  readonly addresses: readonly string[]
}

export async function withCluster<T>(one: Case, use: (cluster: Cluster) => Promise<T>): Promise<T> {
  const isFast = one.balancer === 'metallb-fast'
  const removesEndpoints = one.balancer === 'metallb-removal'
  const lab = await startLab({
    name: 'benchfailover',
    nodes: one.nodes,
    metallb: !isKeepalived(one),
    speakerFlags: SPEAKER_FLAGS[one.balancer] ?? [],
    sysNice: isFast,
    controllerFlags: removesEndpoints ? ['--fast-endpoint-removal'] : [],
    manifests: removesEndpoints ? REMOVAL_RBAC : [],
    notReadyAfterMs: NOT_READY_MS,
    log: line => console.log(`  ${line}`),
  })
  let balancer: Balancer | undefined
  try {
    if (isFast) console.log(`  ${schedulingOf(lab)}`)
    const addresses = Array.from({ length: one.addresses }, (_, n) => `10.200.${(n + 1) >> 8}.${(n + 1) & 255}`)
    for (const host of [lab.client, lab.router]) await sh(host, `ip route add ${POOL} dev eth0`)
    await lab.apply(manifestOf(lab))
    // Speakers learn many Services much faster at their start than one by one.
    const speakers = isKeepalived(one) || addresses.length === 1 ? [] : lab.plan.nodes.map(({ name }) => name)
    await Promise.all(speakers.map(node => lab.stopSpeaker(node)))
    await lab.inBulk(() => createServices(lab, one, addresses))
    await Promise.all(speakers.map(node => lab.restartSpeaker(node)))
    const intervalMs = one.balancer === 'keepalived-20ms' ? 20 : 1000
    balancer = isKeepalived(one) ? new Keepalived(lab, addresses, POOL, intervalMs) : speakersOf(lab)
    await balancer.heal()
    return await use({ lab, balancer, addresses })
  } finally {
    balancer?.close()
    await lab.close()
  }
}

function speakersOf(lab: Lab): Balancer {
  return {
    pids: node => [lab.pid(`speaker-${node}`)!],
    kill: node => lab.kill(node),
    heal: () => lab.heal(),
    close: () => {}, // they end with the lab
  }
}

function manifestOf({ plan }: Lab): string {
  return layer2Yaml('lan', POOL) + plan.nodes.map(({ name }) => podYaml(`web-${name}`, 'web', name)).join('')
}

async function createServices({ kube }: Lab, one: Case, addresses: readonly string[]): Promise<void> {
  for (const [n, ip] of addresses.entries()) {
    const metadata = { name: `web-${n}`, namespace: 'default' }
    const spec = {
      type: 'LoadBalancer',
      loadBalancerIP: ip,
      externalTrafficPolicy: one.policy,
      selector: { app: 'web' },
      ports: [{ port: 80, targetPort: 8080 }],
    }
    await kube.create(services, { metadata, spec })
    // kube-proxy takes the address from the status, and no controller runs beside keepalived.
    const body = { status: { loadBalancer: { ingress: [{ ip }] } } }
    if (isKeepalived(one)) await kube.patch(services, metadata, { type: 'merge', body }, 'status')
  }
  const haveAddresses = async () => {
    const all = await kube.list(services, { namespace: 'default' })
    return all.filter(({ status }) => status?.loadBalancer?.ingress?.[0]?.ip).length === addresses.length
  }
  await waitFor(haveAddresses, 'every Service to have its address', SETUP_MS)
}
