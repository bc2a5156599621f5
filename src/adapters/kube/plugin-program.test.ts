import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { findProgram, launchOf } from './plugin-program.ts'

const PATH = mkdtempSync(join(tmpdir(), 'my plugins-'))
after(() => rmSync(PATH, { recursive: true }))
for (const name of ['login', 'login.cmd', 'both.cmd', 'both.exe']) writeFileSync(join(PATH, name), '', { mode: 0o755 })

test('on Windows a name gets the first ending of PATHEXT with which it exists', t => {
  t.mock.property(process, 'platform', 'win32')
  assert.equal(findProgram('login', { PATH }), join(PATH, 'login.cmd'))
  assert.equal(findProgram('both', { PATH }), join(PATH, 'both.exe'))
  assert.equal(findProgram('both', { PATH, PATHEXT: '.CMD;.EXE' }), join(PATH, 'both.cmd'))
  assert.equal(findProgram('both.cmd', { PATH }), join(PATH, 'both.cmd'))
})

test('on Windows only a batch file goes through the shell, with quotes where cmd needs them', t => {
  t.mock.property(process, 'platform', 'win32')
  assert.deepEqual(launchOf('both', ['a b'], { PATH }), { file: 'both', args: ['a b'], shell: false })
  assert.deepEqual(launchOf('login', ['--id=1', '', 'a&b', 'say "x"', 'C:\\my dir\\'], { PATH }), {
    file: `"${join(PATH, 'login.cmd')}" --id=1 "" "a&b" "say ""x""" "C:\\my dir\\\\"`,
    args: [],
    shell: true,
  })
})

test('elsewhere no plugin goes through a shell', t => {
  t.mock.property(process, 'platform', 'darwin')
  assert.deepEqual(launchOf('login.cmd', ['a&b'], { PATH }), { file: 'login.cmd', args: ['a&b'], shell: false })
})
