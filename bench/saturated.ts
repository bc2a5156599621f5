// What a Pod gets of a saturated node, with the weights of cgroup v2, and whether a speaker with high availability is
// then taken for dead. Needs root.
// Run: npm run bench -- saturated
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { table } from '../src/adapters/system/terminal.ts'
import { DEMO_MANIFEST, DEMO_SPEAKER_FLAGS, startLab } from '../src/lab/index.ts'
import { serviceYaml } from '../test/framework/workloads/index.ts'
import { Cgroup } from './cgroup.ts'
import { threadsOf } from './usage.ts'

const CORES = availableParallelism()
/** The other Pods of the node. Together they request four fifths of it. */
const APPLICATIONS = 8
const APPLICATION_MILLICORES = CORES * 100
const SHARE_MS = 4000
const SPEAKERS_MS = 60_000
const NEW_SERVICE_MS = 5000
/** A new speaker needs more CPU time, for code that runs for the first time. */
const AGE_MS = 15_000

// The cgroups that a kubelet makes.
const node = new Cgroup('metallb-bench-saturated')
const bestEffort = node.child('besteffort')
const burstable = node.child('burstable')
bestEffort.requestAsInV2(0)
burstable.requestAsInV2(APPLICATIONS * APPLICATION_MILLICORES)
const applications = Array.from({ length: APPLICATIONS }, (_, n) => podIn(burstable, `app${n}`, APPLICATION_MILLICORES))
const cases = [
  { name: 'BestEffort', pod: podIn(bestEffort, 'speaker', 0) },
  ...[0, 25, 100].map(request => ({ name: `Burstable, ${request}m`, pod: podIn(burstable, `${request}m`, request) })),
]

// Each case has a node of the lab. The speakers of two more nodes keep the processor, and judge the others.
const lab = await startLab({ name: 'saturated', nodes: cases.length + 2, speakerFlags: DEMO_SPEAKER_FLAGS })
const rows = [['busy applications', 'Pod', 'share, millicores', 'times taken for dead']]
try {
  await lab.apply(DEMO_MANIFEST)
  await lab.keepConnections.start()
  await sleep(AGE_MS)
  for (const [index, { pod }] of cases.entries()) pod.add(lab.pid(`speaker-node${index + 1}`)!)
  for (const busyCount of [1, APPLICATIONS]) rows.push(...(await measure(busyCount)))
} finally {
  await lab.close()
  for (const cgroup of [...cases.map(({ pod }) => pod), ...applications, bestEffort, burstable, node]) cgroup.remove()
}
console.log(table(rows))
mkdirSync(new URL('./results/', import.meta.url), { recursive: true })
writeFileSync(new URL('./results/saturated.json', import.meta.url), JSON.stringify(rows, null, 2))

function podIn(group: Cgroup, name: string, millicores: number): Cgroup {
  const pod = group.child(name)
  pod.requestAsInV2(millicores)
  return pod
}

async function measure(busyCount: number): Promise<string[][]> {
  const loops = applications.slice(0, busyCount).flatMap(startLoops)
  try {
    const deaths = await countDeaths(`busy${busyCount}`)
    const shares: number[] = []
    for (const { pod } of cases) shares.push(await shareOf(pod))
    return cases.map(({ name }, index) => [busyCount, name, shares[index], deaths[index]].map(String))
  } finally {
    await stop(loops)
  }
}

/** For each case, while new Services give the speakers work. */
async function countDeaths(prefix: string): Promise<number[]> {
  const log = () => lab.logs(`speaker-node${cases.length + 1}`)
  const start = log().length
  for (let elapsedMs = 0; elapsedMs < SPEAKERS_MS; elapsedMs += NEW_SERVICE_MS) {
    await lab.apply(serviceYaml(`${prefix}-${elapsedMs}`, 'web'))
    await sleep(NEW_SERVICE_MS)
  }
  const lines = log().slice(start).split('\n')
  const deaths = lines.filter(line => line.includes('"node event":"NodeLeave"'))
  return cases.map((_, index) => deaths.filter(line => line.includes(`"node name":"node${index + 1}"`)).length)
}

/** The millicores that a Pod gets if it wants all. */
async function shareOf(pod: Cgroup): Promise<number> {
  const loops = startLoops(pod)
  const usedMs = () => loops.reduce((sum, { pid }) => sum + threadsOf(pid!)[0]!.cpuMs, 0)
  await sleep(1000) // Linux first spreads the loops over the cores
  const before = usedMs()
  await sleep(SHARE_MS)
  const millicores = Math.round(((usedMs() - before) * 1000) / SHARE_MS)
  await stop(loops)
  return millicores
}

function startLoops(pod: Cgroup): ChildProcess[] {
  const loops = Array.from({ length: CORES }, () => spawn('sh', ['-c', 'while :; do :; done']))
  for (const { pid } of loops) pod.add(pid!)
  return loops
}

async function stop(loops: readonly ChildProcess[]): Promise<void> {
  for (const loop of loops) loop.kill()
  await Promise.all(loops.map(loop => once(loop, 'exit')))
}
