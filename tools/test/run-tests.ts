// Runs a suite of suites.ts, or the given files and folders, with Node's own runner:
//   run-tests.ts SUITE [OPTION …] [FILE or FOLDER …]
// With CI=true a skipped test fails the run, unless it lacks what no set-up can install (see NOT_INSTALLABLE).
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { finished } from 'node:stream/promises'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { groupTests } from './groups.ts'
import { appendReport, CLONE_LACKS, countsOf, KERNEL_LACKS, notTested, type Skipped } from './report.ts'
import { filesOf, NODE_OPTIONS, NODE_USAGE, readArguments } from './selection.ts'
import { SUITES } from './suites.ts'

/** How many files run side by side on two cores. Those of these suites mostly wait for timers. Others run in pairs. */
const CONCURRENCY: Record<string, number> = { long: 3, extended: 3, timers: 4 }
/** These run one after another at the end: they keep all cores busy, replace dist/, or count single packets. */
const ALONE = globSync([
  'test/e2e/**/{heartbeats,lab-command,package.slow,takeover}.test.ts',
  'test/interop/bfd*.test.ts',
  'test/kernel/nodes/*.test.ts',
])
/** A file that hangs must not take the suite with it. The longest ones take less than ten minutes. */
const FILE_TIMEOUT_MS = 45 * 60_000

/**
 * Part of how the image starts Node (`--single-threaded`): real-time threads must not wait for helper threads of V8.
 */
const EXEC_ARGV = ['--single-threaded-gc']

/** A file that takes this long is named when it ends, so that a long run shows its progress. */
const SLOW_FILE_MS = 5000

/** So much of its last output is shown for a process that fails outside its tests. */
const OUTPUT_CHARACTERS = 4000

/** So much of a failure is shown when it happens, and in the summary of all parts. */
const REASON_CHARACTERS = 1000

/** A feature of the kernel, or data that is no part of every clone. */
const NOT_INSTALLABLE = new RegExp(`${KERNEL_LACKS}|${CLONE_LACKS}`)

const { values: options, positionals } = readArguments(NODE_OPTIONS, NODE_USAGE)
const [name = 'unit', ...paths] = positionals
const hasOptions = Object.keys(options).length > 0
const suite = SUITES[name]
if (suite === undefined) {
  console.error(`no such suite: ${name} (there are ${Object.keys(SUITES).join(', ')})`)
  process.exit(2)
}
const files = paths.length > 0 ? filesOf(paths) : suite
if (files.length === 0) {
  console.error(`suite ${name} has no test files: a run without tests is a failure`)
  process.exit(1)
}

/** Otherwise each process would spend most of its time on stripping types and compiling the same modules. */
process.env.NODE_COMPILE_CACHE ??= resolve('build/compile-cache')

const groups = mkdtempSync(join(tmpdir(), 'metallb-tests-'))
process.on('exit', () => rmSync(groups, { recursive: true }))

let passed = 0
const skipped: Skipped[] = []
const failures: string[] = []

/** What Node's runner adds to the error of a test. Only the error of a whole file says how its process ended. */
type TestError = Error & { failureType?: string; exitCode?: number | null; signal?: string | null }

async function runFiles(files: readonly string[], concurrency: number): Promise<void> {
  if (files.length === 0) return
  const stream = run({
    files,
    concurrency,
    timeout: FILE_TIMEOUT_MS,
    execArgv: [...EXEC_ARGV, '--import', import.meta.resolve('./property-seed.ts')],
    forceExit: name === 'cluster',
    testNamePatterns: options['test-name-pattern'],
    watch: options.watch,
    coverage: options['experimental-test-coverage'],
    coverageExcludeGlobs: ['**/*.test.ts', import.meta.filename],
  })
  stream.on('test:pass', ({ name: test, skip, details, file }) => {
    if ((details.type === 'suite' && skip === undefined) || resolve(test) === file) return
    if (skip === undefined) passed++
    else skipped.push({ test, reason: skip === true ? 'no reason given' : String(skip) })
  })
  // Only this output explains a crash, or an error that came after the end of a test.
  const outputs = new Map<string, string>()
  const outputOf = (file = '') => outputs.get(resolve(file)) ?? ''
  for (const event of ['test:stderr', 'test:diagnostic'] as const)
    stream.on(event, ({ file = '', message }) => {
      outputs.set(resolve(file), `${outputOf(file)}${message.trimEnd()}\n`.slice(-OUTPUT_CHARACTERS))
    })
  stream.on('test:fail', ({ name: test, details, file, line }) => {
    // A suite fails with its tests, which say why; or in its body or a hook, of which its tests know nothing.
    const { failureType, cause, exitCode, signal } = details.error as TestError
    if (details.type === 'suite' && failureType === 'subtestsFailed') return
    const error = cause instanceof Error ? cause : details.error
    console.error(`failed: ${test}: ${error.message.slice(0, REASON_CHARACTERS)}`)
    const ending = signal ?? (exitCode && `exit code ${exitCode}`)
    const reason = ending ? `the process ended with ${ending}\n${outputOf(file)}` : error.stack
    failures.push(`${file}:${line} ${test}\n${reason ?? error.message}`)
  })
  stream.on('test:summary', ({ file, duration_ms: ms }) => {
    if (file === undefined || ms < SLOW_FILE_MS) return
    console.log(`${Math.round(ms / 1000)} s: ${relative(file.startsWith(groups) ? groups : '.', file)}`)
  })
  const verbose = hasOptions || process.env.VERBOSE === 'true'
  if (verbose) stream.compose(spec).pipe(process.stdout)
  else stream.resume()
  await finished(stream)
}

// The scenarios of a cluster take turns with it.
const alone = files.filter(file => name === 'cluster' || ALONE.includes(file))
const together = files.filter(file => !alone.includes(file))
const concurrency = CONCURRENCY[name] ?? 2
if (hasOptions) {
  // Watch mode and coverage need a single run. In a group, the name filter would match the names of the files too.
  await runFiles(files, alone.length > 0 ? 1 : concurrency)
} else {
  await runFiles(groupTests(together, groups), concurrency)
  for (const file of alone) await runFiles([file], 1)
}
for (const failure of failures) console.error(`\n✖ ${failure}`)
const report = { passed, failed: failures.map(failure => failure.slice(0, REASON_CHARACTERS)), skipped }
appendReport(report)
for (const line of notTested(skipped)) console.log(line)
const forbidden = process.env.CI === 'true' ? skipped.filter(({ reason }) => !NOT_INSTALLABLE.test(reason)) : []
for (const { test } of forbidden) console.error(`in CI this test must not be skipped: ${test}`)
console.log(`${name}: ${countsOf(report)}`)
const isEmpty = passed + failures.length + skipped.length === 0
if (isEmpty) console.error('no test ran, and a run without tests is a failure')
process.exit(failures.length > 0 || forbidden.length > 0 || isEmpty ? 1 : 0)
