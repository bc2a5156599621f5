import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeResource } from '../../../api/index.ts'
import { NodeIndex } from './node-index.ts'

const node = (labels: Record<string, string>, unschedulable = false): NodeResource => ({
  metadata: { name: 'worker-a', labels },
  spec: { unschedulable },
})

for (const [name, before, after, moves] of [
  ['nothing', node({}), node({}), false],
  ['a label, by which a BGPPeer may select', node({}), node({ rack: 'a' }), true],
  ['drained', node({}), node({ 'metallb.io/drain': '' }), true],
  ['no longer drained', node({ 'metallb.io/drain': '' }), node({}), true],
  ['cordoned, which may drain', node({}), node({}, true), true],
  ['excluded', node({}), node({ 'node.kubernetes.io/exclude-from-external-load-balancers': '' }), true],
] as const)
  test(`whether a change of a node can move announcements: ${name}`, () => {
    const index = new NodeIndex()
    index.apply({ kind: 'added', object: before })
    assert.equal(index.apply({ kind: 'updated', before, object: after }), moves)
  })

test('of 1,001 deleted Nodes, the first is forgotten', () => {
  const index = new NodeIndex()
  for (let i = 0; i <= 1000; i++) index.apply({ kind: 'deleted', object: { metadata: { name: `node${i}` } } })
  assert.deepEqual([index.deleted.size, index.deleted.has('node0'), index.deleted.has('node1000')], [1000, false, true])
})
