import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DirectEvidence } from '../../../ports/index.ts'
import { type CombineInput, combine, counted, heldOf, type MemberStatus, reviewMs } from './index.ts'

const NOW = 100_000
const speaker = { suspect: false, joining: false, heartbeats: true }
const direct = (state: DirectEvidence['state'], silentMs: number, ...confirmedBy: string[]): DirectEvidence => ({
  state,
  joining: false,
  doesNotHear: [],
  interfaces: undefined,
  heardMs: NOW - silentMs,
  confirmedBy,
})

interface Case {
  readonly name: string
  readonly listed?: Partial<typeof speaker>
  readonly evidence?: DirectEvidence
  readonly status: MemberStatus
  readonly counts: boolean
}

const CASES: readonly Case[] = [
  { name: 'heard just now', evidence: direct('alive', 50), status: 'listed', counts: true },
  { name: 'silent for a moment', evidence: direct('suspect', 300, 'c'), status: 'listed', counts: true },
  { name: 'missed here and by another speaker', evidence: direct('dead', 500, 'c'), status: 'silent', counts: false },
  { name: 'missed only here', evidence: direct('dead', 500), status: 'unconfirmed', counts: true },
  {
    name: 'confirmed by a speaker that is not a member',
    evidence: direct('dead', 500, 'x'),
    status: 'unconfirmed',
    counts: true,
  },
  { name: 'confirmed only by itself', evidence: direct('dead', 500, 'b'), status: 'unconfirmed', counts: true },
  { name: 'it is leaving', evidence: direct('left', 10), status: 'leaving', counts: false },
  { name: 'it cannot announce yet', listed: { joining: true }, status: 'joining', counts: false },
  {
    name: 'its heartbeat says that it can announce, but gossip does not yet',
    listed: { joining: true },
    evidence: direct('alive', 50),
    status: 'listed',
    counts: true,
  },
  {
    name: 'the same, and it is silent for a moment',
    listed: { joining: true },
    evidence: direct('suspect', 200),
    status: 'listed',
    counts: true,
  },
  {
    name: 'its heartbeat says that it has restarted, but gossip does not yet',
    evidence: { ...direct('alive', 50), joining: true },
    status: 'joining',
    counts: false,
  },
  {
    name: 'silent before it could announce',
    listed: { joining: true },
    evidence: direct('dead', 500, 'c'),
    status: 'silent',
    counts: false,
  },
  { name: 'it never sent a heartbeat', status: 'listed', counts: true },
  {
    name: 'replaced by an upstream speaker, which sends no heartbeats',
    listed: { heartbeats: false },
    evidence: direct('dead', 500, 'c'),
    status: 'listed',
    counts: true,
  },
  {
    name: 'silent for a long time, but memberlist reaches it',
    evidence: direct('dead', 10_001, 'c'),
    status: 'contradicted',
    counts: true,
  },
  {
    name: 'silent for a long time, and memberlist suspects it too',
    listed: { suspect: true },
    evidence: direct('dead', 10_001, 'c'),
    status: 'silent',
    counts: false,
  },
]

for (const { name, listed = {}, evidence, status, counts } of CASES)
  test(`combine, ${name}: ${status}`, () => {
    const statuses = combine(input(new Map([['b', { ...speaker, ...listed }]]), evidence))
    assert.equal(statuses.get('b'), status)
    assert.equal(counted(statuses).has('b'), counts)
  })

test('a speaker that stopped gracefully still confirms a death, one that died does not', () => {
  const statusesWith = (state: DirectEvidence['state']) =>
    combine({
      ...input(new Map([['b', speaker]])),
      direct: new Map([
        ['b', direct('dead', 500, 'x')],
        ['x', direct(state, 100)],
      ]),
    })
  assert.deepEqual([statusesWith('left').get('b'), statusesWith('dead').get('b')], ['silent', 'unconfirmed'])
})

test('this node always counts, and a node that memberlist does not list never does', () => {
  const statuses = combine({ ...input(new Map()), direct: new Map([['z', direct('alive', 0)]]) })
  assert.deepEqual([...statuses.keys()].sort(), ['a', 'c'])
  assert.deepEqual([...counted(statuses)].sort(), ['a', 'c'])
})

const HELD: [name: string, held: boolean, evidence: DirectEvidence | undefined, isHeld: boolean][] = [
  ['according to memberlist alone', true, undefined, true],
  ['according to its heartbeat, before gossip', false, { ...direct('alive', 50), held: true }, true],
  ['not according to its heartbeat', true, direct('suspect', 200), false],
  ['its heartbeats are missing, so memberlist counts', true, direct('dead', 500), true],
]
for (const [name, held, evidence, isHeld] of HELD)
  test(`held, ${name}: ${isHeld}`, () => {
    const listed = new Map([['b', { ...speaker, held }]])
    assert.deepEqual([...heldOf(listed, new Map(evidence ? [['b', evidence]] : []))], isHeld ? ['b'] : [])
  })

function input(others: CombineInput['listed'], evidence?: DirectEvidence): CombineInput {
  return {
    self: 'a',
    listed: new Map([['a', speaker], ['c', speaker], ...others]),
    direct: new Map(evidence ? [['b', evidence]] : []),
    nowMs: NOW,
    trustMs: 10_000,
  }
}

const PAIRS: [silentMs: number, suspect: boolean, status: MemberStatus][] = [
  [310, false, 'unconfirmed'],
  [310, true, 'silent'],
  [999, false, 'unconfirmed'],
  [1000, false, 'silent'],
  [10_001, false, 'contradicted'],
]
for (const [silentMs, suspect, status] of PAIRS)
  test(`two speakers, one silent for ${silentMs} ms${suspect ? ', which memberlist suspects' : ''}: ${status}`, () => {
    const both = new Map([
      ['a', speaker],
      ['b', { ...speaker, suspect }],
    ])
    const { direct: evidence, ...rest } = input(new Map(), direct('dead', silentMs))
    assert.equal(combine({ ...rest, direct: evidence, listed: both }).get('b'), status)
  })

const REVIEWS: [name: string, listed: boolean, evidence: DirectEvidence, ms: number | undefined][] = [
  ['heard', true, direct('alive', 50), undefined],
  ['heard and not listed', false, direct('alive', 50), 500],
  ['silent', true, direct('dead', 310), 690],
  ['silent for a long time', true, direct('dead', 1500), 8501],
  ['contradicted', true, direct('dead', 10_001), undefined],
]
for (const [name, isListed, evidence, ms] of REVIEWS)
  test(`the status of a node is reviewed, ${name}: ${ms === undefined ? 'never' : `in ${ms} ms`}`, () => {
    const { listed, ...rest } = input(new Map(isListed ? [['b', speaker]] : []), evidence)
    assert.equal(reviewMs({ ...rest, listed }), ms)
  })

test('a silent node does not count again because a third speaker joins, unless memberlist reaches it', () => {
  const statusOfB = (suspect: boolean, before: MemberStatus) => {
    const listed = new Map(Object.entries({ a: speaker, b: { ...speaker, suspect }, c: speaker }))
    const input = { self: 'a', listed, direct: new Map([['b', direct('dead', 2000)]]), nowMs: NOW, trustMs: 10_000 }
    return combine(input, new Map([['b', before]])).get('b')
  }
  assert.equal(statusOfB(true, 'silent'), 'silent')
  assert.equal(statusOfB(false, 'silent'), 'unconfirmed')
  assert.equal(statusOfB(true, 'unconfirmed'), 'unconfirmed')
})

test('once memberlist has contradicted the silence of a node, a suspicion does not drop it', () => {
  const known = input(new Map([['b', { ...speaker, suspect: true }]]), direct('dead', 20_000, 'c'))
  assert.equal(combine(known).get('b'), 'silent')
  assert.equal(combine(known, new Map([['b', 'contradicted']])).get('b'), 'contradicted')
})

test('a node that is listed again does not count until it hears this one or answers a ping', () => {
  const hears = direct('alive', 50)
  const deaf: DirectEvidence = { ...hears, doesNotHear: ['a', 'c'], mayNotReceive: true }
  function inputOf(evidence: DirectEvidence, ...answered: string[]): CombineInput {
    const nodes = { self: 'a', listed: new Map([['b', speaker]]), direct: new Map([['b', evidence]]) }
    return { ...nodes, nowMs: NOW, trustMs: 10_000, answeredMs: new Map(answered.map(node => [node, NOW])) }
  }
  const statusOf = (input: CombineInput, before?: MemberStatus) =>
    combine(input, new Map(before && [['b', before]])).get('b')
  assert.equal(statusOf(inputOf(deaf)), 'joining')
  assert.equal(statusOf(inputOf(deaf), 'joining'), 'joining')
  assert.equal(statusOf(inputOf(hears), 'joining'), 'listed')
  assert.equal(statusOf(inputOf(deaf, 'b'), 'joining'), 'listed')
  assert.equal(statusOf(inputOf(deaf), 'listed'), 'listed', 'only memberlist drops a member that is heard')
  assert.equal(reviewMs(inputOf(deaf)), 500, 'a lost ping is repeated')
  assert.equal(reviewMs(inputOf(deaf, 'b')), undefined)
})
