import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { nodes, services } from '../../api/index.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import { aSituation } from '../../testing/inspect/maintenance.ts'
import { node, pool, service, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import type { Failed } from '../failed.ts'
import { clusterOf } from '../source/index.ts'
import { annotationChange, type Change, labelChange, situationOf } from './index.ts'

const OPTIONS = { hash: sha256 }
const WEB = { name: 'web', ip: '10.0.0.1', localOn: ['n1', 'n2'], prefers: 'n1' }
const DNS = { name: 'dns', ip: '10.0.0.1', localOn: ['n1', 'n2'], created: '2025-01-01T00:00:00Z', prefers: 'n1' }
const move = (node: string | undefined, key = 'default/web') => annotationChange(key, node, OPTIONS)

test('drain and undrain change only the drain label', async () => {
  const { kube } = new FakeLiveCluster([withMetadata(node('n1'), { labels: { rack: 'a' } })])
  const labels = () => kube.peek(nodes, { name: 'n1' })?.metadata.labels
  assert.equal(await labelChange('n1', true).apply(kube), 'node n1: label metallb.io/drain set')
  assert.deepEqual(labels(), { rack: 'a', 'metallb.io/drain': '' })
  assert.equal(await labelChange('n1', false).apply(kube), 'node n1: label metallb.io/drain removed')
  assert.deepEqual(labels(), { rack: 'a' })
})

test('move changes only the annotation of the preferred node', async () => {
  const { kube } = new FakeLiveCluster([withMetadata(service('web'), { annotations: { team: 'shop' } })])
  const annotations = () => kube.peek(services, { namespace: 'default', name: 'web' })?.metadata.annotations
  assert.equal(await move('n2').apply(kube), 'Service default/web: annotation metallb.io/preferred-node set to n2')
  assert.deepEqual(annotations(), { team: 'shop', 'metallb.io/preferred-node': 'n2' })
  assert.equal(await move(undefined).apply(kube), 'Service default/web: annotation metallb.io/preferred-node removed')
  assert.deepEqual(annotations(), { team: 'shop' })
})

const CHECKS: [name: string, Change, refusal?: RegExp][] = [
  ['a drain', labelChange('n1', true)],
  [
    'a drain of an unknown node',
    labelChange('n\x1b', true),
    /^there is no node n\\u001b; the cluster has a0, n1, n2 and 1 more$/,
  ],
  ['a move to a node with an endpoint', move('n2')],
  ['the end of a preference', move(undefined)],
  ['a move of an unknown Service', move(undefined, 'default/cart'), /^there is no Service default\/cart$/],
  ['a move to an unknown node', move('n9'), /^there is no node n9/],
  ['a move to a node without an endpoint', move('n3'), /^Service default\/web cannot move, because node n3 cannot/],
]
for (const [name, change, message] of CHECKS)
  test(`${name} is ${message ? 'refused' : 'allowed'}`, () => {
    const before = aSituation({ services: [WEB, { name: 'other', ip: '10.0.0.2' }], objects: [node('a0')] })
    if (message) assert.throws(() => change.check(before), { message })
    else assert.doesNotThrow(() => change.check(before))
  })

test('a move is checked with the preferences of the other Services as they are', () => {
  assert.throws(
    () => move('n2').check(aSituation({ services: [WEB, DNS] })),
    /shares its address with an older Service/,
  )
})

test('each change waits for its own end', () => {
  const now = aSituation({ services: [WEB], announces: { n1: ['web'] } })
  const changes = [labelChange('n3', true), labelChange('n1', false), move('n1'), move(undefined)]
  const moved = 'Service default/web is announced by layer 2 from n1'
  assert.deepEqual(
    changes.map(change => change.progress(now, now, { connections: async () => undefined })),
    ['node n3 is drained', 'node n1 is in service', moved, moved].map(message => ({
      moves: [],
      stays: [],
      routes: [],
      ...(message.endsWith('in service') && { onOneNode: [] }),
      outcome: { kind: 'done', message },
    })),
  )
})

test('nothing is predicted from an invalid configuration', () => {
  const facts = { cluster: clusterOf([pool('blue', ['nonsense'])], 'lb'), speakers: [], silent: [] }
  assert.throws(
    () => situationOf(facts, OPTIONS),
    ({ message, details }: Failed) => /^the configuration is not valid, .*blue/.test(message) && 'problems' in details,
  )
})
