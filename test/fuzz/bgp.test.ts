import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { fuzzMessages, mutate, SEEDS, WIRES } from './bgp.ts'
import { fuzzSession } from './bgp-session.ts'

const ROUNDS = Number(process.env.FUZZ_ROUNDS ?? 20_000)

test('the seeds are valid messages', () => {
  for (const seed of SEEDS) assert.equal(fuzzMessages(seed, WIRES[0]!), 'read')
})

test('changed messages are refused, or can be written and read again without a difference', () => {
  const random = new FakeRandom(1)
  for (let round = 0; round < ROUNDS; round++) fuzzMessages(mutate(random), WIRES[round % WIRES.length]!)
})

test('random bytes are refused', () => {
  const random = new FakeRandom(2)
  for (let round = 0; round < ROUNDS / 10; round++)
    assert.equal(fuzzMessages(random.bytes(19 + (round % 100)), WIRES[0]!), 'refused')
})

test('a session handles a peer that sends changed messages', () => {
  const random = new FakeRandom(3)
  for (let round = 0; round < ROUNDS / 100; round++) {
    const pieces = Array.from({ length: 5 }, () => mutate(random))
    fuzzSession(pieces, round % 4 !== 0, random)
  }
})
