/** Compares the contents of the bundles with what they should contain. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { test } from 'node:test'
import { build, type Metafile } from 'esbuild'
import { parse } from 'yaml'
import { pageOptions } from '../../../src/apps/console/page-files.ts'
import { bundleOptions } from '../../../tools/bundle/bundles.ts'

const { metafile, outputFiles } = await build({
  ...bundleOptions('daemons', 'dist/daemons'),
  write: false,
  metafile: true,
})

/** `src/core/ip/prefix.ts` → `core/ip`. Where a folder only groups others, one level more. Undefined for libraries. */
function folderOf(file: string): string | undefined {
  if (file.includes('node_modules/') || file.startsWith('cached:')) return undefined
  const parts = dirname(file)
    .replace(/^src\//, '')
    .split('/')
  const depth = /^src\/(control|adapters\/linux)\//.test(file) ? 3 : 2
  return parts.slice(0, depth).join('/')
}

/** The folders of which code is left in the outputs. */
function foldersIn(outputs: readonly Metafile['outputs'][string][]): string[] {
  const files = outputs.flatMap(({ inputs }) => Object.entries(inputs)).filter(([, input]) => input.bytesInOutput > 0)
  return [...new Set(files.flatMap(([file]) => folderOf(file) ?? []))].sort()
}

test('each bundle contains the folders that tools/bundle/contents.yaml lists', async () => {
  const contents: Record<string, string[]> = {}
  for (const [file, output] of Object.entries(metafile.outputs)) {
    const folders = foldersIn([output])
    if (folders.length > 0) contents[basename(file, '.js')] = folders
  }
  for (const [name, options] of Object.entries({ tools: bundleOptions('tools', 'dist/tools'), page: pageOptions() })) {
    const built = await build({ ...options, write: false, metafile: true })
    contents[name] = foldersIn(Object.values(built.metafile.outputs))
  }
  assert.deepEqual(contents, parse(readFileSync('tools/bundle/contents.yaml', 'utf8')))
})

test('the daemons import nothing of metallbctl, the page, the lab or the tests', () => {
  // The chart's Job is no daemon, and uses the code of `metallbctl plan`.
  const entries = Object.values(metafile.outputs).flatMap(({ entryPoint }) => entryPoint ?? [])
  const reached = new Set(entries.filter(entry => entry !== 'src/apps/configure/main.ts'))
  for (const source of reached) for (const { path } of metafile.inputs[source]?.imports ?? []) reached.add(path)
  const sources = [...reached]
  assert.ok(sources.includes('src/apps/speaker/main.ts'))
  const foreign =
    /^(src\/(inspect|page|lab|testing|apps\/(cli|console))|test|bench|tools)\/|\/install\/|^src\/apps\/metallbctl\.ts$/
  assert.deepEqual(
    sources.filter(source => foreign.test(source)),
    [],
  )
})

test('controller, speaker and threads are ASCII, and contain no library that is loaded on demand', () => {
  for (const name of ['controller', 'speaker', 'responder-worker', 'bfd-worker']) {
    const { text } = outputFiles.find(({ path }) => path.endsWith(`/${name}.js`))!
    // One other character makes V8 keep the whole file with two bytes for each character.
    assert.equal(/^.*\P{ASCII}.*$/mu.exec(text)?.[0], undefined, name)
    assert.equal(/node_modules\/(yaml|ws|ajv|@peculiar)\/|^var .*require\("\.\/.*/m.exec(text)?.[0], undefined, name)
  }
})
