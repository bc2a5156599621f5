/**
 * Builds the images, and runs the scenarios of one cluster after those of another. One busy cluster fills two cores.
 * Beside a second one its Pods stall, and requests fail through no fault of the product.
 *
 *   node test/cluster/run.ts [--keep] [--prefix TEXT] [--all | SCENARIO …]
 *   node test/cluster/run.ts --remove [--prefix TEXT]
 *
 * The names of clusters count for the whole machine. A prefix lets several checkouts run them at the same time.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { labDirectory } from '../../src/lab/index.ts'
import { frrArchive, metallbArchive, upstreamArchive } from './setup/images.ts'
import { publishReleases } from './setup/published.ts'
import { RELEASES } from './setup/releases.ts'
import { type ClusterOptions, onClient, planOf, removeCluster, startCluster } from './setup/start.ts'

interface TestCluster extends ClusterOptions {
  readonly hasFrr?: boolean
  readonly hasUpstream?: boolean
  readonly scenarios: readonly string[]
  /** CI has no time for its scenarios. They run when they are named, and with --all. */
  readonly isOnRequest?: boolean
}

const CLUSTERS: readonly TestCluster[] = [
  { name: 'main', nodes: 3, proxy: 'nftables', scenarios: ['return-path', 'containers', 'traffic', 'dead-node'] },
  { name: 'switch', nodes: 1, proxy: 'nftables', scenarios: ['helm-newest'] },
  { name: 'health', nodes: 3, proxy: 'nftables', scenarios: ['releases', 'node-health'], isOnRequest: true },
  { name: 'iptables', nodes: 2, proxy: 'iptables', scenarios: ['return-path', 'lifecycle'], isOnRequest: true },
  { name: 'frr', nodes: 1, proxy: 'nftables', hasFrr: true, scenarios: ['frr', 'frr-k8s'], isOnRequest: true },
  { name: 'api', nodes: 1, proxy: 'nftables', scenarios: ['kube-api'], isOnRequest: true },
  { name: 'quiet', nodes: 1, proxy: 'nftables', scenarios: ['quiet'], isOnRequest: true },
  { name: 'install', nodes: 1, proxy: 'nftables', scenarios: ['helm', 'install-guide', 'removal'], isOnRequest: true },
  {
    name: 'operator',
    nodes: 1,
    proxy: 'nftables',
    hasFrr: true,
    isOnRequest: true,
    scenarios: ['operator', 'all-in-one'],
  },
  { name: 'keeping', nodes: 3, proxy: 'nftables', scenarios: ['keep-connections'], isOnRequest: true },
  { name: 'keeping-ipt', nodes: 3, proxy: 'iptables', scenarios: ['keep-connections-iptables'], isOnRequest: true },
  { name: 'dhcp', nodes: 2, proxy: 'nftables', scenarios: ['dhcp'], isOnRequest: true },
  { name: 'addresses', nodes: 1, proxy: 'nftables', scenarios: ['last-address'], isOnRequest: true },
  { name: 'prefix', nodes: 2, proxy: 'nftables', scenarios: ['ipv6-prefix'], isOnRequest: true },
  { name: 'diagnose', nodes: 3, proxy: 'nftables', scenarios: ['diagnose', 'diagnose-pods'], isOnRequest: true },
  { name: 'versions', nodes: 1, proxy: 'nftables', scenarios: ['helm-versions', 'helm-guards'], isOnRequest: true },
  {
    name: 'upstream',
    nodes: 3,
    proxy: 'nftables',
    hasUpstream: true,
    isOnRequest: true,
    scenarios: ['upstream-programs'],
  },
  { name: 'access', nodes: 2, proxy: 'nftables', scenarios: ['permissions'], isOnRequest: true },
  { name: 'rollout', nodes: 3, proxy: 'nftables', scenarios: ['rollout'], isOnRequest: true },
  { name: 'open', nodes: 3, proxy: 'nftables', scenarios: ['open-connections'], isOnRequest: true },
  { name: 'returning', nodes: 3, proxy: 'nftables', scenarios: ['returning-node'], isOnRequest: true },
  { name: 'fail-back', nodes: 3, proxy: 'nftables', scenarios: ['no-fail-back'], isOnRequest: true },
  { name: 'release', nodes: 3, proxy: 'nftables', hasFrr: true, scenarios: ['registry', 'rights'], isOnRequest: true },
  {
    name: 'modes',
    nodes: 2,
    proxy: 'nftables',
    hasFrr: true,
    isOnRequest: true,
    scenarios: ['operator-modes', 'helm-modes', 'upstream-operator'],
  },
]

/** Each earlier release takes a build of its own. */
const needsReleases = (scenario: string) => ['releases', 'last-address', 'dhcp'].includes(scenario)

const { values, positionals: wanted } = parseArgs({
  options: {
    all: { type: 'boolean' },
    keep: { type: 'boolean' },
    remove: { type: 'boolean' },
    prefix: { type: 'string', default: '' },
  },
  allowPositionals: true,
})
const known = new Set(CLUSTERS.flatMap(({ scenarios }) => scenarios))
const unknown = wanted.find(name => !known.has(name))
if (unknown !== undefined) {
  console.error(`metallb: there is no scenario '${unknown}', only ${[...known].join(', ')}`)
  process.exit(2)
}
const clusters = CLUSTERS.map(cluster => ({
  ...cluster,
  name: values.prefix + cluster.name,
  scenarios: cluster.scenarios.filter(name =>
    wanted.length === 0 ? values.all || values.remove || !cluster.isOnRequest : wanted.includes(name),
  ),
})).filter(({ scenarios }) => scenarios.length > 0)
const kept = values.keep ? clusters[0] : undefined
const removals = new Map<TestCluster, Promise<void>>()
const removeAll = () => Promise.all(clusters.map(remove))

if (values.remove) await removeAll()
else {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => removeAll().finally(() => process.exit(1)))
  console.log('metallb: building the images')
  const [metallb, frr, upstream] = await Promise.all([
    metallbArchive(clusters.some(({ scenarios }) => scenarios.some(needsReleases)) ? RELEASES : []),
    clusters.some(({ hasFrr }) => hasFrr) ? frrArchive() : '',
    clusters.some(({ hasUpstream }) => hasUpstream) ? upstreamArchive() : '',
    clusters.some(({ scenarios }) => scenarios.includes('registry')) && publishReleases(),
  ])
  const results: boolean[] = []
  for (const cluster of clusters) {
    if (removals.has(cluster)) break // a signal has ended the run
    const archives = [metallb, ...(cluster.hasFrr ? [frr] : []), ...(cluster.hasUpstream ? [upstream] : [])]
    results.push(await runOn(cluster, archives))
  }
  if (kept !== undefined) explainKept(kept)
  process.exitCode = results.every(Boolean) ? 0 : 1
}

/** True if all scenarios pass. */
async function runOn(cluster: TestCluster, archives: readonly string[]): Promise<boolean> {
  try {
    await startCluster(cluster, archives)
    console.log(`metallb: the cluster '${cluster.name}' is up and runs ${cluster.scenarios.join(', ')}`)
    const files = cluster.scenarios.map(name => `test/cluster/${name}.test.ts`)
    const [program = '', ...args] = [...onClient(cluster), process.execPath, 'tools/run-tests.ts', 'cluster', ...files]
    const [code] = await once(spawn(program, args, { stdio: 'inherit' }), 'exit')
    return code === 0
  } catch (error) {
    console.error(`metallb: the cluster '${cluster.name}' did not start: ${(error as Error).message}`)
    return false
  } finally {
    if (cluster !== kept) await remove(cluster)
  }
}

/** Only once: after a signal, its handler and the end of the scenarios both ask for it. */
function remove(cluster: TestCluster): Promise<void> {
  if (!removals.has(cluster)) removals.set(cluster, removeCluster(cluster))
  return removals.get(cluster)!
}

function explainKept(cluster: TestCluster): void {
  const dir = labDirectory(planOf(cluster).name)
  const enter = join(dir, 'enter')
  const prefix = onClient(cluster).map(word => `'${word}'`)
  writeFileSync(enter, `#!/bin/sh\nexec ${prefix.join(' ')} "$@"\n`, { mode: 0o755 })
  console.log(`metallb: the cluster '${cluster.name}' is still running, as its last scenario left it
  ${enter} kubectl get pods -A      runs a command on its client
  ${dir}/node1/log      has the logs of a node
  npm run test:cluster -- --remove      removes it`)
}
