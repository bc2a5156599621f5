import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  FIRST,
  followingPool,
  HOUR_MS,
  heard,
  reportOf,
  SECOND,
  START_MS,
  THIRD,
  UNIQUE_LOCAL,
} from '../../testing/controller/link-prefix.ts'
import { aPool } from '../../testing/speaker/cluster-state.ts'
import type { Pool } from '../config/index.ts'
import { parsePrefix } from '../ip/index.ts'
import { choosePrefix, type LinkReport, missingPrefix, nextStatus, type PrefixStatus } from './index.ts'

/** A pool over time. Each step takes a second, and has one new report for each node. */
class History {
  pool = followingPool([])
  others: Pool[] = []
  status: PrefixStatus | undefined
  nowMs = START_MS
  /** The codes of the last step: why the pool has no prefix, and why it takes no other. */
  codes: string[] = []

  constructor(...prefixes: string[]) {
    if (prefixes.length > 0) this.all(reportOf(...prefixes))
  }

  /** Returns the current prefix, then the old ones. */
  step(...reports: LinkReport[]): string[] {
    this.nowMs += 1000
    const { pool, status, nowMs } = this
    const dated = reports.map(one => (one.atMs === START_MS ? { ...one, atMs: nowMs } : one))
    const byNode = new Map(dated.map((report, index) => [`n${index + 1}`, report]))
    const input = { pool, link: pool.linkPrefix!, pools: [pool, ...this.others], status, reports: byNode }
    const choice = choosePrefix(input)
    this.codes = [missingPrefix(input, choice) ?? [], choice.objections].flat().map(({ code }) => code)
    this.status = nextStatus(input, choice, nowMs)
    return this.status === undefined ? [] : [this.status.current, ...this.status.old].map(({ prefix }) => prefix)
  }

  all(report: LinkReport): string[] {
    return this.step(report, report, report)
  }
}

const withdrawn = (prefix: string, validUntilMs = START_MS + HOUR_MS) =>
  heard(prefix, { isAdvertised: false, validUntilMs })
const starting = (...prefixes: Parameters<typeof reportOf>) => ({ ...reportOf(...prefixes), isComplete: false })
const down = { ...starting(), problem: 'interface eth0 is down' }
const fromOther = (prefix: string) => heard(prefix, { router: 'fe80::2' })

test('the global prefix is taken, and a unique local one only if the pool asks for it', () => {
  const history = new History()
  assert.deepEqual([history.all(reportOf(UNIQUE_LOCAL)), history.codes], [[], ['noPrefix', 'prefixNotAllowed']])
  assert.deepEqual(history.all(reportOf(UNIQUE_LOCAL, FIRST)), [FIRST])
  history.pool = { ...history.pool, linkPrefix: { ...history.pool.linkPrefix!, within: [parsePrefix('fc00::/7')!] } }
  assert.deepEqual(history.all(reportOf(UNIQUE_LOCAL, FIRST)), [UNIQUE_LOCAL, FIRST])
})

test('without a prefix the reason says what is missing', () => {
  const history = new History()
  const codesOf = (...reports: LinkReport[]) => history.step(...reports) && history.codes
  assert.deepEqual([codesOf(), codesOf(down), codesOf(starting())], [['noReports'], ['noListener'], ['listening']])
})

test('more than half of the nodes that listen must hear a prefix', () => {
  const history = new History(FIRST)
  const [same, changed] = [reportOf(FIRST), reportOf(withdrawn(FIRST), SECOND)]
  assert.deepEqual([history.step(changed, same, same), history.codes], [[FIRST], ['prefixDisputed']])
  assert.deepEqual(history.step(changed, same), [FIRST])
  assert.deepEqual(history.step(changed, starting(), starting()), [FIRST])
  assert.deepEqual(history.step(changed, changed, same, down, down), [SECOND, FIRST])
})

test('a new prefix replaces one that its router does not withdraw, and the old one never returns', () => {
  const history = new History(FIRST)
  const both = reportOf(FIRST, SECOND)
  assert.deepEqual(history.all(both), [SECOND, FIRST])
  history.nowMs += 600_000
  assert.deepEqual([history.all(both), history.codes], [[SECOND], ['notNewer']])
  for (const report of [starting(), reportOf(), starting(heard(FIRST, { sinceMs: history.nowMs }), SECOND)])
    assert.deepEqual(history.all(report), [SECOND])
})

test('a prefix that was withdrawn is new when the provider gives it again', () => {
  const history = new History(FIRST)
  history.all(reportOf(withdrawn(FIRST), SECOND))
  assert.deepEqual(history.all(reportOf(FIRST, SECOND)), [FIRST, SECOND])
})

test('of two new prefixes the later one is taken', () => {
  const history = new History(FIRST)
  const report = reportOf(FIRST, SECOND, heard(THIRD, { sinceMs: START_MS + 1 }))
  assert.deepEqual(history.all(report), [THIRD, FIRST])
  assert.deepEqual(history.all(report), [THIRD, FIRST])
})

test('the prefix of another router is taken only when the current one is withdrawn', () => {
  const history = new History(FIRST)
  assert.deepEqual([history.all(reportOf(FIRST, fromOther(SECOND))), history.codes], [[FIRST], ['otherRouter']])
  assert.deepEqual(history.all(starting(fromOther(SECOND))), [FIRST], 'speakers that have just started')
  assert.deepEqual(history.all(reportOf(fromOther(SECOND))), [SECOND, FIRST])
})

test('reports from before a change do not undo it', () => {
  const history = new History(FIRST)
  const stale = { ...reportOf(FIRST), atMs: history.nowMs }
  const changed = reportOf(withdrawn(FIRST), SECOND)
  history.step(changed)
  assert.deepEqual(history.step(changed, stale, stale), [SECOND, FIRST])
})

test('a pool keeps a withdrawn prefix until there is another, and drops it then if it is no longer valid', () => {
  const history = new History(FIRST)
  const ended = withdrawn(FIRST, history.nowMs)
  assert.deepEqual([history.all(reportOf(ended)), history.codes], [[FIRST], ['prefixWithdrawn']])
  assert.deepEqual(history.all(reportOf(SECOND)), [SECOND])
})

test('an old prefix ends with its valid lifetime, even if the speakers have forgotten it', () => {
  const history = new History(FIRST)
  history.all(reportOf(withdrawn(FIRST, history.nowMs + 3000), SECOND))
  assert.deepEqual(history.all(reportOf(SECOND)), [SECOND, FIRST])
  assert.deepEqual(history.all(reportOf(SECOND)), [SECOND])
})

test('a pool keeps three old prefixes at most', () => {
  const history = new History(FIRST)
  for (const index of [4, 5, 6, 7]) history.all(reportOf(`2001:db8:${index}::/64`))
  assert.deepEqual(
    history.status?.old.map(({ prefix }) => prefix),
    ['2001:db8:6::/64', '2001:db8:5::/64', '2001:db8:4::/64'],
  )
})

test('a prefix is not taken if the host parts would be addresses of another pool', () => {
  const history = new History(FIRST)
  history.others = [aPool({ name: 'fixed', entries: ['2001:db8:2::1fff/128', '2001:db8:3::2000/120'] })]
  assert.deepEqual([history.all(reportOf(FIRST, SECOND)), history.codes], [[FIRST], ['prefixOverlapsPool']])
  assert.deepEqual(history.all(reportOf(FIRST, SECOND, THIRD)), [THIRD, FIRST])
})
