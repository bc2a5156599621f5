// npm run bench [-- NAME [ARGUMENTS]]: runs a benchmark, or all of them, or lists them. Each prints a table and writes
// bench/results/NAME.json.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { NODE_FLAGS } from '../src/adapters/system/node-flags.ts'

const BENCHES: Readonly<Record<string, string>> = {
  allocator: 'assigning addresses to 1k, 10k and 60k Services, refusals, restarts, releases',
  'address-burst': 'ARP latency while 20,000 addresses are added to an interface of the node and removed (root)',
  announce: 'deciding who announces 10,000 Services',
  arp: 'ARP and NDP latency for 10,000 addresses, idle and under load, compared with a C program (root, gcc)',
  'avoid-dead-nodes': 'from the verdict on a dead node to the rules for 10,000 Services (root)',
  churn: 'CPU time, memory and API requests in a large, busy cluster, compared with upstream (root, tcpdump, bird2)',
  commands: 'metallbctl status, get and explain ADDRESS with 10,000 Services',
  console: 'the page of metallbctl ui with 10,000 Services in Chromium: first view, frames (chromium)',
  'controller-scale': 'the controller with 1k, 10k and 50k Services: time, API calls, CPU, memory',
  bfd: 'BFD with FRR while every core is busy: false failures, detection time (root, frr)',
  'bgp-codec': 'encoding and decoding BGP messages, packing 10,000 routes',
  'bgp-memory': 'memory of a speaker that announces 10,000 Services to four routers (root)',
  'bgp-modes': 'from a Service to the route in a router, in native, FRR and frr-k8s mode (root, frr, bird2, frr-k8s)',
  'bgp-path': 'how long a router with FRR or BIRD uses a failed node, with BFD at 50 ms × 3 (root, frr, bird2)',
  'bgp-speaker': 'announcing 10,000 Services to four routers over loopback, and one more',
  config: 'parsing and comparing configurations',
  daemons: 'start time of the controller, memory of controller and speakers (root)',
  failover: 'failed requests when a node fails or restarts its speaker, compared with keepalived (root, keepalived)',
  idle: 'CPU time, wake-ups and memory of an idle speaker, and the cost of a start (root)',
  'idle-cluster': 'the same for idle speakers and controllers on real Kubernetes with 1,000 Services (root)',
  plan: 'metallbctl plan and "Try a change" with 300 nodes and 10,000 Services: time, longest pause of the page',
  'return-path': 'the return path: time per packet, and installing 10,000 addresses (root, iputils-ping)',
  'keep-connections': 'keeping connections: time per packet, and CPU time of the idle process (root)',
  soak: 'false failovers in 10 minutes with every core busy and 1 % packet loss (root)',
  start: 'from the start of a speaker to its first ARP reply, and its stop, compared with upstream (root)',
  interfaces: 'how soon the responder reacts to a changed interface (root)',
  validate: 'validating 1,000 pools with 1,000 advertisements of each kind and 100 peers',
  watch: 'list and watch of 10,000 Services: time, event loop delay, memory',
}

/**
 * Node flags as in the image: real-time threads must not wait for V8's helper threads, and the flags decide the size of
 * the heap.
 */
const FLAGS: Readonly<Record<string, readonly string[]>> = {
  bfd: ['--single-threaded-gc'],
  'bgp-speaker': NODE_FLAGS,
  'avoid-dead-nodes': NODE_FLAGS,
}

const [first, ...rest] = process.argv.slice(2)
const names = first === 'all' ? Object.keys(BENCHES) : first === undefined ? [] : [first]
const unknown = names.filter(name => !existsSync(new URL(`./${name}.ts`, import.meta.url)))
if (names.length === 0 || unknown.length > 0) {
  for (const name of unknown) console.error(`unknown benchmark: ${name}`)
  console.log('Usage: npm run bench -- NAME [ARGUMENTS]. NAME is `all` or one of:')
  for (const [name, summary] of Object.entries(BENCHES)) console.log(`  ${name.padEnd(10)} ${summary}`)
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
