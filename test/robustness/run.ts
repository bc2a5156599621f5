/**
 * Runs MetalLB under random faults, and checks the history against test/framework/guarantees/bounds.md.
 *
 *   node test/robustness/run.ts [--seed N] [--minutes M] [--faults KIND,…] [--cluster | --cpu-limit 50m] [--dry-run]
 *   node test/robustness/run.ts --check FOLDER [--timeline]
 */
import { randomInt } from 'node:crypto'
import { mkdirSync, rmSync } from 'node:fs'
import { setPriority } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { inside, tearDown } from '../../src/lab/index.ts'
import { describeFault, ENDS_PROGRAMS, FAULT_KINDS, type FaultKind, HARMLESS } from '../framework/faults/kinds.ts'
import { NODES, type ScheduledFault, scenarioOf } from '../framework/faults/scenario.ts'
import { readHistory } from '../framework/guarantees/history.ts'
import { check } from '../framework/guarantees/index.ts'
import { report, timeline } from '../framework/guarantees/report.ts'
import { metallbArchive } from '../framework/kubernetes/setup/images.ts'
import { runInCluster } from '../framework/kubernetes/setup/run-in-cluster.ts'
import { type ClusterOptions, planOf } from '../framework/kubernetes/setup/start.ts'
import { HISTORY_FILE, runExperiment } from './experiment.ts'

const LAB_ONLY: readonly FaultKind[] = ['node-renumbered', 'health-port-opens']

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: String(randomInt(1e6)) },
    minutes: { type: 'string', default: '3' },
    faults: { type: 'string' },
    'cpu-limit': { type: 'string' },
    cluster: { type: 'boolean' },
    'dry-run': { type: 'boolean' },
    check: { type: 'string' },
    timeline: { type: 'boolean' },
  },
})
const known: FaultKind[] = FAULT_KINDS.filter(kind => !values.cluster || !LAB_ONLY.includes(kind))
/** Among all faults it is seldom calm enough for `undisturbed` and `safe-rollout`, so every fifth seed is mild. */
const isMild = Number(values.seed) % 5 === 0
const usual = known.filter(kind => !isMild || kind === 'rollout' || HARMLESS.includes(kind))
const kinds = (values.faults?.split(',') ?? usual) as FaultKind[]
if (!/^\d{1,9}$/.test(values.seed)) refuse('--seed must be a number of up to nine digits')
if (!kinds.every(kind => known.includes(kind))) refuse(`--faults must be some of ${known.join(',')}`)
if (!/^\d*\.?\d+$/.test(values.minutes)) refuse('--minutes must be a number')
const cpuLimit = values['cpu-limit']
if (cpuLimit !== undefined && !/^[1-9]\d{1,3}m$/.test(cpuLimit)) refuse('--cpu-limit must be from 10m to 9999m')
if (cpuLimit !== undefined && values.cluster) refuse('--cpu-limit works only in the lab, without --cluster')
const millicores = cpuLimit === undefined ? undefined : Number.parseInt(cpuLimit, 10)
const drawn = scenarioOf(Number(values.seed), Number(values.minutes) * 60_000, kinds)
const scenario = values.cluster ? { ...drawn, schedule: drawn.schedule.map(sparingControlPlane) } : drawn
if (scenario.schedule.length === 0) refuse('these arguments give a schedule without a fault')

const args = [`--seed=${values.seed}`, `--minutes=${values.minutes}`]
if (values.faults) args.push(`--faults=${values.faults}`)
if (cpuLimit) args.push(`--cpu-limit=${cpuLimit}`)
if (values.cluster) args.push('--cluster')
const name = `rb-${process.pid}`

if (values.check !== undefined) checkFolder(values.check)
else if (values['dry-run']) printScenario()
else if (!values.cluster) await inLab()
else if (process.env.TEST_CLUSTER === undefined) await inNewCluster()
else await runAndCheck()

function refuse(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(2)
}

/** The test needs the API server on the first node to inject faults and to record, so the last node stops instead. */
function sparingControlPlane(fault: ScheduledFault): ScheduledFault {
  const stopsPrograms = fault.kind === 'node-hangs' || ENDS_PROGRAMS.includes(fault.kind)
  return stopsPrograms && fault.on[0] === NODES[0] ? { ...fault, on: NODES.slice(-1) } : fault
}

function printScenario(): void {
  console.log(JSON.stringify(scenario.options))
  for (const fault of scenario.schedule)
    console.log(`${fault.beginMs / 1000} to ${fault.endMs / 1000} s: ${describeFault(fault)}`)
}

function checkFolder(folder: string): void {
  const history = readHistory(join(folder, HISTORY_FILE))
  const result = check(history)
  console.log(values.timeline ? timeline(history.events).join('\n') : report(history, result))
  process.exitCode = result.violations.length === 0 ? 0 : 1
}

async function runAndCheck(): Promise<void> {
  const folder = resolve(`build/robustness/${values.cluster ? 'cluster' : 'lab'}-${values.seed}`)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  console.log(`metallb: seed ${values.seed} has ${scenario.schedule.length} faults; history and logs: ${folder}`)
  try {
    setPriority(-10) // child processes inherit it
  } catch {
    console.log('metallb: without the capability SYS_NICE, other work on this machine causes more stalls')
  }
  await runExperiment({ ...scenario, command: args.join(' '), folder, name, millicores })
  checkFolder(folder)
}

function inLab(): Promise<void> {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => tearDown(name).finally(() => process.exit(1)))
  return runAndCheck()
}

/** Runs this program again inside the cluster's network. */
async function inNewCluster(): Promise<void> {
  const cluster: ClusterOptions = { name, nodes: NODES.length, proxy: 'nftables' }
  const command = [...inside(planOf(cluster).nodes[0]!.netns), process.execPath, import.meta.filename, ...args]
  process.exitCode = (await runInCluster({ cluster, archives: [await metallbArchive()], command })) ? 0 : 1
}
