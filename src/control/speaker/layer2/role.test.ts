import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ElectionOutcome } from '../announce/index.ts'
import { answers, type RoleFacts, roleOf } from './role.ts'

const won: ElectionOutcome = { announces: true, reasons: () => [{ code: 'owner', message: 'won' }] }
const lost: ElectionOutcome = { announces: false, reasons: () => [{ code: 'notOwner', message: 'lost' }] }
const whyNoInterface = { code: 'announceFailed', message: 'eth0 is down' } as const
const whyYielded = { code: 'apiServerLost', message: 'node-b answers' } as const
const unanswered = { election: lost, isUnanswered: true }

const WINNER: RoleFacts = {
  election: won,
  isUnanswered: false,
  whyNoInterface: undefined,
  whyYielded: undefined,
  isPreviousOwnerServing: false,
}

const CASES: [name: string, Partial<RoleFacts>, role: string, answers: boolean, reason: RegExp][] = [
  ['the winner', {}, 'Owner', true, /won/],
  ['a loser', { election: lost, whyNoInterface, whyYielded }, 'Standby', false, /lost/],
  ['a loser when nobody answers', unanswered, 'Owner', true, /no node answers/],
  ['the same when another speaker answers after all', { ...unanswered, whyYielded }, 'Yielded', false, /node-b/],
  ['a winner without an interface', { whyNoInterface, whyYielded }, 'Standby', false, /eth0/],
  ['a winner after a speaker has stopped', { isPreviousOwnerServing: true }, 'Interim', true, /still forwards/],
  ['the same when it is isolated', { isPreviousOwnerServing: true, whyYielded }, 'Yielded', false, /node-b/],
]
for (const [name, facts, expected, isAnswering, reason] of CASES)
  test(`${name}: ${expected}`, () => {
    const role = roleOf({ ...WINNER, ...facts })
    assert.deepEqual([role.name, answers(role)], [expected, isAnswering])
    assert.match(role.reason().message, reason)
  })
