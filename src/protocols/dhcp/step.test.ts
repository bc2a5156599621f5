import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { LeaseProblem } from '../../core/dhcp/index.ts'
import type { Mac } from '../../core/ip/index.ts'
import { address } from '../../testing/controller/allocator.ts'
import type { Message } from './message.ts'
import { type Effect, type Event, IDLE, type State } from './state.ts'
import { step } from './step.ts'
import { leaseTimes } from './timing.ts'

const MAC = '02:01:02:03:04:05' as Mac
const SERVER_MAC = '02:00:00:00:00:01' as Mac
const [SERVER, OTHER, OWN] = ['192.0.2.1', '192.0.2.2', '192.0.2.10'].map(address)
const XID = 2 ** 31

/** A client whose random numbers are all 0.5. Its methods return the effects as words. */
class Client {
  state: State = IDLE
  now = 0
  effects: readonly Effect[] = []
  objection: LeaseProblem | undefined

  step(event: Event): string[] {
    const client = { clientId: 'id', hostName: 'web', mac: MAC }
    const decisions = { objection: () => this.objection, suggestion: () => undefined }
    ;[this.state, this.effects] = step(this.state, event, {
      now: this.now,
      random: { next: () => 0.5 },
      client,
      ...decisions,
    })
    return this.effects.map(effect => {
      if (effect.kind === 'send') return effect.message.type
      return 'problem' in effect ? `${effect.kind} ${effect.problem.reason}` : effect.kind
    })
  }

  get sent(): Message {
    return this.effects.find(effect => effect.kind === 'send')!.message
  }

  timeout(): string[] {
    assert.ok(this.state.at !== 'idle')
    this.now = this.state.timeoutAt
    return this.step({ kind: 'timeout' })
  }

  receive(type: Message['type'], change: Partial<Message> = {}): string[] {
    const common = { xid: XID, mac: MAC, broadcast: true, server: SERVER, yourAddress: OWN, leaseSeconds: 800 }
    return this.step({ kind: 'message', message: { type, ...common, ...change }, source: SERVER_MAC })
  }

  /** Goes the usual way until it is in the state. */
  static at(state: State['at']): Client {
    const client = new Client()
    client.step({ kind: 'start' })
    while (client.state.at !== state) {
      if (client.state.at === 'selecting') client.receive('offer')
      else if (client.state.at === 'requesting') client.receive('ack')
      else client.timeout()
    }
    return client
  }
}

test('discover, request, two probes, bound until T1 less its jitter', () => {
  const client = new Client()
  const effects = [client.step({ kind: 'start' }), client.receive('offer'), client.receive('ack')]
  assert.deepEqual([...effects, client.timeout(), client.timeout()].flat(), [
    'discover',
    'request',
    'probe',
    'probe',
    'acquired',
  ])
  const times = { renewedAt: 0, renewAt: 380_000, rebindAt: 700_000, expiresAt: 800_000 }
  const binding = { address: OWN, server: SERVER, serverMac: SERVER_MAC, ...times }
  assert.deepEqual(client.state, { at: 'bound', binding, timeoutAt: 380_000 })
})

test('discovers are repeated after 4, 8, 16, 32 and then 64 s, and silence is reported from the second', () => {
  const client = Client.at('selecting')
  const seen = Array.from({ length: 6 }, () => `${client.timeout()[0]} ${client.now / 1000}`)
  assert.deepEqual(seen, ['discover 4', ...[12, 28, 60, 124, 188].map(seconds => `failed NoOffer ${seconds}`)])
})

for (const [name, change] of Object.entries<Partial<Message>>({
  'another transaction': { xid: 1 },
  'another MAC': { mac: SERVER_MAC },
  'another client identifier': { clientId: 'other' },
  'no server': { server: undefined },
  'no address': { yourAddress: undefined },
  'a lease of 9 s': { leaseSeconds: 9 },
}))
  test(`an offer with ${name} is not answered`, () =>
    assert.deepEqual(Client.at('selecting').receive('offer', change), []))

test('an unsuitable offer is not answered, and is reported if no better one comes', () => {
  const client = Client.at('selecting')
  client.objection = { reason: 'NodeAddress', message: '' }
  assert.deepEqual([client.receive('offer'), client.timeout()], [[], ['discover']])
  assert.deepEqual([client.receive('offer'), client.timeout()], [[], ['failed NodeAddress', 'discover']])
})

test('a server that was silent for long is asked again within a second once it answers', () => {
  const client = Client.at('selecting')
  while (client.now < 60_000) client.timeout()
  client.receive('offer')
  client.receive('nak')
  assert.deepEqual([client.timeout(), client.now], [['discover'], 60_750])
})

test('only the chosen server can acknowledge or refuse a request, and only for the offered address', () => {
  const client = Client.at('requesting')
  client.receive('nak', { server: OTHER })
  client.receive('ack', { server: OTHER })
  client.receive('ack', { yourAddress: OTHER })
  assert.equal(client.state.at, 'requesting')
  client.receive('nak')
  assert.deepEqual(client.timeout(), ['discover'])
})

test('an address that another lease got meanwhile is dropped without a release', () => {
  const client = Client.at('requesting')
  client.objection = { reason: 'LeasedToOther', message: '' }
  assert.deepEqual([client.receive('ack'), client.state.at], [[], 'init'])
})

test('after three unanswered requests the client starts again', () => {
  const client = Client.at('requesting')
  assert.deepEqual([client.timeout(), client.timeout(), client.timeout()].flat(), ['request', 'request', 'discover'])
})

test('an address in use is declined, and the next attempt waits 10 s', () => {
  const client = Client.at('checking')
  assert.deepEqual(client.step({ kind: 'claimed', address: OWN!, by: SERVER_MAC }), ['decline', 'failed AddressInUse'])
  assert.deepEqual([client.timeout(), client.now], [['discover'], 10_000])
})

test('a renewal is a broadcast that needs no unicast answer', () => {
  const identity = { clientId: 'id', hostName: 'web', mac: MAC }
  const message = { type: 'request', xid: XID, secs: 0, broadcast: true, ...identity, requestedAddress: OWN }
  assert.deepEqual(Client.at('renewing').effects, [{ kind: 'send', message }])
})

test('renewals are repeated at half of the remaining time until the lease ends, from T2 on with a discover', () => {
  const client = Client.at('renewing')
  const seen = []
  while (client.state.at === 'renewing') seen.push(`${client.timeout()} ${client.now / 1000}`)
  const rebinding = ['request 700', 'discover 700.5', 'request 750.5', 'discover 751']
  assert.deepEqual(seen, ['request 540', 'request 620', 'request 670', ...rebinding, 'lost Expired 800'])
})

test('after that discover only the first offer of the same address is requested', () => {
  const client = Client.at('renewing')
  assert.deepEqual(client.receive('offer'), [])
  while (client.now <= 700_000) client.timeout()
  assert.deepEqual([client.sent.type, client.sent.requestedAddress, client.sent.secs], ['discover', OWN, 320])
  assert.deepEqual([client.receive('offer', { yourAddress: OTHER }), client.receive('offer')], [[], ['request']])
  assert.deepEqual([client.sent.server, client.sent.secs], [SERVER, 320])
  assert.deepEqual([client.receive('offer', { server: OTHER }), client.receive('ack')], [[], ['renewed']])
})

test('secs counts from when the first discover left, and the request repeats that of the last', () => {
  const client = Client.at('selecting')
  client.step({ kind: 'sent', waitedMs: 30_000 })
  client.timeout()
  assert.deepEqual([client.now, client.sent.secs], [34_000, 4])
  client.now += 3000
  client.receive('offer')
  assert.deepEqual([client.sent.type, client.sent.secs], ['request', 4])
})

test('another server can extend the lease only after T2, and never end it', () => {
  const client = Client.at('renewing')
  assert.deepEqual([client.receive('ack', { server: OTHER }), client.receive('nak', { server: OTHER })], [[], []])
  while (client.now < 700_000) client.timeout()
  assert.deepEqual(
    [client.receive('nak', { server: OTHER }), client.receive('ack', { server: OTHER })],
    [[], ['renewed']],
  )
  client.timeout()
  assert.deepEqual([client.receive('nak'), client.receive('nak', { server: OTHER })], [[], ['lost Refused']])
})

test('whatever the server may have on record is released', () => {
  const states = ['selecting', 'requesting', 'checking', 'bound', 'renewing'] as const
  const sent = states.map(state => Client.at(state).step({ kind: 'release' }).join())
  assert.deepEqual(sent, ['', 'release', 'release', 'release', 'release'])
})

for (const [leaseSeconds, renewSeconds, rebindSeconds, expected] of [
  [800, 100, 200, [100, 200, 800]],
  [800, 1, undefined, [400, 700, 800]],
  [800, 750, undefined, [400, 700, 800]],
  [800, 100, 900, [400, 700, 800]],
  [0xffffffff, undefined, undefined, [302_400, 529_200, 604_800]],
] as const)
  test(`a lease of ${leaseSeconds} s with T1 ${renewSeconds} and T2 ${rebindSeconds}`, () => {
    const ack: Message = { type: 'ack', xid: 0, broadcast: true, mac: MAC, leaseSeconds, renewSeconds, rebindSeconds }
    const { renewAt, rebindAt, expiresAt } = leaseTimes(ack, 999, 0)
    assert.deepEqual([renewAt / 1000, rebindAt / 1000, expiresAt / 1000], expected)
  })
