import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Random } from '../../ports/index.ts'
import { GratuitousSchedule, ROUNDS_MS } from './index.ts'

const middling: Random = { next: () => 0.5, bytes: length => new Uint8Array(length) }

/** Everything that is due until `endMs`. */
function run(schedule: GratuitousSchedule<string>, endMs: number): string[] {
  const sent: string[] = []
  for (let now = schedule.nextAt(); now !== undefined && now <= endMs; now = schedule.nextAt())
    for (let due = schedule.take(now); due !== undefined; due = schedule.take(now))
      sent.push(`${now} ${due.link} ${due.key}`)
  return sent
}
const rounds = (link: number, key: string, startMs = 0) => ROUNDS_MS.map(ms => `${startMs + ms} ${link} ${key}`)

test('a new pair is announced at 0, 1.1, 2.2, 3.3 and 4.4 s, twice in 100 ms, four times in 1 s, then no more', () => {
  for (const ms of [0, 1100, 2200, 3300, 4400]) assert.ok((ROUNDS_MS as readonly number[]).includes(ms))
  assert.equal(ROUNDS_MS.filter(ms => ms < 100).length, 2) // the first is lost where a port does not forward yet
  assert.equal(ROUNDS_MS.filter(ms => ms < 1000).length, 4) // a lost first packet must cost little
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 0)
  assert.deepEqual(run(schedule, 100_000), rounds(2, 'a'))
  assert.equal(schedule.nextAt(), undefined)
})

test('nothing is due before its time', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 1000)
  assert.equal(schedule.nextAt(), 1000)
  assert.equal(schedule.take(999), undefined)
  assert.deepEqual({ ...schedule.take(1000), startMs: 0 }, { link: 2, key: 'a', frame: 0, startMs: 0, generation: 0 })
  assert.equal(schedule.take(1000), undefined)
})

test('adding a pair again changes nothing; a new pair starts its own rounds', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 0)
  const early = run(schedule, 3000)
  schedule.add(2, 'a', 3000)
  schedule.add(2, 'b', 3000)
  const all = [...early, ...run(schedule, 100_000)]
  assert.deepEqual(
    all.filter(line => line.endsWith('a')),
    rounds(2, 'a'),
  )
  assert.deepEqual(
    all.filter(line => line.endsWith('b')),
    rounds(2, 'b', 3000),
  )
})

test('a removed pair is no longer announced, and others are', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  for (const link of [2, 3]) schedule.add(link, 'a', 0)
  run(schedule, 1500)
  schedule.remove(2, 'a')
  const later = run(schedule, 100_000)
  assert.deepEqual(later, rounds(3, 'a').slice(5))
})

test('a pair that is removed and added again starts with the first round', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 0)
  run(schedule, 600)
  schedule.remove(2, 'a')
  schedule.add(2, 'a', 800)
  assert.deepEqual(run(schedule, 100_000), rounds(2, 'a', 800))
})

test('an interface that starts again announces everything on it again, and only once', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 0)
  schedule.add(2, 'b', 0)
  schedule.add(3, 'a', 0)
  run(schedule, 3000)
  schedule.restart(2, 3000)
  const later = run(schedule, 100_000)
  assert.deepEqual(
    later.filter(line => line.includes(' 2 a')),
    rounds(2, 'a', 3000),
  )
  assert.deepEqual(
    later.filter(line => line.includes(' 2 b')),
    rounds(2, 'b', 3000),
  )
  assert.deepEqual(
    later.filter(line => line.includes(' 3 a')),
    rounds(3, 'a').slice(6),
  )
})

test('nothing is announced on an interface that was removed', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  schedule.add(2, 'a', 0)
  schedule.removeInterface(2)
  assert.deepEqual(run(schedule, 100_000), [])
})

test('with a refresh every pair is announced again and again, a tenth early or late', () => {
  for (const [chance, period] of [
    [0, 54_000],
    [0.5, 60_000],
    [0.999999, 66_000],
  ] as const) {
    const schedule = new GratuitousSchedule<string>(60_000, { ...middling, next: () => chance })
    schedule.add(2, 'a', 0)
    schedule.add(2, 'b', 0)
    run(schedule, 10_000)
    const refreshed = run(schedule, 140_000).map(line => Math.round(Number.parseFloat(line)))
    assert.deepEqual(refreshed, [period, period, 2 * period, 2 * period])
  }
})

test('with two frames an announcement, each address gets its first frame before any gets its second', () => {
  const schedule = new GratuitousSchedule<string>(60_000, middling, 2)
  for (const key of ['a', 'b']) schedule.add(2, key, 0)
  const round = (nowMs: number) => {
    const sent: string[] = []
    for (let due = schedule.take(nowMs); due !== undefined; due = schedule.take(nowMs))
      sent.push(`${due.key}${due.frame}`)
    return sent
  }
  assert.deepEqual(round(0), ['a0', 'b0', 'a1', 'b1'])
  for (const ms of ROUNDS_MS.slice(1)) round(ms)
  assert.deepEqual(round(60_000), ['a0', 'b0', 'a1', 'b1'])
})

test('repetitions that would come more than 10 s late are left out, first announcements are not', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  for (const key of ['a', 'b']) schedule.add(2, key, 0)
  assert.deepEqual([schedule.take(0)?.key, schedule.take(20_000)?.key, schedule.take(20_000)], ['a', 'b', undefined])
  assert.equal(schedule.nextAt(), undefined)
})

test('a refresh skips pairs that were removed meanwhile', () => {
  const schedule = new GratuitousSchedule<string>(60_000, middling)
  schedule.add(2, 'a', 0)
  schedule.add(2, 'b', 0)
  run(schedule, 10_000)
  assert.equal(schedule.take(60_000)?.key, 'a')
  assert.equal(schedule.nextAt(), 0, 'there is more to send now')
  schedule.remove(2, 'b')
  assert.equal(schedule.take(60_000), undefined)
})

test('ten thousand addresses are all announced in every round', () => {
  const schedule = new GratuitousSchedule<string>(0, middling)
  for (let index = 0; index < 10_000; index++) schedule.add(2, `a${index}`, 0)
  assert.equal(new Set(run(schedule, 0)).size, 10_000)
  assert.equal(run(schedule, 100_000).length, 10_000 * (ROUNDS_MS.length - 1))
})
