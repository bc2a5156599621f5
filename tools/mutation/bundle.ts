/**
 * Bundles test files and the code that they import into one function. Each call of it gives fresh modules, in
 * milliseconds: a new process would read, strip and compile hundreds of files again.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import { build, type Plugin } from 'esbuild'
import { checkDeadline } from './attempt.ts'

/** By test file, a function that imports it. */
export type Imports = Record<string, () => Promise<unknown>>
/** Makes fresh modules, in which `node:test` is the given object. */
export type Bundle = (nodeTest: object) => Imports

const BUNDLE_FILE = 'bundled-tests.js'

/** A function cannot contain import statements, so packages and Node's modules are required. They are loaded once. */
const requirePackages: Plugin = {
  name: 'require packages',
  setup(bundler) {
    bundler.onResolve({ filter: /^[^./]/ }, ({ path, namespace }) =>
      namespace === 'package' ? { path, external: true } : { path, namespace: 'package' },
    )
    bundler.onLoad({ filter: /./, namespace: 'package' }, ({ path }) => ({
      contents: `module.exports = require('${path}')`,
    }))
  },
}

/** Modules find files by their own path. */
const keepImportMeta: Plugin = {
  name: 'keep import.meta',
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/, namespace: 'file' }, ({ path }) => {
      const meta = JSON.stringify({ url: pathToFileURL(path), dirname: dirname(path), filename: path })
      return { contents: readFileSync(path, 'utf8').replaceAll('import.meta', `(${meta})`), loader: 'ts' }
    })
  },
}

export async function writeBundle(testFiles: readonly string[]): Promise<void> {
  const lines = testFiles.map(file => `imports['${file}'] = () => import('./${file}')`)
  await build({
    // Stryker has moved to its copy of the project since esbuild was imported.
    absWorkingDir: process.cwd(),
    stdin: { contents: lines.join('\n'), resolveDir: '.' },
    outfile: BUNDLE_FILE,
    bundle: true,
    format: 'esm',
    platform: 'node',
    banner: { js: "'use strict';" },
    plugins: [requirePackages, keepImportMeta],
    logLevel: 'silent',
  })
}

/** How Stryker's code records that a test has reached mutants: `stryCov_9fa48("12", "13")`. */
const RECORD_COVERAGE = /stryCov_\w+\(\s*"[^)]*\)/g

/** Recording coverage takes most of the time of a test, and only the first run needs it. */
export function readBundle({ recordCoverage }: { recordCoverage: boolean }): Bundle {
  const filename = resolve(BUNDLE_FILE)
  const replacement = recordCoverage ? '(checkDeadline(), $&)' : 'checkDeadline()'
  const code = readFileSync(filename, 'utf8').replace(RECORD_COVERAGE, replacement)
  const evaluate = compileFunction(code, ['imports', 'require', 'checkDeadline'], { filename })
  const require = createRequire(filename)
  return nodeTest => {
    const imports: Imports = {}
    evaluate(imports, (name: string) => (name === 'node:test' ? nodeTest : require(name)), checkDeadline)
    return imports
  }
}
