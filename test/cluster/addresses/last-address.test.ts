/** Services keep their addresses through deleted pools, restarts and a restore from a backup. */
import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { services } from '../../../src/api/index.ts'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import {
  addressesOf,
  apply,
  configure,
  dir,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  owner,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf } from '../../framework/kubernetes/installation.ts'
import { until } from '../../framework/until.ts'
import { poolYaml, resourceYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const LAN = '192.168.10.200-192.168.10.209'
const SPARE = '192.168.10.220-192.168.10.229'
const FIRST = { shop: '192.168.10.201', mail: '192.168.10.202' }

const pool = (name: string, range: string, autoAssign = true) => poolYaml(name, range, `autoAssign: ${autoAssign}`)
const ADVERTISEMENT = resourceYaml('L2Advertisement', 'all')

const read = (name: string) => kube.get(services, { namespace: 'default', name })
const remove = (...names: string[]) => kubectl('delete', 'service', '--namespace=default', ...names)

async function create(name: string): Promise<string[]> {
  await apply(serviceYaml(name, 'web'))
  return addressesOf(name)
}

async function haveCondition(reason: string): Promise<void> {
  for (const name of Object.keys(FIRST))
    await until(async () => (await read(name)).status?.conditions?.[0]?.reason === reason, `${reason} on ${name}`)
}

async function haveFirstAddresses(from: string): Promise<void> {
  await haveCondition('Allocated')
  for (const [name, address] of Object.entries(FIRST)) {
    await until(async () => (await read(name)).metadata.annotations?.[POOL_ANNOTATION] === from, `pool ${from}`)
    assert.deepEqual(await addressesOf(name), [address])
    await reach(address)
  }
}

describe('Services', () => {
  before(async () => {
    await emptyCluster()
    await kubectl('apply', '-k', 'deploy')
    await rolledOut()
    await configure(pool('lan', LAN) + pool('spare', SPARE) + ADVERTISEMENT + webServers('web'))
    for (const name of ['old', ...Object.keys(FIRST)]) await create(name)
    await remove('old')
  })

  test('get a record of their addresses', async () => {
    for (const [name, address] of Object.entries(FIRST)) {
      const record = await until(async () => (await read(name)).metadata.annotations?.[LAST_IPS_ANNOTATION], 'a record')
      assert.equal(record, `default/${name}=${address}`)
    }
    await haveFirstAddresses('lan')
  })

  test('stay announced while their pool is deleted', async () => {
    const output = await shell(`kubectl delete --namespace=${NAMESPACE} ipaddresspool/lan 2>&1`)
    assert.match(output, /Warning: pool lan is in use by 2 Services: default\/mail, default\/shop/)
    assert.deepEqual(await create('new'), ['192.168.10.220'])
    await kubectl('delete', 'l2advertisement/all')
    await haveCondition('WaitingForPool')
    assert.equal(await owner(FIRST.mail), 'node1')
    await apply(pool('lan', LAN) + ADVERTISEMENT)
    await haveFirstAddresses('lan')
    await remove('new')
  })

  test("get their addresses again from the guide's backup", async () => {
    const [backup, restore] = commandsOf('docs/guide/upgrading.md', 'Back up and restore Services')
    await shell(`cd ${dir}\n${backup}`)
    await remove(...Object.keys(FIRST))
    await shell(`cd ${dir}\n${restore}`)
    await haveFirstAddresses('lan')
  })

  test('keep their addresses when the pool is renamed', async () => {
    await kubectl('delete', 'ipaddresspool/lan')
    await apply(pool('office', LAN))
    await haveFirstAddresses('office')
  })

  test('get them again from a pool that was deleted without a controller and returns late', async () => {
    await apply(pool('spare', SPARE, false))
    await kubectl('scale', 'deployment/controller', '--replicas=0')
    await kubectl('wait', '--for=delete', '--timeout=2m', 'pod', '--selector=component=controller')
    await kubectl('delete', 'ipaddresspool/office')
    const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--pool-return-grace=2s' }]
    await kubectl('patch', 'deployment/controller', '--type=json', `--patch=${JSON.stringify(patch)}`)
    await kubectl('scale', 'deployment/controller', '--replicas=1')
    await haveCondition('AllocationFailed')
    await configure(pool('lan', LAN))
    await haveFirstAddresses('lan')
  })
})
