import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../../adapters/system/hash.ts'
import { endpointSlices, nodes, services } from '../../../api/kubernetes/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { anAdvertisement, aPool, NODES } from '../../../testing/speaker/cluster-state.ts'
import { FakeInterfaces, FakeMembership } from '../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../testing/speaker/layer2-setup.ts'
import { SpeakerController } from './index.ts'

/** A membership with held nodes and a minority, as with --hold-down and --require-majority. */
class OpinionatedMembership extends FakeMembership {
  heldNodes: string[] = []
  few: { seen: number; expected: number } | undefined

  held(): ReadonlySet<string> {
    return new Set(this.heldNodes)
  }

  minority() {
    return this.few
  }
}

/** The speaker of node-a. `default/web` has an endpoint on each of three nodes, and node-a is preferred. */
async function open(interfaces: readonly string[] | 'all' = 'all') {
  const kube = new FakeKube()
  for (const name of NODES) kube.put(nodes, { metadata: { name } })
  kube.put(services, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { type: 'LoadBalancer' },
    status: { loadBalancer: { ingress: [{ ip: '192.168.1.240' }] } },
  })
  kube.put(endpointSlices, {
    metadata: { name: 'web-1', namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
    endpoints: [{ addresses: ['10.244.0.1'], nodeName: 'node-a' }],
  })
  const membership = new OpinionatedMembership(NODES)
  const fakes = startLayer2({ membership, interfaces: new FakeInterfaces('eth0') })
  const speaker = new SpeakerController({
    ...fakes,
    protocols: [fakes.layer2],
    hash: sha256,
    links: { findUnanswered: async addresses => addresses, current: () => [] },
    services: kube.informer(services),
    endpointSlices: kube.informer(endpointSlices),
    nodes: kube.informer(nodes),
    plan: { ignoreExcludeLb: false, lbClass: '', drainCordoned: true },
  })
  const named = interfaces === 'all' ? interfaces : new Set(interfaces)
  const preferred = anAdvertisement({ preferredNodes: new Map([['node-a', 1]]), interfaces: named })
  const settle = async () => {
    await new Promise(resolve => setImmediate(resolve))
    await speaker.whenIdle()
  }
  speaker.start()
  await settle()
  const load = async () => {
    speaker.setConfig({ pools: [aPool()], l2Advertisements: [preferred] })
    await settle()
  }
  const decides = () => {
    const { layer2, announced } = speaker.verdict('default/web')!
    return [layer2.announces, layer2.reasons.map(({ code }) => code), announced.layer2]
  }
  return { ...fakes, speaker, settle, load, decides }
}

test('a waiting speaker names the reason, and decides nothing', async () => {
  const { speaker, decides, load } = await open()
  assert.equal(speaker.view().waiting, 'waiting for a valid configuration')
  assert.deepEqual(decides(), [false, ['speakerWaits'], []])
  await load()
  assert.equal(speaker.view().waiting, undefined)
  assert.deepEqual(decides(), [true, ['owner'], ['192.168.1.240']])
  assert.equal(speaker.verdict('default/nobody'), undefined)
})

test('the view has the state of other speakers, and the flags', async () => {
  const { speaker, membership, load } = await open(['eth0'])
  await load()
  membership.heldNodes = ['node-b']
  membership.few = { seen: 1, expected: 3 }
  membership.setInterfaces('node-c', [])
  assert.deepEqual(speaker.view(), {
    options: { ignoreExcludeLb: false, lbClass: '', drainCordoned: true },
    members: NODES,
    held: ['node-b'],
    minority: { seen: 1, expected: 3 },
    interfaces: { 'node-a': ['eth0'], 'node-c': [] },
    reports: {},
    state: 'Isolated(peers)',
  })
})

test('hold-down and a missing majority are reasons with the same codes as in the log', async () => {
  const { membership, settle, load, decides } = await open()
  await load()
  membership.heldNodes = ['node-a']
  assert.deepEqual(decides().slice(0, 2), [false, ['notOwner', 'heldDown']])
  membership.heldNodes = []
  membership.few = { seen: 1, expected: 3 }
  membership.set(...NODES, 'node-d') // a new member: every Service is processed again
  await settle()
  assert.deepEqual(decides(), [false, ['minorityPartition'], []])
})

test('an elected node whose interfaces are missing does not announce, and says which', async () => {
  const { decides, speaker, load } = await open(['nosuch0'])
  await load()
  assert.deepEqual(decides(), [false, ['announceFailed', 'owner'], []])
  assert.match(speaker.verdict('default/web')!.layer2.reasons[0]!.message, /192\.168\.1\.240/)
})

test('an address left to another speaker during an outage is not announced, and log and verdict say why', async () => {
  const { load, decides, log, watches, responder, clock } = await open()
  await load()
  const mac = 'node-b' as Mac
  watches.fail()
  responder.owners.set('192.168.1.240', [mac])
  responder.receive({ ip: '192.168.1.240', mac, interface: 'eth0', count: 1 })
  await clock.advanceAsync(6000, 100)
  assert.deepEqual(responder.table, [])
  assert.deepEqual(decides(), [false, ['apiServerLost', 'owner'], []])
  const line = log.lines.find(({ fields }) => String(fields.reason).startsWith('node node-b answers'))
  assert.equal(line?.fields.msg, 'LB IP is left to another speaker')
  watches.catchUp()
  await clock.advanceAsync(500, 100)
  assert.deepEqual(responder.table, ['192.168.1.240'])
  assert.deepEqual(decides(), [true, ['owner'], ['192.168.1.240']])
})

test('the verdict says if BGP is not configured', async () => {
  const { speaker, load } = await open()
  await load()
  assert.deepEqual(speaker.verdict('default/web')!.bgp.reasons, [
    { code: 'notOwner', message: 'neither peers nor advertisements of BGP are configured' },
  ])
})

test('the verdict and the log say where the clients are', async () => {
  const { speaker, load, responder, clock, log } = await open()
  await load()
  await clock.advanceAsync(140_000, 1000)
  assert.equal(speaker.verdict('default/web')!.clients?.at, 'here')
  responder.receive({ ip: '192.168.1.240', mac: '02:00:00:00:00:09' as Mac, interface: 'eth0', count: 1 })
  const message = 'clients are left with 02:00:00:00:00:09, which claims the address and is no speaker, for up to 130 s'
  assert.deepEqual(speaker.verdict('default/web')!.clients, { at: 'elsewhere', message })
  assert.equal(log.lines.at(-1)!.fields.clients, message)
})
