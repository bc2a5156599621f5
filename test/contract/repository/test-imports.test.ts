/** Each folder of test/ is a suite. What several of them need, or bench/ or tools/, is in test/framework. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'

/** The start of an importer's path, and that of the files that it may import too. */
const ALLOWED = [
  ['', 'test/framework/'],
  // The fuzzer runs the targets of that suite for longer.
  ['tools/fuzz/', 'test/fuzz/'],
  // Each cluster is a part, and the table's test checks that every scenario has a cluster.
  ['test/contract/repository/parts.test.ts', 'test/cluster/clusters.ts'],
  ['tools/test/parts.ts', 'test/cluster/clusters.ts'],
  ['tools/test/parts.ts', 'test/upstream/clusters.ts'],
] as const

function importsOf(file: string): string[] {
  const matches = readFileSync(file, 'utf8').matchAll(/\b(?:from |import |import\()'(\.[^']+)'/g)
  return [...matches].map(([, path]) => join(dirname(file), path!))
}

function mayImport(file: string, imported: string): boolean {
  const [suite] = imported.match(/^test\/[^/]+\//) ?? []
  if (suite === undefined || file.startsWith(suite)) return true
  return ALLOWED.some(([importer, target]) => file.startsWith(importer) && imported.startsWith(target))
}

test('no file outside a suite imports from it', () => {
  const files = globSync('{bench,src,test,tools}/**/*.{ts,tsx}', { exclude: ['**/node_modules'] })
  const imports = files.flatMap(file => importsOf(file).map(imported => [file, imported] as const))
  assert.ok(imports.length > 1000, `only ${imports.length} imports were found`)
  const forbidden = imports.filter(([file, imported]) => !mayImport(file, imported))
  assert.deepEqual(forbidden, [])
})
