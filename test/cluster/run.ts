/**
 * Builds the images, and runs the scenarios of one cluster after those of another. One busy cluster fills two cores.
 * Beside a second one its Pods stall, and requests fail through no fault of the product.
 *
 *   node test/cluster/run.ts [--keep] [--prefix TEXT] [--all | --cluster NAME | --row NAME | SCENARIO …]
 *   node test/cluster/run.ts --remove [--prefix TEXT]
 *
 * The names of clusters count for the whole machine. A prefix lets several checkouts run them at the same time.
 */
import { globSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { labDirectory } from '../../src/lab/index.ts'
import { areImagesCurrent } from '../../tools/image/built.ts'
import { OWN } from '../framework/deploy/image-root.ts'
import {
  busyboxArchive,
  frrArchive,
  metallbArchive,
  setUp,
  upstreamArchive,
} from '../framework/kubernetes/setup/images.ts'
import { publishRelease } from '../framework/kubernetes/setup/published.ts'
import { cloneRelease, LAST_RELEASE } from '../framework/kubernetes/setup/releases.ts'
import { runInCluster } from '../framework/kubernetes/setup/run-in-cluster.ts'
import { onClient, planOf, removeCluster } from '../framework/kubernetes/setup/start.ts'
import { needsUpstream } from '../framework/upstream-files.ts'
import { CLUSTERS, type TestCluster } from './clusters.ts'
import { type Installation, nameOf, ROWS } from './install/deploy-switch/table.ts'

/** The last release takes a build of its own, so only these scenarios get its images. */
const WITH_LAST_RELEASE = ['releases', 'helm-upgrade', 'last-release', 'full-node', 'second-day', 'service-records']

const { values, positionals: wanted } = parseArgs({
  options: {
    all: { type: 'boolean' },
    cluster: { type: 'string' },
    row: { type: 'string' },
    keep: { type: 'boolean' },
    remove: { type: 'boolean' },
    prefix: { type: 'string', default: '' },
  },
  allowPositionals: true,
})
const known = { scenario: CLUSTERS.flatMap(({ scenarios }) => scenarios), cluster: CLUSTERS.map(({ name }) => name) }
for (const name of wanted) requireKnown('scenario', name, known.scenario)
if (values.cluster !== undefined) requireKnown('cluster', values.cluster, known.cluster)
if (values.row !== undefined) requireKnown('row', values.row, ROWS.map(nameOf))
const clusters = candidates()
  .map(cluster => ({
    ...cluster,
    name: values.prefix + cluster.name,
    scenarios: cluster.scenarios.filter(name => wanted.length === 0 || wanted.includes(name)),
  }))
  .filter(({ scenarios }) => scenarios.length > 0)
const kept = values.keep ? clusters[0] : undefined

if (values.remove) await Promise.all(clusters.map(removeCluster))
else {
  for (const cluster of clusters) if (!(await runOn(cluster))) process.exitCode = 1
  if (kept !== undefined) explainKept(kept)
}

function requireKnown(kind: string, name: string, names: readonly string[]): void {
  if (names.includes(name)) return
  console.error(`metallb: there is no ${kind} '${name}', only ${[...new Set(names)].join(', ')}`)
  process.exit(2)
}

function candidates(): readonly TestCluster[] {
  const row = ROWS.find(one => nameOf(one) === values.row)
  if (row) return CLUSTERS.filter(({ name }) => name === row.cluster).map(cluster => ({ ...cluster, rows: [row] }))
  if (values.cluster === undefined && (values.all || values.remove || wanted.length > 0)) return CLUSTERS
  return CLUSTERS.filter(({ name }) => name === (values.cluster ?? 'main'))
}

/** Returns the archives that the nodes import. */
async function buildImages({ name, images, scenarios, rows = [], installations = [] }: TestCluster): Promise<string[]> {
  console.log(`metallb: building the images for the cluster '${name}'`)
  if (scenarios.includes('release-package')) {
    await publishRelease()
    await cloneRelease(LAST_RELEASE)
    return [await busyboxArchive()]
  }
  const needsLastRelease = scenarios.some(scenario => WITH_LAST_RELEASE.includes(scenario))
  const archives = [await metallbArchive(needsLastRelease ? [LAST_RELEASE] : [])]
  const ofUpstream = await archivesOf([...rows, ...installations])
  if (images === 'none') {
    // `npm run deploy` cannot download in the cluster's network, so it must find the images that were just built.
    if (!areImagesCurrent([OWN])) throw new Error(`the cluster '${name}' needs a checkout without changes`)
    return [await busyboxArchive(), ...ofUpstream]
  }
  if (scenarios.includes('last-release')) await cloneRelease(LAST_RELEASE)
  if (images === 'frr') archives.push(await frrArchive())
  if (images === 'upstream' && !needsUpstream().skip) archives.push(await upstreamArchive())
  return [...archives, ...ofUpstream]
}

/** Nothing is compiled for rows that will be skipped. */
async function archivesOf(rows: readonly Installation[]): Promise<string[]> {
  if (rows.length === 0 || needsUpstream().skip) return []
  const versions = [...new Set(rows.map(({ version }) => version))]
  const archives = [await upstreamArchive(versions)]
  if (rows.some(({ mode }) => mode !== 'native')) archives.push(await frrArchive(versions))
  return archives
}

/** True if all scenarios pass. */
async function runOn(cluster: TestCluster): Promise<boolean> {
  if (cluster.kubernetes) await setUp(`install_kubernetes_daemons ${cluster.kubernetes}`)
  if (cluster.hasNewerEtcd) await setUp('install_etcd')
  if (cluster.isLikeK3s) await setUp('install_kube_router')
  if (cluster.scenarios.includes('firewalls')) await setUp('install_firewalls')
  if (cluster.scenarios.includes('data-planes')) await setUp('install_debian prometheus=prometheus')
  if (cluster.scenarios.includes('ingress')) await setUp('install_traefik')
  const files = cluster.scenarios.flatMap(name => globSync(`test/{cluster,faults/cluster}/**/${name}.test.ts`))
  return runInCluster({
    cluster,
    archives: await buildImages(cluster),
    command: [process.execPath, 'tools/test/run-tests.ts', 'cluster', ...files],
    keepsCluster: cluster === kept,
  })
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
