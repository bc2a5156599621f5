/** `npm run deploy` on a single node, with a registry that wants a login. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { inside, SERVICE_RANGE } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  dir,
  globalObjects,
  kubectl,
  metallbctl,
  plan,
  reach,
} from '../../framework/kubernetes/cluster.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { LOGIN, startRegistry, type TestRegistry } from '../../framework/registry.ts'
import { fromPool, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { deploy, interruptDeploy, mustDeploy, releaseValues } from './deploy-command.ts'

const PORT = 5000
const HOST = `127.0.0.1:${PORT}`
const ARGS = ['--addresses', SERVICE_RANGE, '--registry', `${HOST}/lb`, '--plain-http', '--pull-secret']

function storeLogin(login: string): void {
  process.env.REGISTRY_AUTH_FILE = join(dir, 'auth.json')
  writeFileSync(process.env.REGISTRY_AUTH_FILE, JSON.stringify({ auths: { [HOST]: { auth: btoa(login) } } }))
}

describe('npm run deploy with a registry', () => {
  const registries: TestRegistry[] = []

  // containerd pulls without TLS only from a loopback address. So each host has a registry, with the same contents.
  before(async () => {
    for (const { netns } of [plan.client, ...plan.nodes])
      registries.push(await startRegistry(join(dir, 'registry'), PORT, inside(netns), { wantsLogin: true }))
  })
  after(() => Promise.all(registries.map(registry => registry.stop())))

  test('a wrong password stops it before any change', async () => {
    storeLogin(`${LOGIN}-wrong`)
    assert.match((await deploy(...ARGS, '--yes')).stderr, /refuses the login.*Nothing in the cluster was changed/s)
    assert.deepEqual(await globalObjects(), [])
  })

  test('--images-only pushes and installs nothing, and --pull-secret warns before the question', async t => {
    storeLogin(LOGIN)
    const output = await mustDeploy(t, '--images-only', '--registry', `${HOST}/lb`, '--plain-http')
    assert.match(output, /The images are:\n {2}127.0.0.1:5000\/lb\/controller:/)
    assert.match((await deploy(...ARGS)).stdout, /warning: your login can push/)
    assert.deepEqual(await globalObjects(), [])
  })

  test('after Ctrl-C during Helm, the next run remembers registry and addresses, and a Service answers', async t => {
    storeLogin(LOGIN)
    const message = await interruptDeploy(ARGS, () => kubectl('get', 'deployments', '--output=name'))
    assert.match(message, /interrupted.*the Helm release metallb/s)
    assert.match(await mustDeploy(t, '--plain-http'), /with one node, there is no failover/)
    const { controller } = await releaseValues()
    assert.equal(controller.image.repository, `${HOST}/lb/controller`)
    await apply(webServers('web') + serviceYaml('web', 'web'))
    await reach((await addressesOf('web'))[0]!)
  })

  test("Helm 3 changes the addresses, and a user's broken Service does not fail the command", async t => {
    await apply(serviceYaml('broken', 'absent', '', fromPool('absent')))
    process.env.PATH = `${dirname(HELM_3)}:${process.env.PATH}`
    await mustDeploy(t, '--plain-http', '--addresses', `${SERVICE_RANGE},192.168.10.199/32`)
    assert.match(await kubectl('get', 'ipaddresspool/default'), /192.168.10.199/)
    assert.equal((await metallbctl('status')).code, 1)
  })
})
