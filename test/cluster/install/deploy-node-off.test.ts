/** `npm run deploy` upgrades while a node is off, and brings it the images when it is back. */
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { kubectl, metallbctl, mustRunMetallbctl } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { until } from '../../framework/until.ts'
import { deploy, mustDeploy, prepareNodes } from './deploy-command.ts'

before(prepareNodes)

test('a node that dies before its import is named as the cause', async t => {
  await mustDeploy(t, '--addresses', SERVICE_RANGE, '--set', 'speaker.readinessProbe.periodSeconds=1')
  process.env.METALLB_BUILD_VERSION = 'next' // gives the images another tag
  await faults.inject('reboot', 'node2') // Kubernetes notices it only after the command's checks
  const { code, stderr } = await deploy('--yes')
  assert.equal(code, 1)
  assert.match(stderr, /^metallb: node2 is no longer ready/)
  assert.doesNotMatch(await kubectl('get', 'pods'), /image-import/)
})

test('the next run skips it, and upgrades the other nodes', async t => {
  assert.match(await mustDeploy(t), /node2 is not ready, and is skipped.*running, except on node2/s)
  const speakers = ['--selector=app.kubernetes.io/component=speaker', '--field-selector=spec.nodeName!=node2']
  const images = await kubectl('get', 'pods', ...speakers, '--output=jsonpath={..containers[0].image}')
  assert.match(images, /^\S+:next-\S+ \S+:next-\S+$/)
})

test('when it is back, status advises --images-only, which repairs it', async t => {
  await faults.repairAll()
  await until(async () => (await metallbctl('status')).stdout.includes('--images-only'), 'the advice')
  const output = await mustDeploy(t, '--images-only')
  assert.match(output, /metallb.invalid\/speaker:next-\S+\n$/)
  await mustRunMetallbctl('status', '--wait')
})
