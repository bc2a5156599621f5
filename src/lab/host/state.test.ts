import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { whyNoLinux } from '../../../test/framework/skip.ts'
import { isRunning, readState, recordOf, writeState } from './state.ts'

test('isRunning compares the start time, so that a reused pid is another process', { skip: whyNoLinux() }, async () => {
  const own = recordOf('self', process.pid)
  assert.equal(isRunning(own), true)
  assert.equal(isRunning({ ...own, started: '1' }), false)
  const child = spawn('sleep', ['60'])
  await once(child, 'spawn')
  const record = recordOf('child', child.pid!)
  assert.equal(isRunning(record), true)
  child.kill('SIGKILL')
  await once(child, 'exit')
  assert.equal(isRunning(record), false)
})

test('readState returns the written state, or undefined if the file is missing or invalid', t => {
  const dir = mkdtempSync(join(tmpdir(), 'metallb-state-'))
  t.after(() => rmSync(dir, { recursive: true }))
  assert.equal(readState(dir), undefined)
  const state = { name: 'x', processes: [recordOf('self', process.pid)] }
  writeState(dir, state)
  assert.deepEqual(readState(dir), state)
  writeFileSync(join(dir, 'state.json'), '{"name":')
  assert.equal(readState(dir), undefined)
})
