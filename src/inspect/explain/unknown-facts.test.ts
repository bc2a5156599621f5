/** What an explanation says where objects or answers are missing. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import { aCluster, aView, BY_BGP, type Fault, HIDDEN, IP, NODES, VIEWS } from '../../testing/inspect/diagnosis.ts'
import { announcement, object, service, slice, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { announcersOf } from './announcers.ts'
import { explainService, withAssumedFields } from './index.ts'

function explain({ views = [], silent = [], ...fault }: Fault) {
  const explanation = explainService(aCluster(fault), 'default/web', { hash: sha256 }, { views, silent })
  assert.ok(explanation.kind === 'explained')
  return explanation
}

const statusOn = (node: string, name = 'web') => announcement('ServiceL2Status', name, node)
const without = (...names: string[]) => Object.fromEntries(names.map(name => [name, undefined]))
const NO_SPEAKERS = without(...NODES.map(node => `speaker-${node}`))

const CONDITIONS = [
  { type: 'Other', status: 'False', message: 'of another program' },
  { type: ALLOCATED_CONDITION, status: 'True', message: 'of an earlier address' },
]
const BY_STATUS: [status: object | undefined, summary: string][] = [
  [
    { loadBalancer: { ingress: [{ ip: IP }, { ip: 'fd00::1' }, { ip: 'nonsense' }] } },
    `its status shows ${IP}, fd00::1`,
  ],
  [{ conditions: [{ type: ALLOCATED_CONDITION, status: 'False', message: 'full' }] }, 'the controller says: full'],
  [{ conditions: CONDITIONS }, 'none'],
  [undefined, 'none'],
]
for (const [status, summary] of BY_STATUS)
  test(`a user who may not read the pools is told the status ${JSON.stringify(status)}`, () => {
    const objects = { ...HIDDEN.objects, service: service('first'), web: { ...service('web'), status } }
    const { allocation } = explain({ ...HIDDEN, objects })
    assert.deepEqual(
      [allocation.summary, allocation.sharedWith, allocation.next, allocation.reasons],
      [summary, [], [], []],
    )
  })

test('a user who may not read the pools learns the owner from a speaker, or else from its status', () => {
  const { refused, nodes, announcers } = explain(HIDDEN).layer2
  assert.deepEqual([refused, nodes, announcers], [[], [], { nodes: [], summary: 'not known' }])
  assert.equal(explain({ ...HIDDEN, views: VIEWS }).layer2.announcers.summary, 'announced from node n1')
  const statuses = {
    n3: statusOn('n3'),
    n2: statusOn('n2'),
    ofAnotherService: statusOn('n1', 'db'),
    ofAnotherNamespace: { ...statusOn('n1'), status: { node: 'n1', serviceName: 'web', serviceNamespace: 'shop' } },
    empty: object('metallb.io/v1beta1', 'ServiceL2Status', { name: 'empty' }),
  }
  assert.deepEqual(explain({ ...HIDDEN, objects: { ...HIDDEN.objects, ...statuses } }).layer2.announcers, {
    nodes: ['n2', 'n3'],
    summary: 'announced from node n2, n3, as its ServiceL2Status says',
  })
})

/** A row is `n1 speaker yes`: the node, who says so, and whether it announces. `gone` has no speaker. */
const ANNOUNCERS: [rows: string[], statuses: string[], nodes: string[], summary: string][] = [
  [['n1 speaker yes', 'n2 computed yes'], ['n3'], ['n1', 'n2'], 'announced from node n1, n2'],
  [['n1 computed yes', 'n2 speaker no'], ['n2'], ['n1'], 'announced from node n1'],
  [['n1 computed yes', 'n2 computed yes'], ['n2', 'gone'], ['n1', 'n2'], 'announced from node n1, n2'],
  [['n1 computed no'], ['n1'], ['n1'], 'announced from node n1, as its ServiceL2Status says; calculated here: no node'],
  [['n1 computed no'], ['gone'], [], 'no node announces it'],
  [['n1 computed yes'], ['gone'], ['n1'], 'node n1 takes over from gone, where no speaker is working'],
]
for (const [given, statuses, nodes, summary] of ANNOUNCERS)
  test(`who announces, if ${given.join(', ')}, and statuses name ${statuses.join(', ')}`, () => {
    const rows = given.map(row => {
      const [node, by, announces] = row.split(' ') as [string, 'speaker' | 'computed', string]
      return { node, by, announces: announces === 'yes' }
    })
    const answers = { views: [aView('n3')], silent: [{ node: 'n1', error: 'timeout' }] }
    assert.deepEqual(announcersOf(rows, statuses, new Set(NODES), answers), { nodes, summary })
  })

const UNAWARE = { speaker: { members: undefined } }
const ASSUMPTIONS: [name: string, Fault, ...assumptions: string[]][] = [
  ['everything is known', {}],
  ['kinds are denied', { cluster: { unread: ['a', 'b'] } }, 'what the user may not list: a, b'],
  ['no Nodes are known', { objects: without(...NODES) }, 'no Node objects are known, so no node can be a candidate'],
  [
    'only other Services have endpoints',
    {
      objects: {
        slice: slice('db', 'n1'),
        namesake: withMetadata(slice('web', 'n1'), { namespace: 'shop' }),
        unlabelled: withMetadata(slice('unlabelled', 'n1'), { labels: undefined }),
      },
    },
    'no EndpointSlice of the Service is known',
  ],
  ['one speaker names the members', { objects: NO_SPEAKERS, views: [aView('n1', UNAWARE), aView('n2')] }],
  [
    'nobody names the members',
    { objects: NO_SPEAKERS, views: [aView('n1', UNAWARE)] },
    'which speakers run: every Node counts as a candidate',
  ],
]
for (const [name, fault, ...assumptions] of ASSUMPTIONS)
  test(`the assumptions if ${name}`, () =>
    assert.deepEqual(explain({ views: VIEWS, ...fault }).assumptions, assumptions))

test('a node without a speaker announces nothing by BGP, and keeps its other reasons', () => {
  const local = service('web', IP, { externalTrafficPolicy: 'Local' })
  const objects = { ...BY_BGP, service: local, ...without('speaker-n1', 'speaker-n2') }
  const [n1, n2] = explain({ objects }).bgp.nodes
  const missing = {
    code: 'memberMissing',
    message: 'no speaker runs on this node',
    object: { kind: 'Node', name: 'n2' },
  }
  assert.deepEqual(n2, {
    node: 'n2',
    by: 'computed',
    announces: false,
    reasons: [missing],
    warnings: [],
    prefixes: [],
    peers: [],
  })
  assert.match(n1!.reasons.map(({ message }) => message).join('; '), /^no speaker runs on this node; .*Local/)
})

test('a Service from a file gets the cluster IPs of its families, and counts as the newest', () => {
  const services = [
    service('six', undefined, { clusterIPs: undefined, ipFamilies: ['IPv6', 'IPv4'] }),
    service('plain', undefined, { clusterIPs: [] }),
    service('inner', undefined, { clusterIPs: undefined, type: 'ClusterIP' }),
  ]
  const given = aCluster({ cluster: { services } })
  const { cluster, assumptions } = withAssumedFields(given, 'plain')
  assert.deepEqual(
    cluster.services.map(({ spec }) => spec?.clusterIPs),
    [['::', '0.0.0.0'], ['0.0.0.0'], undefined],
  )
  assert.ok(cluster.services.every(({ metadata }) => metadata.creationTimestamp! > '3000'))
  assert.deepEqual(assumptions, ['Service plain has no cluster IP yet: IPv4 is assumed'])
})
