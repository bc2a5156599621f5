// The time from a verdict to the rules in the kernel. A third of each Service's Pods is on the dead node.
// Run as root: npm run bench -- avoid-dead-nodes
import { mkdirSync, writeFileSync } from 'node:fs'
import { LinuxAvoidance } from '../src/adapters/linux/avoid-dead-nodes/index.ts'
import { planDetours } from '../src/control/node-agent/avoid-dead-nodes/detours.ts'
import { serviceOfSize } from '../src/testing/kubernetes/service-of-size.ts'
import { enterFreshNetwork } from '../test/framework/lab/fresh-network.ts'

const ROUNDS = 5
const small = (count: number) => Array.from({ length: count }, (_, at) => serviceOfSize(at + 1, 1, 3))
const CASES = {
  '10,000 Services': small(10_000),
  '100 Services': small(100),
  '100 Services, and one with 41 ports and 99 Pods': [serviceOfSize(0, 41, 99), ...small(100)],
  '100 Services, and one with 1,000 ports and 99 Pods': [serviceOfSize(0, 1000, 99), ...small(100)],
}

enterFreshNetwork()
const kernel = new LinuxAvoidance(7949)

function measure(objects: ReturnType<typeof small>): { ms: number; cpuMs: number } {
  kernel.remove()
  const begin = performance.now()
  const usage = process.cpuUsage()
  const { detours } = planDetours({
    services: objects.map(({ service }) => service),
    slices: objects.map(({ slice }) => slice),
    deadNodes: new Set(['node3']),
    location: { node: 'node1', zone: undefined },
    lbClass: '',
    isStale: false,
  })
  kernel.install(detours)
  const { user, system } = process.cpuUsage(usage)
  return { ms: Math.round(performance.now() - begin), cpuMs: Math.round((user + system) / 1000) }
}

const results = Object.entries(CASES).map(([name, objects]) => {
  const rounds = Array.from({ length: ROUNDS }, () => measure(objects))
  return { name, timesMs: rounds.map(({ ms }) => ms), cpuMs: rounds.map(({ cpuMs }) => cpuMs) }
})
for (const { name, timesMs, cpuMs } of results)
  console.log(`rules for ${name}: ${timesMs.join(', ')} ms; CPU time: ${cpuMs.join(', ')} ms`)
mkdirSync(new URL('./results/', import.meta.url), { recursive: true })
writeFileSync(new URL('./results/avoid-dead-nodes.json', import.meta.url), `${JSON.stringify(results)}\n`)
