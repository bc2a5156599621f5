/** With the defaults, the usual commands of an administrator do no harm. node1 stands for the server. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { CHART } from '../../framework/deploy/helm.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  globalObjects,
  kubectl,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { helmOf } from '../shared/helm-switch.ts'
import { FROM_REGISTRY } from '../shared/own-images.ts'
import { commandsAfter, deploy, prepareNodes, removeAsGuideSays } from './deploy-command.ts'

const { succeeds, refusal } = helmOf(4)
const NATIVE = '--set=frrk8s.enabled=false'

async function installChart(): Promise<void> {
  await succeeds('install', 'metallb', CHART, '--create-namespace', NATIVE, FROM_REGISTRY)
  await rolledOut()
}

describe('a Helm release', () => {
  before(async () => {
    await emptyCluster()
    await kubectl('taint', 'node', 'node1', 'node-role.kubernetes.io/control-plane:NoSchedule')
    await installChart()
    await apply(webServers('web'))
    await configure(LAYER_2 + serviceYaml('web', 'web'))
  })
  after(() => kubectl('taint', 'node', 'node1', 'node-role.kubernetes.io/control-plane-'))

  test('an upgrade that forgets the images is refused, even if it also changes the names', async () => {
    for (const names of [[], ['--set=fullnameOverride=other']])
      assert.match(
        await refusal('upgrade', 'metallb', CHART, NATIVE, ...names, '--dry-run=server'),
        /would replace the image registry\.example\.com\S+ by a placeholder/,
      )
  })

  test('the only worker can be drained', async t => {
    t.after(() => kubectl('uncordon', 'node2'))
    await kubectl('drain', 'node2', '--ignore-daemonsets', '--timeout=60s')
  })

  test('a reinstallation finds its pool, and the Service keeps its address', async () => {
    const pool = () => kubectl('get', 'ipaddresspool/lan', '--output=jsonpath={.metadata.uid}')
    const [uid, addresses] = [await pool(), await addressesOf('web')]
    await succeeds('uninstall', 'metallb', '--wait')
    await installChart()
    assert.deepEqual([await pool(), await addressesOf('web')], [uid, addresses])
    await reach(addresses[0]!)
  })

  test("the guide's commands leave nothing of it", removeAsGuideSays)
})

test("the installer's undo of a first installation leaves nothing", async () => {
  await emptyCluster()
  await prepareNodes()
  const { code, stdout, stderr } = await deploy('--yes', '--set', 'controller.nodeSelector.no-such-label=set')
  assert.equal(code, 1, stdout + stderr)
  await shell(commandsAfter('To undo this run', stdout))
  assert.deepEqual(await globalObjects(), [])
})
