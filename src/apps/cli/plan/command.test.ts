import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { programFile } from '../../../lab/programs.ts'

const MAIN = programFile('metallbctl')
const EXAMPLE = 'test/golden/plan'

function plan(args: readonly string[], input = '') {
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, 'plan', ...args], { encoding: 'utf8', input })
  return { status, stdout, stderr }
}

test('a changed pool moves a Service, in JSON and as the guide shows', () => {
  const files = ['-f', `${EXAMPLE}/cluster.yaml`, '--with', `${EXAMPLE}/change.yaml`]
  const { status, stdout } = plan([...files, '-o', 'json'])
  assert.equal(status, 0)
  assert.deepEqual(JSON.parse(stdout), JSON.parse(readFileSync(`${EXAMPLE}/plan.json`, 'utf8')))
  const text = plan(files).stdout
  assert.match(text, /Service default\/web: 192\.0\.2\.11 from pool lan/)
  const [, shown] = /```text\n(.*?)```/s.exec(readFileSync('docs/guide/check-a-change.md', 'utf8'))!
  assert.ok(text.slice(text.indexOf('\n\n') + 2).startsWith(shown!), text)
})

test('the first line says what was compared, and that no cluster was read', () => {
  const [cluster, change] = [`${EXAMPLE}/cluster.yaml`, `${EXAMPLE}/change.yaml`]
  const firstLine = (...args: string[]) => plan(args).stdout.split('\n')[0]!
  assert.match(firstLine('-f', change), /^Compared: .*change\.yaml .*statuses.*\. No cluster was read.*--live --with/)
  assert.match(firstLine('-f', cluster, '--with', change), /cluster\.yaml before and after .*change\.yaml\. No cluster/)
})

test('the exit code tells the kind of error', () => {
  const bad = 'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: { name: p }\nspec: { addresses: [x] }\n'
  const invalid = plan(['-f', '-'], bad)
  assert.equal(invalid.status, 1)
  assert.match(invalid.stderr, /IPAddressPool metallb-system\/p spec\.addresses\[0\]: .*invalid CIDR "x"/)
  assert.equal(plan(['-f', '/no/such/file']).status, 2)
  assert.equal(plan([]).status, 3)
  assert.equal(plan(['--live', '-f', '-']).status, 3)
  assert.equal(plan(['--live', '--kubeconfig', '/no/such/file']).status, 4)
})

test('Endpoints in the files or in the change are named as ignored', () => {
  const endpoints =
    '{apiVersion: v1, kind: Endpoints, metadata: {name: nas}, subsets: [{addresses: [{ip: 192.0.2.9}]}]}'
  const example = ['-f', join(import.meta.dirname, '../../../../examples/bgp/metallb.yaml')]
  for (const flag of ['-f', '--with'])
    assert.match(plan([...example, flag, '-'], endpoints).stderr, /Endpoints nas are ignored.*EndpointSlice/)
})
