/**
 * Provokes every fault of the catalogue, or those whose names contain one of the given words, and prints what
 * `diagnose` says. With --record they become golden cases; --record-healthy also records the healthy state anew.
 * On the client of a real cluster it provokes the faults of `cluster/` there, and otherwise the others in a lab.
 */
import { parseArgs } from 'node:util'
import { CATALOGUE } from './catalogue.ts'
import { adviceIn, askOnce, type Fault, HEALTHY, type Outcome, tryFault } from './fault.ts'
import { record } from './record.ts'
import { buildLabScene, type Scene, SERVICES } from './scene.ts'
import { whole } from './symptoms.ts'

const { values: flags, positionals: words } = parseArgs({
  options: { record: { type: 'boolean' }, 'record-healthy': { type: 'boolean' } },
  allowPositionals: true,
})

const isOnCluster = process.env.TEST_CLUSTER !== undefined
/** The recordings of which the others store their differences. */
const BASES = isOnCluster
  ? { layer2: 'healthy-cluster', bgp: 'healthy-cluster-bgp' }
  : { layer2: 'healthy-lab', bgp: 'healthy-lab-bgp' }

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
let wrong = 0

function report(name: string, { isRight, verdict, checks, tookMs }: Outcome): void {
  if (!isRight) wrong++
  const { status, phase = '', summary } = verdict
  console.log(`${isRight ? 'right' : 'WRONG'}  ${name} (${seconds(tookMs)})`)
  for (const line of [`${status} ${phase}: ${summary}`, ...adviceIn(verdict)]) console.log(`       ${line}`)
  if (!isRight) for (const check of checks) console.log(`       | ${check.status} ${check.phase}: ${check.summary}`)
}

async function provokeAll<S extends Scene>(faults: readonly Fault<S>[], build: () => Promise<S>): Promise<void> {
  const chosen = faults.filter(({ name }) => words.length === 0 || words.some(word => name.includes(word)))
  if (chosen.length === 0) {
    console.error(`no fault has a name with ${words.join(' or ')}`)
    process.exit(2)
  }
  const scene = await build()
  const began = performance.now()
  try {
    await whole(scene)
    for (const service of SERVICES)
      report(`healthy: ${service}`, await askOnce(scene, ['service', `default/${service}`], HEALTHY))
    if (flags['record-healthy']) {
      await record(scene, BASES.layer2, ['service', 'default/web'])
      await record(scene, BASES.bgp, ['service', 'default/routed'], BASES.layer2)
    }
    for (const fault of chosen) {
      if (fault.skip) {
        console.log(`skipped ${fault.name}: ${fault.skip}`)
        continue
      }
      const base = fault.service === 'routed' ? BASES.bgp : BASES.layer2
      const recording = (words: readonly string[]) => record(scene, fault.name, words, base)
      report(fault.name, await tryFault(scene, fault, flags.record ? recording : undefined))
      await whole(scene)
    }
  } finally {
    console.log(`${chosen.length} faults in ${seconds(performance.now() - began)}, ${wrong} verdicts are wrong`)
    await scene.close()
  }
}

if (isOnCluster) {
  const { buildClusterScene, CLUSTER_FAULTS } = await import('./cluster/catalogue.ts')
  await provokeAll(CLUSTER_FAULTS, buildClusterScene)
} else await provokeAll(CATALOGUE, () => buildLabScene('faults'))
process.exit(wrong === 0 ? 0 : 1)
