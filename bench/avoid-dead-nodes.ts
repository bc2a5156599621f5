// The time from a verdict to the rules in the kernel, with 10,000 Services that each have a Pod on three nodes.
// Run as root: npm run bench -- avoid-dead-nodes
import { mkdirSync, writeFileSync } from 'node:fs'
import { LinuxAvoidance } from '../src/adapters/linux/avoid-dead-nodes/index.ts'
import { SERVICE_NAME_LABEL } from '../src/api/index.ts'
import { planDetours } from '../src/control/node-agent/avoid-dead-nodes/detours.ts'
import { enterFreshNetwork } from '../test/framework/lab/fresh-network.ts'

const ROUNDS = 5
const numbers = Array.from({ length: 10_000 }, (_, at) => at)
const address = (network: number, at: number) => `10.${network}.${at >> 8}.${at & 0xff}`

const services = numbers.map(at => ({
  metadata: { namespace: 'default', name: `web-${at}` },
  spec: { type: 'LoadBalancer' as const, ports: [{ port: 80 }] },
  status: { loadBalancer: { ingress: [{ ip: address(0, at) }] } },
}))
const slices = numbers.map(at => ({
  metadata: { namespace: 'default', name: `web-${at}`, labels: { [SERVICE_NAME_LABEL]: `web-${at}` } },
  addressType: 'IPv4' as const,
  ports: [{ port: 8080 }],
  endpoints: [1, 2, 3].map(node => ({ nodeName: `node${node}`, addresses: [address(node, at)] })),
}))

enterFreshNetwork()
const kernel = new LinuxAvoidance(7949)
const timesMs = Array.from({ length: ROUNDS }, () => {
  kernel.remove()
  const begin = performance.now()
  kernel.install(planDetours({ services, slices, deadNodes: new Set(['node3']), lbClass: '', isStale: false }))
  return Math.round(performance.now() - begin)
})
console.log(`rules for 10,000 Services, ms: ${timesMs.join(', ')}`)
mkdirSync(new URL('./results/', import.meta.url), { recursive: true })
writeFileSync(new URL('./results/avoid-dead-nodes.json', import.meta.url), `${JSON.stringify({ timesMs })}\n`)
