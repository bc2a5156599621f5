import assert from 'node:assert/strict'
import { test } from 'node:test'
import { admit } from '../../../../core/announcement/index.ts'
import { parseAddress } from '../../../../core/ip/index.ts'
import type { Node, Service } from '../../../../core/kubernetes/service.ts'
import { DRAIN_LABEL, EXCLUDE_LABEL, PREFERRED_NODE_ANNOTATION } from '../../../../core/kubernetes/service.ts'
import {
  aClusterState,
  aNode,
  anAdvertisement,
  aService,
  NODES,
  type Scenario,
} from '../../../../testing/speaker/cluster-state.ts'
import { startLayer2 } from '../../../../testing/speaker/layer2-setup.ts'
import type { VerdictListener } from '../../../shared/node-verdict/index.ts'

// The order for 192.168.1.240 is node-a, node-c, node-b; this is node-c.
const ADDRESS = parseAddress('192.168.1.10')!
const others = ['node-b', 'node-c']

function speaker(twins: readonly Service[] = []) {
  const watchers = new Map<string, VerdictListener>()
  const watch = (node: string, listener: VerdictListener) => {
    watchers.set(node, listener)
    return () => watchers.delete(node)
  }
  const { clock, log, metrics, responder, layer2 } = startLayer2({
    node: 'node-c',
    verdicts: { watch },
  })
  /** One pass over `default/web` as the speaker controller does it. */
  const pass = async (scenario: Scenario, stopped: Record<string, number> = {}, change: Partial<Node> = {}) => {
    const nodes = NODES.map(name => aNode(name, name === 'node-a' ? { addresses: [ADDRESS], ...change } : {}))
    const state = { ...aClusterState({ nodes, ...scenario }), absentSpeakers: new Map(Object.entries(stopped)) }
    const planner = layer2.planner(state)
    for (const service of [state.service, ...twins]) {
      const admission = admit(service, state.config)
      assert.ok('pool' in admission)
      const desired = planner.shouldAnnounce(admission)
      if (!('addresses' in desired)) layer2.deleteBalancer(service.key)
      else if (layer2.announcedOn(service.key) === undefined) layer2.setBalancer(service.key, desired)
    }
    layer2.finish(state)
    await layer2.commit()
    return responder.table
  }
  const logged = () => log.lines.map(({ fields }) => String(fields.msg))
  return { clock, metrics, log, responder, layer2, pass, logged, watchers }
}

test('addresses of a node whose speaker stopped gracefully are taken over without gratuitous ARP', async () => {
  const { pass, responder, logged, metrics } = speaker()
  assert.deepEqual(await pass({}), [])
  assert.deepEqual(await pass({ members: others }, { 'node-a': 0 }), ['192.168.1.240 after node-a'])
  assert.deepEqual(responder.previousOwners, ['node-a 192.168.1.10'])
  assert.deepEqual(logged(), ['took over from node-a, gratuitous ARP suppressed'])
  assert.equal(metrics.series.get('metallb_layer2_quiet_takeovers_total'), 1)
})

for (const end of ['stops answering', 'is not ready'])
  test(`this node is the interim owner until the previous one ${end}, and listeners learn of it`, async () => {
    const { pass, responder, layer2 } = speaker()
    layer2.subscribe(() => {})
    await pass({ members: others }, { 'node-a': 0 })
    const seen: boolean[] = []
    layer2.onChange(service => seen.push(layer2.isTemporaryOwner(service)))
    responder.losePreviousOwner('node-b')
    if (end === 'stops answering') responder.losePreviousOwner('node-a')
    await pass({ members: others }, { 'node-a': 0 }, { ready: end !== 'is not ready' })
    assert.deepEqual(seen, [true, false])
    assert.equal(layer2.isTemporaryOwner('default/web'), false)
  })

test('clients also stay with a node to which the Service was moved', async () => {
  const service = aService({ annotations: { [PREFERRED_NODE_ANNOTATION]: 'node-a' } })
  assert.deepEqual(await speaker().pass({ service, members: others }, { 'node-a': 0 }), ['192.168.1.240 after node-a'])
})

for (const code of ['serving', 'unproven', 'hung', 'stopped', 'unreachable'] as const)
  test(`clients stay only with a node that proves that it serves: ${code}`, async () => {
    const { pass, layer2, watchers, log } = speaker()
    let reviews = 0
    layer2.subscribe(() => reviews++)
    await pass({ members: others }, { 'node-a': 0 })
    watchers.get('node-a')!({ code, message: 'why' })
    const [row] = await pass({ members: others }, { 'node-a': 0 })
    assert.deepEqual(
      [row, reviews, watchers.size, log.lines.at(-1)!.fields.reason],
      code === 'serving' ? ['192.168.1.240 after node-a', 0, 1, undefined] : ['192.168.1.240', 1, 0, code],
    )
  })

test('addresses of a dead node are announced at once', async () => {
  const { pass } = speaker()
  await pass({})
  assert.deepEqual(await pass({ members: others }), ['192.168.1.240'])
})

test('an address that the stopped speaker never owned is announced at once', async () => {
  const { pass } = speaker()
  const service = aService({ ips: ['192.168.1.241'] }) // order c, a, b
  assert.deepEqual(await pass({ service, members: others }, { 'node-a': 0 }), ['192.168.1.241'])
})

test('what counts is the time since the speaker stopped', async () => {
  for (const [leftMs, row] of [
    [3001, '192.168.1.240 after node-a'],
    [3000, '192.168.1.240'],
  ] as const) {
    const { pass, clock } = speaker()
    clock.advance(5000)
    assert.deepEqual(await pass({ members: others }, { 'node-a': leftMs }), [row])
  }
})

test('a Service that starts more than 2 s after the stop is announced at once', async () => {
  const { pass, clock } = speaker()
  clock.advance(2000)
  assert.deepEqual(await pass({ members: others }, { 'node-a': 0 }), ['192.168.1.240'])
})

test('the forwarding check uses the current addresses of the Node object', async () => {
  const { pass, responder } = speaker()
  const service = aService({ name: 'other', ips: ['192.168.1.241'] })
  await pass({ members: others }, { 'node-a': 0 })
  await pass({ service, members: others }, { 'node-a': 0 }, { addresses: [parseAddress('192.168.1.11')!] })
  assert.deepEqual(responder.previousOwners, ['node-a 192.168.1.11'])
})

const ENDS: [why: string, stopped: Record<string, number>, change: Partial<Node>, scenario?: Scenario][] = [
  ['--quiet-takeover has passed, or the node died', {}, {}],
  ['the node is not ready', { 'node-a': 0 }, { ready: false }],
  ['the node is tainted as shut down', { 'node-a': 0 }, { shutDown: true }],
  ['no such node', { 'node-a': 0 }, {}, { nodes: others.map(name => aNode(name)) }],
  ['the node can no longer announce the service', { 'node-a': 0 }, { labels: { [EXCLUDE_LABEL]: '' } }],
  ['the node can no longer announce the service', { 'node-a': 0 }, { networkUnavailable: true }],
  ['the node can no longer announce the service', { 'node-a': 0 }, { labels: { [DRAIN_LABEL]: '' } }],
]
for (const [why, stopped, change, scenario = {}] of ENDS)
  test(`suppression ends and does not start again: ${why} (${JSON.stringify(change)})`, async () => {
    const { pass, logged } = speaker()
    await pass({ members: others }, { 'node-a': 0 })
    assert.deepEqual(await pass({ members: others, ...scenario }, stopped, change), ['192.168.1.240'])
    assert.equal(logged().at(-1), `gratuitous ARP no longer suppressed for node-a: ${why}`)
    assert.deepEqual(await pass({ members: others }, { 'node-a': 0 }), ['192.168.1.240'])
    assert.equal(
      logged().filter(line => line.startsWith('gratuitous ARP no longer suppressed')).length,
      1,
      'logged once',
    )
  })

test('the speaker of the former node comes back: it owns the address again', async () => {
  const { pass, logged, responder } = speaker()
  await pass({ members: others }, { 'node-a': 0 })
  assert.deepEqual(await pass({ members: NODES }), [])
  assert.deepEqual(responder.previousOwners, [])
  assert.equal(logged().at(-1), 'gratuitous ARP no longer suppressed for node-a: its speaker is back')
})

test('only stopped nodes that come earlier in the election count, the last one to stop first', async () => {
  const clusterStateOf = (ip: string) => ({ service: aService({ ips: [ip] }), members: ['node-c'] })
  const first = speaker() // node-a, node-c, node-b
  assert.deepEqual(await first.pass(clusterStateOf('192.168.1.240'), { 'node-a': 0, 'node-b': 1 }), [
    '192.168.1.240 after node-a',
  ])
  const last = speaker() // node-b, node-a, node-c
  const ads = [anAdvertisement({ preferredNodes: new Map([['node-b', 10]]) })]
  const scenario = { ...clusterStateOf('192.168.1.240'), ads }
  assert.deepEqual(await last.pass(scenario, { 'node-a': 1, 'node-b': 0 }), ['192.168.1.240 after node-a,node-b'])
})

test('the table is sent only when the previous owners change', async () => {
  const { pass, responder } = speaker()
  for (const ready of [true, true, false, false]) await pass({ members: others }, { 'node-a': 0 }, { ready })
  assert.equal(responder.updates, 2)
})

test('a shared address is taken over quietly only if all its Services are', async () => {
  const { pass, clock } = speaker()
  await pass({ members: others }, { 'node-a': 0 })
  clock.advance(2000)
  const service = aService({ name: 'twin' })
  assert.deepEqual(await pass({ service, members: others }, { 'node-a': 0 }), ['192.168.1.240'])
})

test('clients move when one of two nodes without a speaker dies', async () => {
  const { pass } = speaker()
  const scenario = { ads: [anAdvertisement({ preferredNodes: new Map([['node-b', 10]]) })], members: ['node-c'] }
  assert.deepEqual(await pass(scenario, { 'node-a': 1, 'node-b': 0 }), ['192.168.1.240 after node-a,node-b'])
  assert.deepEqual(await pass(scenario, { 'node-a': 1 }), ['192.168.1.240'])
})

test('there is one log line for each node, with the number of its Services', async () => {
  const one = speaker([aService({ name: 'twin' })])
  await one.pass({ members: others }, { 'node-a': 0 })
  await one.pass({})
  await one.pass({})
  assert.deepEqual(
    one.log.lines.map(({ fields }) => [fields.event, fields.node, fields.services]),
    [
      ['quietTakeover', 'node-a', 2],
      ['quietTakeoverEnded', 'node-a', 2],
    ],
  )
  assert.equal(one.metrics.series.get('metallb_layer2_quiet_takeovers_total'), 2)
})
