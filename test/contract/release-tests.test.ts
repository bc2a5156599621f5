/** `npm run test:release`, with short shell commands as its parts. */
import assert from 'node:assert/strict'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { PARTS, type Part } from '../../tools/release-tests/parts.ts'
import { Results } from '../../tools/release-tests/results.ts'
import { type Options, runParts } from '../../tools/release-tests/run-parts.ts'
import { CLUSTERS } from '../cluster/clusters.ts'

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'release-tests-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const part = (name: string, command = 'true') => ({ name, command: `echo ${name} >>${folder}/ran; ${command}` })

async function run(parts: Part[], options: Partial<Options> = {}) {
  const lines: string[] = []
  writeFileSync(join(folder, 'ran'), '')
  const code = await runParts({
    parts,
    results: new Results(folder),
    names: [],
    resume: false,
    commit: 'first',
    print: line => lines.push(line),
    ...options,
  })
  return { code, output: lines.join('\n'), ran: readFileSync(join(folder, 'ran'), 'utf8').match(/.+/g) }
}

/** A part that runs a test file with this code. */
function testing(code: string): Part {
  const file = join(folder, 'one.test.mjs')
  writeFileSync(file, `import { describe, test } from 'node:test'; ${code}`)
  return part('suite', `env -u NODE_TEST_CONTEXT '${process.execPath}' tools/run-tests.ts unit ${file}`)
}

const skipping = (reason: string) => testing(`test('the switch', { skip: '${reason}' })`)

test('a failure does not stop the run, and --resume repeats only that part', async () => {
  const first = await run([part('a'), part('b', 'false'), part('c')])
  assert.deepEqual([first.code, first.ran], [1, ['a', 'b', 'c']])
  assert.match(first.output, /^b {2}FAILED .*b\.log$/m)
  const second = await run([part('a'), part('b'), part('c')], { resume: true, commit: 'second' })
  assert.deepEqual([second.code, second.ran], [0, ['b']])
  assert.match(second.output, /^a {2}passed {2}first .*\nb {2}passed {2}second .*\n.*\n3 of 3 parts have passed/m)
})

test('an interrupted run does not inherit what an older run has passed', async () => {
  const parts = [part('a'), part('b')]
  await run(parts)
  await assert.rejects(run(parts, { print: line => assert.doesNotMatch(line, /^\[2\/2/) }))
  assert.deepEqual((await run(parts, { resume: true })).ran, ['b'])
})

test('a name selects a part or a group, and the summary shows the others as not run', async () => {
  const parts = [part('slow/a'), part('slow/b'), part('slower')]
  const { ran, output } = await run(parts, { names: ['slow'] })
  assert.deepEqual(ran, ['slow/a', 'slow/b'])
  assert.match(output, /^slower {2}not run\n2 of 3 parts/m)
  assert.equal((await run(parts, { names: ['fast'] })).code, 2)
})

test('missing data fails no part, and the summary says how to supply it', async () => {
  const { code, output } = await run([skipping('this clone lacks a file: fetch it')])
  assert.equal(code, 0)
  assert.match(output, /Not tested: this clone lacks a file: fetch it\n {2}- the switch\n.*1 skipped/)
})

test('a suite that cannot be loaded fails the part', async () => {
  assert.equal((await run([testing(`test('fine'); describe('broken', () => import('./missing.js'))`)])).code, 1)
})

test('a missing program fails the part', async () => {
  assert.equal((await run([skipping('not installed: bird')])).code, 1)
})

test('every scenario has a cluster, and every part a name of its own', () => {
  const scenarios = globSync('test/cluster/*.test.ts').map(file => basename(file, '.test.ts'))
  assert.deepEqual(new Set(CLUSTERS.flatMap(cluster => cluster.scenarios)), new Set(scenarios))
  assert.equal(new Set(PARTS.map(({ name }) => name)).size, PARTS.length)
})
