import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MembershipSetup } from '../../../testing/speaker/membership-setup.ts'

type Step = (setup: MembershipSetup) => void

const dies: Step = setup => setup.drop('b')
const leaves: Step = setup => setup.drop('b', 'left')
const isForgotten: Step = setup => setup.drop('b', 'forgotten')
const starts: Step = setup => setup.list('b', { joining: true })
const counts: Step = setup => setup.list('b')
const isHeardStarting: Step = setup => setup.hear('b', 'alive', { joining: true })
const isHeard: Step = setup => setup.hear('b', 'alive')
const asks =
  (announceRequest: string, node = 'b'): Step =>
  setup =>
    setup.list(node, { announceRequest })

/** How often this speaker announces again, and how many different requests it sends to the others. */
const CASES: [name: string, steps: Step[], announcements: number, requests: number][] = [
  ['nothing happens after the start', [counts], 0, 0],
  ['a node returns from a partition, twice', [dies, counts, dies, counts], 2, 2],
  ['a speaker restarts gracefully', [leaves, counts], 0, 0],
  ['a speaker restarts after a crash', [dies, starts, counts], 0, 0],
  ['heartbeats show a start before memberlist does', [isForgotten, isHeardStarting, isHeard, counts], 0, 0],
  ['a partition follows a restart', [leaves, counts, dies, counts], 1, 1],
  ['a node that left long ago is found running', [leaves, isForgotten, counts], 1, 1],
  ['another speaker makes two requests', [asks('1'), asks('1'), asks('2'), counts], 2, 0],
  ['a speaker comes with a request', [leaves, asks('1')], 1, 0],
  ['the own request comes back', [asks('1', 'a')], 0, 0],
]
for (const [name, steps, announcements, requests] of CASES)
  test(`announcing again: ${name}`, async () => {
    const setup = await new MembershipSetup().start()
    const events = steps.flatMap(step => {
      step(setup)
      return setup.eventsIn(3000)
    })
    assert.equal(events.filter(event => event === 'announce').length, announcements)
    assert.equal(new Set(setup.gossip.flatMap(({ announceRequest }) => announceRequest ?? [])).size, requests)
  })

test('reasons in a row become one announcement, 250 ms after the last, and the others are still asked', async () => {
  const setup = await new MembershipSetup().start()
  setup.lifecycle.send('reannounce all speakers')
  assert.deepEqual(setup.eventsIn(200), [])
  asks('1')(setup)
  assert.deepEqual([setup.eventsIn(249), setup.eventsIn(1), setup.eventsIn(5000)], [[], ['announce'], []])
  assert.equal(setup.gossip.length, 1)
})

test('a speaker announces again only when it has found all nodes that it hears', async () => {
  const setup = await new MembershipSetup().start('ac')
  isHeard(setup)
  setup.lifecycle.send('reannounce all speakers')
  assert.deepEqual(setup.eventsIn(1000), [])
  counts(setup)
  assert.deepEqual(setup.eventsIn(260), ['NodeJoin b', 'announce'])
})

test('a node that is never found delays the announcement by 2 s', async () => {
  const setup = await new MembershipSetup().start('ac')
  isHeard(setup)
  setup.lifecycle.send('reannounce all speakers')
  setup.eventsIn(100)
  setup.lifecycle.send('reannounce all speakers')
  assert.deepEqual([setup.eventsIn(1899), setup.eventsIn(1)], [[], ['announce']])
})

test('a speaker that stops does not announce again', async () => {
  const setup = await new MembershipSetup().start()
  setup.lifecycle.send('reannounce all speakers')
  setup.lifecycle.stop()
  setup.lifecycle.send('reannounce all speakers')
  assert.deepEqual([setup.eventsIn(5000), setup.gossip], [[], []])
})
