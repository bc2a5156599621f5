import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ndp } from './ndp.ts'
import { fuzzRandomly } from './target.ts'

for (const seed of [1, 2, 3, 4])
  test(`NDP handles damaged neighbor and router messages, seed ${seed}`, () => {
    const { read, refused, answered } = fuzzRandomly(ndp, seed, 5000)
    assert.ok(read > 300 && refused > 500, `too few of a kind: ${read} read, ${refused} refused`)
    assert.ok(answered > 20, `only ${answered} were answered`)
  })
