/** Which tests are tried on a mutant, and in which order. */
import { dirname, relative } from 'node:path'

export interface TimedTest {
  readonly id: string
  readonly file: string
  /** The place of the test in its file. The import of the file, with its `before` hooks, counts as a test too. */
  readonly index: number | 'import'
  /** In the first run. */
  readonly ms: number
}

/**
 * A mutant that survives costs every test that reaches it, and for some that is the whole suite. So tests outside the
 * mutant's folder get this much time in all. A mutant that only the others would kill counts as a survivor.
 */
const OTHER_FOLDERS_MS = 300

/** Tests that take longer are left out: they simulate large clusters, and notice little that others do not. */
export const MAX_TEST_MS = 1000

/** First the tests in the folder of the mutated file, then those of the nearest folders; the fastest first. */
export function testsToTry(covering: readonly TimedTest[], all: readonly TimedTest[], mutated: string): TimedTest[] {
  const imports = new Set(covering.filter(({ index }) => index === 'import').map(({ file }) => file))
  const reaching = new Set([...covering, ...all.filter(({ file }) => imports.has(file))])
  const ordered = [...reaching]
    .filter(({ index, ms }) => index !== 'import' && ms <= MAX_TEST_MS)
    .map(test => ({ test, distance: foldersBetween(mutated, test.file) }))
    .sort((a, b) => a.distance - b.distance || a.test.ms - b.test.ms)
  const chosen: TimedTest[] = []
  let spentMs = 0
  for (const { test, distance } of ordered) {
    if (distance > 0) spentMs += test.ms
    chosen.push(test)
    if (spentMs > OTHER_FOLDERS_MS) break
  }
  return chosen
}

function foldersBetween(from: string, to: string): number {
  // The installer is tested as a whole, on recorded clusters.
  if (from.startsWith('src/install/') && to.startsWith('test/contract/')) return 0
  return relative(dirname(from), dirname(to)).split('/').filter(Boolean).length
}
