/**
 * Lets the unit tests of a layer share one process. Starting Node and loading the layer takes longer than the tests of
 * most files.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { groupBy } from '../../src/core/collections/group-by.ts'

/**
 * A file belongs to the first folder that contains it. Tests elsewhere have a process to themselves, and may change it:
 * enter a network namespace, handle signals or start real-time threads.
 */
const SHARED_FOLDERS = [
  'src/adapters/kube',
  'src/api',
  'src/apps/cli',
  'src/apps',
  'src/control/controller',
  'src/control/speaker',
  'src/control',
  'src/core',
  'src/inspect',
  'src/install',
  'src/lab/apiserver',
  'src/page',
  'src/protocols',
  'test/fuzz',
  'test/simulation/cases',
]

/** The files to run instead of the given ones. The file of each group is written to `directory`. */
export function groupTests(files: readonly string[], directory: string): string[] {
  const groups = groupBy(files, file => SHARED_FOLDERS.find(folder => file.startsWith(`${folder}/`)) ?? file)
  return [...groups].map(([folder, members]) => {
    if (members.length === 1) return members[0]!
    const group = join(directory, `${folder.replaceAll('/', '-')}.mjs`)
    writeFileSync(group, ["import { describe } from 'node:test'", ...members.map(suiteOf)].join('\n'))
    return group
  })
}

/** As a suite, a file keeps its hooks to itself, and fails alone if it cannot be loaded. */
function suiteOf(file: string): string {
  return `describe(${JSON.stringify(file)}, () => import(${JSON.stringify(pathToFileURL(file))}))`
}
