import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NODES } from '../faults/scenario.ts'
import { check } from './index.ts'
import { report } from './report.ts'
import {
  address,
  announced,
  assigned,
  at,
  connects,
  during,
  endpoints,
  first,
  gratuitous,
  guarantee,
  historyOf,
  replaced,
  second,
  stall,
  third,
} from './test-histories.ts'

test('a history without faults breaks nothing, and each guarantee of layer 2 applies to most of it', () => {
  const { violations, coverage } = check(historyOf([]))
  assert.deepEqual(violations, [])
  for (const { guarantee, share } of coverage)
    assert.ok(share > 0.8 || ['stops', 'safe-rollout', 'no-fail-back'].includes(guarantee), guarantee)
})

guarantee('stable-address', (breaks, holds) => {
  breaks('a second Service gets the address', [assigned(10, 'other', address)])
  breaks('the address changes', [assigned(10, 'web', '192.168.10.201')])
  holds('a deleted Service had it', [at(9, { kind: 'deleted', service: 'web' }), assigned(10, 'other', address)])
})

guarantee('one-owner', (breaks, holds) => {
  const both = (from: number, to: number) => [announced(from, first, second), announced(to, first)]
  const partition = during(10, 20, 'partition', [first], [second])
  breaks('two answer for 3 s', both(10, 13))
  holds('the machine stalls for half of that', [both(10, 13), stall(12, 1500)])
  holds('two answer until 1 s after a partition', [partition, both(11, 21)])
  breaks('two answer until 3 s after a partition', [partition, both(11, 23)])
  breaks('the partition is between other nodes', [during(10, 20, 'partition', [first], [third]), both(11, 20)])
  holds('one does not hear the other', [during(10, 20, 'one-way-loss', [first], [second]), both(11, 20)])
  breaks('Pods moved while a link was down', [
    during(10, 20, 'link-down', [first]),
    endpoints(15, second),
    both(20, 25),
  ])
  const outage = during(10, 20, 'api-unreachable', [first])
  holds('Pods moved while only the API server was lost', [outage, endpoints(15, second), both(15, 25)])
  breaks('that lasts for good', [outage, endpoints(15, second), both(15, 119)])
  breaks('the API server was lost, and nothing changed', [outage, both(15, 25)])
  breaks('a renumbered node answers for good', [during(10, 11, 'node-renumbered', [first]), both(11, 119)])
})

guarantee('served', (breaks, holds) => {
  const cut = during(10, 40, 'link-down', [first])
  const gap = [announced(10), announced(40, first)]
  const failures = [connects(10, false), connects(40, true)]
  breaks('nobody takes over', [cut, gap])
  const staysDark = (until: number, ...nodes: string[]) => [
    during(5, until, 'api-unreachable', nodes),
    endpoints(10, third),
    connects(10, false),
    connects(until, true),
  ]
  breaks('an owner without the API server stays dark', staysDark(200, first))
  holds('it is not given up yet', staysDark(100, first))
  holds('most nodes lack the API server', staysDark(200, first, second))
  holds('another node takes over', [cut, gap, announced(11, second)])
  breaks(
    'clients stay on a dead node for 11 s',
    [cut, announced(11, second), connects(10, false), connects(21, true)],
    { policy: 'Local' },
  )
  const local = { policy: 'Local' } as const
  const waitsFrom = (seconds: number) => [connects(seconds, false), connects(seconds + 7, true)]
  breaks('they wait 7 s after the link is back', [cut, announced(11, second), waitsFrom(40)], local)
  const later = [during(40, 60, 'link-down', [first]), waitsFrom(40)]
  const four = { ...local, nodes: [...NODES, 'node4'] }
  breaks('they wait 7 s beside a node that has long been off', [during(5, 99, 'reboot', [third]), ...later], four)
  holds('that node has only just failed', [during(35, 99, 'reboot', [third]), ...later], four)
  breaks('the client does not follow', [cut, announced(11, second), failures])
  breaks('nobody takes over without the API server', [during(5, 50, 'api-unreachable', NODES), cut, gap])
  holds('no other node has a local endpoint', [endpoints(1, first), cut, gap], { policy: 'Local' })
  holds('no majority is left', [during(9, 41, 'link-down', [second]), cut, gap], { requireMajority: true })
  const waits = [connects(10, false), connects(18, true)]
  holds('clients wait 8 s for a node that was reset for 3 s', [during(10, 13, 'node-reset', [first]), waits], {
    policy: 'Local',
  })
  breaks('it was reset for 6 s', [during(10, 16, 'node-reset', [first]), waits], { policy: 'Local' })
  const six = { nodes: [...NODES, 'node4', 'node5', 'node6'] }
  const die = (count: number) => [
    ...during(10, 40, 'reboot', six.nodes.slice(0, count)),
    announced(10),
    endpoints(1, 'node6'),
  ]
  holds('the last of six nodes takes over after 14 s', [die(5), announced(24, 'node6')], six)
  breaks('it takes 17 s', [die(5), announced(27, 'node6')], six)
  breaks('one of the last two takes 14 s', [die(4), announced(24, 'node6')], six)
  const split = [...during(5, 20, 'partition', [first], [second]), ...cut, announced(10, second), ...failures]
  const twoOwners = [split, announced(6, first, second)]
  holds('the client stays with one of two owners, and the other has no API server', [
    ...twoOwners,
    during(8, 50, 'api-unreachable', [second]),
  ])
  breaks('the other could repeat its announcement', twoOwners)
  const missed = (seconds: number) => [
    during(10, 110, 'reboot', [first]),
    during(10.1, 50, 'partition', ['client'], NODES),
    [announced(10), announced(50, second), connects(10, false), connects(seconds, true)],
  ]
  holds('a client that was cut off for 40 s waits 20 s for a repetition', missed(70))
  breaks('it waits 40 s', missed(90))
  breaks('it waits 40 s for the last of two nodes', missed(90), { nodes: [first, second] })
  breaks('the partition had not made a second owner', [split])
  breaks('one healthy node sends no route', [announced(1, first, second)], { protocol: 'bgp' })
  const edge = { protocol: 'bgp', bgpNodes: [first] } as const
  const stopped = during(5, 50, 'kube-proxy-stopped', [first])
  holds('the only node with a peer is cut off', [cut, gap], edge)
  breaks('the only node with a peer withdraws without kube-proxy', [stopped, gap], edge)
  holds('a stopped kube-proxy has missed a change', [stopped, endpoints(9, second), failures], edge)
  const invalid = during(5, 110, 'invalid-configuration')
  const rollout = [...replaced(10, first), ...replaced(15, second), ...replaced(20, third)]
  holds(
    'a rollout stops at its first speaker',
    [invalid, replaced(10, first), announced(10), announced(112, first)],
    edge,
  )
  breaks('a rollout goes on with invalid configuration', [invalid, rollout, announced(20), announced(110, first)])
  breaks('a rollout drops all peers for one Secret', [during(5, 110, 'peer-secret-missing'), rollout, gap], edge)
})

guarantee('no-takeover', (breaks, holds) => {
  breaks('a node claims once when its link returns', [during(10, 20, 'link-down', [third]), gratuitous(20.1, third)])
  const returns = during(10, 20, 'link-down', [third])
  const stallOf = (node: string, ms: number) => at(22, { kind: 'stall', node, ms, delaysHeartbeats: false })
  holds('a stall of the owner has kept it from joining', [returns, stallOf(first, 1600), gratuitous(22.1, third)])
  holds('its speaker has just started', [replaced(18, third), stallOf(first, 1600), gratuitous(22.1, third)])
  breaks('the stall is too short for that', [returns, stallOf(first, 1400), gratuitous(22.1, third)])
  breaks('another node has stalled', [returns, stallOf(second, 1600), gratuitous(22.1, third)])
  breaks('it has had the time to join since', [returns, stallOf(first, 1600), gratuitous(27, third)])
  holds('it claims just after a partition', [during(10, 20, 'partition', [third], [first]), gratuitous(20.1, third)])
  holds('the owner is frozen', [during(10, 121, 'speaker-frozen', [first]), announced(11, second)])
  holds('the preferred node returns', [during(1, 20, 'link-down', [first]), announced(2, second), announced(21, first)])
  breaks('a node takes all when its health port opens', [
    during(60, 70, 'health-port-opens', [third]),
    announced(61, third),
  ])
  holds('the owner had been alone until just before', [
    during(10, 50, 'link-down', [second, third]),
    during(60, 70, 'health-port-opens', [third]),
    announced(61, third),
  ])
  holds('the owner had only just started', [during(10, 20, 'health-port-opens', [third]), announced(11, third)])
  const moved = [during(1, 30, 'link-down', [first]), announced(2, second), endpoints(9, second)]
  for (const protocol of ['layer2', 'bgp'] as const)
    breaks(`a node returns without its endpoint: ${protocol}`, [...moved, announced(31, first, second)], {
      protocol,
      policy: 'Local',
    })
  holds('heartbeats have stalled', [gratuitous(10, second), stall(10.2, 600)])
  breaks('those of a third node have', [
    gratuitous(10, second),
    at(10.2, { kind: 'stall', node: third, ms: 600, delaysHeartbeats: true }),
  ])
  breaks('only a main thread has stalled', [gratuitous(10, second), stall(10.2, 600, false)])
  const slowOwner = [
    gratuitous(10, second),
    at(10.2, { kind: 'stall', node: first, ms: 1500, delaysHeartbeats: false }),
  ]
  breaks("the owner's main thread has stalled", slowOwner)
  const fourNodes = { nodes: [...NODES, 'node4'] }
  breaks('it also misses two nodes', [during(1, 20, 'partition', [first], [third, 'node4']), slowOwner], fourNodes)
  holds('it has stalled where only memberlist detects failures', slowOwner, { closedPorts: ['heartbeats'] })
})

guarantee('no-withdrawal', (breaks, holds) => {
  const loses = [announced(1, first, second), announced(30, first)]
  breaks('the router loses one of two healthy nodes', loses, { protocol: 'bgp' })
  holds('that node has lost its endpoint', [loses, endpoints(30.1, first)], { protocol: 'bgp', policy: 'Local' })
  holds('its kube-proxy has started without the API server', [
    during(2, 6, 'kube-proxy-stopped', [first]),
    during(5, 29, 'api-unreachable', [first]),
    announced(30),
    announced(33, first),
  ])
  const leaves = [during(25, 40, 'kube-proxy-stopped', [first]), announced(31, second), announced(41, first)]
  const sharer = { name: 'local', isOlder: false }
  const sharerOn = (seconds: number) => at(seconds, { kind: 'endpoints', service: sharer.name, nodes: NODES })
  breaks('a shared address leaves while kube-proxy restarts', [sharerOn(0), ...leaves], { sharer })
  holds('that kube-proxy has missed a Pod of the Local Service', [sharerOn(30), ...leaves], { sharer })
  breaks('the owner is silent for 3 s', [announced(30), announced(33, first)])
  const returns = [...during(1, 30, 'link-down', [first]), announced(2, second), announced(30.1)]
  holds('the preferred node catches up for 3 s', [returns, announced(33, first)])
  breaks('it catches up for 5 s', [returns, announced(35, first)])
  const wakes = [...during(1, 30, 'node-hangs', [first]), announced(2, second), announced(30.1)]
  holds('the preferred node wakes, and needs the detection time', [wakes, announced(34, first)], {
    detectionSeconds: 3,
  })
  breaks('it needs twice that time', [wakes, announced(36, first)], { detectionSeconds: 3 })
  breaks('it needs as long with the default detection time', [wakes, announced(34, first)])
  const uninformed = [during(20, 40, 'api-unreachable', [first]), announced(30), announced(40, first)]
  holds('the owner may have missed a record', uninformed, { noFailBack: true })
  breaks('there are no records to miss', uninformed)
  holds('the preferred node takes over', [announced(1, second), announced(30, first)])
})

guarantee('one-owner-outdated', (breaks, holds) => {
  const both = [during(10, 100, 'api-unreachable', [first]), endpoints(15, second), announced(15, first, second)]
  holds('the outdated node yields', [...both, announced(25, second)])
  breaks('it never does', both)
  const deleted = [...during(10, 20, 'node-deleted', [first]), announced(10, second), announced(20, first, second)]
  const missed = [...deleted, ...during(15, 110, 'api-unreachable', [second])]
  holds('a node that has missed the return of a Node object yields after a minute', [missed, announced(80, first)])
  breaks('it takes longer', [missed, announced(95, first)])
  const seen = [...deleted, ...during(21, 110, 'api-unreachable', [second])]
  breaks('it takes a minute, although it has seen the return', [seen, announced(80, first)])
})

guarantee('few-moves', (breaks, holds) => {
  const flaps = [20, 30, 40].flatMap(from => [announced(from, second), announced(from + 5, first)])
  breaks('the address goes back and forth', flaps)
  holds('the link does too', [...[20, 30, 40].map(from => during(from, from + 5, 'link-down', [first])), flaps])
  breaks('it returns to an excluded node', [during(19, 50, 'node-excluded', [first]), flaps.slice(0, 2)])
  const yields = [20, 22, 24].flatMap(from => [announced(from, first, second), announced(from + 1, first)])
  const lacksAddress = during(10, 50, 'address-lost', [second])
  const isUnheard = during(11, 50, 'one-way-loss', [second], [first])
  breaks('a node without its address keeps answering beside the owner', [lacksAddress, yields])
  breaks('a node that the owner does not hear does', [isUnheard, yields])
  holds('the owner does not hear the queries of a node without its address', [lacksAddress, isUnheard, yields])
  const seemsAlone = [20, 22, 24].flatMap(from => [announced(from, second), announced(from + 1)])
  holds('it does not hear the client either', [lacksAddress, isUnheard, announced(11), seemsAlone])
  const lags = during(5, 60, 'watches-lag', [first, second])
  breaks('their watches lag, and nothing has changed', [lags, flaps])
  holds('they learn late of a drain', [lags, during(10, 12, 'node-drained', [third]), flaps])
})

guarantee('no-fail-back', (breaks, holds) => {
  const returns = [during(20, 50, 'reboot', [first]), announced(21, second), announced(55, first)]
  breaks('the address returns after a reboot', returns, { noFailBack: true })
  holds('no controller ran meanwhile', [during(19, 60, 'controller-killed'), ...returns], { noFailBack: true })
  holds('API requests failed meanwhile', [during(19, 60, 'api-requests-fail'), ...returns], { noFailBack: true })
  breaks('they failed only after the record', [during(45, 60, 'api-requests-fail'), ...returns], { noFailBack: true })
})

guarantee('undisturbed', (breaks, holds) => {
  const reset = at(40, { kind: 'reset', address })
  breaks('a connection breaks without the controller', [during(35, 45, 'controller-killed'), reset])
  breaks('one new connection fails', [connects(40, false), connects(40.4, true)])
  holds('a connection breaks with a link', [during(35, 45, 'link-down', [third]), reset])
  const nextHop = (seconds: number, via: string) =>
    at(seconds, { kind: 'paths', address, paths: [{ via, works: true }] })
  const deletion = during(1, 2, 'node-deleted', [first])
  const returns = [nextHop(1, second), nextHop(40, first), reset]
  holds("the client returns after the owner's Node was deleted", [deletion, returns])
  breaks('the client was back already', [deletion, nextHop(3, first), reset])
  breaks('another Node was deleted', [during(1, 2, 'node-deleted', [third]), returns])
})

guarantee('connections-stay', (breaks, holds) => {
  const reset = at(40, { kind: 'reset', address })
  const frozen = during(39, 41, 'speaker-frozen', [first])
  breaks('a connection breaks while a speaker is frozen', [frozen, reset])
  breaks('it breaks while a speaker waits for a processor', [
    at(40, { kind: 'stall', node: first, ms: 900, delaysHeartbeats: true }),
    reset,
  ])
  breaks('it breaks in a rollout', [during(30, 40, 'rollout'), replaced(32, second), replaced(38, first), reset])
  holds('its node loses its link', [during(39, 45, 'link-down', [first]), reset])
  const stoppedRollout = [during(20, 21, 'rollout'), replaced(20, first), during(21, 60, 'invalid-configuration')]
  const lateReset = at(60.1, { kind: 'reset', address })
  breaks('it breaks when a stopped rollout goes on', [...stoppedRollout, lateReset])
  holds('the address only then returns from a failover', [
    during(15, 20, 'link-down', [first]),
    ...stoppedRollout,
    lateReset,
  ])
  holds('its Pod goes', [frozen, endpoints(39, first, second), reset])
  holds('two speakers are absent', [frozen, replaced(38, second), reset])
  breaks('another speaker has woken a second before', [during(30, 38, 'speaker-frozen', [second]), frozen, reset])
  holds('it has only just woken', [during(30, 38.9, 'speaker-frozen', [second]), frozen, reset])
  holds('no other node may answer', [endpoints(1, first), frozen, reset], { policy: 'Local' })
  holds('hold-down moves the address', [frozen, reset], { holdDownSeconds: 1 })
})

guarantee('safe-rollout', (breaks, holds) => {
  const begun = [
    during(20, 60, 'peer-secret-missing'),
    announced(1, ...NODES),
    replaced(30, first),
    announced(30, second, third),
  ]
  const bgp = { protocol: 'bgp' } as const
  holds('it stops at a speaker without routes', begun, bgp)
  breaks('it goes on', [...begun, replaced(35, second), announced(35, third)], bgp)
  const byHand = [during(32, 34, 'memberlist-secret-deleted'), replaced(33, second), announced(33, third)]
  holds('a second Pod was deleted by hand', [...begun, ...byHand, announced(61, ...NODES)], bgp)
  holds('it goes on when the routes are back', [...begun, replaced(35, second), announced(35, first, third)], bgp)
})

guarantee('no-crash', (breaks, holds) => {
  const ends = at(10.2, { kind: 'speaker', node: first, state: 'ended' })
  breaks('a speaker ends in a burst', [during(10, 11, 'node-burst'), ends])
  holds('it is killed', [during(10, 11, 'speaker-killed', [first]), ends])
  breaks('its successor ends', [replaced(5, first), ends])
  const restarted = (['ended', 'replaced', 'started'] as const).map((state, i) =>
    at(3 + i, { kind: 'speaker', node: first, state }),
  )
  holds('its Pod was deleted just before it started', [during(2, 4, 'reboot', [first]), restarted, ends])
  holds('it is replaced', replaced(10, first))
})

guarantee('clean-status', breaks => {
  breaks('the status has a problem', [at(119, { kind: 'status', isClean: false, output: '1 problem' })])
})

test('a report has the violation, the faults before it, and the seed', () => {
  const history = historyOf([during(10, 20, 'link-down', [third]), gratuitous(20.1, third)])
  const text = report(history, check(history))
  assert.match(text, /^✖ no-takeover at 00:00:20.100 .*192.168.10.200 \(web\)/)
  assert.match(text, /00:00:10.000 FAULT link-down node\d\n {2}00:00:20.000 REPAIR/)
  assert.match(text, /FAILED.* -- --seed=7$/)
})
