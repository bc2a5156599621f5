import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { services } from '../../../api/kubernetes/index.ts'
import { type Mac, parseAddress } from '../../../core/ip/index.ts'
import type { FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import {
  anInterface,
  type FakeClaims,
  type FakeInterfaces,
  FakeLifecycle,
  type FakeMembership,
  type FakeWatches,
} from '../../../testing/speaker/fake-speaker.ts'
import { startLayer2 } from '../../../testing/speaker/layer2-setup.ts'
import type { FakeClock } from '../../../testing/system/fake-clock.ts'
import type { FakeLog } from '../../../testing/system/fake-log.ts'
import type { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { REPEAT_MS, TAKEOVER_MS } from './conflicts.ts'
import type { Layer2Protocol } from './protocol.ts'

const VIP = '192.168.1.240'
const MAC = '02:00:00:00:00:09' as Mac
/** Of another node's speaker. */
const SPEAKER = 'node-b' as Mac
const EVENT =
  `Warning addressConflict another host, ${MAC}, ` +
  `claims ${VIP} on interface "eth0" of node "node-a", which announces it`

let clock: FakeClock
let claims: FakeClaims
let layer2: Layer2Protocol
let recorder: FakeRecorder
let metrics: FakeMetrics
let log: FakeLog
let watches: FakeWatches
let lifecycle: FakeLifecycle
let interfaces: FakeInterfaces
let membership: FakeMembership
let stop: () => void
/** How often all speakers were asked to announce again. */
let requests: number

beforeEach(() => {
  requests = 0
  lifecycle = new FakeLifecycle()
  // The real one calls back at once when an earlier request is overdue.
  lifecycle.send = (input?: string) => {
    if (input !== 'reannounce all speakers') return
    requests++
    lifecycle.announceAgain.notify()
  }
  const setup = startLayer2({ lifecycle })
  ;({ clock, responder: claims, layer2, recorder, metrics, log, watches, interfaces, membership, stop } = setup)
  for (const name of ['web', 'dns']) setup.kube.put(services, { metadata: { name, namespace: 'default' } })
})

function announce(service: string, ...ips: string[]): void {
  const addresses = ips.map(ip => ({ address: parseAddress(ip)!, interfaces: 'all' as const }))
  layer2.setBalancer(service, { pool: 'p', addresses })
  layer2.reportBalancer(service)
}
function withdraw(service: string): void {
  layer2.deleteBalancer(service)
  layer2.forget(service)
}
const hear = (ip = VIP, count = 1, mac = MAC) => claims.receive({ ip, mac, interface: 'eth0', count })
const detected = () => metrics.series.get(`metallb_layer2_conflicts_detected{ip="${VIP}"}`)

test('a claim by another host causes an event, a log line and a count, but no announcement', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear()
  assert.deepEqual(recorder.events, [])
  clock.advance(TAKEOVER_MS)
  assert.deepEqual(recorder.events, [EVENT])
  assert.deepEqual(claims.reannounced, [])
  assert.equal(detected(), 1)
  const { level, fields } = log.lines.at(-1)!
  assert.equal(level, 'warn')
  const { event, ip, senderMAC, interface: name, count, services: keys } = fields
  const expected = ['addressConflict', VIP, MAC, 'eth0', 1, ['default/web']]
  assert.deepEqual([event, ip, senderMAC, name, count, keys], expected)
})

test('a lasting conflict is reported once a minute with the number of claims, for each MAC', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear()
  hear(VIP, 4)
  clock.advance(TAKEOVER_MS)
  assert.equal(detected(), 5)
  hear(VIP, 3)
  clock.advance(REPEAT_MS - 1)
  assert.equal(recorder.events.length, 1)
  clock.advance(1)
  assert.deepEqual([recorder.events.length, detected()], [2, 8])
  clock.advance(2 * REPEAT_MS)
  assert.deepEqual([recorder.events.length, clock.armed], [2, 0], 'it ends when the claims stop')
  hear()
  hear(VIP, 1, '02:00:00:00:00:0a' as Mac)
  clock.advance(TAKEOVER_MS)
  assert.equal(recorder.events.length, 4)
})

test('a claim by the former owner just after a takeover is no conflict', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS - 1)
  hear()
  clock.advance(2 * REPEAT_MS)
  assert.deepEqual([recorder.events, detected(), claims.reannounced], [[], undefined, []])
})

test('a claim by the next owner just before a takeover is no conflict, also if the address comes back soon', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear()
  clock.advance(TAKEOVER_MS - 1)
  withdraw('default/web')
  hear()
  announce('default/web', VIP)
  clock.advance(3 * REPEAT_MS)
  assert.deepEqual([recorder.events, detected(), clock.armed], [[], undefined, 0])
})

test('a conflict about a shared address is an event on each Service, as long as one of them is announced', () => {
  announce('default/dns', VIP)
  clock.advance(TAKEOVER_MS)
  announce('default/web', VIP, '2001:db8::1')
  hear()
  withdraw('default/web')
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  assert.deepEqual(recorder.events, [EVENT, EVENT])
})

test('claims of a flood of MACs arm no more than a thousand timers, and stop() leaves none', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  for (let i = 0; i < 5000; i++) hear(VIP, 1, `02:00:00:00:${(i >> 8).toString(16)}:${(i & 255).toString(16)}` as Mac)
  assert.equal(clock.armed, 1000 + 1, 'the further one ticks for all clients')
  stop()
  assert.equal(clock.armed, 0)
  hear()
  assert.equal(clock.armed, 0)
})

test('claims are counted by MAC, in a limited number of series that end with the address', () => {
  const series = () => [...metrics.series].filter(([key]) => key.startsWith('metallb_layer2_conflicts_total'))
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  for (let index = 0; index < 20; index++) hear(VIP, 2, `02:00:00:00:01:${String(index).padStart(2, '0')}` as Mac)
  clock.advance(TAKEOVER_MS)
  assert.equal(series().length, 17)
  assert.deepEqual(series()[0], [`metallb_layer2_conflicts_total{ip="${VIP}",mac="02:00:00:00:01:00"}`, 2])
  assert.deepEqual(series().at(-1), [`metallb_layer2_conflicts_total{ip="${VIP}",mac="other"}`, 8])
  withdraw('default/web')
  assert.deepEqual(series(), [])
})

test('a claim by another speaker, e.g. after a partition, is answered by an announcement and not reported', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear(VIP, 1, SPEAKER)
  clock.advance(TAKEOVER_MS)
  assert.deepEqual([recorder.events, log.lines, detected()], [[], [], undefined])
  assert.deepEqual(claims.reannounced, [VIP])
})

test('a claim by a speaker is not reported if its MAC is unknown by the end of the takeover, as in a restart', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear(VIP, 1, SPEAKER)
  membership.speakerOf = () => undefined
  clock.advance(TAKEOVER_MS)
  assert.deepEqual([recorder.events, log.lines, detected()], [[], [], undefined])
  assert.deepEqual(claims.reannounced, [VIP])
})

test('a host that goes on claiming an address after its speaker is forgotten is reported', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  hear(VIP, 1, SPEAKER)
  clock.advance(TAKEOVER_MS)
  membership.speakerOf = () => undefined
  hear(VIP, 1, SPEAKER)
  clock.advance(REPEAT_MS)
  assert.equal(detected(), 1)
})

test('a claim is not reported if its MAC turns out to be that of a speaker before the takeover ends', t => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  const unknown = t.mock.method(membership, 'speakerOf', () => undefined)
  hear(VIP, 1, SPEAKER)
  unknown.mock.restore()
  clock.advance(TAKEOVER_MS)
  assert.deepEqual([recorder.events, detected()], [[], undefined])
})

for (const [isCutOff, name, defended] of [
  [true, 'eth1', []],
  [true, 'eth0', [VIP]],
  [false, 'eth1', [VIP]],
] as const)
  test(`a node ${isCutOff ? 'that is cut off' : 'among others'} hears a speaker on ${name}; eth0 has clients`, () => {
    const addresses = [{ address: parseAddress('192.168.1.2')!, length: 24 }]
    interfaces.set(anInterface('eth0', { addresses }), anInterface('eth1', { index: 2 }))
    lifecycle.set({ isCutOff })
    announce('default/web', VIP)
    clock.advance(TAKEOVER_MS)
    claims.receive({ ip: VIP, mac: SPEAKER, interface: name, count: 1 })
    clock.advance(TAKEOVER_MS)
    assert.deepEqual(claims.reannounced, defended)
  })

test('a speaker whose watches are behind answers the claim of another as soon as they have caught up', () => {
  announce('default/web', VIP)
  clock.advance(TAKEOVER_MS)
  watches.fail()
  hear(VIP, 1, SPEAKER)
  clock.advance(2 * TAKEOVER_MS)
  assert.deepEqual(claims.reannounced, [])
  watches.catchUp()
  clock.advance(500)
  assert.deepEqual(claims.reannounced, [VIP])
})

test('a speaker that yields an address that both announced asks the other to repeat, except after a takeover', () => {
  for (const [bothMs, expected] of [
    [TAKEOVER_MS - 1, 0],
    [TAKEOVER_MS, 1],
  ] as const) {
    announce('default/web', VIP)
    clock.advance(TAKEOVER_MS)
    hear(VIP, 1, SPEAKER)
    clock.advance(bothMs)
    withdraw('default/web')
    assert.equal(requests, expected)
  }
})

test('a speaker that announces again while it yields a Service leaves out its addresses, and keeps no timer', () => {
  announce('default/web', VIP, '2001:db8::1')
  announce('default/dns', '192.168.1.241')
  clock.advance(TAKEOVER_MS)
  hear(VIP, 1, SPEAKER)
  clock.advance(TAKEOVER_MS)
  withdraw('default/web')
  clock.advance(3 * REPEAT_MS)
  assert.deepEqual([claims.reannounced, clock.armed], [[VIP, '2001:db8::1', '192.168.1.241'], 0])
})

test('a claim on an interface on which the address is not announced is no conflict', () => {
  const addresses = [{ address: parseAddress(VIP)!, interfaces: new Set(['eth0']) }]
  layer2.setBalancer('default/web', { pool: 'p', addresses })
  layer2.reportBalancer('default/web')
  clock.advance(TAKEOVER_MS)
  claims.receive({ ip: VIP, mac: MAC, interface: 'eth1', count: 5 })
  hear()
  clock.advance(TAKEOVER_MS)
  assert.equal(detected(), 1)
})

test('after a partition, a speaker announces again what it owns, unless it has stopped', () => {
  announce('default/web', VIP)
  lifecycle.announceAgain.notify()
  withdraw('default/web')
  lifecycle.announceAgain.notify()
  announce('default/web', VIP)
  stop()
  lifecycle.announceAgain.notify()
  assert.deepEqual(claims.reannounced, [VIP])
  assert.equal(log.lines.filter(({ fields }) => fields.event === 'announcedAgain').length, 1)
})

test('an address is defended once its takeover is over, even if its announcement has just changed', () => {
  for (const defended of [[], [VIP]]) {
    announce('default/web', VIP)
    hear(VIP, 1, SPEAKER)
    clock.advance(TAKEOVER_MS)
    assert.deepEqual(claims.reannounced, defended)
  }
})
