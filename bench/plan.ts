// Previews of a change as the page computes them. Run: npm run bench -- plan [NODES, 300] [SERVICES, 10000]
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { systemClock } from '../src/adapters/system/clock.ts'
import { sha256 } from '../src/adapters/system/hash.ts'
import { table } from '../src/adapters/system/terminal.ts'
import { DRAIN_LABEL } from '../src/core/kubernetes/service.ts'
import { previewSteps, runInSlices } from '../src/inspect/plan/index.ts'
import { clusterOf } from '../src/inspect/source/index.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  slice,
  withMetadata,
} from '../src/testing/kubernetes/cluster-objects.ts'

const NAMESPACE = 'metallb-system'
const [nodes = 300, services = 10_000] = process.argv.slice(2).map(Number)
const objects = [
  pool('all', ['10.1.0.0/16']),
  peer('router'),
  ...Array.from({ length: nodes }, (_, index) => node(`n${index}`)),
  ...Array.from({ length: services }, (_, index) => service(`web-${index}`, `10.1.${index >> 8}.${index & 255}`)),
  ...Array.from({ length: services }, (_, index) => slice(`web-${index}`, `n${index % nodes}`)),
]

const rows = [['advertisement', 'change', 'changes', 'seconds', 'CPU seconds', 'longest pause, s']]
for (const ad of [advertisement, object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' })]) {
  const cluster = clusterOf([...objects, ad], NAMESPACE)
  const changes = {
    'drain a node': withMetadata(node('n1'), { labels: { [DRAIN_LABEL]: '' } }),
    'delete the advertisement': { ...ad, $patch: 'delete' },
    'renumber the pool': pool('all', ['10.2.0.0/16']),
  }
  for (const [name, change] of Object.entries(changes)) {
    const pauses = monitorEventLoopDelay()
    pauses.enable()
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()]
    const preview = await runInSlices(
      previewSteps(cluster, [change], NAMESPACE, { hash: sha256 }, 'short'),
      systemClock,
    )
    pauses.disable()
    if (preview.kind !== 'preview') throw new Error(`"${name}" gives an invalid configuration`)
    const { user, system } = process.cpuUsage(startCpu)
    const seconds = [(performance.now() - startMs) / 1e3, (user + system) / 1e6, pauses.max / 1e9]
    rows.push([ad.kind!, name, String(preview.changes.length), ...seconds.map(value => value.toFixed(1))])
  }
}
console.log(table(rows))
