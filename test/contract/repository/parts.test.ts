/** The table of parts, and how `npm test` runs them. Short shell commands stand in for the real parts. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { isAmong, ON_OWN_CODE, PARTS, type Part, partsOf } from '../../../tools/test/parts.ts'
import { runParts } from '../../../tools/test/run-parts.ts'
import { runnerOfFiles, SUITES } from '../../../tools/test/suites.ts'
import { summaryOf } from '../../../tools/test/summary.ts'
import { CLUSTERS } from '../../cluster/clusters.ts'

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'parts-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

async function run(part: Part) {
  const results = await Array.fromAsync(runParts([part], true))
  const { hasPassed, log } = results[0]!
  const logged = readFileSync(log!, 'utf8')
  for (const file of globSync('build/tests/stand-in.*')) rmSync(file)
  return { code: hasPassed ? 0 : 1, output: summaryOf(results), logged }
}

function npmTest(...args: string[]) {
  return spawnSync(process.execPath, ['tools/test/main.ts', ...args], { encoding: 'utf8' })
}

/** A part that runs a test file with this code. */
function testing(code: string): Part {
  const file = join(folder, 'one.test.mjs')
  writeFileSync(file, `import { describe, test } from 'node:test'; ${code}`)
  const command = `env -u NODE_TEST_CONTEXT CI=true '${process.execPath}' tools/test/run-tests.ts unit ${file}`
  return { name: 'stand-in', tier: 'ci', needsOwnCode: true, command }
}

const skipping = (reason: string) => testing(`test('the switch', { skip: '${reason}' })`)

test('arguments choose a part, a group or a tier, and none means the quick part', () => {
  const chosen = (...args: string[]) => JSON.parse(npmTest('--json', ...args).stdout)
  assert.deepEqual(chosen(), ['quick'])
  assert.deepEqual(chosen('debian', 'cluster/main'), ['debian/12', 'debian/13', 'cluster/main'])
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
  const { code, output } = await run(skipping('this clone lacks a file: fetch it'))
  assert.equal(code, 0)
  assert.match(output, /Not tested: this clone lacks a file: fetch it\n {2}- the switch\n.*\nTests: .*1 skipped/)
})

test('the summary names a failed test and its reason', async () => {
  const { output } = await run(testing(`test('the switch', () => { throw new Error('no address') })`))
  assert.match(output, /^Failed: .*one\.test\.mjs:1 the switch\nError: no address/m)
})

test('a property gets the same inputs in each run', async () => {
  const fastCheck = `import * as fc from '${import.meta.resolve('fast-check')}'`
  const printing = testing(`${fastCheck}; test('inputs', async () => { throw Error(await fc.sample(fc.uuid(), 1)) })`)
  const input = async () => /Error: (\S+)/.exec((await run(printing)).output)![1]
  assert.equal(await input(), await input())
})

test('a suite that cannot be loaded fails the part', async () => {
  assert.equal((await run(testing(`test('fine'); describe('broken', () => import('./missing.js'))`))).code, 1)
})

for (const [end, reason] of [
  ['process.abort()', /ended with SIGABRT\n.*Native stack trace/s],
  ['Promise.reject(new Error("too late"))', /ended with exit code 1\n.*too late/s],
] as const)
  test(`the log says why a file failed after its tests: ${end}`, async () => {
    const { code, logged } = await run(testing(`test('fine', () => { setTimeout(() => ${end}, 100) })`))
    assert.equal(code, 1)
    assert.match(logged, reason)
  })

test('a missing program fails the part', async () => {
  assert.equal((await run(skipping('not installed: bird'))).code, 1)
})

test('every scenario has a cluster, and every part a name of its own', () => {
  const scenarios = globSync('test/{cluster,faults/cluster}/**/*.test.ts').map(file => basename(file, '.test.ts'))
  assert.deepEqual(new Set(CLUSTERS.flatMap(cluster => cluster.scenarios)), new Set(scenarios))
  assert.equal(new Set(PARTS.map(({ name }) => name)).size, PARTS.length)
})

test("the upgrade and the images on other machines must pass on the release's own code", () => {
  const names = PARTS.filter(({ needsOwnCode }) => needsOwnCode).map(({ name }) => name)
  const upgrade = CLUSTERS.find(({ scenarios }) => scenarios.includes('helm-upgrade'))!
  assert.ok(names.includes(`cluster/${upgrade.name}`))
  for (const file of SUITES['guest-nodes']!) assert.ok(names.includes(`kernel/${basename(file, '.test.ts')}`), file)
  const isUnknown = (name: string) => !names.some(part => isAmong(part, [name]))
  assert.deepEqual(ON_OWN_CODE.filter(isUnknown), [])
})

test('no part draws fresh seeds', () => {
  const random = PARTS.map(({ command }) => command).filter(command => /(simulation|robustness)\/run/.test(command))
  assert.ok(random.length > 0)
  for (const command of random) assert.match(command, /--(seed|ci|release|pairs|handovers)\b/)
})

test('a release runs every unit test and every test in the lab once', () => {
  const suites = partsOf('release').flatMap(({ command }) => /run-tests\.ts (\w+)$/.exec(command)?.[1] ?? [])
  const expected = [...SUITES.unit!, ...SUITES.e2e!, ...SUITES.timers!]
  assert.deepEqual(suites.flatMap(name => SUITES[name]).sort(), expected.sort())
})
