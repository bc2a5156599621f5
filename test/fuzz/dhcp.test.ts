import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dhcp } from './dhcp.ts'
import { fuzzRandomly } from './target.ts'

for (const seed of [1, 2])
  test(`DHCP handles damaged packets, seed ${seed}`, () => {
    const counts = fuzzRandomly(dhcp, seed, 5000)
    const { read, refused, bound, lost } = counts
    assert.ok(read > 500 && refused > 500 && bound > 20 && lost > 20, `too few of a kind: ${JSON.stringify(counts)}`)
  })
