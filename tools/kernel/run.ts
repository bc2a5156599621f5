// Runs the tests of tests.ts in one boot of a virtual machine, and then those of test/kernel/nodes: run.ts [FILE …]
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { basename, join, relative, resolve } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { appendReport, countsOf } from '../test/report.ts'
import { SUITES } from '../test/suites.ts'
import { runInGuest } from './guest.ts'
import { KERNEL_TESTS, PROGRAMS, parseResult } from './tests.ts'

/** Two levels below the checkout, like the modules that find it by their own URL. */
const DIR = resolve('build/kernel')

const outputOf = (file: string, extension: string) => join(DIR, basename(file, '.ts') + extension)

function stop(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(1)
}

/** Leaves out the modules that a test imports through an index.ts and does not use. */
const dropUnusedModules: Plugin = {
  name: 'drop unused modules',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\..*\.ts$/ }, ({ resolveDir, path }) => ({
      path: join(resolveDir, path),
      sideEffects: false,
    })),
}

/** Under emulation, stripping the types of some hundred modules takes longer than the tests. */
async function bundle(files: readonly string[]): Promise<void> {
  await build({
    entryPoints: [...files, ...PROGRAMS],
    entryNames: '[name]',
    outdir: DIR,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['koffi', 'esbuild'],
    define: { 'import.meta.main': 'false' },
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url)" },
    plugins: [dropUnusedModules],
    logLevel: 'warning',
  })
}

function commandOf(file: string): string[] {
  return [
    process.execPath,
    '--single-threaded',
    ...KERNEL_TESTS[file]!.map(word => `--test-name-pattern=${word}`),
    '--test-force-exit',
    '--test-reporter=spec',
    '--test-reporter-destination=stdout',
    '--test-reporter=tap',
    `--test-reporter-destination=${outputOf(file, '.tap')}`,
    outputOf(file, '.js'),
  ]
}

/** Returns whether all have passed. */
async function testInGuest(files: readonly string[]): Promise<boolean> {
  rmSync(DIR, { recursive: true, force: true })
  await bundle(files)
  const codes = await runInGuest(files.map(commandOf), DIR).catch((error: Error) => stop(error.message))

  const counts = { passed: 0, failed: [] as string[], skipped: [] }
  for (const [i, file] of files.entries()) {
    const report = outputOf(file, '.tap')
    const { passed, failures } = parseResult(
      existsSync(report) ? readFileSync(report, 'utf8') : '',
      KERNEL_TESTS[file]!,
    )
    const problems = failures.length === 0 && codes[i] !== 0 ? [`ended with the code ${codes[i]}`] : failures
    counts.passed += passed
    counts.failed.push(...problems.map(problem => `${file}: ${problem}`))
  }
  for (const failure of counts.failed) console.error(failure)
  appendReport(counts)
  console.log(`kernel: ${countsOf(counts)}`)
  return counts.failed.length === 0
}

/** These run on this machine, and boot their own guests. */
function testGuestNodes(files: readonly string[]): boolean {
  const args = ['tools/test/run-tests.ts', 'guest-nodes', ...files]
  return spawnSync(process.execPath, args, { stdio: 'inherit' }).status === 0
}

const known = [...Object.keys(KERNEL_TESTS), ...SUITES['guest-nodes']!]
const files = process.argv.length > 2 ? process.argv.slice(2).map(file => relative('.', file)) : known
for (const file of files) if (!known.includes(file)) stop(`${file} has no kernel tests; these have: ${known.join(' ')}`)

const inGuest = files.filter(file => file in KERNEL_TESTS)
const onHost = files.filter(file => !inGuest.includes(file))
if (inGuest.length > 0 && !(await testInGuest(inGuest))) process.exitCode = 1
if (onHost.length > 0 && !testGuestNodes(onHost)) process.exitCode = 1
