// Runs a suite of suites.ts, or the given files, with Node's own runner: run-tests.ts SUITE [FILE …]
// With CI=true a skipped test fails the run, unless its reason says that this kernel lacks something.
import { globSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { finished } from 'node:stream/promises'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { SUITES } from './suites.ts'

/** How many files run side by side on two cores. Those of the long suite mostly wait for timers of protocols. */
const CONCURRENCY = { long: 3, other: 2 }
/** These run one after another at the end: they keep all cores busy, replace dist/, or count single packets. */
const ALONE = globSync(['test/e2e/{heartbeats,lab-command,package,takeover}.test.ts', 'test/interop/bfd*.test.ts'])
/** A file that hangs must not take the suite with it. The longest one watches a cluster for 15 minutes. */
const FILE_TIMEOUT_MS = 1_500_000

/**
 * Part of how the image starts Node (`--single-threaded`): real-time threads must not wait for helper threads of V8.
 */
const EXEC_ARGV = ['--single-threaded-gc']

/** A file that takes this long is named when it ends, so that a long run shows its progress. */
const SLOW_FILE_MS = 5000

const [name = 'unit', ...patterns] = process.argv.slice(2)
const suite = SUITES[name]
if (suite === undefined) {
  console.error(`no such suite: ${name} (there are ${Object.keys(SUITES).join(', ')})`)
  process.exit(2)
}
const files = patterns.length > 0 ? patterns.flatMap(pattern => globSync(pattern)) : suite
if (files.length === 0) {
  console.error(`suite ${name} has no test files: a run without tests is a failure`)
  process.exit(1)
}

/**
 * Each file runs in a process of its own: most of its time would go into stripping types and compiling the same
 * modules.
 */
process.env.NODE_COMPILE_CACHE ??= resolve('build/compile-cache')

const counts = { passed: 0, failed: 0, skipped: 0 }
const failures: string[] = []
const forbidden: string[] = []

async function runFiles(files: string[], concurrency: number): Promise<void> {
  if (files.length === 0) return
  const stream = run({
    files,
    concurrency,
    timeout: FILE_TIMEOUT_MS,
    execArgv: EXEC_ARGV,
    forceExit: name === 'cluster',
  })
  stream.on('test:pass', ({ name: test, skip, details, file }) => {
    if ((details.type === 'suite' && skip === undefined) || test === file) return
    if (skip === undefined) counts.passed++
    else {
      counts.skipped++
      console.log(`skipped: ${test}: ${skip === true ? 'no reason given' : skip}`)
      if (!String(skip).includes('kernel lacks')) forbidden.push(test)
    }
  })
  stream.on('test:fail', ({ name: test, details, file, line }) => {
    // A suite fails with its tests, which say why; or in a hook, of which its tests know nothing.
    const { failureType, cause } = details.error as Error & { failureType?: string }
    if (details.type === 'suite' && failureType !== 'hookFailed') return
    counts.failed++
    const error = cause instanceof Error ? cause : details.error
    console.error(`failed: ${test}: ${error.message.slice(0, 1000)}`)
    failures.push(`${file}:${line} ${test}\n${error.stack ?? error.message}`)
  })
  stream.on('test:summary', ({ file, duration_ms: ms }) => {
    if (file !== undefined && ms >= SLOW_FILE_MS) console.log(`${Math.round(ms / 1000)} s: ${relative('.', file)}`)
  })
  stream.on('test:stdout', ({ message }) => {
    if (message.startsWith('not tested:')) console.log(message.trimEnd())
  })
  const verbose = process.env.VERBOSE === 'true'
  if (verbose) stream.compose(spec).pipe(process.stdout)
  else stream.resume()
  await finished(stream)
}

// The scenarios of a cluster take turns with it.
const alone = files.filter(file => name === 'cluster' || ALONE.includes(file))
const together = files.filter(file => !alone.includes(file))
await runFiles(together, name === 'long' ? CONCURRENCY.long : CONCURRENCY.other)
for (const file of alone) await runFiles([file], 1)
for (const failure of failures) console.error(`\n✖ ${failure}`)
const skipsFail = process.env.CI === 'true' && forbidden.length > 0
if (skipsFail) console.error(`\nin CI nothing may be skipped, and these were: ${forbidden.join('; ')}`)
console.log(`${name}: ${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`)
process.exit(counts.failed > 0 || counts.passed === 0 || skipsFail ? 1 : 0)
