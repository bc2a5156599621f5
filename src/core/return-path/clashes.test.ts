import assert from 'node:assert/strict'
import { test } from 'node:test'
import { comparedBits, type ForeignUse, findClashes, parseReservation, writtenBits } from './index.ts'

/** Three next hops, so the tables 7900 to 7902, and the priorities 90 and 91. */
const RESERVATION = parseReservation('0x0c', 7900, 90)

const cases: [use: Omit<ForeignUse, 'name'>, clash?: string][] = [
  [{}],
  [{ markBits: 0xf3 }],
  [{ markBits: 0x18 }, 'uses the mark bits 0x18: choose another --mark-mask'],
  [{ table: 7899 }],
  [{ table: 7900 }, 'uses routing table 7900: choose another --first-table'],
  [{ table: 7902 }, 'uses routing table 7902: choose another --first-table'],
  [{ table: 7903 }],
  [{ priority: 89 }],
  [{ priority: 90 }, 'uses priority 90: choose another --rule-priority'],
  [{ priority: 91 }, 'uses priority 91: choose another --rule-priority'],
  [{ priority: 92 }],
]

for (const [use, clash] of cases)
  test(`${JSON.stringify(use)} of another program ${clash ? 'is reported once' : 'is no clash'}`, () => {
    const rule = { name: 'a rule', ...use }
    assert.deepEqual(
      findClashes(RESERVATION, [rule, rule]),
      clash ? [{ code: 'clash', message: `a rule ${clash}` }] : [],
    )
  })

test('a rule that writes a mark uses its mask, unless it writes the whole mark', () => {
  assert.equal(writtenBits(0x100, 0xf00), 0xf00)
  assert.equal(writtenBits(0x100, 0xffffffff), 0x100)
})

test('a rule that compares a mark uses its value, or its mask if it compares with 0', () => {
  assert.equal(comparedBits(0x100, 0xf00), 0x100)
  assert.equal(comparedBits(0, 0xf00), 0xf00)
})
