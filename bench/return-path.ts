// The cost of the return path: time per forwarded packet, and time to install 10,000 addresses. Needs root, nft and
// iputils' ping.
// Run: npm run bench -- return-path
import { mkdirSync, writeFileSync } from 'node:fs'
import { LinuxNodeNetwork } from '../src/adapters/linux/index.ts'
import { LinuxReturnPath } from '../src/adapters/linux/return-path/index.ts'
import { table } from '../src/adapters/system/terminal.ts'
import { type Address, parseAddress } from '../src/core/ip/index.ts'
import { parseReservation, planReturnPaths } from '../src/core/return-path/index.ts'
import { becomeNode, CLIENT, SERVICE } from '../test/framework/lab/return-path-node.ts'

const ROUNDS = 15
const PINGS = 20_000

const node = becomeNode()
const kernel = new LinuxReturnPath(parseReservation('0x7c', 7900, 90), new LinuxNodeNetwork())
const service = parseAddress(SERVICE.ipv4)!
const others = Array.from({ length: 9999 }, (_, at): Address => ({ family: 'ipv4', value: 0x0a800000n + BigInt(at) }))
const samples: Record<string, number[]> = {}

function record(what: string, value: number): void {
  samples[what] = [...(samples[what] ?? []), value]
}

function time(what: string, work: () => unknown): void {
  const begin = performance.now()
  work()
  record(`${what}, ms`, performance.now() - begin)
}

function install(addresses: readonly Address[]): void {
  const peers = [{ address: parseAddress(node.router.address) }]
  kernel.install(
    planReturnPaths({ ...kernel.read(), peers, annotation: '', slots: 31, previous: [], rpFilter: () => 0 }),
    addresses,
  )
}

/** On veth links the sender's CPU carries request and reply, so its CPU time includes the node's work. */
function flood(what: string): void {
  const ping = `ping -qf -c ${PINGS} -w 30 -I ${CLIENT.ipv4} ${SERVICE.ipv4} >/dev/null`
  const times = node.sh(`ip netns exec ${node.router.netns} bash -c 'TIMEFORMAT="%3U %3S"; time ${ping}' 2>&1`)
  const seconds = times.split(' ').reduce((sum, part) => sum + Number(part), 0)
  record(`packet, ${what}, ns`, (seconds * 1e9) / (2 * PINGS))
}

/** Measures the same path by a static route. */
function floodByRoute(what: string): void {
  node.sh(`ip route add ${CLIENT.ipv4} via ${node.router.address}`)
  flood(what)
  node.sh(`ip route del ${CLIENT.ipv4}`)
}

try {
  node.sh(`nft 'add table ip proxy; add chain ip proxy in { type nat hook prerouting priority -100; }
    add rule ip proxy in ip daddr ${SERVICE.ipv4} dnat to ${node.pod.address}'`)
  for (let round = 0; round < ROUNDS; round++) {
    floodByRoute('return path off')
    time('install 10,000 addresses', () => install([service, ...others]))
    flood('10,000 addresses')
    time('resync', () => install([service, ...others]))
    time('poll', () => kernel.hasChanged())
    time('change one address', () => kernel.setAddresses(others))
    floodByRoute('other traffic')
    kernel.setAddresses([service])
    flood('1 address')
    kernel.remove()
  }
} finally {
  node.close()
}

const rows = Object.entries(samples).map(([what, values]) => {
  const sorted = values.toSorted((a, b) => a - b)
  return [what, ...[0, ROUNDS >> 1, ROUNDS - 1].map(at => sorted[at]!.toFixed(1))]
})
console.log(table([['', 'min', 'median', 'max'], ...rows]))
mkdirSync(new URL('./results/', import.meta.url), { recursive: true })
writeFileSync(new URL('./results/return-path.json', import.meta.url), `${JSON.stringify(samples, null, 2)}\n`)
