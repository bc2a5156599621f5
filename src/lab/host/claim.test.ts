import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { whyNoLinux } from '../../../test/framework/skip.ts'
import { claimLab, holderOf, holdsLab, LabInUse, labDirectory, releaseLab } from './claim.ts'

const skip = whyNoLinux()

const NAME = `unit-${process.pid}`

test('only one process can claim a lab name, until it releases it or ends', { skip }, async t => {
  t.after(() => releaseLab(NAME))
  const program = new URL('./claim.ts', import.meta.url)
  const script =
    `import { claimLab } from '${program}'; await claimLab('${NAME}', '/there'); ` +
    "setInterval(() => process.send('claimed'), 100)"
  const args = ['--input-type=module-typescript', '-e', script]
  const other = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] })
  await once(other, 'message')
  assert.equal(labDirectory(NAME), '/there')
  await assert.rejects(claimLab(NAME, '/here'), (error: Error) => {
    assert.ok(error instanceof LabInUse)
    assert.equal(error.message, `lab '${NAME}' is running already (pid ${other.pid}, folder /there)`)
    return true
  })
  other.kill('SIGKILL')
  await once(other, 'exit')
  await claimLab(NAME, '/here')
  assert.equal(holderOf(NAME)?.pid, process.pid)
  releaseLab(NAME)
  assert.equal(holdsLab(NAME), false)
  assert.equal(holderOf(NAME), undefined)
})

test('only one of several concurrent claims succeeds', { skip }, async t => {
  t.after(() => releaseLab(NAME))
  const results = await Promise.allSettled(Array.from({ length: 8 }, () => claimLab(NAME, '/here')))
  assert.equal(results.filter(({ status }) => status === 'fulfilled').length, 1)
  releaseLab(NAME)
  assert.equal(existsSync(`/tmp/metallb-lab-${NAME}.lock`), false)
})
