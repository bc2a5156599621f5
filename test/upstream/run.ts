/**
 * Compares this checkout with upstream, one cluster after another. See README.md.
 *
 *   node test/upstream/run.ts [--cluster NAME] [--shortage-minutes N] [EVENT …]
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { appendReport, notTested } from '../../tools/test/report.ts'
import { metallbArchive, setUp, upstreamArchive } from '../framework/kubernetes/setup/images.ts'
import { NEWEST_UPSTREAM } from '../framework/kubernetes/setup/releases.ts'
import { runInCluster } from '../framework/kubernetes/setup/run-in-cluster.ts'
import { needsUpstream } from '../framework/upstream-files.ts'
import { COMPARED_CLUSTERS, type ComparedCluster } from './clusters.ts'
import { failuresOf, toleratedOf } from './report.ts'
import type { EventResult } from './results.ts'
import { sectionOf } from './table.ts'

const OUTPUT = 'build/upstream'
/** The client keeps its pace while nodes boot. What it starts has the normal priority. */
const HIGH_PRIORITY = ['chrt', '--reset-on-fork', '--other', '0', 'nice', '-n', '-15']

const { values, positionals: wanted } = parseArgs({
  options: {
    cluster: { type: 'string' },
    'shortage-minutes': { type: 'string', default: '2' },
  },
  allowPositionals: true,
})
const shortageMs = Number(values['shortage-minutes']) * 60_000
if (!(shortageMs > 0)) refuse(`--shortage-minutes must be a positive number, not '${values['shortage-minutes']}'`)
const clusters = chooseClusters()
const { skip } = needsUpstream()
if (skip) skipAll(skip)

console.log('metallb: building the images')
const archives = [await metallbArchive(), await upstreamArchive([NEWEST_UPSTREAM])]
for (const { name, events } of clusters)
  for (const event of events) rmSync(join(OUTPUT, name, event), { recursive: true, force: true })
for (const cluster of clusters) await runOn(cluster)
report(clusters.flatMap(({ name, events }) => events.map(event => readResult(name, event))))

function refuse(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(2)
}

function skipAll(reason: string): never {
  const skipped = clusters.flatMap(({ name, events }) => events.map(event => ({ test: `${name}: ${event}`, reason })))
  appendReport({ passed: 0, failed: [], skipped })
  for (const line of notTested(skipped)) console.log(line)
  process.exit(0)
}

function chooseClusters(): ComparedCluster[] {
  const named = COMPARED_CLUSTERS.filter(({ name }) => values.cluster === undefined || name === values.cluster)
  if (named.length === 0)
    refuse(`there is no cluster '${values.cluster}', only ${COMPARED_CLUSTERS.map(({ name }) => name).join(', ')}`)
  const known = new Set<string>(named.flatMap(({ events }) => events))
  for (const event of wanted)
    if (!known.has(event)) refuse(`there is no event '${event}', only ${[...known].join(', ')}`)
  return named
    .map(cluster => ({
      ...cluster,
      events: cluster.events.filter(event => wanted.length === 0 || wanted.includes(event)),
    }))
    .filter(({ events }) => events.length > 0)
}

async function runOn(cluster: ComparedCluster): Promise<void> {
  if (cluster.hasIngress) await setUp('install_traefik')
  const script = ['test/upstream/in-cluster.ts', join(OUTPUT, cluster.name), String(shortageMs)]
  await runInCluster({ cluster, archives, command: [...HIGH_PRIORITY, process.execPath, ...script] })
}

function readResult(cluster: string, event: string): EventResult {
  const file = join(OUTPUT, cluster, event, 'result.json')
  if (!existsSync(file)) return { cluster, event, phases: [], error: 'the run ended early' }
  return JSON.parse(readFileSync(file, 'utf8'))
}

function report(results: readonly EventResult[]): void {
  const failures = results.flatMap(failuresOf)
  const tolerated = results.flatMap(toleratedOf)
  const hardware = `${cpus().length} × ${cpus()[0]?.model}`
  const summary = { upstream: NEWEST_UPSTREAM, hardware, failures, tolerated, results }
  mkdirSync(OUTPUT, { recursive: true })
  writeFileSync(join(OUTPUT, 'results.json'), JSON.stringify(summary, null, 2))
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
  for (const cluster of clusters) console.log(`\n${sectionOf(cluster, results, version)}\n`)
  for (const line of tolerated) console.log(`worse, but tolerated: ${line}`)
  for (const failure of failures) console.error(`failed: ${failure}`)
  const failed = results.flatMap(result => failuresOf(result).slice(0, 1))
  const passed = results.length - failed.length
  appendReport({ passed, failed, skipped: [] })
  console.log(`upstream: ${passed} passed, ${failed.length} failed; results and logs are in ${OUTPUT}`)
  process.exitCode = failed.length > 0 ? 1 : 0
}
