/** With the admission plugin AlwaysPullImages, imported images cannot run. */
import assert from 'node:assert/strict'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { dir, kubectl, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'
import { deploy } from './deploy-command.ts'

test('the command stops when it has created the namespace, and names --registry', async t => {
  t.after(() => kubectl('delete', 'namespace', NAMESPACE))
  const { code, stdout } = await deploy('--yes', '--addresses', SERVICE_RANGE)
  t.diagnostic(stdout)
  assert.equal(code, 1)
  assert.match(stdout, /^error: .*DaemonSet metallb-speaker .*AlwaysPullImages.*add --registry$/m)
  assert.equal(await kubectl('get', 'pods,daemonsets,secrets', '--output=name'), '')
})

test('images of a registry are no reason to stop, and the single file has the chart for its plan', async t => {
  copyFileSync('dist/metallbctl.cjs', join(dir, 'metallbctl'))
  await kubectl('create', 'namespace', NAMESPACE)
  t.after(() => kubectl('delete', 'namespace', NAMESPACE))
  await until(() => kubectl('get', 'serviceaccounts', '--output=name'), 'the account default')
  const flags = `--dry-run --addresses ${SERVICE_RANGE} --images 127.0.0.1:5000`
  const output = await shell(`cd ${dir}; ${process.execPath} metallbctl install ${flags}`)
  assert.match(output, /DaemonSet metallb-speaker: host network.*helm upgrade --install metallb metallb-chart-/s)
  assert.doesNotMatch(output, /^(error|warning):.*Pods of/m)
})
