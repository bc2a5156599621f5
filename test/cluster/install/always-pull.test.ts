/** With the admission plugin AlwaysPullImages, imported images cannot run. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { globalObjects } from '../../framework/kubernetes/cluster.ts'
import { deploy } from './deploy-command.ts'
import { refusalOf } from './deploy-switch/switch.ts'

test('the command stops before it creates the namespace, and names --registry', async t => {
  const refusal = await refusalOf('--addresses', SERVICE_RANGE)
  t.diagnostic(refusal)
  assert.match(refusal, /^error: .*DaemonSet metallb-speaker .*AlwaysPullImages.*add --registry$/m)
  assert.deepEqual(await globalObjects(), [])
})

test('images of a registry are no reason to stop', async () => {
  const { code, stdout, stderr } = await deploy('--dry-run', '--addresses', SERVICE_RANGE, '--images', '127.0.0.1:5000')
  assert.equal(code, 0, stdout + stderr)
  assert.doesNotMatch(stdout, /Pods of/)
})
