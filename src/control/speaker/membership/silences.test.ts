/** For how long a node that has fallen silent may still be pausing. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DirectEvidence } from '../../../ports/index.ts'
import { MembershipSetup } from '../../../testing/speaker/membership-setup.ts'

const PAUSE_WAIT_MS = 3600

/** Both heartbeats and memberlist give node b up. */
async function afterLossOfB(evidence: Partial<DirectEvidence> = {}) {
  const setup = await new MembershipSetup({ pauseWaitMs: PAUSE_WAIT_MS, absenceMs: 60_000 }).start()
  setup.hear('c', 'alive')
  setup.hear('b', 'dead', { confirmedBy: ['c'], ...evidence })
  setup.eventsIn(0)
  setup.drop('b')
  return setup
}

const mayBePausing = ({ membership }: MembershipSetup) => membership.silentNodes().has('b')

test('a silent node may be pausing until the wait is over', async () => {
  const setup = await afterLossOfB()
  setup.eventsIn(PAUSE_WAIT_MS - 100)
  assert.equal(mayBePausing(setup), true)
  setup.eventsIn(200)
  assert.equal(mayBePausing(setup), false)
})

test('a node whose kernel answers as it falls silent has lost only its speaker', async () => {
  const setup = await afterLossOfB({ kernelAnswers: true })
  assert.equal(mayBePausing(setup), false)
  assert.ok(setup.membership.absentSpeakers().has('b'))
})

for (const pauseMs of [2500, PAUSE_WAIT_MS - 100])
  test(`a node whose kernel answers again after ${pauseMs} ms has time to rejoin memberlist`, async () => {
    const setup = await afterLossOfB()
    setup.eventsIn(pauseMs)
    setup.hear('b', 'suspect', { kernelAnswers: true })
    setup.eventsIn(500)
    assert.equal(mayBePausing(setup), true)

    setup.hear('b', 'alive')
    setup.list('b')
    assert.deepEqual([mayBePausing(setup), setup.members], [false, 'abc'])
  })
