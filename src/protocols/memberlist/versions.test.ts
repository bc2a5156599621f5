import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeState } from './message/index.ts'
import { incompatibility } from './versions.ts'

const node = (state: NodeState['state'], ...vsn: number[]): NodeState => ({
  name: 'n',
  addr: Uint8Array.of(10, 0, 0, 1),
  port: 7946,
  incarnation: 1,
  state,
  vsn: Uint8Array.from(vsn),
})
const OWN = node('alive', 1, 5, 2, 0, 0, 0)

const CASES: [name: string, others: NodeState[], reason: string | undefined][] = [
  ['the same', [OWN], undefined],
  ['at the lower end', [node('alive', 2, 5, 2, 0, 0, 0)], undefined],
  ['at the upper end', [node('alive', 1, 2, 2, 0, 0, 0)], undefined],
  ['one that supports only newer versions', [node('alive', 3, 5, 3, 0, 0, 0)], 'n uses protocol 2, not 3 to 5'],
  ['one that supports only older versions', [node('alive', 1, 1, 1, 0, 0, 0)], 'n uses protocol 2, not 1 to 1'],
  ['a dead one with a version that is too new', [node('dead', 1, 9, 9, 0, 0, 0)], 'n uses protocol 9, not 1 to 5'],
  ['another delegate', [node('alive', 1, 5, 2, 1, 2, 1)], 'n uses delegate protocol 0, not 1 to 0'],
  ['one without versions', [node('alive')], undefined],
]
for (const [name, others, reason] of CASES)
  test(`versions, ${name}: ${reason ?? 'compatible'}`, () => {
    assert.equal(incompatibility([OWN, ...others]), reason)
  })

test('without an alive node that gives its versions, nothing is compared', () => {
  assert.equal(incompatibility([node('dead', 1, 5, 9, 0, 0, 0)]), undefined)
})
