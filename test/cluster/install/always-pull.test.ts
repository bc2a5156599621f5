/** With the admission plugin AlwaysPullImages, imported images cannot run. */
import assert from 'node:assert/strict'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { dir, globalObjects, shell } from '../../framework/kubernetes/cluster.ts'
import { refusalOf } from './deploy-switch/switch.ts'

test('the command stops before it creates the namespace, and names --registry', async t => {
  const refusal = await refusalOf('--addresses', SERVICE_RANGE)
  t.diagnostic(refusal)
  assert.match(refusal, /^error: .*DaemonSet metallb-speaker .*AlwaysPullImages.*add --registry$/m)
  assert.deepEqual(await globalObjects(), [])
})

test('images of a registry are no reason to stop, and the single file has the chart for its plan', async () => {
  copyFileSync('dist/metallbctl.cjs', join(dir, 'metallbctl'))
  const flags = `--dry-run --addresses ${SERVICE_RANGE} --images 127.0.0.1:5000`
  const output = await shell(`cd ${dir}; ${process.execPath} metallbctl install ${flags}`)
  assert.match(output, /DaemonSet metallb-speaker: host network.*helm upgrade --install metallb metallb-chart-/s)
  assert.doesNotMatch(output, /Pods of/)
})
