import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type DirectEvidence, STARTING } from '../../ports/index.ts'
import { EvidenceFeed } from './index.ts'

const ALIVE: DirectEvidence = { ...STARTING, state: 'alive', heardMs: 0, doesNotHear: [], confirmedBy: [] }

for (const [peers, takenAt, nextMs] of [
  [3, [0, 0.1, 0.2], Number.POSITIVE_INFINITY],
  [1000, [0, 50], 100],
] as const)
  test(`when each of ${peers} peers reports a failure, the evidence is passed on at ${takenAt} ms`, () => {
    const evidence = new Map(Array.from({ length: peers }, (_, i) => [`node${i}`, ALIVE]))
    const source = { changes: 0, evidence: () => evidence }
    const feed = new EvidenceFeed(source)
    const taken: number[] = []
    for (let peer = 0; peer < peers; peer++) {
      source.changes++
      if (feed.take(peer / 10)) taken.push(peer / 10)
    }
    assert.deepEqual([taken, feed.nextMs], [takenAt, nextMs])
    assert.equal(feed.take(100), nextMs === 100 ? evidence : undefined)
    assert.equal(feed.take(1000), undefined)
  })
