/** Thousands of Services, Nodes and interfaces come and go, and the daemons keep nothing of them. */
import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { endpointSlices, nodes, serviceBGPStatuses, serviceL2Statuses, services } from '../../../src/api/index.ts'
import { type Lab, must, startLab } from '../../../src/lab/index.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, birdConfig } from '../../framework/routers/bgp-router.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { until } from '../../framework/until.ts'
import { layer2Yaml, resourceYaml } from '../../framework/workloads/configuration.ts'
import { reachableBytes } from './heap-snapshot.ts'

const ROUNDS = 8
/** These fill what a speaker keeps on purpose: 1,000 deleted Nodes, and the metrics of 1,000 former addresses. */
const WARM_UP_ROUNDS = 4
/** Of each kind. Every round has new names and addresses. */
const PER_ROUND = 400
const PARALLEL_REQUESTS = 10
/** A set that keeps the name of each deleted Service, Node or interface grows by more than this. */
const MAX_BYTES_PER_OBJECT = 20
/** They have limits that these rounds do not settle at: the last 4,096 events, and the writes of the last minute. */
const BOUNDED_CACHES = ['LruMap', 'RepeatedWrites']
const SPEAKER = 'speaker-node1'
const PRELOAD = new URL('./heap-preload.ts', import.meta.url)

const CONFIGURATION =
  BGP_GUIDE +
  layer2Yaml('large', '10.200.0.0/16') +
  resourceYaml('BGPAdvertisement', 'large', 'ipAddressPools: [large]')

test('heap and descriptors of speaker and controller level off', { skip: whyNoLab() ?? false }, async t => {
  const snapshots = mkdtempSync(join(tmpdir(), 'metallb-heaps-'))
  t.after(() => rmSync(snapshots, { recursive: true }))
  const env = { NODE_OPTIONS: `--import=${PRELOAD}`, HEAP_SNAPSHOTS: snapshots }
  const lab = await startLab({ name: 'leaks', nodes: 1, speakerEnv: env })
  const router = new Bird({ netns: lab.router.netns, config: birdConfig(lab) })
  t.after(async () => {
    await router.stop()
    await lab.close()
  })
  Object.assign(process.env, env)
  await lab.restartController()
  delete process.env.NODE_OPTIONS
  await router.start()
  await lab.apply(CONFIGURATION)

  const samples = new Map<string, number[]>()
  await lab.inBulk(async () => {
    for (let round = 0; round < ROUNDS; round++) {
      await comeAndGo(lab, round)
      if (round < WARM_UP_ROUNDS) continue
      for (const daemon of [SPEAKER, 'controller'])
        for (const [what, value] of Object.entries(await measure(lab, daemon, snapshots)))
          samples.set(`${daemon} ${what}`, [...(samples.get(`${daemon} ${what}`) ?? []), value])
    }
  })

  for (const [what, values] of samples) t.diagnostic(`${what}: ${values.join(' ')}`)
  assert.ok(samples.has(`${SPEAKER} layer2`) && samples.has(`${SPEAKER} bfd`), 'the threads were measured')
  const limitOf = (what: string) => (/descriptors|threads/.test(what) ? 0 : MAX_BYTES_PER_OBJECT * PER_ROUND)
  const growing = [...samples].filter(([what, values]) => growthOf(values) > limitOf(what))
  assert.deepEqual(growing, [])
})

/** The smallest growth from one round to the next. A leak shows in every round, unlike a table that doubles. */
function growthOf(values: readonly number[]): number {
  return Math.min(...values.slice(1).map((value, round) => value - values[round]!))
}

async function comeAndGo(lab: Lab, round: number): Promise<void> {
  const numbers = Array.from({ length: PER_ROUND }, (_, index) => index + 1)
  // All names and addresses have the same length. Longer ones would make a full cache grow.
  const serialOf = (number: number) => 10_000 + round * PER_ROUND + number
  const nameOf = (number: number) => `n${serialOf(number)}`
  const hostOf = (number: number) => `${Math.floor(serialOf(number) / 100)}.${100 + (serialOf(number) % 100)}`
  const ip = (commands: string[]) =>
    must(['ip', '-n', lab.node(1).netns, '-batch', '-'], { input: commands.join('\n') })
  const packetSockets = () => readFileSync(`/proc/${lab.pid(SPEAKER)}/net/packet`, 'utf8').split('\n').length

  const pairs = numbers.filter(number => number % 2 === 1).map(number => [nameOf(number), nameOf(number + 1)])
  await ip(
    pairs.flatMap(([left, right]) => [
      `link add ${left} group 1 up type veth peer name ${right}`,
      `link set ${right} up`,
    ]),
  )
  await until(() => packetSockets() > PER_ROUND, 'responders on the new interfaces')
  await ip(['link del group 1'])
  await until(() => packetSockets() < PER_ROUND / 10, 'the responders to be closed')

  await forEach(numbers, number => create(lab, nameOf(number), hostOf(number)))
  await until(() => hasStatuses(lab, PER_ROUND), 'all Services to be announced')
  await forEach(numbers, number => remove(lab, nameOf(number)))
  await until(() => hasStatuses(lab, 0), 'all Services to be withdrawn')
}

async function forEach(numbers: readonly number[], run: (number: number) => Promise<void>): Promise<void> {
  for (let first = 0; first < numbers.length; first += PARALLEL_REQUESTS)
    await Promise.all(numbers.slice(first, first + PARALLEL_REQUESTS).map(run))
}

/** A Service with an endpoint, and a Node. `host` is the end of their addresses. */
async function create({ kube }: Lab, name: string, host: string): Promise<void> {
  const metadata = { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } }
  const spec = {
    type: 'LoadBalancer',
    allocateLoadBalancerNodePorts: false,
    loadBalancerIP: `10.200.${host}`,
    ports: [{ port: 80 }],
  }
  const endpoints = [{ addresses: ['10.244.1.9'], nodeName: 'node1' }]
  const addresses = [{ type: 'InternalIP', address: `10.201.${host}` }]
  await Promise.all([
    kube.create(services, { metadata, spec }),
    kube.create(endpointSlices, { metadata, addressType: 'IPv4', endpoints }),
    kube.create(nodes, { metadata: { name }, status: { addresses } }),
  ])
}

async function remove({ kube }: Lab, name: string): Promise<void> {
  const ref = { name, namespace: 'default' }
  await Promise.all([kube.delete(services, ref), kube.delete(endpointSlices, ref), kube.delete(nodes, { name })])
}

async function hasStatuses({ kube }: Lab, count: number): Promise<boolean> {
  const lists = await Promise.all([kube.list(serviceL2Statuses), kube.list(serviceBGPStatuses)])
  return lists.every(({ length }) => length === count)
}

/** The bytes in the heap of each thread, and the numbers of descriptors and threads. */
async function measure(lab: Lab, daemon: string, snapshots: string): Promise<Record<string, number>> {
  const pid = lab.pid(daemon) ?? assert.fail(`${daemon} has ended`)
  const reports = () => lab.logs(daemon).match(/^\{"snapshots".*/gm) ?? []
  const known = reports().length
  process.kill(pid, 'SIGUSR2')
  const threads: string[] = JSON.parse(await until(() => reports()[known], `the heaps of ${daemon}`)).snapshots
  const heaps = threads.map(thread => [thread, reachableBytes(join(snapshots, thread), BOUNDED_CACHES)])
  const count = (what: string) => readdirSync(`/proc/${pid}/${what}`).length
  return { ...Object.fromEntries(heaps), descriptors: count('fd'), threads: count('task') }
}
