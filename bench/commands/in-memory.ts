// The commands that only read objects, at the largest size. The API server sends objects that it has in memory.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { locate } from '../../src/inspect/source/index.ts'
import { WEBHOOKS } from '../../src/testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  announcement,
  node,
  object,
  pod,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../src/testing/kubernetes/cluster-objects.ts'
import { serveObjects } from '../../src/testing/kubernetes/static-api.ts'
import { measure, type Row, report, typical } from './measure.ts'

const count = Number(process.argv[2] ?? 10_000)
const nodes = Array.from({ length: 100 }, (_, index) => `node${index}`)
const numbers = Array.from({ length: count }, (_, index) => index)
const addressOf = (index: number) => `10.1.${index >> 8}.${index & 255}`
const ownerOf = (index: number) => nodes[index % nodes.length]!

/** Real objects have about 1 KiB that no command looks at. */
const FIELDS = Object.fromEntries(numbers.slice(0, 60).map(index => [`f:field${index}`, {}]))
const asStored = (one: KubeObject) =>
  withMetadata(locate(one, 'metallb-system'), {
    creationTimestamp: '2026-01-01T00:00:00Z',
    ...{ managedFields: [{ manager: 'kubectl', operation: 'Update', fieldsV1: FIELDS }] },
  })

/** The Pods are on the node that announces the Service, and on the next ones. */
function sliceOf(index: number, pods: number): KubeObject {
  const endpoints = Array.from({ length: pods }, (_, at) => {
    const name = `web-${index}-${at}`
    return {
      addresses: [`10.0.0.${at + 1}`],
      nodeName: ownerOf(index + at),
      targetRef: { kind: 'Pod', name, uid: name },
    }
  })
  return Object.assign(slice(`web-${index}`, ownerOf(index)), { endpoints })
}

/** With its first Pod, which the forecast reads if it is the only one. */
function applicationOf(index: number, pods: number): KubeObject[] {
  const labels = { app: `web-${index}` }
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: labels.app, uid: '1', controller: true }]
  const metadata = { name: `web-${index}-0`, labels, ownerReferences }
  return [
    service(labels.app, addressOf(index), { selector: labels }),
    sliceOf(index, pods),
    object('v1', 'Pod', metadata, { spec: { nodeName: ownerOf(index) } }),
  ]
}

function installation(podsOfEach: number, controllerFlags: string[] = []): KubeObject[] {
  return [
    WEBHOOKS,
    pod('controller', 'controller', undefined, { containers: [{ args: controllerFlags }] }),
    ...nodes.flatMap(name => [node(name), speakerPod(name)]),
    pool('all', [`${addressOf(0)}-${addressOf(count - 1)}`]),
    ...numbers.flatMap(index => applicationOf(index, podsOfEach)),
  ]
}

const installed = installation(1)
const announced = [
  advertisement,
  ...numbers.map(index => announcement('ServiceL2Status', `web-${index}`, ownerOf(index))),
]
const working = [...installed, ...announced]
/** The forecast has the most to do: it repeats the controller's decision on endpoint removal for each node. */
const replicated = [...installation(3, ['--fast-endpoint-removal']), ...announced]
const waiting = numbers.slice(0, 1000).map(index => service(`late-${index}`))

const pools = numbers.slice(0, 1000).map(index => pool(`more-${index}`, [`10.2.${index >> 2}.${index & 3}/32`]))

const CASES: [name: string, objects: KubeObject[], command: string, exitCode: number][] = [
  ['all work', working, 'status', 0],
  ['all work, 3 Pods each', replicated, 'status', 0],
  ['none is announced', installed, 'status', 1],
  ['none is announced, 1,000 pools', [...installed, ...pools], 'status', 1],
  ['1,000 more find the pool full', [...working, ...waiting], 'status', 1],
  ['all work', working, 'get addresses', 0],
  ['all work', working, 'get addresses -o yaml', 0],
  // No speaker answers here, so the forecast reports the times as not known.
  ['all work, 3 Pods each', replicated, 'get failover', 2],
  ['all work', working, 'get pools', 0],
  ['all work', working, 'get nodes', 0],
  ['all work', working, `explain ${addressOf(count - 1)}`, 0],
  ['all work', working, 'explain 192.0.2.1', 1],
]

const directory = mkdtempSync(join(tmpdir(), 'commands-'))
const kubeconfig = join(directory, 'kubeconfig')
const rows: Row[] = []
for (const [situation, objects, command, exitCode] of CASES) {
  const api = await serveObjects(objects.map(asStored))
  writeFileSync(kubeconfig, api.kubeconfig)
  const usage = await typical(() => measure(kubeconfig, command, { exitCode }))
  api.close()
  rows.push({ command: `${command} (${situation})`, ...usage })
}
rmSync(directory, { recursive: true })
report(`commands-in-memory-${count}`, rows)
