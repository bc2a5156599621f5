import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { FAST_LAN } from './config.ts'
import { Members } from './members.ts'
import type { Alive, Message } from './message/index.ts'

const VSN = Uint8Array.from([1, 5, 2, 0, 0, 0])
const addr = (last: number) => Uint8Array.from([10, 0, 0, last])

let clock: FakeClock
let log: FakeLog
let events: string[]
let broadcasts: string[]
let members: Members
let heartbeats: Set<string>

const textOf = (message: Message) =>
  'node' in message && 'incarnation' in message
    ? `${message.kind} ${message.node} ${message.incarnation}`
    : message.kind

const aliveAs = (node: string, incarnation: number, change: Partial<Alive> = {}): Alive => {
  const last = node === 'self' ? 1 : node.charCodeAt(0) - 95
  return { kind: 'alive', node, incarnation, addr: addr(last), port: 7946, vsn: VSN, ...change }
}
const suspect = (node: string, incarnation: number, from = 'z') =>
  members.suspect({ kind: 'suspect', node, incarnation, from })
const dead = (node: string, incarnation: number, from = 'z') => members.dead({ kind: 'dead', node, incarnation, from })
const stateOf = (node: string) => members.get(node)?.state

/** Events and broadcasts since the last call. */
function take(): { events: string[]; broadcasts: string[] } {
  const taken = { events, broadcasts }
  events = []
  broadcasts = []
  return taken
}

beforeEach(() => {
  clock = new FakeClock()
  log = new FakeLog()
  events = []
  broadcasts = []
  heartbeats = new Set()
  members = new Members({
    name: 'self',
    clock,
    log,
    config: FAST_LAN,
    port: 7946,
    timingOf: () => FAST_LAN.fast!,
    acceptsName: name => name !== 'Refused',
    hasHeartbeat: name => heartbeats.has(name),
    broadcast: (_subject, message) => broadcasts.push(textOf(message)),
    event: (kind, { name }) => events.push(`${kind} ${name}`),
  })
  members.announce({ addr: addr(1), port: 7946, vsn: VSN })
  for (const node of ['b', 'c', 'd']) members.alive(aliveAs(node, 1))
  take()
})

test('this node refutes an accusation with a higher incarnation, and its health score gets worse', () => {
  suspect('self', 7)
  assert.deepEqual([take().broadcasts, stateOf('self'), members.health], [['alive self 8'], 'alive', 1])
  dead('self', 8)
  assert.deepEqual([take().broadcasts, stateOf('self'), members.health], [['alive self 9'], 'alive', 2])
})

test('the refutation is sent again when an accusation is repeated, because it may have been lost', () => {
  suspect('self', 7)
  take()
  suspect('self', 7)
  dead('self', 1)
  assert.deepEqual([take().broadcasts, members.health], [['alive self 8', 'alive self 8'], 1])
  suspect('b', 0) // old accusations of other nodes are ignored
  dead('b', 0)
  assert.deepEqual([take(), stateOf('b')], [{ events: [], broadcasts: [] }, 'alive'])
})

test('a leaving node does not refute accusations', () => {
  members.leave(() => {})
  assert.deepEqual([take().broadcasts, stateOf('self')], [['dead self 1'], 'left'])
  suspect('self', 0)
  dead('self', 0)
  suspect('self', 5)
  dead('self', 5)
  assert.deepEqual([take().broadcasts, stateOf('self')], [[], 'left'])
})

test('a node reported as dead stays a suspect while its heartbeats arrive', () => {
  heartbeats.add('b')
  dead('b', 1)
  assert.deepEqual([take(), stateOf('b')], [{ events: [], broadcasts: ['suspect b 1'] }, 'suspect'])
  dead('c', 1)
  assert.deepEqual([take(), stateOf('c')], [{ events: ['NodeLeave c'], broadcasts: ['dead c 1'] }, 'dead'])
  clock.advance(60_000)
  assert.equal(stateOf('b'), 'suspect')
  heartbeats.clear()
  clock.advance(60_000)
  assert.deepEqual([take().events, stateOf('b')], [['NodeLeave b'], 'dead'])
})

test('a node that says it leaves is gone, even if its heartbeats arrive', () => {
  heartbeats.add('b')
  dead('b', 1, 'b')
  assert.deepEqual([take().events, stateOf('b')], [['NodeLeave b'], 'left'])
})

test('an alive message makes a new node join, is ignored when repeated, and updates with a higher incarnation', () => {
  members.alive(aliveAs('e', 4))
  members.alive(aliveAs('e', 4))
  assert.deepEqual(take(), { events: ['NodeJoin e'], broadcasts: ['alive e 4'] })
  members.alive(aliveAs('e', 3, { meta: Uint8Array.of(1) }))
  assert.deepEqual(take(), { events: [], broadcasts: [] })
  members.alive(aliveAs('e', 5))
  members.alive(aliveAs('e', 6, { meta: Uint8Array.of(1) }))
  assert.deepEqual(take(), { events: ['NodeUpdate e'], broadcasts: ['alive e 5', 'alive e 6'] })
  assert.deepEqual([...members.get('e')!.meta], [1])
})

const IMPLAUSIBLE: [name: string, change: Partial<Alive>][] = [
  ['a name that is not accepted', { node: 'Refused' }],
  ['no unicast address', { addr: Uint8Array.from([224, 0, 0, 1]) }],
  ['too much meta', { meta: new Uint8Array(513) }],
  ['too few versions', { vsn: Uint8Array.from([1, 5, 2, 0, 0]) }],
  ['no lowest version', { vsn: Uint8Array.from([0, 5, 2, 0, 0, 0]) }],
  ['no highest version', { vsn: Uint8Array.from([1, 0, 2, 0, 0, 0]) }],
  ['versions upside down', { vsn: Uint8Array.from([5, 4, 2, 0, 0, 0]) }],
]
for (const [name, change] of IMPLAUSIBLE)
  test(`an alive message with ${name} is ignored`, () => {
    members.alive(aliveAs('e', 1, change))
    assert.deepEqual([take(), members.size], [{ events: [], broadcasts: [] }, 4])
  })

test('an alive message without versions keeps the known ones, and may have 512 bytes of meta', () => {
  members.alive(aliveAs('b', 2, { vsn: new Uint8Array(), meta: new Uint8Array(512) }))
  assert.deepEqual([members.get('b')!.vsn, members.get('b')!.meta.length], [VSN, 512])
  const other = Uint8Array.from([1, 4, 2, 0, 0, 0])
  members.alive(aliveAs('b', 3, { vsn: other }))
  assert.deepEqual(members.get('b')!.vsn, other)
})

test('a new address is a conflict while the node lives, and a move once it is dead or has left', () => {
  members.alive(aliveAs('b', 5, { addr: addr(99) }))
  members.alive(aliveAs('c', 5, { port: 7999 }))
  assert.equal(log.lines.filter(({ level }) => level === 'error').length, 2)
  assert.deepEqual([members.get('b')!.incarnation, members.get('c')!.incarnation], [1, 1])
  dead('c', 1)
  dead('d', 1, 'd')
  take()
  for (const name of ['c', 'd']) {
    members.alive(aliveAs(name, 1, { addr: addr(99) }))
    assert.deepEqual([take().events, members.get(name)!.address.value & 0xffn], [[`NodeJoin ${name}`], 99n])
  }
})

test('a dead node is forgotten after 30 s', () => {
  dead('c', 1)
  clock.advance(29_999)
  members.reap()
  assert.equal(stateOf('c'), 'dead')
  clock.advance(2)
  members.reap()
  assert.equal(members.get('c'), undefined)
})

test('a suspicion ends with a refutation, or with the node declared dead after the timeout', () => {
  suspect('b', 1, 'c')
  assert.deepEqual([stateOf('b'), take().broadcasts], ['suspect', ['suspect b 1']])
  members.alive(aliveAs('b', 1))
  assert.equal(stateOf('b'), 'suspect', 'the same incarnation does not refute')
  members.alive(aliveAs('b', 2))
  assert.equal(stateOf('b'), 'alive')
  clock.advance(100_000)
  assert.deepEqual([stateOf('b'), take().events], ['alive', []])
  suspect('b', 2, 'c')
  take()
  clock.advance(100_000)
  assert.deepEqual([stateOf('b'), take()], ['dead', { events: ['NodeLeave b'], broadcasts: ['dead b 2'] }])
})

test('a confirmation by another node is passed on and shortens the suspicion, a repeated one is ignored', () => {
  suspect('b', 1, 'c')
  suspect('b', 1, 'c')
  suspect('b', 1, 'd')
  suspect('b', 1, 'd')
  assert.deepEqual(take().broadcasts, ['suspect b 1', 'suspect b 1'])
  clock.advance(750) // three probe intervals; without confirmation it would be six times as long
  assert.equal(stateOf('b'), 'dead')
})

test('messages about a dead node are ignored, until it is alive with a higher incarnation', () => {
  dead('b', 3)
  take()
  suspect('b', 4)
  dead('b', 4)
  members.alive(aliveAs('b', 3))
  assert.deepEqual(take(), { events: [], broadcasts: [] })
  members.alive(aliveAs('b', 4))
  assert.deepEqual([take().events, stateOf('b')], [['NodeJoin b'], 'alive'])
})

test('merging a remote state: alive nodes join, left nodes leave, suspect and dead nodes become suspects', () => {
  const record = (name: string, state: 'alive' | 'suspect' | 'dead' | 'left') => ({
    name,
    state,
    addr: addr(name.charCodeAt(0) - 95),
    port: 7946,
    incarnation: 1,
    vsn: VSN,
  })
  members.merge([record('b', 'left'), record('c', 'dead'), record('d', 'suspect'), record('e', 'alive')])
  assert.deepEqual(['b', 'c', 'd', 'e'].map(stateOf), ['left', 'suspect', 'suspect', 'alive'])
  assert.deepEqual(take().events, ['NodeLeave b', 'NodeJoin e'])
})

test('dead nodes are forgotten when they are no longer gossiped about, but this node never is', () => {
  dead('b', 1)
  clock.advance(FAST_LAN.gossipToTheDeadMs)
  members.reap()
  assert.equal(stateOf('b'), 'dead')
  clock.advance(1)
  members.leave(() => {})
  clock.advance(FAST_LAN.gossipToTheDeadMs + 1)
  members.reap()
  assert.deepEqual([stateOf('b'), stateOf('self'), stateOf('c')], [undefined, 'left', 'alive'])
})

test('an alive message about this node is ignored if it is its own, and refuted if it differs', () => {
  members.alive(aliveAs('self', 1))
  members.alive(aliveAs('self', 0, { meta: Uint8Array.of(9) }))
  assert.deepEqual(take().broadcasts, [])
  members.alive(aliveAs('self', 1, { meta: Uint8Array.of(9) }))
  assert.deepEqual(take().broadcasts, ['alive self 2'])
  members.alive(aliveAs('self', 7))
  assert.deepEqual([take().broadcasts, members.self.meta.length], [['alive self 8'], 0])
  members.announce({ addr: addr(1), port: 7946, vsn: VSN })
  assert.deepEqual(take().broadcasts, ['alive self 9'])
})

test('at most 4096 nodes are kept, and further ones are ignored', () => {
  for (let n = members.size; n < 4100; n++)
    members.alive({ ...aliveAs('x', 1), node: `x${n}`, addr: Uint8Array.from([10, 1, n >> 8, n & 255]) })
  assert.equal(members.size, 4096)
  members.alive(aliveAs('b', 9))
  assert.equal(members.get('b')!.incarnation, 9)
})

test('the health score has bounds, and suspicions do not end after stop', () => {
  members.changeHealth(-3)
  assert.equal(members.health, 0)
  members.changeHealth(99)
  assert.equal(members.health, FAST_LAN.awarenessMaxMultiplier - 1)
  suspect('b', 1)
  members.stop()
  clock.advance(100_000)
  assert.deepEqual([stateOf('b'), clock.armed], ['suspect', 0])
})

test('a node whose probes keep failing drops a suspect, and does not tell the others that it is dead', () => {
  members.alive(aliveAs('x', 1))
  members.changeHealth(2)
  suspect('x', 1, 'self')
  take()
  clock.advance(60_000)
  assert.deepEqual([stateOf('x'), take().broadcasts], ['dead', ['suspect x 1']])
})
