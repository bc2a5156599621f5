// Counts the BGP sessions that speakers lose while they get hardly any CPU time, ours beside upstream's, with BIRD and
// a real API server. Needs root. bench/README.md has the options.
import { installPrograms, runInNetwork } from './churn/launch.ts'
import { CLUSTER_OPTIONS, parseOptions, RESULTS } from './starved/options.ts'

const args = process.argv.slice(2)
parseOptions(args) // refuses wrong ones before anything is installed
installPrograms('upstream')
installPrograms('ours')
await runInNetwork(CLUSTER_OPTIONS.name, ['bench/starved/run.ts', ...args], RESULTS)
