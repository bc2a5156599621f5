import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../../../core/ip/index.ts'
import { whyEnded } from './ends.ts'
import type { Event, Facts, Staying } from './state.ts'

const CAUSES = ['absent speaker', 'hang', 'deletion', 'other host'] as const
const STAYING = { at: 'elsewhere', with: ['b', 'c'], untilMs: 60_000, addresses: '192.0.2.1' } as const
const FACTS: Facts = {
  nowMs: 59_999,
  answers: true,
  isWaking: false,
  staleness: undefined,
  isAnotherIsolated: () => false,
  successorLimitMs: 60_000,
}

const TICK = { kind: 'tick' } as const
const ELECTED = { kind: 'successor elected', successor: 'b', addresses: '192.0.2.1' } as const
const STALE = { code: 'apiServerLost', message: 'no API server' } as const

const WITHDRAWN = 'withdrawn: this node no longer announces the service'
const EXPIRED = 'expired: --quiet-takeover has passed'
const NEW_SUCCESSOR = 'successorChanged: that node is no longer the best replacement for this one'
const ANNOUNCED_AGAIN = 'announcedAgain: another node may have announced the addresses'
const CLAIMED = 'claimed: the speaker d claims the address'

interface Situation {
  readonly name: string
  readonly event: Event
  readonly facts?: Partial<Facts>
  /** The reason for each cause that ends. With all other causes, the clients stay. */
  readonly ends: Partial<Record<Staying['why'], string>>
}

const SITUATIONS: readonly Situation[] = [
  { name: 'the time is nearly over', event: TICK, ends: {} },
  {
    name: 'the time is over',
    event: TICK,
    facts: { nowMs: 60_000 },
    ends: { hang: EXPIRED, deletion: EXPIRED, 'other host': 'expired: the host has stopped claiming the address' },
  },
  {
    name: 'one of the nodes fails',
    event: { kind: 'owner failed', end: { node: 'c', code: 'hung', message: 'it hangs' } },
    ends: { 'absent speaker': 'hung: it hangs', deletion: 'hung: it hangs' },
  },
  {
    name: 'a node without the clients fails',
    event: { kind: 'owner failed', end: { node: 'd', code: 'hung', message: 'it hangs' } },
    ends: {},
  },
  {
    name: 'this node loses the election',
    event: { kind: 'lost', hasOwner: true, absentSpeakers: undefined },
    ends: { 'absent speaker': WITHDRAWN, hang: WITHDRAWN, 'other host': WITHDRAWN },
  },
  {
    name: 'this node withdraws the Service',
    event: { kind: 'withdrawn' },
    ends: { 'absent speaker': WITHDRAWN, hang: WITHDRAWN, 'other host': WITHDRAWN },
  },
  {
    name: 'this speaker loses the API server',
    event: TICK,
    facts: { staleness: STALE },
    ends: { hang: 'apiServerLost: no API server', deletion: 'apiServerLost: no API server' },
  },
  {
    name: 'another speaker loses the API server',
    event: TICK,
    facts: { isAnotherIsolated: () => true },
    ends: { deletion: 'speakerIsolated: another speaker has lost the API server' },
  },
  { name: 'the successor is elected again', event: ELECTED, ends: {} },
  {
    name: 'another successor is elected',
    event: { ...ELECTED, successor: 'c' },
    ends: { hang: NEW_SUCCESSOR, deletion: NEW_SUCCESSOR },
  },
  {
    name: 'no successor is left',
    event: { ...ELECTED, successor: undefined },
    ends: { hang: NEW_SUCCESSOR, deletion: NEW_SUCCESSOR },
  },
  {
    name: 'the addresses change',
    event: { ...ELECTED, addresses: '192.0.2.2' },
    ends: { deletion: 'addressesChanged: the addresses of the service have changed' },
  },
  {
    name: 'the members change',
    event: { kind: 'members changed', node: 'd', hasDied: false },
    ends: { hang: 'membersChanged: the speaker of d has joined or left' },
  },
  {
    name: 'this speaker is asked to announce again',
    event: { kind: 'announce again' },
    ends: { hang: ANNOUNCED_AGAIN, deletion: ANNOUNCED_AGAIN },
  },
  {
    name: 'this speaker is asked to announce again while it wakes',
    event: { kind: 'announce again' },
    facts: { isWaking: true },
    ends: { deletion: ANNOUNCED_AGAIN },
  },
  {
    name: 'another speaker claims the address',
    event: { kind: 'speaker claimed', speaker: 'd', isFirst: false },
    ends: { hang: CLAIMED, deletion: CLAIMED, 'other host': CLAIMED },
  },
  { name: 'a host claims the address', event: { kind: 'host claimed', mac: '02:00:00:00:00:09' as Mac }, ends: {} },
  {
    name: 'two rules apply',
    event: { kind: 'announce again' },
    facts: { staleness: STALE },
    ends: { hang: 'apiServerLost: no API server', deletion: 'apiServerLost: no API server' },
  },
]

for (const { name, event, facts, ends } of SITUATIONS)
  for (const why of CAUSES)
    test(`${why} ${why in ends ? 'ends' : 'goes on'} when ${name}`, () => {
      const end = whyEnded({ ...STAYING, why }, event, { ...FACTS, ...facts })
      assert.equal(end && `${end.code}: ${end.message}`, ends[why])
    })
