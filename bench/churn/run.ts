// Measures one implementation. It runs in the network namespace of the API server.
// Usage: run.ts ours|upstream [OPTIONS]
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster } from './cluster.ts'
import { install } from './install.ts'
import { type Measurement, measure } from './measure.ts'
import { type Implementation, parseOptions, resultsOf } from './options.ts'
import { hotSpots } from './profile.ts'
import { rowsOf } from './rows.ts'

const implementation = process.argv[2] as Implementation
const options = parseOptions(process.argv.slice(3))
const results = resultsOf(options, implementation)
rmSync(results, { recursive: true, force: true })
mkdirSync(join(results, 'logs'), { recursive: true })

const cluster = new Cluster(options, implementation)
await cluster.prepare()
await install(cluster)
const measurements: Measurement[] = []
for (const row of rowsOf(options)) {
  const measurement = await measure(cluster, row)
  measurements.push(measurement)
  writeFileSync(join(results, 'rows.json'), JSON.stringify(measurements, null, 2))
  const { speakers, period, load } = measurement
  const used = speakers.map(({ cpuMs, peakMiB }) => `${cpuMs.toFixed(0)} ms ${peakMiB.toFixed(0)} MiB`).join(', ')
  const seconds = ((period[1] - period[0]) / 1e6).toFixed(0)
  console.log(`${implementation}, ${row.name}: ${seconds} s at load ${load.toFixed(1)}; speakers: ${used}`)
}
await cluster.processes.stop(({ name }) => cluster.profiled.includes(name), 60_000) // Node writes a profile at its end
for (const name of cluster.profiled) console.log(hotSpots(cluster.profileOf(name), measurements))
process.exit(0) // the kernel ends the other processes with this one
