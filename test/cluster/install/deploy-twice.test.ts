/** `npm run deploy` runs again after an administrator has edited its pool. One node keeps it short enough for CI. */
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { addressesOf, apply, kubectl, NAMESPACE, reach, shell } from '../../framework/kubernetes/cluster.ts'
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { deploy, mustDeploy, prepareNodes, releaseValues } from './deploy-command.ts'

const ADDRESSES = { first: '192.168.10.200', second: '192.168.10.201' }

before(prepareNodes)

test('the second run leaves a pool that kubectl edit has widened, and both Services answer', async t => {
  await apply(webServers('web') + serviceYaml('first', 'web'))
  await mustDeploy(t, '--addresses', '192.168.10.200/32')
  await addressesOf('first')
  await shell(`kubectl --namespace ${NAMESPACE} edit ipaddresspool/default`, { KUBE_EDITOR: 'sed -i s,200/32,200/31,' })
  await apply(serviceYaml('second', 'web'))
  await addressesOf('second')

  assert.match(await mustDeploy(t), /IPAddressPool default is left as it is.*default\/second.*acceptLoss=/s)
  assert.match(await kubectl('get', 'ipaddresspool/default'), /192.168.10.200\/31/)
  for (const [name, address] of Object.entries(ADDRESSES)) {
    assert.deepEqual(await addressesOf(name), [address])
    await reach(address)
  }
})

test('a mistyped range stops it before any change, even with --yes', async () => {
  const values = await releaseValues()
  const { code, stderr } = await deploy('--yes', '--addresses', '192.168.10.20/31')
  assert.equal(code, 1)
  assert.match(stderr, /default\/first.*default\/second.*from 192.168.10.200\/31 to 192.168.10.20\/31.*acceptLoss=/s)
  assert.match(stderr, /Nothing in the cluster was changed/)
  assert.deepEqual(await releaseValues(), values)
})
