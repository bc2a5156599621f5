import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { node, object, pod, pool, speakerPod, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { type Cluster, clusterOf } from '../source/index.ts'
import { changesBetween, modelOf, type Observed, Quarantine } from './index.ts'

const OPTIONS = { hash: sha256 }
const namespace = 'metallb-system'

function observed(objects: KubeObject[], change: Partial<Cluster> = {}): Observed {
  const cluster = { ...clusterOf(objects, namespace), ...change }
  return { server: 'api', namespace, cluster, sessions: [], forecast: { summary: '', services: [], at: 0 } }
}

const model = (...objects: KubeObject[]) => modelOf(observed(objects), OPTIONS)

test('an address is in quarantine only if its own pool has one, and no other Service still holds it', () => {
  const blue = withMetadata(pool('blue', ['10.0.0.0/24', '192.0.2.0/24']), {
    annotations: { 'metallb.io/quarantine': '1m' },
  })
  const cluster = clusterOf([pool('another', ['198.51.100.0/24']), blue], namespace)
  const dns = { id: 'default/dns', addresses: ['192.0.2.11'] }
  const web = { id: 'default/web', addresses: ['192.0.2.10', '192.0.2.11', '198.51.100.1', '203.0.113.1', 'nonsense'] }
  const quarantine = new Quarantine()
  quarantine.update([web, dns], [dns], cluster, 0)
  assert.deepEqual(quarantine.update([web, dns], [dns], cluster, 5), [{ id: '192.0.2.10', by: web.id, until: 60_005 }])
  assert.deepEqual(new Quarantine().update([web], [], clusterOf([blue, pool('bad', [])], namespace), 0), [])
})

const RUNNING = [node('n1'), speakerPod('n1'), pod('controller', 'controller')]
const stateOf = (name: string, status?: object) =>
  object('metallb.io/v1beta1', 'ConfigurationState', { name }, { status })
const STATES = [
  stateOf('controller', { result: 'Valid' }),
  stateOf('speaker-n1', { result: 'Invalid', errorSummary: 'no such Secret' }),
  stateOf('speaker-n2'),
]

test('the row of the cluster says what was not read, and that the API server is lost', () => {
  const row = { id: 'cluster', server: 'api', namespace, problems: [], silent: [] }
  assert.deepEqual(modelOf(observed(RUNNING, { unread: undefined }), OPTIONS).cluster, [
    { ...row, unread: [], unreadByKind: {} },
  ])
  assert.deepEqual(modelOf(observed(RUNNING, { unread: ['secrets'], unreachable: 'timeout' }), OPTIONS).cluster, [
    { ...row, unread: ['secrets'], unreadByKind: { secrets: ['secrets'] }, lost: 'timeout' },
  ])
})

const PROBLEMS: [name: string, objects: KubeObject[], problem: RegExp][] = [
  ['no controller', RUNNING.slice(0, 2), /^No controller runs/],
  ['a speaker that refuses', [...RUNNING, ...STATES], /^speaker-n1 refuses the newest configuration: no such Secret$/],
  ['an invalid pool, once', [...RUNNING, ...STATES, pool('bad', [])], /^The configuration is not valid, .*bad/],
]
for (const [name, objects, problem] of PROBLEMS)
  test(`what concerns every Service: ${name}`, () => {
    const [first = '', ...others] = model(...objects).cluster[0]!.problems
    assert.match(first, problem)
    assert.deepEqual(others, [])
  })

const ROW = { id: 'default/web', addresses: ['192.0.2.10', '192.0.2.11'], layer2: [], bgp: [] }
const DIFFERENCES: [name: string, change: object][] = [
  ['a field more', { pool: 'blue' }],
  ['a longer list', { addresses: [...ROW.addresses, '192.0.2.12'] }],
  ['another item in a list', { addresses: ['192.0.2.10', '192.0.2.12'] }],
]
for (const [name, change] of DIFFERENCES)
  test(`a row with ${name} is sent, and also when that is undone`, () => {
    const [before, after] = [ROW, { ...ROW, ...change }].map(row => ({ ...model(), services: [row] }))
    assert.deepEqual(changesBetween(before!, after!), { services: { set: after!.services, gone: [] } })
    assert.deepEqual(changesBetween(after!, before!), { services: { set: before!.services, gone: [] } })
  })
