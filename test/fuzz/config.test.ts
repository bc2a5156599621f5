import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { groupObjects, parseConfig } from '../../src/api/index.ts'
import { anywhere, property } from './config.ts'

test('parseConfig never throws on objects with arbitrary parts', async () => {
  await fc.assert(property, { numRuns: 1500 })
})

test('parseConfig never throws on arbitrary JSON in any list', async () => {
  await fc.assert(anywhere, { numRuns: 500 })
})

test('a label named __proto__ is refused as an invalid key', () => {
  const selector = JSON.parse('{"matchLabels": {"__proto__": "x"}}')
  const parsed = parseConfig(
    groupObjects([
      {
        kind: 'IPAddressPool',
        metadata: { name: 'p', labels: JSON.parse('{"__proto__": "x"}') },
        spec: { addresses: ['10.0.0.0/24'] },
      },
      { kind: 'L2Advertisement', metadata: { name: 'l' }, spec: { ipAddressPoolSelectors: [selector] } },
    ] as never[]),
  )
  // Without the check the selector would match.
  assert.ok('problems' in parsed)
  assert.match(parsed.problems[0]!.message, /key: Invalid value: "__proto__"/)
})
