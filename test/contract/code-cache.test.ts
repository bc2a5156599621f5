import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { requireWithCache } from '../../src/adapters/system/code-cache.ts'
import { NODE_FLAGS } from '../../src/adapters/system/node-flags.ts'
import { addCodeCache, CACHED_BUNDLE } from '../../tools/code-cache.ts'

test('the code cache is used with the flags of the images, and the source in all other cases', t => {
  const dir = mkdtempSync(join(tmpdir(), 'code-cache-'))
  t.after(() => rmSync(dir, { recursive: true }))
  const bundle = join(dir, CACHED_BUNDLE)
  writeFileSync(bundle, 'module.exports = "old"')
  assert.equal(requireWithCache(bundle), 'old')
  addCodeCache(dir)
  writeFileSync(bundle, 'module.exports = "new"') // V8 compares only the length
  assert.equal(requireWithCache(bundle), 'new')
  const load = 'require("./src/adapters/system/code-cache.ts").requireWithCache(process.argv[1])'
  assert.equal(execFileSync(process.execPath, [...NODE_FLAGS, '--print', load, bundle], { encoding: 'utf8' }), 'old\n')
})
