// npm run bench [-- NAME [ARGUMENTS]]: runs a benchmark, or all of them, or lists them. Each prints a table and writes
// bench/results/NAME.json.
import { spawnSync } from 'node:child_process'
import { MEMORY_FLAGS, START_FLAGS } from '../src/adapters/system/node-flags.ts'

const BENCHES: Readonly<Record<string, string>> = {
  allocator: 'assigning addresses to 1k, 10k and 60k Services, refusals, restarts, releases',
  'address-burst': 'ARP latency while 20,000 addresses come and go on the node, and 30 interfaces go down (root)',
  'avoid-dead-nodes': 'from the verdict on a dead node to the rules, for many Services and for a large one (root)',
  churn: 'CPU time, memory and API requests in a large, busy cluster, compared with upstream (root)',
  commands: 'metallbctl status, get and explain with 10,000 Services; with --cluster all commands (root)',
  'bgp-modes': 'from a Service to the route in a router, in native, FRR and frr-k8s mode (root)',
  'bgp-path': 'how long a router with FRR or BIRD uses a failed node, with BFD at 50 ms × 3 (root)',
  failover: 'failed requests when a node fails or restarts its speaker, compared with keepalived (root)',
  'idle-cluster': 'CPU time and memory of idle nodes with high availability, on real Kubernetes (root)',
  plan: 'metallbctl plan and "Try a change" with 300 nodes and 10,000 Services: time, longest pause of the page',
  'return-path': 'the return path: time per packet, and installing 10,000 addresses (root)',
  'keep-connections': 'keeping connections: time per packet, and CPU time of the idle process (root)',
  saturated: 'the share of a saturated node for each CPU request, and whether its speaker is taken for dead (root)',
  start: 'from the start of a speaker to its first ARP reply, and its stop, compared with upstream (root)',
  starved: 'a speaker with hardly any CPU time, or without a network, compared with upstream (root)',
  watch: 'list and watch of 10,000 Services: time, event loop delay, memory',
}

/** Node flags as in the image, where they decide the speed and the size of the heap. */
const FLAGS: Readonly<Record<string, readonly string[]>> = {
  'avoid-dead-nodes': [...START_FLAGS, ...MEMORY_FLAGS],
}

const [first, ...rest] = process.argv.slice(2)
const names = first === 'all' ? Object.keys(BENCHES) : first === undefined ? [] : [first]
const unknown = names.filter(name => !Object.hasOwn(BENCHES, name))
if (names.length === 0 || unknown.length > 0) {
  for (const name of unknown) console.error(`unknown benchmark: ${name}`)
  console.log('Usage: npm run bench -- NAME [ARGUMENTS]. NAME is `all` or one of:')
  for (const [name, summary] of Object.entries(BENCHES)) console.log(`  ${name.padEnd(16)} ${summary}`)
  process.exit(names.length === 0 ? 0 : 2)
}
let failed = 0
for (const name of names) {
  const file = new URL(`./${name}.ts`, import.meta.url).pathname
  const { status } = spawnSync(process.execPath, ['--expose-gc', ...(FLAGS[name] ?? []), file, ...rest], {
    stdio: 'inherit',
  })
  if (status !== 0) failed++
}
process.exit(failed > 0 ? 1 : 0)
