import assert from 'node:assert/strict'
import { test } from 'node:test'
import { attributeConflict, type Preferring } from './attribute-conflicts.ts'

const FIRST: Preferring = {
  localPref: 100,
  aggregationLength: { ipv4: 32, ipv6: 128 },
  peers: new Set(['router-1', 'router-2']),
  nodes: new Set(['a', 'b']),
}
const conflict = (a: Preferring, b: Preferring) => attributeConflict(a, b, new Set(['ipv4', 'ipv6'])) !== undefined

const cases: [name: string, second: Partial<Preferring>, conflicts: boolean][] = [
  ['another preference', {}, true],
  ['no preference', { localPref: undefined }, true],
  ['the same preference', { localPref: 100 }, false],
  ['other prefixes of one family', { aggregationLength: { ipv4: 24, ipv6: 128 } }, true],
  ['other prefixes of both families', { aggregationLength: { ipv4: 24, ipv6: 64 } }, false],
  ['all peers', { peers: 'all' }, true],
  ['one of the peers', { peers: new Set(['router-2']) }, true],
  ['other peers', { peers: new Set(['router-3']) }, false],
  ['other nodes', { nodes: new Set(['c']) }, false],
]
for (const [name, change, conflicts] of cases)
  test(`a second advertisement with ${name} ${conflicts ? 'conflicts' : 'does not conflict'}`, () => {
    const second = { ...FIRST, localPref: 200, ...change }
    assert.deepEqual([conflict(FIRST, second), conflict(second, FIRST)], [conflicts, conflicts])
  })

test('no preference counts as 0', () => {
  assert.equal(conflict({ ...FIRST, localPref: 0 }, { ...FIRST, localPref: undefined }), false)
})
