import assert from 'node:assert/strict'
import { test } from 'node:test'
import { arp } from './arp.ts'
import { fuzzRandomly } from './target.ts'

for (const seed of [1, 2, 3, 4])
  test(`ARP handles damaged frames, seed ${seed}`, () => {
    const { answered, refused, takeovers } = fuzzRandomly(arp, seed, 5000)
    assert.ok(
      answered > 100 && refused > 100 && takeovers > 100,
      `too few of a kind: ${answered} answered, ${refused} refused, ${takeovers} takeovers`,
    )
  })
