import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../../../core/ip/index.ts'
import { type Clients, type Event, type Facts, HERE } from './state.ts'
import { step } from './step.ts'

const FACTS: Facts = {
  nowMs: 1000,
  answers: true,
  isWaking: false,
  staleness: undefined,
  isAnotherIsolated: () => false,
  successorLimitMs: 60_000,
}
const STALE = { staleness: { code: 'apiServerLost', message: 'no API server' } } as const
const STANDBY = { answers: false }

const staying = { at: 'elsewhere', with: ['b'], untilMs: 60_000 } as const
const ABSENT: Clients = { ...staying, why: 'absent speaker' }
const HANG: Clients = { ...staying, why: 'hang' }
const DELETION: Clients = { ...staying, why: 'deletion', addresses: '192.0.2.1' }
const HOST: Clients = { ...staying, why: 'other host' }
const ELECTION = { at: 'elsewhere', why: 'election', hadOwner: true } as const
const MOVING = { at: 'moving', why: 'takeover', sinceMs: 500, repeatedMs: 500 } as const

const TICK = { kind: 'tick' } as const
const AGAIN = { kind: 'announce again' } as const
const DELETED = { kind: 'node deleted', successor: 'b', addresses: '192.0.2.1' } as const
const ELECTED = { ...DELETED, kind: 'successor elected' } as const
const WOKE = { kind: 'woke', successor: 'b', wokeMs: 900 } as const
const DIED = { kind: 'members changed', node: 'c', hasDied: true } as const
const RIVAL = { kind: 'speaker claimed', speaker: 'c', isFirst: true } as const
const STRANGER = { kind: 'host claimed', mac: '02:00:00:00:00:09' as Mac } as const
const WON = { kind: 'won', isJoining: false, absentOwners: { ...staying, justStopped: [['b', 7]] } } as const
const failed = (node: string): Event => ({ kind: 'owner failed', end: { node, code: 'hung', message: '' } })

/** The result has the next value's cause, the reason of an end, and whether the address is announced again. */
const CASES: [name: string, Clients, Event, result: string, Partial<Facts>?][] = [
  ['a takeover', ELECTION, { kind: 'announced' }, 'takeover'],
  ['the first owner', { ...ELECTION, hadOwner: false }, { kind: 'announced' }, 'here'],
  ['the end of the repetitions', MOVING, TICK, 'here', { nowMs: 131_000 }],
  ['the Service is withdrawn', MOVING, { kind: 'withdrawn' }, 'here', STANDBY],
  ['a rival', MOVING, RIVAL, 'rival, announce'],
  ['a lasting rival', HERE, { ...RIVAL, isFirst: false }, 'here, announce'],
  ['a speaker dies', HERE, DIED, 'doubt'],

  ["the owner's speaker stops", ELECTION, WON, 'absent speaker'],
  ['a third node has won since', { ...ELECTION, absentSpeakers: new Map([['b', 7]]) }, WON, 'election'],
  ['an interim owner announces in its name', ABSENT, AGAIN, 'absent speaker, announce'],
  ['its node fails', ABSENT, failed('b'), 'takeover, hung'],
  ['another node fails', ABSENT, failed('c'), 'absent speaker'],

  ['the Node is deleted', ELECTION, DELETED, 'deletion', STANDBY],
  ['the same with kept connections', ELECTION, DELETED, 'election', { ...STANDBY, successorLimitMs: 0 }],
  ['the same without the API server', ELECTION, DELETED, 'election', { ...STANDBY, ...STALE }],
  [
    'another speaker loses the API server',
    DELETION,
    TICK,
    'takeover, speakerIsolated',
    { isAnotherIsolated: () => true },
  ],
  ['the Node returns beside a stopped speaker', DELETION, WON, 'deletion', STANDBY],
  ['the successor stays', DELETION, ELECTED, 'deletion'],
  ['the successor changes', DELETION, { ...ELECTED, successor: 'c' }, 'takeover, successorChanged'],
  ['the address changes', DELETION, { ...ELECTED, addresses: '192.0.2.2' }, 'election, addressesChanged', STANDBY],

  ['the node wakes', MOVING, WOKE, 'hang'],
  ['it has announced since it woke', { ...MOVING, sinceMs: 950 }, WOKE, 'takeover'],
  ['it is asked to announce while it wakes', HANG, AGAIN, 'hang', { isWaking: true }],
  ['it is asked later', HANG, AGAIN, 'doubt, announcedAgain, announce'],
  ['another node becomes the successor', HANG, { ...ELECTED, successor: 'c' }, 'takeover, successorChanged, announce'],
  ['a speaker joins', HANG, { ...DIED, hasDied: false }, 'takeover, membersChanged, announce'],
  ['it loses the API server', HANG, TICK, 'takeover, apiServerLost, announce', STALE],
  ['the time is over', HANG, TICK, 'takeover, expired, announce', { nowMs: 60_000 }],
  ['it withdraws', HANG, { kind: 'withdrawn' }, 'election, withdrawn', STANDBY],

  ['another host claims the address', MOVING, STRANGER, 'other host'],
  ['the same for an interim owner', ABSENT, STRANGER, 'absent speaker'],
  ['the members change meanwhile', HOST, DIED, 'other host, announce'],
  ['the host turns out to be a speaker', HOST, RIVAL, 'rival, claimed, announce'],
  ['the host falls silent', HOST, TICK, 'here, expired', { nowMs: 60_000 }],
]

for (const [name, before, event, expected, facts] of CASES)
  test(`${name}: ${expected}`, () => {
    const { clients, end, announcesAgain } = step(before, event, { ...FACTS, ...facts })
    const result = [clients.at === 'here' ? 'here' : clients.why, end?.code, announcesAgain && 'announce']
    assert.equal(result.filter(Boolean).join(', '), expected)
  })

test('only clients that are moving have a time of the last repetition', () => {
  const after = (clients: Clients) => step(clients, { kind: 'repeated' }, FACTS).clients
  assert.deepEqual([after(MOVING), after(HANG)], [{ ...MOVING, repeatedMs: 1000 }, HANG])
})
