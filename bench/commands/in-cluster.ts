// All commands that read a cluster, with a real API server, the controller and three speakers. There are no kubelets,
// so `test` and `install` only do what comes before their question. It runs in the network namespace of the API server.
import { on } from 'node:events'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { WebSocket } from 'ws'
import { type PodResource, pods } from '../../src/api/index.ts'
import { Applier, parseManifest } from '../../src/lab/index.ts'
import { readUpstream } from '../../test/framework/upstream-files.ts'
import { Cluster } from '../churn/cluster.ts'
import { install } from '../churn/install.ts'
import { balancerAddress, balancerName, poolOf } from '../churn/objects.ts'
import { parseOptions, resultsOf } from '../churn/options.ts'
import { start } from '../churn/rows.ts'
import { completed, seedCopies } from '../churn/seed.ts'
import { startKubelet } from './kubelet.ts'
import { type Ending, measure, type Row, report, typical } from './measure.ts'

const options = parseOptions(process.argv.slice(2))
const results = resultsOf(options, 'ours')
rmSync(results, { recursive: true, force: true })
mkdirSync(join(results, 'logs'), { recursive: true })

const cluster = new Cluster(options, 'ours')
await cluster.prepare()
await install(cluster)
await startKubelet(cluster)
await seedPods()
await start(cluster)

const kubeconfig = cluster.server.file('admin.kubeconfig')
const service = `default/${balancerName(0)}`
const address = balancerAddress(0)
/** It gives every Service another address. */
const change = join(results, 'pool.json')
writeFileSync(change, JSON.stringify(poolOf('lan', '10.201.0.0/16')))

const READING: [command: string, ending?: Ending][] = [
  ['status'],
  ['get addresses'],
  ['get addresses -o yaml'],
  ['get pools'],
  ['get nodes'],
  ['get failover', { exitCode: 2 }], // without a controller manager, the length of its Lease is not known
  [`explain ${address}`],
  [`explain service ${service}`],
  [`diagnose service ${service} --passive`],
  ['diagnose node node1'],
  ['diagnose config'],
  [`probe arp ${address} --interface eth0`],
  ['show bgp summary'],
  ['validate --live'],
  [`validate --diff -f ${change}`],
  ['plan --live'],
  [`plan --live --with ${change}`],
  [`bundle -o ${join(results, 'bundle.tgz')}`],
  [`bundle -o ${join(results, 'bundle.tgz')} --anonymize`],
  ['ui --no-browser', { interruptAfter: readModel }],
  ['test', { exitCode: 2 }], // it finds no terminal for its question
  ['spread'],
]
/** The second of each pair undoes the first, so these run once. */
const CHANGING = [
  'drain node1',
  'undrain node1',
  `move service ${service} --to node2`,
  `move service ${service} --clear`,
]

const rows: Row[] = []
for (const [command, ending] of READING) await addTypical(command, ending)
for (const command of CHANGING) {
  rows.push({ command, ...(await measure(kubeconfig, command)) })
  await cluster.settle()
}
await addWorkloadsOfUpstream()
// The Pods here would not fit their node, and are not those of the workloads.
await addTypical('install --switch --dry-run --skip-check all')
report(`commands-in-cluster-${options.services}`, rows)
process.exit(0) // the kernel ends the other processes with this one

async function addTypical(command: string, ending?: Ending): Promise<void> {
  const usage = await typical(() => measure(kubeconfig, command, ending))
  rows.push({ command: command.replace(`${results}/`, ''), ...usage })
}

/** One for each Service, because the installer reads the Pods of all namespaces. */
async function seedPods(): Promise<void> {
  const name = balancerName(0)
  const spec = { nodeName: 'node1', containers: [{ name: 'web', image: 'registry.example/web:v1' }] }
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'default' } }
  await new Applier(cluster.kube).apply([account])
  const pod = await completed(cluster.kube, pods, { metadata: { name, labels: { app: name } }, spec } as PodResource)
  await seedCopies(options.services, { [`pods/default/${name}`]: pod })
}

/** By these the installer recognizes upstream's installation. No controller makes Pods of them. */
async function addWorkloadsOfUpstream(): Promise<void> {
  const objects = parseManifest(readUpstream('metallb-native.yaml'), "upstream's manifest")
  await new Applier(cluster.kube).apply(objects.filter(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet'))
}

/** Logs in as the page does, and waits for the data that it shows. */
async function readModel(output: Readable): Promise<void> {
  const [url] = await firstMatch(output, /http:\S+/)
  const { headers } = await fetch(url, { redirect: 'manual' })
  const page = new WebSocket(new URL(`${headers.get('location')}events`, url), {
    headers: { cookie: headers.get('set-cookie')! },
  })
  for await (const [message] of on(page, 'message')) if (JSON.parse(message).event === 'model') break
  page.close()
}

async function firstMatch(input: Readable, pattern: RegExp): Promise<RegExpExecArray> {
  for await (const line of createInterface({ input })) {
    const match = pattern.exec(line)
    if (match) return match
  }
  throw new Error(`no line matches ${pattern}`)
}
