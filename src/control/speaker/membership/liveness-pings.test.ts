import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { LivenessPings } from './liveness-pings.ts'
import type { MemberStatus } from './member-status.ts'
import type { Known } from './view.ts'

/** As in the membership, a node that has answered is no longer silent. */
function withSilentNodes(count: number) {
  const clock = new FakeClock()
  const nodes = Array.from({ length: count }, (_, i) => `node${i}`)
  const statuses = new Map<string, MemberStatus>(nodes.map(node => [node, 'silent']))
  const pinged: string[] = []
  const callbacks = new Map<string, () => void>()
  function ping(node: string, onAnswer: () => void): void {
    pinged.push(node)
    callbacks.set(node, onAnswer)
  }
  function answer(node: string): void {
    statuses.set(node, 'contradicted')
    callbacks.get(node)!()
  }
  const update = () => pings.update({ statuses }, { direct: new Map(), nowMs: clock.monotonic() } as unknown as Known)
  const pings = new LivenessPings({ memberlist: { ping }, clock, onChange: update })
  update()
  return { clock, nodes, statuses, pinged, pings, answer, update }
}

test('20 nodes that do not answer are pinged in turn, eight every 200 ms', () => {
  const { clock, nodes, pinged, update } = withSilentNodes(20)
  update()
  clock.advance(199)
  assert.deepEqual(pinged, nodes.slice(0, 8))
  clock.advance(1)
  assert.deepEqual(pinged, nodes.slice(0, 16))
  clock.advance(200)
  assert.deepEqual(pinged, [...nodes, ...nodes.slice(0, 4)])
})

test('an answer makes room for the next ping at once', () => {
  const { nodes, pinged, answer } = withSilentNodes(20)
  answer('node3')
  assert.deepEqual(pinged, nodes.slice(0, 9))
})

test('nobody is pinged after the stop', () => {
  const { clock, pinged, pings } = withSilentNodes(20)
  pings.stop()
  clock.advance(1000)
  assert.equal(pinged.length, 8)
})

test('an answer is forgotten when memberlist drops the node, so that it proves nothing after its return', () => {
  const { statuses, pings, answer, update } = withSilentNodes(2)
  answer('node0')
  answer('node1')
  statuses.delete('node0')
  update()
  assert.deepEqual([...pings.answeredMs.keys()], ['node1'])
})
