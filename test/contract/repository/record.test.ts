/** `npm run test:release` and its record, in a repository of its own. Shell commands stand in for the real parts. */
import assert from 'node:assert/strict'
import { execSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { RECORD } from '../../../tools/git.ts'

let folder = ''
let cwd = ''
const git = (args: string) => execSync(`git -c user.name=a -c user.email=a@example.com ${args}`, { cwd }).toString()
const write = (file: string, text: string) => writeFileSync(join(cwd, file), text)
const recorded = () => JSON.parse(readFileSync(join(cwd, RECORD), 'utf8'))

function commit(files: Record<string, string> = {}): void {
  for (const [file, text] of Object.entries(files)) write(file, text)
  git('add --all')
  git('commit --quiet --message=change')
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'record-'))
  cwd = join(folder, 'first')
  mkdirSync(join(cwd, 'test'), { recursive: true })
  git('init --quiet')
  commit({ [RECORD]: '{}', 'package.json': '{"version":"1.0.0"}', '.gitignore': 'build', 'code.ts': '1' })
})
afterEach(() => rmSync(folder, { recursive: true }))

/** The part `own` must pass on the release's own code. `named` parts run even if they have passed. */
function release(commands: { own?: string; other?: string } = {}, named?: string[]) {
  const log = join(folder, 'ran')
  writeFileSync(log, '')
  const parts = Object.entries({ own: 'true', other: 'true', ...commands }).map(([name, command]) => ({
    name,
    needsOwnCode: name === 'own',
    command: `echo ${name} >>${log}; ${command}`,
  }))
  const due = named ? JSON.stringify(parts.filter(({ name }) => named.includes(name))) : 'missingOf(parts)'
  const script = `import { completeRecord, missingOf } from '${import.meta.resolve('../../../tools/test/release.ts')}'
    const parts = ${JSON.stringify(parts)}
    process.exitCode = (await completeRecord(parts, ${due})) ? 0 : 1`
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--eval', script], { cwd, encoding: 'utf8' })
  return { status, output: stdout + stderr, ran: readFileSync(log, 'utf8').match(/.+/g) ?? [] }
}

test('a failure stops no other part, and only the failed one runs again', () => {
  const first = release({ other: 'false' })
  assert.deepEqual([first.status, first.ran], [1, ['other', 'own']])
  assert.match(first.output, /^other {2}FAILED .*other\.log$/m)
  assert.equal(recorded().own.commit, git('rev-parse --short=12 HEAD').trim())
  const second = release()
  assert.deepEqual([second.status, second.ran], [0, ['other']])
  assert.deepEqual(release().ran, [])
})

test('a run that was stopped goes on in another clone', () => {
  release({ own: 'kill -KILL $PPID' })
  commit()
  git('clone --quiet . ../second')
  cwd = join(folder, 'second')
  const { status, ran } = release()
  assert.deepEqual([status, ran], [0, ['own']])
})

test('named parts do not make an incomplete record pass', () => {
  const { status, output } = release({}, ['own'])
  assert.equal(status, 1)
  assert.match(output, /has a pass of 1 of 2 parts/)
})

test('a failure removes the earlier pass', () => {
  release()
  assert.equal(release({ other: 'false' }, ['other']).status, 1)
  assert.deepEqual(Object.keys(recorded()), ['own'])
})

test("a commit of the record repeats nothing, other code the release's own parts, and another version all", () => {
  release()
  commit()
  assert.deepEqual(release().ran, [])
  commit({ 'code.ts': '2' })
  assert.deepEqual(release().ran, ['own'])
  commit({ 'package.json': '{"version":"1.1.0"}' })
  assert.deepEqual(release().ran, ['other', 'own'])
})

test('a pass on code that was given up does not count', () => {
  commit({ 'code.ts': '2' })
  release()
  git('revert --no-commit HEAD')
  git('reset --quiet HEAD~')
  assert.deepEqual(release().ran, ['other', 'own'])
})

for (const file of ['code.ts', 'new.ts']) {
  test(`nothing runs while ${file} is not committed`, () => {
    write(file, '2')
    const { status, output, ran } = release()
    assert.deepEqual([status, ran], [2, []])
    assert.match(output, /first commit/)
  })

  test(`a part does not count if ${file} changes while it runs`, () => {
    assert.equal(release({ other: `echo 2 >${file}` }).status, 2)
    assert.deepEqual(recorded(), {})
  })
}

test('a test that is skipped for want of data leaves its part missing, but not one for want of a kernel', () => {
  const skipping = (reason: string) =>
    `echo '${JSON.stringify({ passed: 1, failed: [], skipped: [{ test: 'one', reason }] })}' >$TEST_REPORT`
  const { output } = release({ own: skipping('this kernel lacks VRF'), other: skipping('this clone lacks a file') })
  assert.deepEqual(Object.keys(recorded()), ['own'])
  assert.match(output, /Not tested: this clone lacks a file/)
})
