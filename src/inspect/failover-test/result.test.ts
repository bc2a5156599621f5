import assert from 'node:assert/strict'
import { test } from 'node:test'
import { notStarted, resultOf, verdictOf } from './result.ts'

const MOVE = { from: 'n1', failedMs: 0, hasKeptConnection: false }
const KEEPING = { keepsConnections: () => true }

test('each problem of a node says what was seen', () => {
  const problemOf = (hasServed: boolean, move?: typeof MOVE) => resultOf('n2', { hasServed, move }, KEEPING).problem!
  assert.match(problemOf(false, MOVE), /did not reach the node after the move from n1$/)
  assert.match(problemOf(false), /did not reach the node while it had the address$/)
  assert.match(problemOf(true), /^it served, but the address could not come/)
  assert.match(problemOf(true, MOVE), /^the open connection broke in the move from n1.*the port of n2 drops/)
  assert.match(notStarted('n2', 'OutOfcpu').problem!, /did not start: OutOfcpu$/)
})

test('a verdict that passes counts the nodes that were left out', () => {
  const nodes = ['n1', 'n2'].map(node => ({ node, status: 'pass' as const, hasServed: true }))
  const leftOut = [{ nodes: ['n3', 'n4'], reason: 'drained' }]
  const { summary } = verdictOf({ address: '192.0.2.10', pool: 'lan', advertisements: [], nodes, leftOut }, {})
  assert.match(summary, /all 2 tested nodes\. The test has left out 2 nodes\.$/)
})
