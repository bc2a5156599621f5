/** The table of parts, and how `npm test` runs them. Short shell commands stand in for the real parts. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { PARTS, type Part, partsOf } from '../../../tools/test/parts.ts'
import { Results } from '../../../tools/test/results.ts'
import { type Options, runParts } from '../../../tools/test/run-parts.ts'
import { runnerOfFiles, SUITES } from '../../../tools/test/suites.ts'
import { summaryOf } from '../../../tools/test/summary.ts'
import { CLUSTERS } from '../../cluster/clusters.ts'
import { COMPARED_CLUSTERS } from '../../upstream/clusters.ts'

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'parts-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

function part(name: string, command = 'true'): Part {
  return { name, tier: 'ci', command: `echo ${name} >>${folder}/ran; ${command}` }
}

async function run(parts: Part[], options: Partial<Options> = {}) {
  writeFileSync(join(folder, 'ran'), '')
  const results = new Results(folder, { keepsLogs: true })
  const havePassed = await runParts({ parts, results, resume: false, commit: 'first', print: () => {}, ...options })
  const ran = readFileSync(join(folder, 'ran'), 'utf8').match(/.+/g)
  return { code: havePassed ? 0 : 1, output: summaryOf(parts, results), ran }
}

function npmTest(...args: string[]) {
  return spawnSync(process.execPath, ['tools/test/main.ts', ...args], { encoding: 'utf8' })
}

/** A part that runs a test file with this code. */
function testing(code: string): Part {
  const file = join(folder, 'one.test.mjs')
  writeFileSync(file, `import { describe, test } from 'node:test'; ${code}`)
  return part('suite', `env -u NODE_TEST_CONTEXT CI=true '${process.execPath}' tools/test/run-tests.ts unit ${file}`)
}

const skipping = (reason: string) => testing(`test('the switch', { skip: '${reason}' })`)

test('a failure does not stop the run, and --resume repeats only that part', async () => {
  const first = await run([part('a'), part('b', 'false'), part('c')])
  assert.deepEqual([first.code, first.ran], [1, ['a', 'b', 'c']])
  assert.match(first.output, /^b {2}FAILED .*b\.log$/m)
  const second = await run([part('a'), part('b'), part('c')], { resume: true, commit: 'second' })
  assert.deepEqual([second.code, second.ran], [0, ['b']])
  assert.match(second.output, /^a {2}passed {2}first .*\nb {2}passed {2}second .*\nc .*\n3 of 3 parts have passed/m)
})

test('an interrupted run does not inherit what an older run has passed', async () => {
  const parts = [part('a'), part('b')]
  await run(parts)
  await assert.rejects(run(parts, { print: line => assert.doesNotMatch(line, /^\[2\/2/) }))
  assert.deepEqual((await run(parts, { resume: true })).ran, ['b'])
})

test('arguments choose a part, a group or a tier, and none means the quick part', () => {
  const chosen = (...args: string[]) => JSON.parse(npmTest('--json', ...args).stdout)
  assert.deepEqual(chosen(), ['quick'])
  assert.deepEqual(chosen('debian', 'cluster/frr'), ['debian/12', 'debian/13', 'cluster/frr'])
  assert.deepEqual(chosen('--tier=ci').slice(0, 3), ['static', 'quick', 'long'])
  const { status, stderr } = npmTest('clus')
  assert.deepEqual(
    [status, stderr],
    [2, "metallb: there is no part, file or folder 'clus': npm test -- --list shows the parts\n"],
  )
})

test('a single file gets only the programs that it needs', () => {
  assert.equal(runnerOfFiles(['src/core/ip/range.test.ts']), 'unit')
  assert.equal(runnerOfFiles(['src/core/ip/range.test.ts', 'test/contract/adapters/netlink.test.ts']), 'quick')
  assert.equal(runnerOfFiles(['test/interop/bfd.test.ts']), 'slow')
})

test('missing data fails no part, and the summary says how to supply it', async () => {
  const { code, output } = await run([skipping('this clone lacks a file: fetch it')])
  assert.equal(code, 0)
  assert.match(output, /Not tested: this clone lacks a file: fetch it\n {2}- the switch\n.*\nTests: .*1 skipped/)
})

test('the summary names a failed test and its reason', async () => {
  const { output } = await run([testing(`test('the switch', () => { throw new Error('no address') })`)])
  assert.match(output, /^Failed: .*one\.test\.mjs:1 the switch\nError: no address/m)
})

test('a property gets the same inputs in each run', async () => {
  const fastCheck = `import * as fc from '${import.meta.resolve('fast-check')}'`
  const printing = testing(`${fastCheck}; test('inputs', async () => { throw Error(await fc.sample(fc.uuid(), 1)) })`)
  const input = async () => /Error: (\S+)/.exec((await run([printing])).output)![1]
  assert.equal(await input(), await input())
})

test('a suite that cannot be loaded fails the part', async () => {
  assert.equal((await run([testing(`test('fine'); describe('broken', () => import('./missing.js'))`)])).code, 1)
})

for (const [end, reason] of [
  ['process.abort()', /ended with SIGABRT\n.*Native stack trace/s],
  ['Promise.reject(new Error("too late"))', /ended with exit code 1\n.*too late/s],
] as const)
  test(`the log says why a file failed after its tests: ${end}`, async () => {
    assert.equal((await run([testing(`test('fine', () => { setTimeout(() => ${end}, 100) })`)])).code, 1)
    assert.match(readFileSync(join(folder, 'suite.log'), 'utf8'), reason)
  })

test('a missing program fails the part', async () => {
  assert.equal((await run([skipping('not installed: bird')])).code, 1)
})

test('every scenario has a cluster, and every part a name of its own', () => {
  const scenarios = globSync('test/{cluster,faults/cluster}/**/*.test.ts').map(file => basename(file, '.test.ts'))
  assert.deepEqual(new Set(CLUSTERS.flatMap(cluster => cluster.scenarios)), new Set(scenarios))
  assert.equal(new Set(PARTS.map(({ name }) => name)).size, PARTS.length)
})

test('the weekly tier runs every cluster and every slow file', () => {
  const commands = partsOf('weekly').map(({ command }) => command.replaceAll("'", ''))
  const calls = [
    ...CLUSTERS.map(({ name }) => `cluster/run.ts --cluster ${name}`),
    ...COMPARED_CLUSTERS.map(({ name }) => `upstream/run.ts --cluster ${name}`),
    ...SUITES.slow!.map(file => `slow ${file}`),
  ]
  const listed = commands.flatMap(command => /(\w+\/run.ts --cluster |slow )\S+$/.exec(command)?.[0] ?? [])
  assert.deepEqual(listed.sort(), calls.sort())
})

test('a release waits for the upgrade but not for the newest Node.js, and runs only fixed seeds', () => {
  const names = partsOf('release').map(({ name }) => name)
  const upgrade = CLUSTERS.find(({ scenarios }) => scenarios.includes('helm-upgrade'))!
  assert.ok(names.includes(`cluster/${upgrade.name}`))
  assert.equal(PARTS.find(({ name }) => name === 'newest-node')?.tier, 'weekly')
  const commands = partsOf('release').map(({ command }) => command)
  const random = commands.filter(command => /(simulation|robustness)\/run/.test(command))
  for (const command of random) assert.match(command, /--(seed|ci|release|pairs)\b/)
})

test('a release waits for the images on every other kernel and processor', () => {
  const files = partsOf('release').flatMap(({ command }) => /guest-nodes '(.+)'$/.exec(command)?.[1] ?? [])
  assert.deepEqual(files, SUITES['guest-nodes'])
})

test('the weekly tier runs every unit test and every test in the lab once', () => {
  const suites = partsOf('weekly').flatMap(({ command }) => /run-tests\.ts (\w+)$/.exec(command)?.[1] ?? [])
  assert.deepEqual(suites.flatMap(name => SUITES[name]).sort(), [...SUITES.unit!, ...SUITES.e2e!].sort())
})

test('CI ends within an hour on a slow processor, and each part leaves a job of one hour the time to install', () => {
  assert.ok(partsOf('ci').reduce((sum, { minutes = 0 }) => sum + minutes, 0) * 1.8 <= 60)
  for (const { name, minutes = 0 } of PARTS) assert.ok(minutes <= 45, name)
})
