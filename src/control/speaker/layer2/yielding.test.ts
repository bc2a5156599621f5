import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { type Mac, parseAddress } from '../../../core/ip/index.ts'
import { SEARCH_MS, type Standing } from '../../../ports/index.ts'
import {
  anInterface,
  FakeClaims,
  FakeInterfaces,
  FakeMembership,
  FakeWatches,
  startLifecycle,
} from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { Yielding } from './yielding.ts'

const VIP = '192.168.1.240'
/** MACs of speakers. The rule under test runs on node-b. */
const [A, C, D] = ['02:00:00:00:00:0a', '02:00:00:00:00:0c', '02:00:00:00:00:0d'] as Mac[] as [Mac, Mac, Mac]
const STRANGER = '02:00:00:00:00:99' as Mac
const NODES = new Map([
  [A, 'node-a'],
  [C, 'node-c'],
  [D, 'node-d'],
])

class Members extends FakeMembership {
  readonly isolatedStates: boolean[] = []
  readonly withoutApiServer = new Set<string>()
  setStanding({ isolated }: Standing): void {
    this.isolatedStates.push(isolated)
  }
  isolated(): ReadonlySet<string> {
    return this.withoutApiServer
  }
  override speakerOf(mac: Mac): string | undefined {
    return NODES.get(mac)
  }
}

let clock: FakeClock
let claims: FakeClaims
let members: Members
let log: FakeLog
let rule: Yielding
let watches: FakeWatches
let own: { announcedForMs: number | undefined; hasLostAddress: boolean }
let interfaces: FakeInterfaces

beforeEach(() => {
  clock = new FakeClock()
  claims = new FakeClaims()
  members = new Members(['node-a', 'node-b', 'node-c', 'node-d'], 'node-b')
  log = new FakeLog()
  watches = new FakeWatches()
  own = { announcedForMs: 60_000, hasLostAddress: false }
  interfaces = new FakeInterfaces('eth0')
  rule = new Yielding({
    node: 'node-b',
    claims,
    membership: members,
    watches,
    announcedForMs: () => own.announcedForMs,
    interfaces: { current: () => [] },
    lifecycle: startLifecycle({
      membership: members,
      watches,
      interfaces,
      hasLostAddress: () => own.hasLostAddress,
      clock,
    }),
    clock,
    log,
  })
  rule.start()
})

/** In steps, so that queries are answered in between. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 100) {
    clock.advance(100)
    await new Promise(resolve => setImmediate(resolve))
  }
}
const cutOff = () => watches.fail()
function answers(mac: Mac | undefined, ip = VIP): void {
  claims.owners.set(ip, mac === undefined ? [] : [mac])
  if (mac !== undefined) claims.receive({ ip, mac, interface: 'eth0', count: 1 })
}
const against = (ip = VIP) => rule.reasonAgainst(parseAddress(ip)!)?.message.split(',')[0]
const leftTo = (node: string, ip = VIP) => `node ${node} answers for ${ip}`

test('a second owner makes the speaker reopen its watches, and it yields while they do not catch up', async () => {
  answers(C)
  await pass(5000)
  assert.deepEqual([watches.reconnects, against(), members.isolatedStates], [1, undefined, []])
  await pass(600)
  assert.deepEqual([against(), members.isolatedStates], [leftTo('node-c'), [true]])
  const { event, ip, owner } = log.lines.at(-1)!.fields
  assert.deepEqual([event, ip, owner], ['apiServerLost', VIP, 'node-c'])
  watches.catchUp()
  await pass(200)
  assert.deepEqual([against(), members.isolatedStates], [undefined, [true, false]])
})

test('this node keeps the address if the other speaker no longer answers, or is not a speaker', async () => {
  cutOff()
  await pass(7000)
  answers(C)
  await pass(200)
  answers(undefined)
  answers(STRANGER, '192.168.1.241')
  await pass(30_000)
  assert.deepEqual([against(), against('192.168.1.241'), log.lines], [undefined, undefined, []])
})

test('it answers again soon after the owner gives the address up, and at once when that node is gone', async () => {
  cutOff()
  answers(C)
  answers(D, '192.168.1.241')
  await pass(15_000)
  assert.deepEqual([against(), against('192.168.1.241')], [leftTo('node-c'), leftTo('node-d', '192.168.1.241')])
  answers(undefined)
  await pass(1500)
  assert.equal(against(), undefined)
  members.set('node-a', 'node-b', 'node-c')
  assert.equal(against('192.168.1.241'), undefined)
})

test('an owner that gives three addresses up has given up all that were left to it', async () => {
  const ips = Array.from({ length: 40 }, (_, n) => `192.168.1.${n + 1}`)
  cutOff()
  for (const ip of ips) answers(C, ip)
  await pass(30_000)
  assert.ok(ips.every(ip => against(ip) === leftTo('node-c', ip)))
  for (const ip of ips) answers(undefined, ip)
  await pass(2000)
  assert.deepEqual(
    ips.filter(ip => against(ip) !== undefined),
    [],
  )
})

test('of two speakers without the API server the first by name keeps the address, unless it has yielded', async () => {
  cutOff()
  members.withoutApiServer.add('node-a').add('node-c')
  answers(A)
  answers(C, '192.168.1.241')
  answers(D, '192.168.1.242')
  await pass(15_000)
  assert.equal(against(), leftTo('node-a'))
  assert.equal(against('192.168.1.241'), undefined)
  members.withoutApiServer.add('node-d')
  await pass(15_000)
  assert.equal(against('192.168.1.242'), leftTo('node-d', '192.168.1.242'))
})

test('a speaker whose watches catch up keeps the address, and does not reopen them for each claim', async () => {
  assert.equal(clock.armed, 0)
  for (let round = 0; round < 16; round++) {
    answers(C)
    await pass(500)
    watches.catchUp()
  }
  assert.deepEqual([watches.reconnects, against(), members.isolatedStates], [2, undefined, []])
  own.announcedForMs = undefined
  await pass(1000)
  assert.equal(clock.armed, 0)
})

test('an ordinary takeover reopens no watch', async () => {
  answers(C)
  await pass(200)
  own.announcedForMs = undefined
  await pass(1000)
  assert.deepEqual([watches.reconnects, clock.armed], [0, 0])
})

test('the new owner reopens its watches only if the former one still claims the address after 0.3 s', async () => {
  own.announcedForMs = 299
  answers(C)
  await pass(1000)
  assert.equal(watches.reconnects, 0)
  own.announcedForMs = 1299
  answers(C)
  await pass(1000)
  assert.equal(watches.reconnects, 1)
})

const MANY = Array.from({ length: 40 }, (_, n) => `192.168.1.${n + 1}`)

test('a node that returns without the API server leaves what it hears from others, before its pause ends', async () => {
  members.setCutOff(true)
  for (const carrier of [false, true]) interfaces.set(anInterface('eth0', { carrier }))
  members.withoutApiServer.add('node-c')
  for (const ip of MANY) answers(C, ip)
  await pass(SEARCH_MS - 500)
  assert.ok(MANY.every(ip => against(ip) === leftTo('node-c', ip)))
  assert.equal(against(VIP), undefined, 'it takes what nobody else serves')
})

test('a speaker that has lost its memberlist address leaves to others what they take over', async () => {
  own.hasLostAddress = true
  interfaces.set()
  for (const ip of MANY) answers(C, ip)
  await pass(400)
  assert.ok(MANY.every(ip => rule.reasonAgainst(parseAddress(ip)!)?.code === 'memberlistAddressLost'))
  own.hasLostAddress = false
  await pass(200)
  assert.equal(against(MANY[0]), undefined)
})

test('the claim of a starting speaker reopens the watches only if both announce after it became active', async () => {
  members.running = ['node-c']
  members.set('node-a', 'node-b')
  answers(C)
  await pass(3000)
  assert.equal(watches.reconnects, 0)
  members.set('node-a', 'node-b', 'node-c')
  await pass(1000)
  assert.equal(watches.reconnects, 1)
})

test('after ten answers of a node, all addresses that it has claimed are left to it', async () => {
  cutOff()
  await pass(6000)
  for (const ip of MANY) answers(C, ip)
  await pass(3000)
  assert.ok(MANY.every(ip => against(ip) === leftTo('node-c', ip)))
})

test('the answers of one node confirm no claim of another', async () => {
  cutOff()
  await pass(6000)
  for (const ip of MANY.slice(0, 10)) answers(C, ip)
  const claimedOnce = MANY.slice(10)
  for (const ip of claimedOnce) claims.receive({ ip, mac: D, interface: 'eth0', count: 1 })
  for (let step = 0; step < 30; step++) {
    await pass(100)
    assert.deepEqual(
      claimedOnce.filter(ip => against(ip)),
      [],
    )
  }
  assert.equal(against(MANY[9]), leftTo('node-c', MANY[9]))
})

test('a speaker without the API server also yields an address that it has only just taken', async () => {
  cutOff()
  await pass(6000)
  own.announcedForMs = 10
  answers(C)
  await pass(1000)
  assert.equal(against(), leftTo('node-c'))
})

test('with its memberlist address back, one silent owner frees all addresses from the time without it', async () => {
  cutOff()
  await pass(6000)
  own.hasLostAddress = true
  interfaces.set()
  const [first, second, later] = MANY as [string, string, string]
  answers(C, first)
  answers(D, second)
  await pass(1000)
  own.hasLostAddress = false
  interfaces.set(anInterface('eth0'))
  await pass(200)
  answers(A, later)
  await pass(3000)
  assert.equal(against(second), leftTo('node-d', second))
  answers(undefined, first)
  while (against(first) !== undefined) await pass(100)
  assert.deepEqual([against(second), against(later)], [undefined, leftTo('node-a', later)])
})
