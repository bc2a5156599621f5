import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Forwarding } from '../../../core/announcement/index.ts'
import { NODES } from '../../../testing/cluster-state.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { FakeMembership } from '../../../testing/fake-speaker.ts'
import { SEARCH_MS } from '../announce/index.ts'
import { RouteHold } from './route-hold.ts'

/** A node that is cut off, whose check has had these results. `changes` has each new value of `isHolding`. */
function cutOff(results: Forwarding[], session = { isUp: false }) {
  const [clock, membership] = [new FakeClock(), new FakeMembership(NODES)]
  const hold = new RouteHold({ node: 'node-a', membership, hasSession: () => session.isUp, clock })
  const changes: boolean[] = []
  hold.subscribe(() => changes.push(hold.isHolding))
  membership.setCutOff(true)
  for (const forwarding of results) membership.report({ forwarding, failingPorts: [], drainCordoned: false })
  clock.advance(10_000)
  return { clock, membership, session, changes }
}

test('a node that is cut off and fails its check sends routes only after it has looked for the others', () => {
  const { clock, session, changes } = cutOff(['confirmed', 'failed'])
  session.isUp = true
  clock.advance(SEARCH_MS - 500)
  assert.deepEqual(changes, [true])
  clock.advance(1000)
  assert.deepEqual(changes, [true, false])
})

test('the hold ends when the others are found', () => {
  const { membership, changes } = cutOff(['confirmed', 'failed'])
  membership.setCutOff(false)
  assert.deepEqual(changes, [true, false])
})

test('routes that a router has are not taken from it, since this may be the last node', () => {
  assert.deepEqual(cutOff(['confirmed', 'failed'], { isUp: true }).changes, [])
})

test('nothing is held back if the check passes, or the cluster has no kube-proxy', () => {
  assert.deepEqual(cutOff(['confirmed']).changes, [])
  assert.deepEqual(cutOff(['failed']).changes, [])
})
