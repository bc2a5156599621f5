import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress, parseAddressEntry } from '../../core/ip/index.ts'
import { blocksOf, rangeText } from './blocks.ts'

const CASES: [name: string, range: string, marked: string[], blocks: string[]][] = [
  ['a small range is one block', '192.0.2.10-192.0.2.14', ['192.0.2.99', '2001:db8::1'], ['192.0.2.10–192.0.2.14']],
  ['a /23 is two blocks', '10.1.0.0/23', [], ['10.1.0.0/24', '10.1.1.0/24']],
  [
    'of a /16 the first block is offered, and those with marked addresses',
    '10.1.0.0/16',
    ['10.1.9.1', '10.1.2.3', '10.1.2.200'],
    ['10.1.0.0/24', '10.1.2.0/24', '10.1.9.0/24'],
  ],
  ['so it is with a /64', '2001:db8::/64', ['2001:db8::a', '2001:db8::1:ff'], ['2001:db8::/120', '2001:db8::1:0/120']],
  [
    'a range that begins and ends within a block loses no address',
    '10.0.0.3-10.0.2.0',
    [],
    ['10.0.0.3–10.0.0.255', '10.0.1.0/24', '10.0.2.0'],
  ],
]
for (const [name, range, marked, blocks] of CASES)
  test(name, () => {
    const entry = parseAddressEntry(range)
    assert.ok('range' in entry)
    const addresses = marked.map(text => parseAddress(text)!)
    assert.deepEqual(blocksOf([entry.range], addresses).map(rangeText), blocks)
  })
