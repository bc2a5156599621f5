import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, NODES } from '../../testing/speaker/cluster-state.ts'
import { type Admitted, admit, explainLayer2, Layer2Planner } from './index.ts'

test('a node without a majority does not announce addresses that it owns, and no other node replaces it', () => {
  const plain = aClusterState()
  const state = { ...plain, minorities: new Map([['node-a', { seen: 1, expected: 3 }]]) }
  const admitted = admit(state.service, state.config) as Admitted
  const decide = (node: string) => new Layer2Planner(state).decide(admitted, node)
  const refused = decide('node-a')
  assert.deepEqual([refused.announces, refused.code], [false, 'minorityPartition'])
  assert.deepEqual(refused.reasons(), [
    {
      code: 'minorityPartition',
      message: 'node node-a sees 1 of 3 speakers, which is not a majority: the others may announce the service',
    },
  ])
  for (const node of ['node-b', 'node-c'])
    assert.deepEqual([decide(node).announces, decide(node).code], [false, 'notOwner'])
  const { nodes, order } = explainLayer2(state.service, state)
  assert.deepEqual(order[0], 'node-a')
  assert.deepEqual(
    nodes.slice(0, 3).map(({ reasons }) => reasons[0]!.code),
    ['minorityPartition', 'notOwner', 'notOwner'],
  )
})

test('if another node owns the address, the missing majority of this one is no reason', () => {
  const state = { ...aClusterState(), minorities: new Map(NODES.map(node => [node, { seen: 1, expected: 3 }])) }
  const admitted = admit(state.service, state.config) as Admitted
  const { code, reasons } = new Layer2Planner(state).decide(admitted, 'node-b')
  assert.deepEqual([code, reasons().map(reason => reason.code)], ['notOwner', ['notOwner', 'electionLost']])
})
