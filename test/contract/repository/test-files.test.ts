/** `npm test` with files, folders and options of Node's test runner. */
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { filesOf } from '../../../tools/test/selection.ts'
import { until } from '../../framework/until.ts'

const folder = mkdtempSync(join(tmpdir(), 'test-files-'))
after(() => rmSync(folder, { recursive: true }))

const FILE = join(folder, 'colors.test.ts')
const MODULE = join(folder, 'colors.ts')
writeFileSync(MODULE, "export const color = 'red'")
writeFileSync(
  FILE,
  `import { test } from 'node:test'
  import { color } from './colors.ts'
  test('the color is ' + color)
  test('another test')`,
)

/** The variables of this run would make the inner one report to it. */
const env = { PATH: `${dirname(process.execPath)}:${process.env.PATH}`, HOME: process.env.HOME, TMPDIR: folder }
const node = (...args: string[]) => spawnSync(process.execPath, args, { env, encoding: 'utf8' })
const npmTest = (...args: string[]) => node('tools/test/main.ts', ...args)
/** `npm test` would first rebuild a stale dist/, which other tests are using. */
const RUNNER = ['tools/test/run-tests.ts', 'unit', FILE]

const REFUSED: [args: string[], reason: RegExp][] = [
  [['src/core/ip/range.test.ts', 'src/core/ip/rnge.test.ts'], /no part, file or folder 'src\/core\/ip\/rnge.test.ts'/],
  [['src/core/ip', '--wach'], /Unknown option '--wach'/],
  [['src/core/ip', '--release'], /--release is only for parts/],
  [['--list', '--watch'], /--watch is only for files and folders/],
  [['static', 'src/core/ip'], /the part 'static' cannot run together with 'src\/core\/ip'/],
  [['src/core/ip/range.ts'], /is not a test file/],
  [['docs'], /has no test files/],
  [['test/cluster'], /need a cluster/],
  [['test/faults/cluster/diagnose.test.ts'], /npm run test:cluster -- diagnose/],
]
for (const [args, reason] of REFUSED)
  test(`npm test -- ${args.join(' ')} is refused`, () => {
    const { status, stderr } = npmTest(...args)
    assert.equal(status, 2)
    assert.match(stderr, reason)
  })

test('a folder stands for its tests without the slow ones, and no file runs twice', () => {
  const all = globSync('test/simulation/**/*.test.ts')
  const expected = all.filter(file => !file.endsWith('.slow.test.ts')).sort()
  assert.ok(expected.length < all.length)
  assert.deepEqual(filesOf(['./test/simulation/', expected[0]!]), expected)
})

test('a name filter chooses tests, and fails if it chooses none', () => {
  const some = node(...RUNNER, '--test-name-pattern=color')
  assert.equal(some.status, 0)
  assert.match(some.stdout, /unit: 1 passed/)
  assert.equal(node(...RUNNER, '--test-name-pattern=shape').status, 1)
})

test('the coverage names the code that the tests have run', () => {
  assert.match(node(...RUNNER, '--experimental-test-coverage').stdout, /colors\.ts +\| 100/)
})

test('watch mode runs a file again when its import changes', async t => {
  const watcher = spawn(process.execPath, [...RUNNER, '--watch'], { env })
  t.after(() => watcher.kill())
  let output = ''
  watcher.stdout.on('data', data => {
    output += data
  })
  await until(() => output.includes('the color is red'), 'the first run')
  writeFileSync(MODULE, "export const color = 'blue'")
  await until(() => output.includes('the color is blue'), 'the second run')
})
