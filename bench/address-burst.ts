// Measures the time to answer ARP requests while thousands of addresses are added to an interface of the node and
// removed again. kube-proxy does that in IPVS mode: it adds the addresses of all Services to kube-ipvs0. Then 30
// interfaces go down at once, whose sockets the speaker closes. The client sends one request at a time.
// Target: every answer within 100 ms. Needs root. Run: npm run bench -- address-burst [ADDRESSES, 20000]
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { table } from '../src/adapters/system/terminal.ts'
import { buildSegment, Client, Node, tearDown } from '../test/framework/lab/arp-segment.ts'

const TARGET_MS = 100
const VIP = '10.77.0.240'
const QUIET_MS = 3000
const INTERFACES = 30
const count = Number(process.argv[2] ?? 20_000)

buildSegment()
const client = new Client()
const node = await Node.start('a')
await node.update([VIP, 'all'])
const results: Record<string, number[]> = {}
try {
  await client.resolve(VIP)
  results.before = await measureDuring(sleep(QUIET_MS))
  results['addresses added'] = await measureDuring(change('add'))
  results.between = await measureDuring(sleep(QUIET_MS))
  results['addresses removed'] = await measureDuring(change('del'))
  await addInterfaces()
  results['interfaces down'] = await measureDuring(Promise.all([runIp(['link set group 1 down']), sleep(QUIET_MS)]))
} finally {
  await tearDown()
}
report()

function change(what: 'add' | 'del'): Promise<void> {
  const addressOf = (index: number) => `10.${100 + (index >> 16)}.${(index >> 8) & 255}.${index & 255}/32`
  return runIp(Array.from({ length: count }, (_, index) => `addr ${what} ${addressOf(index)} dev lo`))
}

async function addInterfaces(): Promise<void> {
  const pairs = Array.from({ length: INTERFACES / 2 }, (_, index) => [
    `link add left${index} group 1 up type veth peer name right${index}`,
    `link set right${index} group 1 up`,
  ])
  await runIp(pairs.flat())
  await sleep(QUIET_MS) // IPv6 checks their addresses first
}

async function runIp(commands: readonly string[]): Promise<void> {
  const ip = spawn('ip', ['-n', node.namespace, '-batch', '-'], { stdio: ['pipe', 'ignore', 'inherit'] })
  ip.stdin.end(commands.join('\n'))
  await once(ip, 'exit')
}

/** Sends requests until the work is done. Returns the time to each answer in milliseconds. */
async function measureDuring(work: Promise<unknown>): Promise<number[]> {
  const took: number[] = []
  let isOver = false
  void work.then(() => {
    isOver = true
  })
  while (!isOver) {
    client.clear()
    const sentAt = performance.now()
    client.sendRequest(VIP)
    while (client.answers(VIP).length === 0 && performance.now() - sentAt < 30_000) await sleep(0)
    took.push(performance.now() - sentAt)
    await sleep(1)
  }
  return took
}

function report(): void {
  const rows = Object.entries(results).map(([what, values]) => {
    const sorted = values.toSorted((a, b) => a - b)
    const at = (share: number) => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))]!.toFixed(1)
    return [what, String(values.length), at(0.5), at(0.99), at(1), `< ${TARGET_MS}`]
  })
  console.log(table([['ms', 'answers', 'p50', 'p99', 'max', 'target'], ...rows]))
  const met = Object.values(results).every(values => values.every(ms => ms < TARGET_MS))
  const dir = new URL('./results/', import.meta.url)
  mkdirSync(dir, { recursive: true })
  writeFileSync(new URL('address-burst.json', dir), `${JSON.stringify({ met, count, results }, null, 2)}\n`)
  if (!met) process.exitCode = 1
}
