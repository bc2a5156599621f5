import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pod,
  pool,
  service,
  slice,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { assertMatchesFile } from '../../testing/system/expected-file.ts'
import type { BundleOptions } from './collect.ts'
import { collectBundle, recordedIn } from './index.ts'

const namespace = 'metallb-system'
const OPTIONS: BundleOptions = {
  decisions: { hash: sha256 },
  sinceSeconds: 600,
  maxMebibytes: 1,
  anonymize: false,
  token: 'token-of-jane',
  decodeBase64: atob,
}

const nodeWith = (name: string, osImage: string) => ({
  ...node(name),
  status: { nodeInfo: { osImage, kernelVersion: '6.1' } },
})
const containers = (...names: string[]) => names.map(name => ({ name, image: `${name}:1` }))
const workload = (kind: string, name: string, spec?: object) => object('apps/v1', kind, { namespace, name }, { spec })

const OBJECTS: KubeObject[] = [
  nodeWith('rack7', 'Debian'),
  nodeWith('rack8', 'Talos'),
  node('rack9'),
  pool('office', ['203.0.113.0/24']),
  peer('tor', { myASN: 64512, peerASN: 3320, peerAddress: '203.0.113.1', password: 'hunter2!' }),
  object('v1', 'Secret', { namespace, name: 'short' }, { data: { password: btoa('abc') } }),
  workload('Deployment', 'controller'),
  workload('DaemonSet', 'speaker', { template: { spec: { containers: [...containers('speaker', 'frr'), {}] } } }),
  pod('controller', 'controller-1'),
  pod('speaker', 'speaker-rack7', undefined, { nodeName: 'rack7', containers: containers('speaker', 'frr') }),
  pod('speaker', 'speaker-rack8', undefined, { nodeName: 'rack8', containers: containers('speaker') }),
]

const logOf = (pod: string, container: string, times = 'sinceSeconds=600') =>
  `/api/v1/namespaces/${namespace}/pods/${pod}/log?container=${container}&tailLines=3000&timestamps=true&${times}`

/** rack8 is down, and the speaker on rack7 was restarted. */
function aCluster(log = 'the peer refuses hunter2! from token-of-jane\n') {
  const live = new FakeLiveCluster(OBJECTS)
  const texts: Record<string, string> = {
    '/version': '{"gitVersion": "v1.34.1"}',
    [logOf('speaker-rack7', 'speaker')]: log,
    [logOf('speaker-rack7', 'speaker', 'previous=true')]: 'out of memory\n',
    [logOf('speaker-rack7', 'frr')]: 'a line that may hold a key\n',
  }
  live.apiAnswer = ({ path }) => ({ status: path in texts ? 200 : 502, text: texts[path] ?? '' })
  live.podAnswer = ({ name }, path) => {
    if (name === 'speaker-rack8') return undefined
    if (path.includes('?service=')) return aView('rack7', { layer2: true })
    return path === '/metrics' ? `up{pod="${name}"} 1\n` : { node: 'rack7', token: 'abc' }
  }
  live.refuse('FORBIDDEN', 'events', 'servicecidrs')
  return live
}

test('the files of a bundle', async () => {
  const { files, unread, shortened } = await collectBundle(aCluster(), OPTIONS)
  const text = [...files].map(([name, text]) => `==> ${name} <==\n${text}`).join('\n')
  assertMatchesFile(text, new URL('collect.expected.txt', import.meta.url))
  assert.deepEqual(unread, [
    `events in ${namespace}`,
    'servicecidrs',
    'the log of speaker-rack8 speaker: HTTP status 502',
  ])
  assert.equal(shortened, undefined)
})

test('the summary of an empty cluster', async () => {
  const { files } = await collectBundle(new FakeLiveCluster(), { ...OPTIONS, anonymize: true })
  assert.deepEqual(files.get('summary.md')!.split('\n'), [
    '# MetalLB bug report',
    '',
    'No Service was named.',
    '',
    '- Kubernetes unknown, 0 nodes',
    '',
    'Names, addresses, MACs and public AS numbers are replaced, equal ones by equal ones.',
    '',
  ])
})

test('an anonymous bundle has no name, address or AS number of the cluster, and says which names stay', async () => {
  const live = aCluster()
  live.put(node('status'), node('spec'))
  const { files } = await collectBundle(live, { ...OPTIONS, anonymize: true })
  assert.doesNotMatch([...files].join(), /rack|office|203\.0\.113|3320/)
  assert.ok(files.has('logs/speaker-node-1/speaker.log'))
  assert.match(files.get('summary.md')!, /^Names that stay, because fields have the same: spec, status$/m)
})

test('logs are shortened to the size limit, and the summary says so', async () => {
  const { files, shortened } = await collectBundle(aCluster(`${'x'.repeat(99)}\n`.repeat(300)), {
    ...OPTIONS,
    maxMebibytes: 0.02,
  })
  const log = 'logs/speaker-rack7/speaker.log'
  assert.equal(shortened, `Older lines are left out, to stay below 0.02 MiB (--max-size), of ${log}`)
  assert.ok(files.get('summary.md')!.includes(shortened))
  assert.match(files.get(log)!, /^(x{99}\n){100,209}$/)
})

const REFUSALS: [name: string, Partial<BundleOptions>, message: RegExp][] = [
  ['it is too large without logs', { maxMebibytes: 0.001 }, /^nothing was written: .* more than 0.001 MiB/],
  ['a secret cannot be removed', { token: 'redact' }, /^nothing was written, because secrets are left in \S+, \S+/],
  ['the Service does not exist', { service: 'default/web' }, /^there is no Service default\/web$/],
]
for (const [name, options, message] of REFUSALS)
  test(`there is no bundle if ${name}`, () =>
    assert.rejects(collectBundle(aCluster(), { ...OPTIONS, ...options }), { message }))

const WEB = [service('web', '203.0.113.10', { selector: { app: 'web' } }), advertisement, slice('web', 'rack7')]

test('a bundle about a Service has its diagnosis, and what is needed to repeat it', async () => {
  const live = aCluster()
  const metadata = { namespace: 'default', name: 'web-1' }
  const status = { phase: 'Running' }
  const backend = object('v1', 'Pod', metadata, { spec: { containers: [{ args: ['secret'] }] }, status })
  live.put(...WEB, withMetadata(backend, { labels: { app: 'web' } }))
  const { files, unread } = await collectBundle(live, { ...OPTIONS, service: 'default/web' })
  const { subject, verdict } = JSON.parse(files.get('diagnose.json')!)
  assert.notEqual(verdict.status, 'fail')
  assert.equal(files.get('summary.md')!.split('\n')[2], `**${subject}**: ${verdict.summary}`)
  assert.ok(unread.includes('events in default'))

  const facts = JSON.parse(files.get('bundle.json')!)
  const { cluster, answers, probes } = recordedIn(OBJECTS, facts, 'default/web')
  assert.deepEqual(cluster.backends, [{ metadata, status }])
  assert.deepEqual([answers.views.length, answers.silent.length, probes?.answers], [1, 1, []])
  const other = recordedIn(OBJECTS, facts, 'default/other')
  assert.deepEqual([other.cluster.backends, other.answers.views, other.probes], [undefined, [], undefined])
})

test('the summary names the phase that fails', async () => {
  const live = aCluster()
  live.put(...WEB)
  live.remove(pod('controller', 'controller-1'))
  const { files } = await collectBundle(live, { ...OPTIONS, service: 'default/web' })
  assert.match(files.get('summary.md')!, /^\*\*.*default\/web\*\*: installation check failed: no controller runs/m)
})
