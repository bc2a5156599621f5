import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, nodes, services } from '../../../api/kubernetes/index.ts'
import type { Config } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { EXCLUDE_LABEL } from '../../../core/kubernetes/service.ts'
import { FIRST, followingPool, SECOND } from '../../../testing/controller/link-prefix.ts'
import {
  announcing,
  type Bench,
  bench,
  config,
  NAMESPACED,
  node,
  service,
  slice,
  standingBy,
} from '../../../testing/speaker/announce-setup.ts'
import { anAdvertisement, aPool, NODES } from '../../../testing/speaker/cluster-state.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../testing/speaker/layer2-setup.ts'

function withdrawals({ log }: Bench): unknown[] {
  return log.lines.filter(({ fields }) => fields.event === 'serviceWithdrawn').map(({ fields }) => fields.reason)
}

const GAUGE = 'metallb_speaker_announced{ip="192.168.1.240",node="node-a",protocol="layer2",service="default/web"}'
const ASSIGNED = 'Normal nodeAssigned announcing from node "node-a" with protocol "layer2"'

test('an announcement: table, gauge, event and log line', async () => {
  const { metrics, recorder, log } = await announcing()
  assert.equal(metrics.series.get(GAUGE), 1)
  assert.deepEqual(recorder.events, [ASSIGNED])
  const line = log.lines.find(({ fields }) => fields.event === 'serviceAnnounced')
  assert.deepEqual(line, {
    level: 'info',
    fields: {
      event: 'serviceAnnounced',
      msg: 'service has IP, announcing',
      ips: ['192.168.1.240'],
      pool: 'p',
      protocol: 'layer2',
      service: 'default/web',
    },
  })
})

test('the responder gets its table before gauge, event and log line are written', async t => {
  const { speaker, responder, metrics, recorder, log, settle } = await bench()
  const reports = () => [
    metrics.series.has(GAUGE),
    recorder.events.includes(ASSIGNED),
    log.lines.some(({ fields }) => fields.event === 'serviceAnnounced'),
  ]
  const atUpdate: boolean[][] = []
  t.mock.method(responder, 'update', async () => void atUpdate.push(reports()))
  speaker.setConfig(config())
  await settle()
  assert.deepEqual(atUpdate, [[false, false, false]])
  assert.deepEqual(reports(), [true, true, true])
})

for (const [when, current, elected] of [
  ['without an election', NODES, []],
  ['after an election of their own if its speaker was older', ['node-a', 'node-b'], ['default/second']],
] as const)
  test(`a dead owner's addresses are announced first, ${when}`, async t => {
    const { membership, responder, log, settle } = await standingBy(current)
    log.lines.length = 0
    const decided = () => log.lines.flatMap(({ fields }) => (fields.event === 'startUpdate' ? fields.service : []))
    const atUpdate: unknown[][] = []
    const update = t.mock.method(responder, 'update', async () => void atUpdate.push(decided()))
    membership.set('node-a', 'node-b')
    await settle()
    assert.deepEqual(atUpdate, [elected])
    assert.equal(update.mock.calls[0]?.arguments[0]?.length, 2)
    assert.ok(decided().slice(elected.length).includes('default/second'))
  })

test("a dead owner's address is not announced if its last endpoint went at the same moment", async t => {
  const { kube, membership, responder, settle } = await standingBy(NODES)
  const update = t.mock.method(responder, 'update')
  kube.put(endpointSlices, slice('web', ['node-a', 'node-b'])) // the queue is busy with it, so both changes wait
  membership.set('node-a', 'node-b')
  kube.put(endpointSlices, slice('second', []))
  await settle()
  assert.equal(update.mock.callCount(), 0)
})

test('nothing is announced before configuration, caches and membership are ready; then `activate` runs', async () => {
  const { speaker, membership, responder, settle } = await bench({ joined: false })
  assert.equal(speaker.ready(), 'waiting to join the other speakers')
  speaker.setConfig(config())
  await settle()
  assert.equal(responder.updates, 0)
  assert.equal(membership.activated, false)
  membership.join()
  await settle()
  assert.deepEqual(responder.table, ['192.168.1.240'])
  assert.equal(membership.activated, true)
  assert.equal(speaker.ready(), true)
})

const ENDINGS: [name: string, change: (setup: Bench) => void, reason: string][] = [
  [
    'another type',
    w => w.kube.put(services, service('web', ['192.168.1.240'], { type: 'ClusterIP' })),
    'notLoadBalancer',
  ],
  ['no address', w => w.kube.put(services, service('web', [])), 'noIPAllocated'],
  ['hostname', w => w.kube.put(services, service('web', ['x'])), 'invalidIP'],
  ['outside every pool', w => w.kube.put(services, service('web', ['192.0.2.1'])), 'ipNotAllowed'],
  ['deleted', w => w.kube.remove(services, { ...NAMESPACED, name: 'web' }), 'serviceDeleted'],
  ['no endpoint', w => w.kube.put(endpointSlices, slice('web', [])), 'notOwner'],
  ['endpoint not ready', w => w.kube.put(endpointSlices, slice('web', ['node-a'], { ready: false })), 'notOwner'],
  ['slice deleted', w => w.kube.remove(endpointSlices, { ...NAMESPACED, name: 'web-x' }), 'notOwner'],
  ['network unavailable', w => w.kube.put(nodes, node('node-a', {}, 'True')), 'notOwner'],
  ['excluded', w => w.kube.put(nodes, node('node-a', { labels: { [EXCLUDE_LABEL]: 'false' } })), 'notOwner'],
  ['address of another owner', w => w.kube.put(services, service('web', ['192.168.1.241'])), 'loadBalancerIPChanged'],
  ['advertisement gone', w => void w.speaker.setConfig(config({ l2Advertisements: [] })), 'noMatchingAdvertisement'],
]
for (const [name, change, reason] of ENDINGS) {
  test(`withdrawal: ${name}: ${reason}`, async () => {
    const setup = await announcing()
    change(setup)
    await setup.settle()
    assert.deepEqual(withdrawals(setup), [reason])
    assert.deepEqual(setup.responder.table, [])
    assert.equal(setup.metrics.series.has(GAUGE), false)
    // If the Service has a valid address, a series shows why it is not announced.
    const shown = [...setup.metrics.series.keys()].some(
      key => key.startsWith('metallb_speaker_service_not_announced{') && key.includes(`reason="${reason}"`),
    )
    assert.equal(shown, ['invalidIP', 'ipNotAllowed'].includes(reason))
  })
}

test("when the node's network is available again, the Service is announced without any Service event", async () => {
  const setup = await announcing()
  setup.kube.put(nodes, node('node-a', {}, 'True'))
  await setup.settle()
  setup.kube.put(nodes, node('node-a', {}, 'Unknown'))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('a Service is announced if the network condition is unknown', async () => {
  const setup = await announcing()
  setup.kube.put(nodes, node('node-a', {}, 'Unknown'))
  setup.kube.put(nodes, node('node-a', { labels: { rack: 'r1' } }, 'Unknown'))
  setup.speaker.reprocessAll()
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  assert.deepEqual(withdrawals(setup), [])
})

test('the first endpoint that is ready, on any node, is announced', async () => {
  const setup = await bench()
  setup.kube.put(endpointSlices, slice('web', ['node-c'], { ready: false }))
  setup.speaker.setConfig(config())
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  setup.kube.put(endpointSlices, slice('web', ['node-c'], { ready: true }))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('a speaker that owns no address sends its responder no table', async () => {
  const setup = await bench({ members: NODES })
  setup.kube.put(services, service('web', ['192.168.1.241']))
  setup.speaker.setConfig(config())
  await setup.settle()
  await setup.speaker.whenLoaded()
  assert.equal(setup.responder.updates, 0)
  assert.deepEqual(setup.recorder.events, [])
})

test('a terminating endpoint that still serves counts', async () => {
  const setup = await announcing()
  setup.kube.put(endpointSlices, slice('web', ['node-a'], { ready: false, serving: true, terminating: true }))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('ownership follows the members, and moves with the address', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('web', ['192.168.1.241']))
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  setup.membership.set('node-a')
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.241'])
  setup.kube.put(services, service('web', ['192.168.1.242']))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.242'])
  assert.deepEqual(withdrawals(setup), ['loadBalancerIPChanged', 'loadBalancerIPChanged'])
})

test('a new prefix of a link adds an address, and its end removes one, without a withdrawal', async () => {
  const setup = await bench({ members: ['node-a'] })
  const [first, second] = ['2001:db8:1::1000', '2001:db8:2::1000']
  setup.kube.put(endpointSlices, { ...slice('web', []), endpoints: [{ addresses: ['fd00::1'], nodeName: 'node-a' }] })
  setup.speaker.setConfig(config({ pools: [followingPool([SECOND, FIRST])] }))
  for (const ips of [[first], [second, first], [second]]) {
    setup.kube.put(services, service('web', ips))
    await setup.settle()
    assert.deepEqual(setup.responder.table, ips.toSorted())
  }
  assert.deepEqual(withdrawals(setup), [])
})

test('an address that lost its pool is announced until the Service has another; all else follows at once', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('other', ['10.0.0.5'])) // of node-a too
  setup.kube.put(endpointSlices, slice('other', ['node-a']))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['10.0.0.5', '192.168.1.240'])
  const next = config({
    pools: [aPool({ name: 'new', entries: ['10.0.0.0/24'] })],
    l2Advertisements: [anAdvertisement({ pools: new Set(['new']), nodes: new Set(['node-b']) })],
  })
  for (const _ of ['first', 'again']) {
    assert.equal(setup.speaker.setConfig(next), 'error')
    await setup.settle()
    assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  }
  assert.match(setup.speaker.whyNotApplied()!, /^it has no pool for 192.168.1.240, which Service \S+web still has$/)
  const line = setup.log.lines.find(({ level }) => level === 'error')
  assert.deepEqual(line?.fields, {
    op: 'setConfig',
    service: 'default/web',
    ip: ['192.168.1.240'],
    error: 'service has no configuration under new config',
    msg: 'new configuration rejected',
  })
  setup.kube.put(services, service('web', ['10.0.0.6']))
  await setup.settle()
  assert.deepEqual([setup.speaker.setConfig(next), setup.responder.table], ['success', []])
  assert.equal(setup.speaker.whyNotApplied(), undefined)
})

test('a speaker that announces nothing keeps a pool as long as the owner does, so that it can take over', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('web', ['192.168.1.241'])) // of node-c
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  assert.equal(setup.speaker.setConfig(config({ pools: [], l2Advertisements: [] })), 'error')
  setup.membership.set('node-a', 'node-b')
  await setup.settle()
  setup.membership.set('node-a')
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.241'])
})

test('a missing configuration is an error without retry', async () => {
  const { speaker } = await bench()
  assert.equal(speaker.setConfig(undefined), 'error, no retry')
})

test('membership off: a deleted Node is no candidate', async () => {
  const setup = await announcing({ members: undefined })
  setup.kube.put(services, service('web', ['192.168.1.241'])) // node-c owns it
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  setup.kube.remove(nodes, { name: 'node-c' })
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.241'])
})

test('an excluded node stays excluded when its Node object is deleted, until it registers again', async () => {
  const setup = await announcing()
  setup.membership.set('node-a')
  setup.kube.put(nodes, node('node-a', { labels: { [EXCLUDE_LABEL]: '' } }))
  await setup.settle()
  setup.kube.remove(nodes, { name: 'node-a' })
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  setup.kube.put(nodes, node('node-a'))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('a hundred endpoint updates that move nothing: one event, one update of the table', async () => {
  const setup = await announcing()
  for (let round = 0; round < 100; round++) {
    setup.kube.put(endpointSlices, slice('web', round % 2 ? ['node-a'] : ['node-a', 'node-b']))
    await setup.settle()
  }
  assert.deepEqual(setup.recorder.events, [ASSIGNED])
  assert.equal(setup.responder.updates, 1)
})

test('missing interfaces: warning once, no gauge, no nodeAssigned; announced when the interface appears', async () => {
  const setup = await bench()
  setup.speaker.setConfig(config({ l2Advertisements: [anAdvertisement({ interfaces: new Set(['nosuch0']) })] }))
  await setup.settle()
  setup.speaker.reprocessAll()
  await setup.settle()
  const warning =
    'Warning announceFailed the interfaces specified by LB IP "192.168.1.240" ' +
    'doesn\'t exist in assigned node "node-a" with protocol "layer2"'
  assert.deepEqual(setup.recorder.events, [warning])
  const lines = setup.log.lines.filter(({ fields }) => String(fields.msg).startsWith('the specified interfaces'))
  assert.equal(lines.length, 1)
  const { op, protocol, service: named, IPAdvertisement, localIfs } = lines[0]!.fields
  assert.deepEqual([lines[0]!.level, op, protocol, named], ['warn', 'SetBalancer', 'layer2', 'default/web'])
  assert.deepEqual([IPAdvertisement, localIfs], [{ interfaces: ['nosuch0'] }, ['eth0', 'eth1']])
  assert.equal(setup.metrics.series.has(GAUGE), false)
  assert.deepEqual(setup.responder.table, [])
  setup.interfaces.set(anInterface('nosuch0'))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240 nosuch0'])
  assert.deepEqual(setup.recorder.events, [warning, ASSIGNED])
  assert.equal(setup.metrics.series.get(GAUGE), 1)
  setup.interfaces.set(anInterface('nosuch0', { carrier: false }))
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  assert.deepEqual(withdrawals(setup), ['announceFailed'])
})

test('usable selected interfaces are published; while there is none, another node owns the address', async () => {
  const setup = await bench()
  for (const node of ['node-b', 'node-c']) setup.membership.setInterfaces(node, ['eth1'])
  setup.speaker.setConfig(config({ l2Advertisements: [anAdvertisement({ interfaces: new Set(['eth1', 'eth7']) })] }))
  await setup.settle()
  assert.deepEqual(setup.membership.published, ['eth1'])
  assert.deepEqual(setup.responder.table, ['192.168.1.240 eth1,eth7'])
  setup.interfaces.set(anInterface('eth0'), anInterface('eth1', { carrier: false }))
  assert.deepEqual(setup.membership.published, [], 'before the first decision')
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
  assert.deepEqual(withdrawals(setup), ['notOwner'])
  setup.interfaces.set(anInterface('eth0'), anInterface('eth1', { isSilent: true }))
  await setup.settle()
  assert.deepEqual([setup.membership.published, setup.responder.table], [[], []], 'the switch port may not forward yet')
  setup.interfaces.set(anInterface('eth0'), anInterface('eth1'))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240 eth1,eth7'])
})

test('with balanced placement, one Service may move another', async () => {
  const plan = { ignoreExcludeLb: false, lbClass: '', balanced: true }
  const setup = await bench({ plan })
  setup.speaker.setConfig(config())
  const announced = async () => {
    await setup.settle()
    return setup.responder.table.length
  }
  for (let index = 0; index < 30; index++) setup.kube.put(services, service(`s${index}`, [`10.0.0.${index}`]))
  for (let index = 0; index < 30; index++) setup.kube.put(endpointSlices, slice(`s${index}`, ['node-b']))
  const before = await announced()
  assert.ok(before >= 8 && before <= 11, `${before} of 31`)
  for (let index = 0; index < 15; index++) setup.kube.remove(services, { ...NAMESPACED, name: `s${index}` })
  const after = await announced()
  assert.ok(after >= 4 && after <= 6, `${after} of 16`)
})

test('other interfaces replace the old ones', async () => {
  const setup = await announcing()
  setup.speaker.setConfig(config({ l2Advertisements: [anAdvertisement({ interfaces: new Set(['eth1']) })] }))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240 eth1'])
  assert.deepEqual(setup.layer2.announcedOn('default/web'), ['eth1'])
  assert.deepEqual(setup.recorder.events, [ASSIGNED], 'a change is no new assignment')
})

test('an address of two Services is answered on the interfaces of both', async () => {
  const { layer2, responder } = startLayer2({})
  const address = parseAddress('192.168.1.240')!
  const on = (interfaces: ReadonlySet<string> | 'all') => ({ pool: 'p', addresses: [{ address, interfaces }] })
  layer2.setBalancer('default/web', on(new Set(['eth0'])))
  layer2.setBalancer('default/dns', on(new Set(['eth1'])))
  await layer2.commit()
  assert.deepEqual(responder.table, ['192.168.1.240 eth0,eth1'])
  layer2.setBalancer('default/dns', on('all'))
  await layer2.commit()
  assert.deepEqual(responder.table, ['192.168.1.240'])
})

test('two Services on one address: one row, and it stays until both are gone', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('dns', ['192.168.1.240']))
  setup.kube.put(endpointSlices, slice('dns', ['node-b']))
  await setup.settle()
  assert.deepEqual(setup.recorder.events, [ASSIGNED, ASSIGNED])
  setup.kube.remove(services, { ...NAMESPACED, name: 'web' })
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  setup.kube.remove(services, { ...NAMESPACED, name: 'dns' })
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
})

test('when a Service gives up a shared address, the others on it are elected again', async () => {
  const setup = await bench()
  const local = { externalTrafficPolicy: 'Local' }
  setup.kube.put(services, service('web', ['192.168.1.240'], local))
  setup.kube.put(services, service('dns', ['192.168.1.240'], local))
  setup.kube.put(endpointSlices, slice('web', ['node-a', 'node-b']))
  setup.kube.put(endpointSlices, slice('dns', ['node-b']))
  setup.speaker.setConfig(config())
  await setup.settle()
  assert.deepEqual(setup.responder.table, []) // node-b can serve both
  setup.kube.put(services, service('dns', ['192.168.1.241'], local))
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('endpoints of one Service affect the others on its address', async () => {
  const setup = await bench()
  const local = { externalTrafficPolicy: 'Local' }
  for (const name of ['web', 'dns']) setup.kube.put(services, service(name, ['192.168.1.240'], local))
  setup.kube.put(endpointSlices, slice('web', ['node-a', 'node-b']))
  setup.speaker.setConfig(config())
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  setup.kube.put(endpointSlices, slice('dns', ['node-b']))
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
})

test('a responder that fails is tried again', async () => {
  const setup = await bench()
  setup.responder.fail = true
  setup.speaker.setConfig(config())
  await setup.settle()
  assert.equal(setup.log.lines.filter(({ fields }) => fields.msg === 'failed to announce service').length, 1)
  setup.responder.fail = false
  setup.clock.advance(5)
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('Services of another class are ignored', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('other', ['192.168.1.242'], { loadBalancerClass: 'foo' }))
  setup.membership.set('node-a')
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('a Service that was created again with another class is no longer announced', async () => {
  const setup = await announcing()
  setup.kube.put(services, service('web', ['192.168.1.240'], { loadBalancerClass: 'foo' }))
  await setup.settle()
  assert.deepEqual(setup.responder.table, [])
})

test('a planned stop withdraws everything, and later changes are ignored', async () => {
  const setup = await announcing()
  await setup.speaker.stop()
  assert.deepEqual(setup.responder.table, [])
  const updates = setup.responder.updates
  setup.kube.put(services, service('web', ['192.168.1.243']))
  setup.membership.set('node-a')
  await setup.settle()
  assert.equal(setup.responder.updates, updates)
})

test('events of the own Node cause a rejoin; irrelevant status changes move nothing', async () => {
  const setup = await announcing()
  const { rejoins } = setup.membership
  const lines = setup.log.lines.length
  setup.kube.put(nodes, node('node-a', { annotations: { heartbeat: '1' } }))
  await setup.settle()
  assert.equal(setup.membership.rejoins, rejoins + 1)
  assert.equal(setup.log.lines.length, lines)
})

const SAYS: [name: string, change: Partial<Config>, endpoints: string[], fields: Record<string, unknown>][] = [
  [
    'no endpoints',
    {},
    [],
    {
      event: 'shouldannounce',
      protocol: 'l2',
      message: 'failed no active endpoints',
      reasons: ['notOwner', 'noEndpoints'],
    },
  ],
  [
    'no matching advertisement',
    { l2Advertisements: [] },
    ['node-a'],
    {
      event: 'skipping should announce l2',
      reason: 'no advertisement matching service on my node',
      reasons: ['noMatchingAdvertisement'],
    },
  ],
  [
    'another node is preferred',
    { l2Advertisements: [anAdvertisement({ preferredNodes: new Map([['node-b', 1]]) })] },
    ['node-a'],
    {
      event: 'shouldannounce',
      protocol: 'l2',
      message: 'node node-b comes first of 3 for 192.168.1.240',
      reasons: ['notOwner', 'electionLost'],
    },
  ],
]
for (const [name, change, endpoints, fields] of SAYS)
  test(`the log says why a Service is not announced: ${name}`, async () => {
    const setup = await bench()
    setup.kube.put(endpointSlices, slice('web', endpoints))
    setup.speaker.setConfig(config(change))
    await setup.settle()
    const line = setup.log.lines.find(({ fields: { event } }) => event === fields.event)
    assert.deepEqual(line, { level: 'debug', fields: { ...fields, service: 'default/web' } })
  })

test('a warning is logged for a Service with allow-shared-ip and advertisements with service selectors', async () => {
  const setup = await bench()
  const shared = service('web', ['192.168.1.240'])
  setup.kube.put(services, {
    ...shared,
    metadata: { ...shared.metadata, annotations: { 'metallb.io/allow-shared-ip': '' } },
  })
  setup.speaker.setConfig(config({ l2Advertisements: [anAdvertisement({ serviceSelectors: [{}] })] }))
  await setup.settle()
  const reason = 'allow-shared-ip is incompatible with serviceSelectors on L2 advertisements'
  const fields = { event: 'skipping should announce l2', service: 'default/web', reason }
  assert.deepEqual(
    setup.log.lines.filter(({ level }) => level === 'warn'),
    [{ level: 'warn', fields }],
  )
})

test('if only labels keep a Service from being announced, one node writes one event, and a series exists', async () => {
  const excluded = { labels: { [EXCLUDE_LABEL]: '' } }
  const setup = await announcing()
  const skipped = () => setup.recorder.events.filter(event => event.includes('announceSkipped'))
  const series = () => [...setup.metrics.series.keys()].filter(key => key.includes('_not_announced'))
  for (const name of ['node-b', 'node-c']) setup.kube.put(nodes, node(name, excluded))
  await setup.settle()
  assert.deepEqual([skipped(), series()], [[], []])
  setup.kube.put(nodes, node('node-a', excluded))
  await setup.settle()
  setup.speaker.reprocessAll()
  await setup.settle()
  const names = 'nodes node-a, node-b, node-c'
  assert.deepEqual(skipped(), [
    `Warning announceSkipped no node is left to announce it: ${names} have the label ${EXCLUDE_LABEL}; ` +
      'remove it, or run the speakers with --ignore-exclude-lb',
  ])
  assert.deepEqual(series(), [
    'metallb_speaker_service_not_announced{node="node-a",protocol="layer2",' +
      'reason="nodeLabeledExcludeBalancers",service="default/web"}',
  ])
  assert.equal(
    setup.metrics.series.get('metallb_layer2_leader_changes_total{ip="192.168.1.240",service="default/web"}'),
    2,
  )
  setup.kube.put(nodes, node('node-c'))
  await setup.settle()
  setup.kube.put(nodes, node('node-c', excluded))
  await setup.settle()
  assert.equal(skipped().length, 2, 'so again, though it was another node that changed')
  setup.kube.remove(services, { name: 'web', ...NAMESPACED })
  await setup.settle()
  assert.deepEqual(series(), [])
  assert.equal(
    [...setup.metrics.series.keys()].some(key => key.includes('leader_changes')),
    false,
  )
})

test('after the loss of a node with many addresses, they are announced first and reported after a pause', async () => {
  const setup = await bench()
  for (let n = 0; n < 500; n++) {
    setup.kube.put(services, service(`web-${n}`, [`10.0.${n >> 8}.${n & 255}`]))
    setup.kube.put(endpointSlices, slice(`web-${n}`, ['node-a']))
  }
  setup.speaker.setConfig(config({ pools: [aPool({ entries: ['10.0.0.0/16'] })] }))
  await setup.settle()
  const followed = new Set<string>()
  setup.layer2.onChange(key => followed.add(key))
  const reported = () => [setup.recorder.events.filter(event => event === ASSIGNED).length, followed.size]
  const before = setup.responder.table.length
  assert.deepEqual(reported(), [before, before])

  setup.membership.set('node-a', 'node-b')
  await new Promise(resolve => setImmediate(resolve))
  const taken = setup.responder.table
  assert.ok(taken.length >= before + 50)
  assert.deepEqual(reported(), [before, before])

  setup.clock.advance(100)
  await setup.settle()
  assert.deepEqual(setup.responder.table, taken)
  assert.deepEqual(reported(), [taken.length, taken.length])
})
