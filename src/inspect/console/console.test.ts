import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { NeighborState } from '../../speaker-api/index.ts'
import {
  advertisement,
  announcement,
  node,
  pod,
  pool,
  service,
  slice,
  speakerPod,
} from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf, NOT_QUERIED } from '../source/index.ts'
import { changesBetween, GracePeriod, happeningsBetween, type Model, modelOf, pathOf, Quarantine } from './index.ts'

const namespace = 'metallb-system'
const forecast = { summary: '', services: [], at: 0 }

const l2Status = (name: string, node: string) => announcement('ServiceL2Status', name, node)

function model(...objects: KubeObject[]): Model {
  const cluster = clusterOf(objects, namespace)
  return modelOf({ server: 'api', namespace, cluster, sessions: [], forecast }, { hash: sha256 })
}

const base = [pool('blue', ['192.0.2.10/31']), advertisement, node('n1'), node('n2')]
const speakers = [speakerPod('n1'), speakerPod('n2')]

test('a node with the drain label is shown as drained, and that is why it does not announce', () => {
  const drained = { ...node('n1'), metadata: { name: 'n1', labels: { 'metallb.io/drain': '' } } }
  const objects = [base[0]!, advertisement, drained, node('n2'), service('web', '192.0.2.10'), slice('web', 'n1')]
  assert.deepEqual(
    model(...objects).nodes.map(({ drained }) => drained),
    [true, false],
  )
  const [decision] = path(...objects)!.decisions
  assert.match(decision!.why, /node n1 is labelled metallb.io\/drain/)
})

test('a Service has its addresses and the node that answers; a dead node does not count', () => {
  const ready = [{ type: 'Ready', status: 'False', message: 'gone' }]
  const dead = { ...node('n1'), status: { conditions: ready } } as KubeObject
  const statuses = [l2Status('web', 'n1'), l2Status('web', 'n2')]
  const { services, nodes } = model(...base, ...speakers, dead, service('web', '192.0.2.10'), ...statuses)
  assert.deepEqual(services, [{ id: 'default/web', addresses: ['192.0.2.10'], layer2: ['n2'], bgp: [] }])
  assert.equal(nodes.find(({ id, problem }) => id === 'n1' && problem !== undefined)?.problem, 'is not ready: gone')
  assert.equal(nodes.find(({ id }) => id === 'n2')?.layer2, 1)
})

test("a Service without an address shows the controller's words, and one that nobody announces is a problem", () => {
  const conditions = [{ type: ALLOCATED_CONDITION, status: 'False', message: 'pool blue is full' }]
  const refused = { ...service('late'), status: { conditions } } as KubeObject
  const { services } = model(...base, refused, service('web', '192.0.2.10'))
  assert.deepEqual(
    services.map(({ id, problem }) => [id, problem]),
    [
      ['default/late', 'pool blue is full'],
      ['default/web', 'no ready node announces it'],
    ],
  )
})

test('a configuration that is not valid is a problem of the whole cluster, with its reason', () => {
  const [row] = model(pool('blue', ['192.0.2.10/31']), pool('green', ['192.0.2.11/32'])).cluster
  assert.match(row!.problems.join(), /not valid.*green.*overlaps/)
})

test('only rows that differ are sent', () => {
  const before = model(...base, service('web', '192.0.2.10'), service('old', '192.0.2.11'))
  assert.equal(changesBetween(before, before), undefined)
  const after = model(...base, service('web', '192.0.2.10'), service('new', '192.0.2.11'))
  const { services, ...others } = changesBetween(before, after)!
  assert.deepEqual(Object.keys(others), ['problems']) // they name the Services that no node announces
  assert.deepEqual([services?.set.map(({ id }) => id), services?.gone], [['default/new'], ['default/old']])
})

test('the timeline tells who answers for an address, and why a Service has none', () => {
  const web = service('web', '192.0.2.10')
  const [first, moved] = [model(...base, web, l2Status('web', 'n1')), model(...base, web, l2Status('web', 'n2'))]
  const textsOf = (before: Model, after: Model) =>
    happeningsBetween(before, after).map(({ about, text }) => `${about} ${text}`)
  assert.deepEqual(textsOf(first, moved), ['default/web 192.0.2.10 moved from n1 to n2'])
  assert.deepEqual(textsOf(moved, model(...base)), ['default/web was deleted, and released 192.0.2.10'])
  assert.deepEqual(textsOf(model(...base), model(...base, service('late'))), [], 'a new Service is not refused yet')
  const conditions = [{ type: 'metallb.io/AddressAllocated', status: 'False', message: 'no available IPs' }]
  const refused = { ...service('late'), status: { conditions } }
  assert.deepEqual(textsOf(model(...base), model(...base, refused)), ['default/late no available IPs'])
})

function path(...objects: KubeObject[]) {
  const installed = [pod('controller', 'controller'), ...speakers]
  const gathered = { cluster: clusterOf([...objects, ...installed], namespace), answers: NOT_QUERIED, isLive: true }
  return pathOf(gathered, 'default/web', { hash: sha256 })
}

const statuses = (found: ReturnType<typeof path>) => found!.links.map(({ link, status }) => `${link} ${status}`)

test('the path of a Service that works names what stands at each link', () => {
  const found = path(...base, service('web', '192.0.2.10'), slice('web', 'n1'))!
  assert.deepEqual(
    found.links.map(({ names }) => names[0]),
    ['blue', 'L2Advertisement all', found.links[2]!.names[0], 'clients on the network', '10.0.0.1 on n1'],
  )
  assert.deepEqual(statuses(found), [
    'pool pass',
    'advertisement pass',
    'node pass',
    'router skipped',
    'endpoints skipped',
  ])
})

test('the link that is broken has the reason, and those behind it are not reached', () => {
  const web = service('web', '192.0.2.10')
  const [, , ...nodes] = base
  const behind = ['node unreached', 'router unreached', 'endpoints unreached']
  assert.deepEqual(statuses(path(base[0]!, ...nodes, web, slice('web', 'n1'))), [
    'pool pass',
    'advertisement fail',
    ...behind,
  ])
  assert.deepEqual(statuses(path(...base, service('web'), slice('web', 'n1')))[0], 'pool fail')
  const silent = path(...base, web)!
  assert.equal(silent.links.at(-1)!.status, 'fail')
  assert.match(silent.links.at(-1)!.checks[0]!.summary, /has an endpoint that is ready/)
})

test('there is no path of a Service that does not exist', () => assert.equal(path(...base), undefined))

test('an address keeps its owner while the next one writes its status, but not for long', () => {
  const web = service('web', '192.0.2.10')
  const [before, between] = [model(...base, web, l2Status('web', 'n1')), model(...base, web)]
  const gracePeriod = new GracePeriod()
  const ownersAt = (now: number) =>
    gracePeriod.smooth(before.services, between.services, now).map(row => [row.layer2, row.problem])
  assert.deepEqual(ownersAt(0), [[['n1'], undefined]])
  assert.deepEqual(ownersAt(1999), [[['n1'], undefined]])
  assert.deepEqual(ownersAt(2000), [[[], 'no ready node announces it']])
})

test('a pool has its ranges, what the cluster uses of it, and what is wrong with it', () => {
  const addresses = [{ type: 'InternalIP', address: '192.0.2.1' }]
  const worker = { ...node('n1'), status: { addresses } } as KubeObject
  const [green] = model(pool('green', ['192.0.2.0/24']), worker).pools
  assert.deepEqual(green!.ranges, [{ from: '192.0.2.0', to: '192.0.2.255' }])
  assert.deepEqual(green!.kept, [{ from: '192.0.2.1', to: '192.0.2.1', why: 'node n1' }])
  const [, twice] = model(pool('blue', ['192.0.2.10/31']), pool('twice', ['192.0.2.11/32'])).pools
  assert.match(twice!.problems.join(), /overlaps/)
})

test('a released address is in quarantine if its pool has one, until it ends or the Service is back', () => {
  const withQuarantine = { ...base[0]!, metadata: { name: 'blue', annotations: { 'metallb.io/quarantine': '1m' } } }
  const cluster = clusterOf([withQuarantine], namespace)
  const [web, none] = [[{ id: 'default/web', addresses: ['192.0.2.10'] }], []]
  const quarantine = new Quarantine()
  const row = { id: '192.0.2.10', by: 'default/web', until: 61_000 }
  assert.deepEqual(quarantine.update(web, none, cluster, 1000), [row])
  assert.deepEqual(quarantine.update(none, none, cluster, 60_999), [row])
  assert.deepEqual(quarantine.update(none, none, cluster, 61_000), [])
  quarantine.update(web, none, cluster, 1000)
  assert.deepEqual(quarantine.update(none, web, cluster, 2000), [])
  assert.deepEqual(quarantine.update(web, none, clusterOf([base[0]!], namespace), 1000), [])
})

test('a session shows its state, its routes and its last reset; a silent speaker is named', () => {
  const neighbor = { name: 'tor', address: '192.0.2.1', port: 179, state: 'idle', prefixesSent: 0, prefixesWanted: 2 }
  const lastClose = { reason: 'hold timer expired', agoMs: 4000 }
  const neighbors = [{ ...neighbor, lastClose }] as unknown as NeighborState[]
  const sessions = [
    { node: 'n1', at: 10_000, neighbors },
    { node: 'n2', at: 10_000, neighbors: new Error('403') },
  ]
  const cluster = clusterOf(base, namespace)
  const shown = modelOf({ server: 'api', namespace, cluster, sessions, forecast }, { hash: sha256 })
  assert.deepEqual(shown.sessions, [
    {
      id: 'n1 tor 192.0.2.1 179 ',
      node: 'n1',
      router: 'tor',
      address: '192.0.2.1',
      state: 'down',
      word: 'Idle',
      sent: 0,
      wanted: 2,
      since: 6000,
      why: 'hold timer expired',
    },
  ])
  assert.deepEqual(shown.cluster[0]!.silent, ['n2: 403'])
})
