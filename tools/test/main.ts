/** Runs the files that the arguments of `npm test` name, or runs or lists parts of the table in parts.ts. */
import { spawnSync } from 'node:child_process'
import { globSync } from 'node:fs'
import { isAmong, PARTS, type Part, partsOf, TIERS } from './parts.ts'
import { completeRecord, missingOf } from './release.ts'
import { runParts } from './run-parts.ts'
import { commandOf, RUNNERS, type Runner } from './runners.ts'
import { filesOf, NODE_OPTIONS, NODE_USAGE, readArguments, refuse } from './selection.ts'
import { runnerOfFiles } from './suites.ts'
import { listOf, summaryOf } from './summary.ts'

const USAGE = `usage: npm test -- [OPTION …] [PART or GROUP …]
  --tier TIER   without a name, the parts of ${TIERS.join(', ')} (default: commit)
  --list        lists all parts, or the chosen ones, and runs none; --json prints only their names
  --release     runs those whose pass the record lacks, or the named ones, and enters their results
usage: npm test -- [OPTION …] FILE or FOLDER …
${NODE_USAGE}`

const FLAG = { type: 'boolean', default: false } as const
const PART_OPTIONS = { tier: { type: 'string' }, list: FLAG, json: FLAG, release: FLAG } as const

const args = process.argv.slice(2)
if (args[0] === '--runner') callRunner(RUNNERS[args[1] as keyof typeof RUNNERS], args.slice(2))
else if (namesFiles()) runFiles()
else await runTable()

/** The scripts such as `npm run test:cluster` pass their arguments on. */
function callRunner(runner: Runner, args: readonly string[]): void {
  process.exitCode = spawnSync('bash', ['-c', commandOf(runner, args)], { stdio: 'inherit' }).status ?? 1
}

/** Refuses a name that is neither a part nor a path, and a mixture of both kinds. */
function namesFiles(): boolean {
  const { positionals: names, tokens } = readArguments({ ...PART_OPTIONS, ...NODE_OPTIONS }, USAGE)
  const isPart = (name: string) => PARTS.some(part => isAmong(part.name, [name]))
  const paths = names.filter(name => !isPart(name))
  const unknown = paths.find(path => globSync(path).length === 0)
  if (unknown !== undefined) refuse(`there is no part, file or folder '${unknown}': npm test -- --list shows the parts`)

  const hasPaths = paths.length > 0
  const part = names.find(isPart)
  if (hasPaths && part !== undefined) refuse(`the part '${part}' cannot run together with '${paths[0]}'`)
  for (const token of tokens)
    if (token.kind === 'option' && !(token.name in (hasPaths ? NODE_OPTIONS : PART_OPTIONS)))
      refuse(`${token.rawName} is only for ${hasPaths ? 'parts' : 'files and folders'}\n${USAGE}`)
  return hasPaths
}

function runFiles(): void {
  const { positionals: paths, tokens } = readArguments(NODE_OPTIONS, USAGE)
  const files = filesOf(paths)
  const scenario = files
    .map(file => /^test\/(?:faults\/)?cluster\/(?:.+\/)?(.+)\.test\.ts$/.exec(file)?.[1])
    .find(Boolean)
  if (scenario !== undefined) refuse(`a scenario needs its cluster: npm run test:cluster -- ${scenario}`)
  const options = tokens
    .filter(token => token.kind === 'option')
    .map(({ rawName, value }) => (value === undefined ? rawName : `${rawName}=${value}`))
  callRunner(RUNNERS[runnerOfFiles(files)], [...options, ...files])
}

async function runTable(): Promise<void> {
  const { values, positionals: names } = readArguments(PART_OPTIONS, USAGE)
  const ofTier = partsOfTier(values.tier ?? (values.list || values.release ? 'release' : 'commit'))
  const due = values.release ? missingOf(ofTier) : ofTier
  const parts = names.length > 0 ? PARTS.filter(part => isAmong(part.name, names)) : due
  if (values.json) console.log(JSON.stringify(parts.map(({ name }) => name)))
  else if (values.list) console.log(listOf(parts))
  else if (values.release) process.exitCode = (await completeRecord(PARTS, parts)) ? 0 : 1
  else {
    const results = await Array.fromAsync(runParts(parts, false))
    if (parts.length > 1) console.log(`\n${summaryOf(results)}`)
    process.exitCode = results.every(({ hasPassed }) => hasPassed) ? 0 : 1
  }
}

function partsOfTier(name: string): Part[] {
  return partsOf(TIERS.find(tier => tier === name) ?? refuse(`there is no tier '${name}', only ${TIERS.join(', ')}`))
}
