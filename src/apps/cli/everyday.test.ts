/** `status`, `get`, and `explain` and `diagnose` with an address: what they print, and their exit codes. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { parse } from 'yaml'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { locate } from '../../inspect/source/index.ts'
import { WEBHOOKS } from '../../testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  announcement,
  node,
  object,
  pod,
  pool,
  service,
  slice,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { serveObjects } from '../../testing/kubernetes/static-api.ts'
import { captureOutput } from '../../testing/system/captured-output.ts'
import { bundleCommand } from './bundle/command.ts'
import { EXIT } from './command.ts'
import { diagnoseCommand } from './diagnose/command.ts'
import { explainCommand } from './explain/command.ts'
import { getCommand } from './get/command.ts'
import { statusCommand } from './status/command.ts'

const COMMANDS = {
  bundle: bundleCommand,
  diagnose: diagnoseCommand,
  explain: explainCommand,
  get: getCommand,
  status: statusCommand,
}

const daemon = (name: string, nodeName: string) =>
  pod(name, `${name}-${nodeName}`, undefined, { nodeName, containers: [{ name, image: `metallb/${name}:v1.2` }] })
const fromLan = (one: KubeObject, labels = {}) =>
  withMetadata(one, { labels, annotations: { 'metallb.io/ip-allocated-from-pool': 'lan' } })
const WEB_POD = object(
  'v1',
  'Pod',
  {
    name: 'web-1',
    labels: { app: 'web' },
    ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: '1', controller: true }],
  },
  { spec: { nodeName: 'n1', tolerations: [{ key: 'node.kubernetes.io/unreachable', tolerationSeconds: 300 }] } },
)
const WORKING = [
  WEBHOOKS,
  daemon('controller', 'n1'),
  ...['n1', 'n2'].map(name => daemon('speaker', name)),
  node('n1'),
  withMetadata(node('n2'), { labels: { 'metallb.io/drain': 'true' } }),
  pool('lan', ['192.0.2.8/30']),
  advertisement,
  fromLan(service('web', '192.0.2.10', { selector: { app: 'web' } }), { tier: 'front' }),
  { ...slice('web', 'n1'), endpoints: [{ addresses: ['10.0.0.1'], nodeName: 'n1', targetRef: { name: 'web-1' } }] },
  WEB_POD,
  announcement('ServiceL2Status', 'web', 'n1'),
]
const OLD = withMetadata(service('old', undefined, { loadBalancerIP: '198.51.100.7' }), { namespace: 'shop' })
const FORECAST_END = 'applications behind an ingress are not covered (details: metallbctl get failover)'
const FORBIDDEN = [403, 'forbidden'] as const

async function clusterWith(t: TestContext, given: KubeObject[], refusals?: Parameters<typeof serveObjects>[1]) {
  const objects = given.map(one => locate(one, 'metallb-system'))
  const api = await serveObjects(objects, refusals)
  const directory = mkdtempSync(join(tmpdir(), 'everyday-'))
  t.after(() => {
    api.close()
    rmSync(directory, { recursive: true })
  })
  const kubeconfig = join(directory, 'kubeconfig')
  writeFileSync(kubeconfig, api.kubeconfig)
  const run = (line: string) => {
    const [name, ...args] = line.split(' ')
    return captureOutput(() => COMMANDS[name as keyof typeof COMMANDS]([...args, '--kubeconfig', kubeconfig]))
  }
  return { run, objects, api, directory }
}

test('status shows the summary, then each problem with its Services and its remedy', async t => {
  const { run } = await clusterWith(t, [...WORKING, OLD])
  const { code, out } = await run('status')
  const [summary, problem] = out.split('\n\n✗ ')
  assert.equal(
    summary,
    `MetalLB: 1 problem

  Version        v1.2
  Namespace      metallb-system
  Mode           layer 2
  Protections    none (highAvailability turns them on)
  If a node dies 1 Service loses new connections for at least 6 min; ${FORECAST_END}
✓ Controller     1/1 ready
✓ Speakers       2/2 ready, 1 drained
✓ Configuration  valid
✓ Pools          1 pool, 1 address in use
                 lan   █████░░░░░░░░░░░░░░░    25%   1/4
- BGP sessions   none
✗ Services       1/2 announced`,
  )
  assert.match(problem!, /^The Service has no address: .*198\.51\.100\.7.*\n {2}Service: shop\/old\n {2}Next: add the/)
  assert.equal(code, EXIT.failed)
})

test('status says that it has sent no traffic, and names the command that does', async t => {
  const { run } = await clusterWith(t, WORKING)
  const { code, out } = await run('status')
  assert.match(out, /^MetalLB: No problems\n.*\nNo traffic was sent.*metallbctl diagnose NAMESPACE\/NAME\n$/s)
  assert.equal(code, EXIT.ok)
})

const CODES: [line: string, code: number][] = [
  ['status -n default', EXIT.ok],
  ['status -l tier=front', EXIT.ok],
  ['status -n default -A', EXIT.failed],
  ['status -n metallb-system', EXIT.failed],
  ['status --wait --timeout 0s', EXIT.failed],
  ['status --wait --watch', EXIT.usage],
  ['status -l a=b=c', EXIT.usage],
  ['get pods', EXIT.usage],
  ['get pool nope', EXIT.failed],
  ['get pool lan nope', EXIT.failed],
  ['get failover web', EXIT.unknown],
  ['get failover nope', EXIT.failed],
  ['get failover --watch', EXIT.usage],
  ['explain 192.0.2.10', EXIT.ok],
  ['explain 192.0.2.11', EXIT.failed],
  ['explain 192.0.2.256', EXIT.usage],
  ['diagnose address 198.51.100.7', EXIT.failed],
]
for (const [line, code] of CODES)
  test(`${line} ends with ${code}`, async t => {
    const { run } = await clusterWith(t, [...WORKING, OLD])
    assert.equal((await run(line)).code, code)
  })

test('status --wait says what it waits for, and ends when that is repaired', async t => {
  const { run, objects, api } = await clusterWith(t, [...WORKING, OLD])
  const repair = setInterval(() => {
    if (objects.includes(OLD) && api.requests.some(one => one.includes('/services'))) objects.pop()
  }, 5)
  t.after(() => clearInterval(repair))
  const { code, err } = await run('status --wait')
  assert.match(err, /^waiting: the Service has no address/)
  assert.equal(code, EXIT.ok)
})

const TABLES: [line: string, out: string][] = [
  [
    'get addresses',
    `ADDRESS      SERVICE       POOL     PROTOCOL   NODE     STATUS      AGE
192.0.2.10   default/web   lan      layer2     n1       Announced   <unknown>
<pending>    shop/old      <none>   <none>     <none>   Pending     <unknown>
`,
  ],
  ['get ip -n shop --no-headers', '<pending>   shop/old   <none>   <none>   <none>   Pending   <unknown>\n'],
  ['get addr -l tier --no-headers', '192.0.2.10   default/web   lan   layer2   n1   Announced   <unknown>\n'],
  ['get pool/lan --no-headers', 'lan   1/4   25%   █████░░░░░░░░░░░░░░░   layer2   192.0.2.8/30\n'],
  [
    'get nodes',
    `NAME   STATUS    L2-ADDRESSES   BGP-ADDRESSES   SESSIONS   VERSION
n1     Ready     1              0               0/0        v1.2
n2     Drained   0              0               0/0        v1.2
`,
  ],
  ['get no -l metallb.io/drain -o=wide --no-headers', 'n2   Drained   0   0   0/0   v1.2   <none>   false   <none>\n'],
]
for (const [line, out] of TABLES)
  test(line, async t => {
    const { run } = await clusterWith(t, [...WORKING, OLD])
    assert.deepEqual(await run(line), { code: EXIT.ok, out, err: '' })
  })

test('get failover has a row for each Service, and explain and status print the same forecast', async t => {
  const { run } = await clusterWith(t, [...WORKING, OLD])
  const { out, err } = await run('get failover')
  const [titles, web, old] = out.split('\n').map(line => line.split(/ {3,}/))
  const outage = 'until its Pod runs elsewhere, at least 6 min'
  assert.deepEqual(titles, ['SERVICE', 'WORST-NODE', 'FAILING', 'OUTAGE', 'CAUSE', 'TO-SHORTEN-IT'])
  assert.deepEqual(web!.slice(0, 4), ['default/web', 'n1', 'all', outage])
  assert.deepEqual(old!.slice(0, 4), ['shop/old', '<none>', '<none>', 'not announced'])
  assert.equal(err, 'Applications behind an ingress are not covered.\n')
  const explained = (await run('explain service default/web')).out
  assert.ok(explained.includes(`at worst n1, and then all new connections fail\n  Outage: ${outage}\n`), explained)

  const jsonOf = async (line: string) => JSON.parse((await run(`${line} -o json`)).out)
  const { items, summary } = await jsonOf('get failover')
  assert.equal(items[0].minSeconds, 360)
  assert.deepEqual((await jsonOf('explain service default/web')).failover, items[0])
  assert.equal((await jsonOf('status')).ifNodeDies, summary)
})

test('get failover says one sentence about a cluster of one node', async t => {
  const { run } = await clusterWith(
    t,
    WORKING.filter(({ metadata }) => !metadata.name.endsWith('n2')),
  )
  const out = 'The cluster has only one node, so all Services fail until it returns.\n'
  assert.deepEqual(await run('get failover'), { code: EXIT.ok, out, err: '' })
})

test('get nodes shows the state that a speaker has reported', async t => {
  const metadata = { name: 'speaker-n1', annotations: { 'metallb.io/speaker-state': 'Held' } }
  const { run } = await clusterWith(t, [
    ...WORKING,
    { apiVersion: 'metallb.io/v1beta1', kind: 'ConfigurationState', metadata },
  ])
  assert.match((await run('get nodes')).out, /\nn1 +Ready,Held .*\nn2 +Drained /)
})

test('JSON and YAML have the same values', async t => {
  const { run } = await clusterWith(t, [...WORKING, OLD])
  for (const line of ['status', 'get pools'])
    assert.deepEqual(parse((await run(`${line} -o yaml`)).out), JSON.parse((await run(`${line} -o json`)).out))
})

test('what may not be read is unknown, and status does not wait for it', async t => {
  const { run } = await clusterWith(t, WORKING, { 'GET servicel2statuses': FORBIDDEN })
  const nodes = await run('get nodes n1 --no-headers')
  assert.deepEqual(nodes, {
    code: EXIT.unknown,
    out: 'n1   Ready   <unknown>   <unknown>   0/0   v1.2\n',
    err: 'Not known, because you may not list them: servicel2statuses\n',
  })
  const { code, out } = await run('status --wait')
  assert.deepEqual([code, out.split('\n')[0]], [EXIT.unknown, 'MetalLB: Not everything is known'])
})

for (const refusals of [{}, { 'GET servicebgpstatuses': FORBIDDEN }] as Record<string, typeof FORBIDDEN>[])
  test(`a bundle gives the same answers as its cluster, with refusals ${Object.keys(refusals)}`, async t => {
    const { run, directory } = await clusterWith(t, [...WORKING, OLD, service('idle', '192.0.2.9')], refusals)
    const file = join(directory, 'bundle.tgz')
    await run(`bundle --output ${file}`)
    // Neither can query a speaker or check the Roles, each for its own reason. A bundle has no Pods of applications
    // for the forecast.
    const answer = async (line: string) => {
      const result = await run(line)
      return {
        ...result,
        out: result.out
          .replace(/(could be queried|installation is complete).*\n.*/g, '$1')
          .replace(/If a node dies.*/, ''),
      }
    }
    for (const line of ['status', 'get addresses', 'get nodes', 'explain 192.0.2.11'])
      assert.deepEqual(await answer(`${line} -f ${file}`), await answer(line))
  })

test('files without statuses do not say that nothing is announced', async t => {
  const { run, directory } = await clusterWith(t, [])
  const file = join(directory, 'objects.json')
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: WORKING.slice(0, -1) }))
  const { code, out } = await run(`status -f ${file}`)
  assert.match(out, /\? Services +0\/1 announced, 1 not known/)
  assert.equal(code, EXIT.unknown)
})

test('explain says who has an address, and goes on with that Service', async t => {
  const { run } = await clusterWith(t, [...WORKING, OLD])
  const { out } = await run('explain service default/web')
  assert.equal(
    (await run('explain 192.0.2.10')).out,
    `192.0.2.10 belongs to Service default/web, from pool lan\n\n${out}`,
  )
  const { state, notes, diagnoses } = JSON.parse((await run('diagnose 198.51.100.7 -o json')).out)
  assert.deepEqual([state, notes, diagnoses], ['foreign', ['requested by shop/old, without success'], []])
})

test('text from objects cannot colour the terminal, or add a line to a table', async t => {
  const annotations = { 'metallb.io/ip-allocated-from-pool': 'a\x1b[31m\nb\x1b[2J' }
  const odd = [withMetadata(service('odd', '192.0.2.9'), { annotations }), pool('bad', ['x\x1b[2J\n✓ y'])]
  const { run } = await clusterWith(t, [...WORKING, ...odd])
  assert.match((await run('get addresses odd --no-headers')).out, /^192\.0\.2\.9 [^\p{Cc}]*\n$/u)
  assert.doesNotMatch((await run('status')).out, /[^\P{Cc}\n]|^✓ y/mu)
})
