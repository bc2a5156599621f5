import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withPrivilegesForLab, withPrivilegesForNewLab } from './privilege.ts'

test('on another system than Linux the lab says so, before it runs a program', async t => {
  t.mock.property(process, 'platform', 'darwin')
  await assert.rejects(withPrivilegesForNewLab(), /the lab needs Linux/)
  await assert.rejects(withPrivilegesForLab('lab'), /the lab needs Linux/)
})
