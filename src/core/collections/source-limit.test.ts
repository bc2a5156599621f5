import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SourceLimit } from './source-limit.ts'

const passing = (limit: SourceLimit, source: string, count: number, nowMs: number) =>
  Array.from({ length: count }, () => limit.pass(source, nowMs)).filter(passed => passed).length

/** The number of messages from a source at a time, and how many of them pass. */
type Step = [source: string, count: number, nowMs: number, passed: number]

const CASES: [name: string, options: ConstructorParameters<typeof SourceLimit>[0], steps: Step[]][] = [
  [
    'a source may send a burst, then a number per second, and does not affect other sources',
    { perSecond: 10, burst: 5, most: 4 },
    [
      ['a', 100, 0, 5],
      ['b', 3, 0, 3],
      ['a', 100, 99, 0],
      ['a', 100, 100, 1],
      ['a', 100, 60_000, 5],
    ],
  ],
  [
    'if there are too many sources, the oldest one is forgotten',
    { perSecond: 1, burst: 1, most: 2 },
    [
      ['a', 1, 0, 1],
      ['b', 1, 0, 1],
      ['a', 1, 0, 0],
      ['c', 1, 0, 1],
      ['a', 1, 0, 1],
    ],
  ],
]
for (const [name, options, steps] of CASES)
  test(name, () => {
    const limit = new SourceLimit(options)
    for (const [source, count, nowMs, passed] of steps)
      assert.equal(passing(limit, source, count, nowMs), passed, `${source} at ${nowMs} ms`)
  })
