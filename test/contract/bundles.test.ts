/** Compares the contents of the images with the sources. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { build } from 'esbuild'
import { bundleOptions } from '../../tools/bundles.ts'

test('the bundle of the daemons contains no code of the lab, the tests or metallbctl', async () => {
  const { metafile } = await build({ ...bundleOptions('daemons', 'dist/daemons'), write: false, metafile: true })
  const sources = Object.keys(metafile.inputs)
  assert.ok(sources.includes('src/apps/speaker/main.ts'))
  const foreign = /^(src\/(lab|testing)|test|bench)\/|^src\/apps\/metallbctl\.ts$/
  assert.deepEqual(
    sources.filter(source => foreign.test(source)),
    [],
  )
})

test('controller, speaker and threads are ASCII, and contain no library that is loaded on demand', async () => {
  const { outputFiles } = await build({ ...bundleOptions('daemons', 'dist/daemons'), write: false })
  for (const name of ['controller', 'speaker', 'responder-worker', 'bfd-worker']) {
    const { text } = outputFiles.find(({ path }) => path.endsWith(`/${name}.js`))!
    // One other character makes V8 keep the whole file with two bytes for each character.
    assert.equal(/^.*\P{ASCII}.*$/mu.exec(text)?.[0], undefined, name)
    assert.equal(/node_modules\/(yaml|ws|ajv|@peculiar)\/|^var .*require\("\.\/.*/m.exec(text)?.[0], undefined, name)
  }
})
