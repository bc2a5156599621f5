// Measures how long a speaker takes to start and to stop, ours and upstream's in turn, on a real API server.
// Needs root.
// bench/README.md has the options.
import { installPrograms, runInNetwork } from './churn/launch.ts'
import { CLUSTER_OPTIONS, parseOptions, RESULTS } from './start/options.ts'

const args = process.argv.slice(2)
parseOptions(args) // refuses wrong ones before anything is installed
installPrograms('upstream')
installPrograms('ours')
await runInNetwork(CLUSTER_OPTIONS.name, ['bench/start/run.ts', ...args], RESULTS)
