import assert from 'node:assert/strict'
import { test } from 'node:test'
import { services } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { formatAddress, type Mac, parseAddress } from '../../../core/ip/index.ts'
import { type AddressClaim, silent, sleep } from '../../../ports/index.ts'
import { FakeKube, FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { ConflictReport, MAX_CONCURRENT_PROBES, Prober, RECHECK_MS } from './index.ts'

const OLD = '192.0.2.1'
const NEW = '192.0.2.2'
const HOST = '02:00:00:00:00:99' as Mac
const SPEAKER = '02:00:00:00:00:11' as Mac
const claimOf = (ip: string, mac: Mac): AddressClaim => ({ ip, mac, interface: 'eth0', count: 1 })

/** The Service `old` has its address before the speaker starts. */
async function speaker() {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const recorder = new FakeRecorder()
  const metrics = new FakeMetrics()
  const changes = new Listeners<string>()
  const announced = new Map<string, string[]>()
  const world = {
    probes: [] as string[],
    answering: [] as Mac[],
    annotation: 'of the previous process' as string | undefined,
    elsewhere: new Listeners<string>(),
    claims: new Listeners<AddressClaim>(),
    events: recorder.events,
    series: metrics.series,
    pass: (ms: number) => clock.advanceAsync(ms, 1000),
    async assign(name: string, ...ips: string[]) {
      const ingress = ips.map(ip => ({ ip }))
      kube.put(services, { metadata: { namespace: 'd', name }, status: { loadBalancer: { ingress } } })
      await new Promise(setImmediate)
    },
    announce(name: string, ...ips: string[]) {
      announced.set(`d/${name}`, ips)
      changes.notify(`d/${name}`)
    },
  }
  await world.assign('old', OLD)
  const informer = kube.informer(services)
  const publish = (text: string | undefined) => {
    world.annotation = text
  }
  new Prober({
    services: informer,
    layer2: {
      onChange: listener => changes.add(listener),
      onAnnouncedElsewhere: listener => world.elsewhere.add(listener),
      addressesOf: key => announced.get(key)!.map(ip => parseAddress(ip)!),
      announcedOn: () => 'all',
    },
    responder: {
      current: () => [],
      onClaim: listener => world.claims.add(listener),
      probe(address, _links, onAnswer) {
        world.probes.push(formatAddress(address))
        for (const mac of world.answering) onAnswer(claimOf(formatAddress(address), mac))
        return sleep(clock, 1000)
      },
    },
    membership: { speakerOf: mac => (mac === SPEAKER ? 'b' : undefined) },
    excludes: () => false,
    report: new ConflictReport({ node: 'a', services: informer, publish, recorder, metrics, log: silent }),
    clock,
  }).start()
  await informer.whenSynced()
  return world
}

test('a new address is probed once, however late it is announced, and a node that answers is no conflict', async () => {
  const world = await speaker()
  world.answering = [SPEAKER]
  await world.assign('web', NEW)
  await world.pass(600_000)
  await world.assign('web', NEW)
  for (const ips of [[NEW], [], [NEW]]) world.announce('web', ...ips)
  await world.assign('sharer', NEW)
  world.announce('sharer', NEW)
  await world.pass(3 * RECHECK_MS)
  assert.deepEqual([world.probes, world.events, world.annotation], [[NEW], [], undefined])
})

test('a restart and a failover probe nothing, but a further address of the Service is probed', async () => {
  const world = await speaker()
  await world.assign('web', NEW)
  world.elsewhere.notify('d/web')
  world.announce('web', NEW)
  await world.assign('old', OLD, 'fd00::1')
  world.announce('old', OLD, 'fd00::1')
  assert.deepEqual(world.probes, ['fd00::1'])
})

test('a conflict is reported at once, and ends after two probes without an answer', async () => {
  const world = await speaker()
  world.answering = [HOST]
  await world.assign('web', NEW)
  world.announce('web', NEW)
  assert.match(world.events[0]!, new RegExp(`^Warning AddressInUse another host, ${HOST}, answers for ${NEW}`))
  await world.pass(RECHECK_MS + 5000)
  world.answering = []
  await world.pass(RECHECK_MS)
  assert.deepEqual(JSON.parse(world.annotation!), [{ ip: NEW, mac: HOST, interface: 'eth0' }])
  assert.deepEqual([...world.series], [[`metallb_layer2_address_conflict{ip="${NEW}",mac="${HOST}"}`, 1]])
  await world.pass(5 * RECHECK_MS)
  assert.deepEqual(
    [world.probes.length, world.events.length, world.series.size, world.annotation],
    [4, 1, 0, undefined],
  )
})

test('a host that takes an address later is reported, until this node stops announcing it', async () => {
  const world = await speaker()
  world.announce('old', OLD)
  world.answering = [HOST]
  for (let count = 0; count < 100; count++) world.claims.notify(claimOf(OLD, HOST))
  await world.pass(RECHECK_MS)
  assert.equal(world.series.size, 1)
  world.announce('old')
  assert.deepEqual([world.series.size, world.annotation], [0, undefined])
  await world.pass(3 * RECHECK_MS)
  assert.deepEqual(world.probes, [OLD])
})

test('many new addresses are probed a few at a time, unless they are withdrawn before', async () => {
  const world = await speaker()
  const ips = Array.from({ length: 10 }, (_, index) => `192.0.2.${100 + index}`)
  await world.assign('web', ...ips)
  world.announce('web', ...ips)
  assert.equal(world.probes.length, MAX_CONCURRENT_PROBES)
  world.announce('web', ...ips.slice(0, -1))
  await world.pass(10_000)
  assert.deepEqual(world.probes, ips.slice(0, -1))
})
