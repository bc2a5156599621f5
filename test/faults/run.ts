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

/** A fault spends most of its time waiting for timers, so several labs work at once. */
const LABS = ['faults1', 'faults2', 'faults3']

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
let wrong = 0

function report(name: string, { isRight, verdict, checks, tookMs }: Outcome): void {
  if (!isRight) wrong++
  const { status, phase = '', summary } = verdict
  console.log(`${isRight ? 'right' : 'WRONG'}  ${name} (${seconds(tookMs)})`)
  for (const line of [`${status} ${phase}: ${summary}`, ...adviceIn(verdict)]) console.log(`       ${line}`)
  if (!isRight) for (const check of checks) console.log(`       | ${check.status} ${check.phase}: ${check.summary}`)
}

/** Asks about the healthy Services, and then provokes one fault after another. */
async function provokeIn<S extends Scene>(scene: S, services: readonly string[], faults: readonly Fault<S>[]) {
  try {
    await whole(scene)
    for (const service of services)
      report(`healthy: ${service}`, await askOnce(scene, ['service', `default/${service}`], HEALTHY))
    if (flags['record-healthy']) {
      await record(scene, BASES.layer2, ['service', 'default/web'])
      await record(scene, BASES.bgp, ['service', 'default/routed'], BASES.layer2)
    }
    for (const fault of faults) {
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
    await scene.close()
  }
}

/** The scenes take the faults in turn, so that a fault follows the same one in every run. */
async function provokeAll<S extends Scene>(faults: readonly Fault<S>[], builds: readonly (() => Promise<S>)[]) {
  const chosen = faults.filter(({ name }) => words.length === 0 || words.some(word => name.includes(word)))
  if (chosen.length === 0) {
    console.error(`no fault has a name with ${words.join(' or ')}`)
    process.exit(2)
  }
  // Recordings store their differences from the healthy state, which must be recorded before them.
  const count = flags['record-healthy'] ? 1 : Math.min(builds.length, chosen.length)
  const began = performance.now()
  const ends = await Promise.allSettled(
    builds.slice(0, count).map(async (build, turn) => {
      const isOwn = (_: unknown, index: number) => index % count === turn
      await provokeIn(await build(), SERVICES.filter(isOwn), chosen.filter(isOwn))
    }),
  )
  console.log(`${chosen.length} faults in ${seconds(performance.now() - began)}, ${wrong} verdicts are wrong`)
  const errors = ends.filter(end => end.status === 'rejected').map(({ reason }) => reason)
  if (errors.length > 0) throw new AggregateError(errors, 'some faults were not provoked')
}

if (isOnCluster) {
  const { buildClusterScene, CLUSTER_FAULTS } = await import('./cluster/catalogue.ts')
  await provokeAll(CLUSTER_FAULTS, [buildClusterScene])
} else {
  const builds = LABS.map(name => () => buildLabScene(name))
  await provokeAll(CATALOGUE, builds)
}
process.exit(wrong === 0 ? 0 : 1)
