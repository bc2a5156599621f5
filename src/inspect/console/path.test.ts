import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { nodeOutdated } from '../../core/announcement/index.ts'
import {
  aCluster,
  answeredBy,
  aView,
  BY_BGP,
  byNode,
  type Fault,
  FORWARDING,
  IP,
  OVERLAPPING,
  probed,
  TO,
  VIEWS,
} from '../../testing/inspect/diagnosis.ts'
import { node, object, pool, service, slice, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { pathOf } from './index.ts'

function path(fault: Fault) {
  const { views = [], probes } = fault
  const gathered = { cluster: aCluster(fault), answers: { views, silent: [] }, probes, isLive: true }
  return pathOf(gathered, 'default/web', { hash: sha256 })!
}

const namesAt = (fault: Fault) => Object.fromEntries(path(fault).links.map(({ link, names }) => [link, names]))
const decisionsOf = (fault: Fault) =>
  path(fault).decisions.map(({ node, protocol, announces }) => `${node} ${protocol} ${announces}`)
const l2 = (name: string, spec: object) => object('metallb.io/v1beta1', 'L2Advertisement', { name }, { spec })

test('the path of a Service with both protocols names each node and router once', () => {
  assert.deepEqual(namesAt({ objects: { ...BY_BGP, layer2: l2('lan', {}) } }), {
    pool: ['blue', IP],
    advertisement: ['L2Advertisement lan', 'BGPAdvertisement all'],
    node: [...new Set([...namesAt({}).node!, 'n1', 'n2', 'n3'])],
    router: ['clients on the network', 'tor'],
    endpoints: ['10.0.0.1 on n2'],
  })
  assert.deepEqual(namesAt({ objects: BY_BGP }).router, ['tor'])
})

test('only the advertisements of the pool that select the Service are on its path', () => {
  const objects = {
    service: withMetadata(service('web', IP), { labels: { tier: 'front' } }),
    green: pool('green', ['198.51.100.0/24']),
    advertisement: l2('front', { serviceSelectors: [{ matchLabels: { tier: 'front' } }] }),
    back: l2('back', { serviceSelectors: [{ matchLabels: { tier: 'back' } }] }),
    other: l2('green', { ipAddressPools: ['green'] }),
  }
  assert.deepEqual(namesAt({ objects }).advertisement, ['L2Advertisement front'])
})

test('only the endpoints of the Service that can serve are on its path', () => {
  const endpoints = [{ addresses: ['10.0.0.7'] }, { addresses: ['10.0.0.8'], conditions: { ready: false } }]
  const objects = {
    slice: { ...slice('web', 'n1'), endpoints },
    other: slice('db', 'n1'),
    unlabelled: withMetadata(slice('unlabelled', 'n1'), { labels: undefined }),
  }
  assert.deepEqual(namesAt({ objects }).endpoints, ['10.0.0.7'])
})

const WITHOUT_POOL: [name: string, Fault['objects'], names: string[]][] = [
  ['no address', { first: service('another', IP), service: service('web') }, []],
  ['an address outside all pools', { service: service('web', '203.0.113.1') }, ['203.0.113.1']],
  ['an invalid configuration', OVERLAPPING, [IP]],
]
for (const [name, objects, names] of WITHOUT_POOL)
  test(`with ${name} the path has no pool and no advertisement`, () => {
    const { pool, advertisement, router } = namesAt({ objects })
    assert.deepEqual([pool, advertisement, router], [names, [], []])
  })

test('every node has a decision, and one for BGP only where that is configured', () => {
  assert.deepEqual(decisionsOf({ views: VIEWS }).sort(), ['n1 layer 2 true', 'n2 layer 2 false', 'n3 layer 2 false'])
  assert.deepEqual(decisionsOf({ objects: BY_BGP }).slice(3), ['n1 BGP true', 'n2 BGP true', 'n3 BGP true'])
})

test('with an invalid configuration the decisions are those that the speakers report', () => {
  const views = [
    aView('n1', { layer2: true }),
    aView('n2', { bgp: true, sessions: [{ peer: 'tor', state: 'established', notSent: [] }] }),
    { ...aView('n3'), verdict: undefined },
  ]
  assert.deepEqual(decisionsOf({ objects: OVERLAPPING, views }), ['n1 layer 2 true', 'n2 layer 2 false', 'n2 BGP true'])
})

const withoutSpeakers = Object.fromEntries(Object.keys(byNode(node)).map(name => [`speaker-${name}`, undefined]))
const BROKEN: [name: string, Fault, link: string][] = [
  ['no controller runs', { objects: { controller: undefined } }, 'pool'],
  ['no speaker runs', { objects: withoutSpeakers }, 'node'],
  ['nobody answers ARP', probed(byNode(() => ({ neighbors: [answeredBy()] }))), 'router'],
]
for (const [name, fault, link] of BROKEN)
  test(`if ${name}, the path breaks at the ${link}`, () => {
    const { links } = path(fault)
    const broken = links.findIndex(({ status }) => status === 'fail')
    assert.equal(links[broken]?.link, link)
    assert.deepEqual(new Set(links.slice(broken + 1).map(({ status }) => status)), new Set(['unreached']))
  })

test('without endpoints the path breaks there, and the node does not count as working', () => {
  const { links, protocols } = path({ objects: { slice: undefined } })
  const statuses = Object.fromEntries(links.map(({ link, status }) => [link, status]))
  assert.deepEqual([statuses.node, statuses.endpoints, protocols], ['skipped', 'fail', ['layer 2']])
})

test('each phase of a diagnosis has its link', () => {
  const { links } = path({ ...probed(), objects: { ...BY_BGP, layer2: l2('lan', {}) } })
  const phases = links.map(({ link, checks }) => [link, [...new Set(checks.map(({ phase }) => phase))]])
  assert.deepEqual(Object.fromEntries(phases), {
    pool: ['installation', 'configuration', 'allocation'],
    advertisement: [],
    node: ['installation', 'announcement', 'node'],
    router: ['l2-answer', 'bgp-advertise'],
    endpoints: ['endpoints'],
  })
})

test('a node whose only session is down is not on the path', () => {
  const viewOf = (name: string, state: string) =>
    aView(name, { bgp: true, sessions: [{ peer: 'tor', state, notSent: [] }] })
  const views = [viewOf('n1', 'idle'), viewOf('n2', 'established'), viewOf('n3', 'established')]
  assert.deepEqual(namesAt({ objects: BY_BGP, views }).node, ['n2', 'n3'])
})

test('if its speaker does not answer, its BGPSessionState says so', () => {
  const status = { node: 'n1', peer: '192.0.2.1', bgpStatus: 'Idle' }
  const state = object('frrk8s.metallb.io/v1beta1', 'BGPSessionState', { name: 'n1-tor' }, { status })
  assert.deepEqual(namesAt({ objects: BY_BGP, cluster: { sessionStates: [state] } }).node, ['n2', 'n3'])
})

test('endpoints that only got an empty datagram are not shown as working', () => {
  const statusWith = (protocol?: 'UDP') =>
    path(probed(byNode(() => ({ connections: [{ ...TO.endpoint, protocol }] })))).links.at(-1)!.status
  assert.deepEqual([statusWith(), statusWith('UDP')], ['pass', 'skipped'])
})

test('endpoints are not shown as working before a test', () => {
  const { status, names } = path({ views: VIEWS }).links.at(-1)!
  assert.deepEqual([status, names], ['skipped', ['10.0.0.1 on n2']])
})

test('the node on the path has a warning for its own trouble, and not for that of another node', () => {
  const linkWith = (troubled: string) => {
    const reports = byNode(name => (name === troubled ? { ...FORWARDING, forwarding: 'failed' as const } : FORWARDING))
    const views = [aView('n1', { layer2: true, speaker: { reports } }), aView('n2'), aView('n3')]
    const { status, names, checks } = path({ views }).links.find(({ link }) => link === 'node')!
    return [status, names, checks.filter(check => check.status === 'warn').map(check => check.node)]
  }
  assert.deepEqual(linkWith('n1'), ['warn', ['n1'], ['n1']])
  assert.deepEqual(linkWith('n2'), ['pass', ['n1'], ['n2']])
})

test('a reason names its node once', () => {
  const views = [aView('n1', { layer2: true }), aView('n2', { layer2: nodeOutdated('n2') })]
  const { why } = path({ views }).decisions.find(decision => decision.node === 'n2')!
  assert.match(why, /^node n2 has been without the API server/)
})
