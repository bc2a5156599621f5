import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PlannedChange } from '../../inspect/plan/index.ts'
import { effectsOf } from './effects.ts'

function partsOf(texts: string) {
  const pairs = texts.split(' ').map(text => text.split('@'))
  return { addresses: pairs.map(([address]) => address!), nodes: pairs.map(([, node]) => node!) }
}

const change = (what: PlannedChange['what'], before: string, after: string): PlannedChange => ({
  namespace: 'shop',
  name: 'web',
  what,
  kind: 'moves',
  before: before.split(' '),
  after: after.split(' '),
  parts: what === 'addresses' ? undefined : { before: partsOf(before), after: partsOf(after) },
})
const NEW_ADDRESS = change('addresses', '192.0.2.1', '192.0.2.2')

const CASES: [name: string, PlannedChange[], told: string[]][] = [
  [
    'a new address on the same node is no move of the node',
    [NEW_ADDRESS, change('layer2', '192.0.2.1@n2', '192.0.2.2@n2')],
    ['Address: 192.0.2.1 to 192.0.2.2'],
  ],
  [
    'a new address on another node is both',
    [NEW_ADDRESS, change('layer2', '192.0.2.1@n2', '192.0.2.2@n3')],
    ['Address: 192.0.2.1 to 192.0.2.2', 'Layer 2 node: n2 to n3'],
  ],
  [
    'another aggregate from the same nodes is a new prefix',
    [change('bgp', '192.0.2.1/32@n1 192.0.2.1/32@n2', '192.0.2.0/24@n1 192.0.2.0/24@n2')],
    ['BGP prefix: 192.0.2.1/32 to 192.0.2.0/24'],
  ],
  [
    'two nodes that swap addresses are named with them',
    [change('layer2', '192.0.2.1@n1 ::1@n2', '192.0.2.1@n2 ::1@n1')],
    ['Layer 2 announcement: 192.0.2.1@n1,::1@n2 to 192.0.2.1@n2,::1@n1'],
  ],
]
for (const [name, changes, told] of CASES)
  test(name, () => {
    assert.deepEqual(
      effectsOf(changes).map(({ what, before, after }) => `${what}: ${before} to ${after}`),
      told,
    )
  })
