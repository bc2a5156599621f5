import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Listeners } from '../../../core/collections/listeners.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { type ListedMember, memberlistMetricsTask } from './index.ts'

const member = (suspect: boolean): ListedMember => {
  const status = { joining: false, heartbeats: true, held: false, stable: false, interfaces: undefined }
  return { address: '10.0.0.1', suspect, ...status }
}

test('members by state and the health score are updated every second', () => {
  const clock = new FakeClock()
  const metrics = new FakeMetrics()
  const members = new Map<string, ListedMember>()
  const memberlist = { present: () => members, health: 0 }
  const task = memberlistMetricsTask(memberlist, metrics, clock)
  task.start()
  assert.deepEqual(series(), { alive: 0, suspect: 0, health: 0 })
  members.set('a', member(false)).set('b', member(true)).set('c', member(false))
  memberlist.health = 3
  clock.advance(1000)
  assert.deepEqual(series(), { alive: 2, suspect: 1, health: 3 })
  task.stop()
  assert.equal(clock.armed, 0)

  function series() {
    const of = (name: string) => metrics.series.get(`metallb_memberlist_${name}`)
    const [alive, suspect] = ['alive', 'suspect'].map(state => of(`members{state="${state}"}`))
    return { alive, suspect, health: of('health_score') }
  }
})

test('if scrapes are reported, each one updates the series, and no timer runs', () => {
  const [clock, metrics, scrapes] = [new FakeClock(), new FakeMetrics(), new Listeners()]
  const memberlist = { present: () => new Map(), health: 0 }
  memberlistMetricsTask(memberlist, metrics, clock, listener => scrapes.add(listener)).start()
  for (const health of [3, 1]) {
    memberlist.health = health
    scrapes.notify()
    assert.deepEqual([metrics.series.get('metallb_memberlist_health_score'), clock.armed], [health, 0])
  }
})
