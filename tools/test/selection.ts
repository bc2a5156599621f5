/** Which test files a command line names, and which options of Node's test runner it gives. */
import { globSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { type ParseArgsOptionsConfig, parseArgs } from 'node:util'
import { SUITES } from './suites.ts'

/** They have the names and the meaning that they have for `node --test`. */
export const NODE_OPTIONS = {
  'test-name-pattern': { type: 'string', multiple: true },
  watch: { type: 'boolean' },
  'experimental-test-coverage': { type: 'boolean' },
} as const

export const NODE_USAGE = `  --test-name-pattern REGEX     runs only the tests with such a name
  --watch                       runs a file again when it or its imports change
  --experimental-test-coverage  shows which lines the tests have run`

export function readArguments<Options extends ParseArgsOptionsConfig>(options: Options, usage: string) {
  try {
    return parseArgs({ options, allowPositionals: true, tokens: true })
  } catch (error) {
    // Node's advice after the first sentence is about arguments that start with a dash, and we have none.
    return refuse(`${(error as Error).message.split('. ')[0]}\n${usage}`)
  }
}

/** Each path is a test file, a folder or a glob pattern. Refuses a path that names no test. */
export function filesOf(paths: readonly string[]): string[] {
  return [...new Set(paths.flatMap(path => (isFolder(path) ? filesInFolder(path) : filesMatching(path))))]
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false
}

function filesMatching(pattern: string): string[] {
  const matches = globSync(pattern).map(file => relative('.', file))
  if (matches.length === 0) refuse(`there is no file or folder '${pattern}'`)
  const files = matches.filter(file => /\.test\.\w+$/.test(file))
  if (files.length === 0) refuse(`'${pattern}' is not a test file: its name must end in .test.ts`)
  return files
}

function filesInFolder(folder: string): string[] {
  const all = globSync('**/*.test.ts', { cwd: folder }).map(file => relative('.', join(folder, file)))
  if (all.length === 0) refuse(`the folder '${folder}' has no test files`)
  const files = [...SUITES.e2e!, ...SUITES.unit!].filter(file => all.includes(file))
  const reason = 'are slow, or need a cluster or a virtual machine: npm test -- --list shows their parts'
  if (files.length === 0) refuse(`all tests in '${folder}' ${reason}`)
  if (files.length < all.length)
    console.log(
      `metallb: leaving out ${all.length - files.length} of ${all.length} files in '${folder}', which ${reason}`,
    )
  return files
}

export function refuse(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(2)
}
