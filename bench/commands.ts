// Measures metallbctl, from the start of the built program to its end.
// npm run bench -- commands [SERVICES, 10000]                 status, get and explain, with objects in memory
// npm run bench -- commands --cluster [SERVICES…, 200 2000]   all that read a cluster, with real daemons. Needs root.
import { needsUpstream } from '../test/framework/upstream-files.ts'
import { installPrograms, runInNetwork } from './churn/launch.ts'
import { parseOptions, resultsOf } from './churn/options.ts'

const [first, ...sizes] = process.argv.slice(2)
if (first === '--cluster') await inClusters(sizes.length > 0 ? sizes : ['200', '2000'])
else await import('./commands/in-memory.ts')

async function inClusters(sizes: readonly string[]): Promise<void> {
  const { skip } = needsUpstream()
  if (skip) {
    console.error(`metallb: ${skip}`)
    process.exit(2)
  }
  installPrograms('ours')
  for (const size of sizes) {
    const args = [`--services=${size}`, '--name=benchctl']
    const options = parseOptions(args)
    await runInNetwork(options.name, ['bench/commands/in-cluster.ts', ...args], resultsOf(options, 'ours'))
  }
}
