/** Chooses parts of the table in parts.ts by the arguments of `npm test`, and runs or lists them. */
import { spawnSync } from 'node:child_process'
import { relative } from 'node:path'
import { parseArgs } from 'node:util'
import { isNamed, PARTS, type Part, partsOf, TIERS } from './parts.ts'
import { Results } from './results.ts'
import { runParts } from './run-parts.ts'
import { commandOf, RUNNERS, type Runner } from './runners.ts'
import { runnerOfFiles } from './suites.ts'
import { listOf, summaryOf } from './summary.ts'

const USAGE = `usage: npm test -- [OPTION …] [PART or GROUP …]
       npm test -- FILE.test.ts …
  --tier TIER   without a name, the parts of ${TIERS.join(', ')} (default: commit)
  --list        lists all parts, or the chosen ones, and runs none; --json prints only their names
  --summary     shows their latest results
  --resume      leaves out those that have passed
  --quiet       writes their output to build/tests/PART.log`

const args = process.argv.slice(2)
if (args[0] === '--runner') callRunner(RUNNERS[args[1] as keyof typeof RUNNERS], args.slice(2))
else if (args[0]?.endsWith('.test.ts')) runFiles(args)
else await runTable()

/** The scripts such as `npm run test:cluster` pass their arguments on. */
function callRunner(runner: Runner, args: readonly string[]): void {
  process.exitCode = spawnSync('bash', ['-c', commandOf(runner, args)], { stdio: 'inherit' }).status ?? 1
}

function runFiles(files: readonly string[]): void {
  const scenario = files.map(file => /test\/cluster\/(?:.+\/)?(.+)\.test\.ts$/.exec(file)?.[1]).find(Boolean)
  if (scenario !== undefined) refuse(`a scenario needs its cluster: npm run test:cluster -- ${scenario}`)
  callRunner(RUNNERS[runnerOfFiles(files.map(file => relative('.', file)))], files)
}

async function runTable(): Promise<void> {
  const { values, positionals: names } = readArguments()
  const tier = values.tier ?? (values.list ? 'weekly' : 'commit')
  const chosen = names.length > 0 ? partsNamed(names) : partsOfTier(tier)
  const parts = chosen.filter(({ name }) => !(values['without-quick'] && name === 'quick'))
  const results = new Results('build/tests', { keepsLogs: values.quiet })
  if (values.json) console.log(JSON.stringify(parts.map(({ name }) => name)))
  else if (values.list) console.log(listOf(parts))
  else if (values.summary) console.log(summaryOf(parts, results))
  else {
    const described = spawnSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8' })
    const commit = described.stdout?.trim() || 'no commit'
    const havePassed = await runParts({ parts, results, resume: values.resume, commit, print: console.log })
    if (parts.length > 1 || values.quiet) console.log(`\n${summaryOf(parts, results)}`)
    process.exitCode = havePassed ? 0 : 1
  }
}

function readArguments() {
  const flag = { type: 'boolean', default: false } as const
  const options = {
    tier: { type: 'string' },
    list: flag,
    json: flag,
    summary: flag,
    resume: flag,
    quiet: flag,
    'without-quick': flag,
  } as const
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return refuse(`${(error as Error).message}\n${USAGE}`)
  }
}

function partsNamed(names: readonly string[]): Part[] {
  const unknown = names.find(name => !PARTS.some(part => isNamed(part, name)))
  if (unknown !== undefined) refuse(`there is no part '${unknown}': npm test -- --list shows them`)
  return PARTS.filter(part => names.some(name => isNamed(part, name)))
}

function partsOfTier(name: string): Part[] {
  return partsOf(TIERS.find(tier => tier === name) ?? refuse(`there is no tier '${name}', only ${TIERS.join(', ')}`))
}

function refuse(message: string): never {
  console.error(`metallb: ${message}`)
  process.exit(2)
}
