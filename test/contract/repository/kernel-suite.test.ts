/** What `npm run test:kernel` runs, and what it counts as a failure. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { KERNEL_TESTS, parseResult } from '../../../tools/kernel/tests.ts'

test('it runs every file that skips a test for want of a kernel feature', () => {
  const skips = (file: string) => /(kernelLacks|whyNoTcpAo)\(/.test(readFileSync(file, 'utf8'))
  const files = [...globSync('test/**/*.test.ts').filter(skips), ...globSync('test/kernel/*.test.ts')]
  assert.deepEqual(Object.keys(KERNEL_TESTS).sort(), files.sort())
})

test('failed and skipped tests, skipped suites and missing tests are failures', () => {
  const program = `const { describe, test } = require('node:test')
    test('VLAN', () => {})
    describe('links', () => test('bond', () => { throw new Error() }))
    describe('BGP', () => test('VRF', t => t.skip('no device')))
    describe('TCP-AO', { skip: 'no BIRD' }, () => {})`
  const { stdout } = spawnSync(process.execPath, ['--test-reporter=tap', '-e', program], { env: {}, encoding: 'utf8' })
  assert.deepEqual(parseResult(stdout, ['VLAN', 'IPVS']), {
    passed: 1,
    failures: ['failed: bond', 'skipped: VRF: no device', 'skipped: TCP-AO: no BIRD', 'no test of IPVS ran'],
  })
})

test('a report that breaks off is a failure', () => {
  assert.deepEqual(parseResult('TAP version 13\nok 1 - VLAN\n', ['VLAN']).failures, ['did not run to its end'])
})
