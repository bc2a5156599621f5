import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ourSettings, theirOpen } from '../../../testing/bgp/bgp-settings.ts'
import { BgpError } from '../errors.ts'
import type { Message } from '../message/index.ts'
import { agree } from '../negotiation.ts'
import { cease } from '../notification.ts'
import { describeClose, type Effect, type Event, STOPPED, type State, step, type TimerName } from './index.ts'

const settings = ourSettings({ families: ['ipv4'] })
const answer = theirOpen({ families: ['ipv4'], holdMs: 30_000 })
const agreed = agree(settings, answer)

const states = {
  stopped: STOPPED,
  waiting: { at: 'idle', failures: 2, retries: true },
  connect: { at: 'connect', failures: 2 },
  active: { at: 'active', failures: 2 },
  'open sent': { at: 'open sent', failures: 2 },
  'open confirm': { at: 'open confirm', failures: 2, agreed },
  established: { at: 'established', failures: 2, agreed },
} satisfies Record<string, State>

const events = {
  start: { kind: 'start' },
  stop: { kind: 'stop', notification: cease('administrative shutdown') },
  'connect retry expired': { kind: 'connect retry expired' },
  'hold expired': { kind: 'hold expired' },
  'keepalive expired': { kind: 'keepalive expired' },
  'idle hold expired': { kind: 'idle hold expired' },
  'send hold expired': { kind: 'send hold expired' },
  'stable expired': { kind: 'stable expired' },
  connected: { kind: 'connected' },
  disconnected: { kind: 'disconnected', message: 'connection reset' },
  open: { kind: 'open', open: answer },
  'bad open': { kind: 'open', open: { ...answer, holdTime: 2 } },
  malformed: { kind: 'malformed', error: new BgpError('BAD_MESSAGE_TYPE', 'type 9', Uint8Array.of(9)) },
  'collision lost': { kind: 'collision lost' },
  notification: { kind: 'notification', notification: cease('administrative reset') },
  keepalive: { kind: 'keepalive' },
  update: { kind: 'update' },
  'route refresh': { kind: 'route refresh', refresh: { kind: 'route refresh', afi: 1, safi: 1, subtype: 0 } },
  'liveness lost': { kind: 'liveness lost' },
  'liveness found': { kind: 'liveness found' },
  reconfigured: { kind: 'reconfigured' },
} satisfies Record<string, Event>

/** The next state and the sent message or NOTIFICATION code. `.` means that nothing changes and nothing is sent. */
const table: Record<keyof typeof events, Record<keyof typeof states, string>> = {
  start: row('connect', 'connect', '.', '.', '.', '.', '.'),
  stop: row('stopped', 'stopped', 'stopped', 'stopped', 'stopped 6/2', 'stopped 6/2', 'stopped 6/2'),
  'connect retry expired': row('.', '.', 'connect', 'connect', '.', '.', '.'),
  'hold expired': row('.', '.', 'waiting', 'waiting', 'waiting 4/0', 'waiting 4/0', 'waiting 4/0'),
  'keepalive expired': row('.', '.', 'waiting', 'waiting', '.', 'open confirm keepalive', 'established keepalive'),
  'idle hold expired': row('.', 'connect', 'waiting', 'waiting', '.', '.', '.'),
  'send hold expired': row('.', '.', 'waiting', 'waiting', 'waiting 8/0', 'waiting 8/0', 'waiting 8/0'),
  'stable expired': row('.', '.', 'waiting', 'waiting', '.', '.', 'established'),
  connected: row('.', '.', 'open sent open', 'open sent open', '.', '.', '.'),
  disconnected: row('.', '.', 'waiting', 'waiting', 'waiting', 'waiting', 'waiting'),
  open: row('.', '.', 'waiting', 'waiting', 'open confirm keepalive', 'waiting 5/2', 'waiting 5/3'),
  'bad open': row('.', '.', 'waiting', 'waiting', 'waiting 2/6', 'waiting 5/2', 'waiting 5/3'),
  malformed: row('.', '.', 'waiting', 'waiting', 'waiting 1/3', 'waiting 1/3', 'waiting 1/3'),
  'collision lost': row('.', '.', 'waiting', 'waiting', 'waiting 6/7', 'waiting 6/7', 'waiting 6/7'),
  notification: row('.', '.', 'waiting', 'waiting', 'waiting', 'waiting', 'waiting'),
  keepalive: row('.', '.', 'waiting', 'waiting', 'waiting 5/1', 'established', 'established'),
  update: row('.', '.', 'waiting', 'waiting', 'waiting 5/1', 'waiting 5/2', 'established'),
  'route refresh': row('.', '.', 'waiting', 'waiting', 'waiting 5/1', 'waiting 5/2', '.'),
  'liveness lost': row('.', '.', '.', '.', 'waiting 6/10', 'waiting 6/10', 'waiting 6/10'),
  'liveness found': row('.', 'connect', 'connect', 'connect', '.', '.', '.'),
  reconfigured: row('.', 'connect', 'connect', 'connect', '.', '.', '.'),
}

test('a changed keepalive time is applied at once; other changes do not restart the timer', () => {
  for (const at of ['open confirm', 'established'] as const) {
    const [next, effects] = step(states[at], events.reconfigured, { ...settings, keepaliveMs: 3000 })
    assert.deepEqual(effects, [{ kind: 'arm', timer: 'keepalive', ms: 3000 }])
    assert.equal('agreed' in next && next.agreed.keepaliveMs, 3000)
    assert.deepEqual(step(states[at], events.reconfigured, settings), [states[at], []])
  }
})

test('a connection attempt with old settings is aborted, and a session that became passive waits', () => {
  const [, redialled] = step(states.connect, events.reconfigured, settings)
  assert.deepEqual(
    redialled.map(({ kind }) => kind),
    ['drop', 'cancel', 'dial', 'arm'],
  )
  const [next, effects] = step(states.connect, events.reconfigured, { ...settings, passive: true, listens: true })
  assert.deepEqual([next.at, effects.map(({ kind }) => kind)], ['active', ['drop', 'cancel']])
})

test('every failure makes the next wait longer, except those that BFD detected', () => {
  const failures = (event: Event) => step(states.established, event, settings)[0].failures
  const { failures: before } = states.established
  assert.deepEqual([failures(events.disconnected), failures(events['liveness lost'])], [before + 1, before])
})

function row(...cells: string[]): Record<keyof typeof states, string> {
  const names = Object.keys(states) as (keyof typeof states)[]
  assert.equal(cells.length, names.length)
  return Object.fromEntries(names.map((name, index) => [name, cells[index]!])) as Record<keyof typeof states, string>
}

for (const [eventName, cells] of Object.entries(table))
  for (const [stateName, expected] of Object.entries(cells))
    test(`${eventName} in ${stateName}: ${expected}`, () => {
      const state: State = states[stateName as keyof typeof states]
      const [next, effects] = step(state, events[eventName as keyof typeof events], settings)
      const sent = messages(effects).map(label)
      const outcome = [nameOf(next), ...sent].join(' ')
      if (expected === '.') {
        assert.deepEqual(next, state)
        assert.deepEqual(sent, [])
      } else assert.equal(outcome, expected)
      checkInvariants(state, next, effects)
    })

function nameOf(state: State): string {
  return state.at === 'idle' ? (state.retries ? 'waiting' : 'stopped') : state.at
}

function messages(effects: readonly Effect[]): Message[] {
  return effects.filter(effect => effect.kind === 'send').map(effect => effect.message)
}

function label(message: Message): string {
  return message.kind === 'notification' ? `${message.code}/${message.subcode}` : message.kind
}

/** Checks that hold for every step. */
function checkInvariants(before: State, next: State, effects: readonly Effect[]): void {
  const kinds = effects.map(effect => effect.kind)
  const armed = effects.filter(effect => effect.kind === 'arm').map(effect => effect.timer)
  const leftEstablished = before.at === 'established' && next.at !== 'established'
  assert.equal(
    effects.some(effect => effect.kind === 'closed' && effect.established),
    leftEstablished,
    'the end of a session is reported once',
  )
  const hadConnection = ['open sent', 'open confirm', 'established'].includes(before.at)
  if (next.at === 'idle' && hadConnection) assert.ok(kinds.includes('drop'), 'Idle has no connection')
  if (next.at !== before.at && !(before.at === 'open confirm' && next.at === 'established'))
    assert.ok(kinds.includes('cancel') || before.at === 'active', 'no timer outlives its state')
  assert.equal(armed.includes('idle hold'), next.at === 'idle' && next.retries && before.at !== 'idle')
  if (kinds.includes('dial')) assert.deepEqual([next.at, armed], ['connect', ['connect retry']])
  assert.ok(messages(effects).length <= 1)
}

test('the table has every event and every state', () => {
  assert.deepEqual(Object.keys(table).sort(), Object.keys(events).sort())
})

test('a passive session never dials', () => {
  const passive = { ...settings, passive: true, listens: true }
  const [state, effects] = step(STOPPED, events.start, passive)
  assert.deepEqual([state.at, timers(effects)], ['active', {}])
  const [after, failed] = step(states['open sent'], events.disconnected, passive)
  assert.deepEqual([after.at, timers(failed)], ['active', {}])
})

test('with a listener the peer can connect after a failed attempt', () => {
  const [state, effects] = step(states.connect, events.disconnected, { ...settings, listens: true })
  assert.deepEqual([state, timers(effects)], [{ at: 'active', failures: 3 }, { 'connect retry': 2000 }])
})

test('waits grow with each failure in a row, until a session is stable', () => {
  let state: State = { at: 'connect', failures: 0 }
  const pauses: unknown[] = []
  for (let attempt = 0; attempt < 4; attempt++) {
    const [waiting, effects] = step(state, events.disconnected, settings)
    pauses.push(timers(effects)['idle hold'])
    state = step(waiting, events['idle hold expired'], settings)[0]
  }
  assert.deepEqual(pauses, [0, 1000, 2000, 4000])
  const lost = (from: State) => timers(step(from, events.disconnected, settings)[1])['idle hold']
  assert.equal(lost({ at: 'established', failures: 3, agreed }), 4000)
  const stable = step({ at: 'established', failures: 3, agreed }, events['stable expired'], settings)[0]
  assert.equal(lost(stable), 0)
})

/** The seconds of waiting after the last of these failed attempts. */
function lastPause(attempts: readonly (readonly Event[])[], given: typeof settings): number {
  let state: State = { at: 'connect', failures: 0 }
  let effects: readonly Effect[] = []
  for (const event of attempts.flat()) {
    if (state.at === 'idle') state = step(state, events['idle hold expired'], given)[0]
    if (state.at === 'active') state = step(state, events['connect retry expired'], given)[0]
    ;[state, effects] = step(state, event, given)
  }
  return Number(Object.values(timers(effects))[0]) / 1000
}

const often = (...attempt: Event[]) => Array.from({ length: 20 }, () => attempt)
const refusal = [events.connected, events.notification]
for (const [peer, attempts, connectRetryMs, seconds] of [
  ['has a closed port', often(events.disconnected), undefined, 4],
  [
    'drops SYNs, then has a closed port',
    [...often(events['connect retry expired']), [events.disconnected]],
    undefined,
    4,
  ],
  ['refuses sessions, then has a closed port', [...often(...refusal), [events.disconnected]], undefined, 4],
  ['drops SYNs, then refuses one session', [...often(events['connect retry expired']), refusal], undefined, 8],
  ['refuses sessions', often(...refusal), undefined, 120],
  ['has a closed port and a connect time of 60 s', often(events.disconnected), 60_000, 60],
] as const)
  test(`the wait is ${seconds} s for a peer that ${peer}`, () => {
    for (const listens of [false, true])
      assert.equal(lastPause(attempts, { ...settings, connectRetryMs, listens }), seconds)
  })

test('the smaller hold time is used, and a third of it for keepalives', () => {
  const [, effects] = step(states['open sent'], events.open, settings)
  assert.deepEqual(timers(effects), { hold: 30_000, keepalive: 10_000 })
})

test('a hold time of zero starts no timer', () => {
  const [state, effects] = step(states['open sent'], { kind: 'open', open: { ...answer, holdTime: 0 } }, settings)
  assert.deepEqual(timers(effects), {})
  const [up, atUp] = step(state, events.keepalive, settings)
  assert.deepEqual(timers(atUp), { stable: 30_000 })
  assert.deepEqual(step(up, events.update, settings)[1], [])
})

test('a session that stops for a restart sends no NOTIFICATION', () => {
  const [state, effects] = step(states.established, { kind: 'stop' }, settings)
  assert.deepEqual(state, STOPPED)
  assert.deepEqual(
    effects.map(effect => effect.kind),
    ['drop', 'cancel', 'closed'],
  )
})

test('close reasons are described as text', () => {
  const words = (event: Event) => {
    const closed = step(states.established, event, settings)[1].find(effect => effect.kind === 'closed')
    return closed && describeClose(closed.reason)
  }
  assert.equal(words(events.notification), 'got BGP notification code 0x0604 (Administrative Reset)')
  assert.equal(
    words(events['hold expired']),
    'sent BGP notification code 0x0400 (Hold Timer Expired (unspecific)): no message within the hold time',
  )
  assert.equal(words(events.disconnected), 'connection reset')
  assert.equal(words(events['liveness lost']), 'BFD session down')
  assert.equal(words(events.stop), 'stopped')
})

function timers(effects: readonly Effect[]): Partial<Record<TimerName, number>> {
  return Object.fromEntries(effects.filter(effect => effect.kind === 'arm').map(({ timer, ms }) => [timer, ms]))
}
