import assert from 'node:assert/strict'
import { test } from 'node:test'
import { manualCommand } from './manual.ts'

test('a link becomes a command, in which a guide needs no folder', () => {
  assert.equal(
    manualCommand('docs/guide/bgp.md#one-bgppeer-for-all-racks'),
    'metallbctl docs bgp one-bgppeer-for-all-racks',
  )
  assert.equal(manualCommand('docs/reference/bgp.md'), 'metallbctl docs reference/bgp')
})
