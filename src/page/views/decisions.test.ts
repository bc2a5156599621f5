import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeDecision } from '../../inspect/console/index.ts'
import { groupDecisions } from './decisions.ts'

const refusals = (protocol: NodeDecision['protocol'], why: string) =>
  ['n1', 'n2'].map(node => ({ node, protocol, announces: false, why }))
const told = (decisions: NodeDecision[], protocols: NodeDecision['protocol'][]) =>
  groupDecisions({ decisions, protocols }).map(row => `${row.nodes} by ${row.protocols}: ${row.why}`)
const SAME = [...refusals('layer 2', 'no endpoints'), ...refusals('BGP', 'no endpoints')]

test('a reason that all nodes have for both protocols is one row', () => {
  assert.deepEqual(told(SAME, ['layer 2', 'BGP']), ['n1,n2 by layer 2,BGP: no endpoints'])
})

test('a protocol without an advertisement is left out, unless the Service has none at all', () => {
  assert.deepEqual(told(SAME, ['layer 2']), ['n1,n2 by layer 2: no endpoints'])
  assert.deepEqual(told(refusals('layer 2', 'not selected'), []), ['n1,n2 by layer 2: not selected'])
})

test('the node that announces comes first', () => {
  const owner: NodeDecision = { node: 'n3', protocol: 'layer 2', announces: true, why: 'elected' }
  assert.deepEqual(told([...refusals('layer 2', 'lost'), owner], []), [
    'n3 by layer 2: elected',
    'n1,n2 by layer 2: lost',
  ])
})
