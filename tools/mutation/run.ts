// Puts small faults (mutants) into the code, one at a time, and counts those that a test notices (kills).
// run.ts [FOLDER_OR_FILE …]
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { PARTS, type Part, REQUIRED_PERCENT } from './parts.ts'
import { folderScores, type Mutant, percentKilled, readMutants, scoreLine, survivors } from './report.ts'

const TOOL = 'tools/mutation'
const STRYKER = `${TOOL}/node_modules/@stryker-mutator/core`
const OUTPUT = 'build/mutation'

function mutate(part: Part, files: readonly string[]): Mutant[] {
  const report = `${OUTPUT}/${part.name}.json`
  const options = {
    mutate: files,
    plugins: [`./${TOOL}/runner.ts`],
    testRunner: 'in-process',
    inProcess: { testFiles: part.tests },
    coverageAnalysis: 'perTest',
    // Results are used again while neither the mutated code nor the test file has changed.
    incremental: true,
    incrementalFile: report,
    concurrency: process.env.CONCURRENCY === undefined ? undefined : Number(process.env.CONCURRENCY),
    // The runner has limits of its own. This one is for the few loops that it cannot stop. It counts as a kill,
    // so a busy machine must not reach it.
    timeoutMS: 120_000,
    timeoutFactor: 0,
    dryRunTimeoutMinutes: 15,
    testRunnerNodeArgs: ['--max-old-space-size=2048'],
    reporters: [process.stdout.isTTY ? 'progress' : 'progress-append-only'],
    tempDirName: `${OUTPUT}/sandbox`,
    cleanTempDir: 'always',
    ignorePatterns: ['/*', '!/package.json', '!/src', '!/test', '!/deploy', '!/docs', '!/examples', '!/tools'],
    disableTypeChecks: false,
  }
  const optionsFile = `${OUTPUT}/${part.name}.options.json`
  writeFileSync(optionsFile, JSON.stringify(options))
  const { status } = spawnSync(process.execPath, [`${STRYKER}/bin/stryker.js`, 'run', optionsFile], {
    stdio: 'inherit',
  })
  if (status !== 0) process.exit(1)
  return readMutants(report, files)
}

const paths = process.argv.slice(2).map(path => relative('.', path))
const isIn = (path: string, file: string) => `${file}/`.startsWith(`${path}/`)
const unknown = paths.find(path => !PARTS.some(({ sources }) => sources.some(file => isIn(path, file))))
if (unknown !== undefined) {
  console.error(`${unknown || '.'} is no folder or file with code to mutate: ${TOOL}/parts.ts lists them`)
  process.exit(2)
}

mkdirSync(OUTPUT, { recursive: true })
const summary: string[] = []
for (const part of PARTS) {
  const files = part.sources.filter(file => paths.length === 0 || paths.some(path => isIn(path, file)))
  if (files.length === 0) continue
  const mutants = mutate(part, files)
  const list = `${OUTPUT}/${part.name}-survivors.txt`
  writeFileSync(list, `${survivors(mutants).join('\n')}\n`)
  const name = files.length === part.sources.length ? part.name : `the chosen files of ${part.name}`
  summary.push('', ...folderScores(mutants), scoreLine(`${name}; the survivors are in ${list}`, mutants))
  const { requiredPercent = REQUIRED_PERCENT } = part
  if (percentKilled(mutants) < requiredPercent) {
    summary.push(`failed: the tests must kill ${requiredPercent} % of the mutants in ${name}`)
    process.exitCode = 1
  }
}
console.log(summary.join('\n'))
