import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { findProgram } from './plugin-program.ts'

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
