import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseObjects } from '../../src/inspect/files/index.ts'
import { UnreadableFile } from '../../src/ports/index.ts'
import { property } from './files.ts'

test('arbitrary text is parsed or fails with UnreadableFile', async () => {
  await fc.assert(property, { numRuns: 3000 })
})

const bombs: [string, string][] = [
  ['deep nesting', '['.repeat(50_000)],
  [
    'aliases of aliases',
    'a: &a [x,x,x,x,x,x,x,x,x]\n' +
      `${'bcdefgh'.replace(/./g, (name, at) => `${name}: &${name} [${Array(9).fill(`*${'abcdefg'[at]}`)}]\n`)}`,
  ],
]
for (const [name, text] of bombs)
  test(`${name} fails with UnreadableFile`, () => assert.throws(() => parseObjects(text, 'x.yaml'), UnreadableFile))
