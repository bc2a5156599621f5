/** The code caches that the build writes, against the loader of the daemons. Each load has a process of its own. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type TestContext, test } from 'node:test'
import { CACHE_ENDING } from '../../../src/adapters/system/code-cache.ts'
import { START_FLAGS } from '../../../src/adapters/system/node-flags.ts'
import { must } from '../../../src/lab/index.ts'
import { compileArguments } from '../../../tools/bundle/code-caches.ts'

const sourceOf = (word: string) => `exports.say = () => require('node:path').basename('/${word}')`
const LOAD = `
  const { compileCached, requireCached } = require('${resolve('src/adapters/system/code-cache.ts')}')
  compileCached(process.argv[1]).cachedDataRejected + ' ' + requireCached(process.argv[1]).say()`
/** By what V8 says of `cachedDataRejected`. */
const OUTCOMES: Readonly<Record<string, string>> = { false: 'accepted', true: 'refused', undefined: 'not offered' }

async function compiled(t: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), 'code-cache-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const args = compileArguments(folder)
  const bundles = args.filter(word => word.startsWith(folder))
  for (const file of bundles) writeFileSync(file, sourceOf('old'))
  await must([process.execPath, ...args])
  return { bundle: bundles[0]!, cache: bundles[0] + CACHE_ENDING }
}

async function load(bundle: string, flags: readonly string[] = START_FLAGS) {
  const [rejected = '', says] = (await must([process.execPath, ...flags, '--print', LOAD, bundle])).trim().split(' ')
  return { cache: OUTCOMES[rejected], says }
}

test('the flags of the start keep both our caches and those of Node itself valid', async t => {
  const { bundle } = await compiled(t)
  assert.deepEqual(await load(bundle), { cache: 'accepted', says: 'old' })
  // Node's own modules were compiled without flags.
  assert.deepEqual(await load(bundle, []), { cache: 'accepted', says: 'old' })
})

test('two builds in different folders write the same cache', async t => {
  const [first, second] = [await compiled(t), await compiled(t)]
  assert.deepEqual(readFileSync(first.cache), readFileSync(second.cache))
})

test('a bundle runs although V8 refuses its cache', async t => {
  const { bundle } = await compiled(t)
  assert.deepEqual(await load(bundle, ['--optimize-for-size']), { cache: 'refused', says: 'old' })
})

test('a bundle runs without a cache that is damaged, cut off, empty or missing', async t => {
  const { bundle, cache } = await compiled(t)
  const whole = readFileSync(cache)
  const damaged = Buffer.from(whole).fill(0xff, whole.length >> 1)
  for (const bytes of [damaged, whole.subarray(0, -8), Buffer.alloc(0), undefined]) {
    if (bytes === undefined) rmSync(cache)
    else writeFileSync(cache, bytes)
    assert.deepEqual(await load(bundle), { cache: 'not offered', says: 'old' })
  }
})

test('a changed bundle of the same length does not run the code of its old cache', async t => {
  const { bundle } = await compiled(t)
  writeFileSync(bundle, sourceOf('new'))
  assert.deepEqual(await load(bundle), { cache: 'not offered', says: 'new' })
})
