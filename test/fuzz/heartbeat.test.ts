import assert from 'node:assert/strict'
import { test } from 'node:test'
import { heartbeat } from './heartbeat.ts'
import { fuzzRandomly } from './target.ts'

for (const seed of [1, 2, 3, 4])
  test(`heartbeats survive damaged packets, seed ${seed}`, () => {
    const { read, refused, peers, answers } = fuzzRandomly(heartbeat, seed, 5000)
    assert.ok(read > 500 && refused > 500 && peers > 10, `all happened: ${read} ${refused} ${peers}`)
    assert.ok(answers > 500, `the speaker with a key sent only ${answers} packets`)
  })
