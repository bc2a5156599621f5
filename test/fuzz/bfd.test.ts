import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bfd } from './bfd.ts'
import { fuzzRandomly } from './target.ts'

for (const seed of [1, 2, 3, 4])
  test(`BFD handles damaged packets, seed ${seed}`, () => {
    const { read, refused, changes, sent } = fuzzRandomly(bfd, seed, 5000)
    const counts = `${read} read, ${refused} refused, ${changes} changes, ${sent} sent`
    assert.ok(read > 500 && refused > 500 && changes > 50 && sent > 500, `too few of a kind: ${counts}`)
  })
