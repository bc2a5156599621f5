/** etcd is restored from a snapshot while the controller runs. Its permissions decide which watch returns last. */
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { eventually } from '../../framework/eventually.ts'
import { addressesOf, apply, configure, kubectl, podsOf, rolledOut, shell } from '../../framework/kubernetes/cluster.ts'
import { commandsOf, install } from '../../framework/kubernetes/installation.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import { poolYaml, serviceYaml } from '../../framework/workloads/index.ts'

const SNAPSHOT = { app: '192.168.10.200', gone: '192.168.10.201' }
/** Longer than the controller's Lease, so that it reads all Services again afterwards. */
const OUTAGE_MS = 20_000

const server = machine('node1')
const inDefault = (...args: string[]) => kubectl(...args, '--namespace=default')

/** Waits until each controller has applied other pools. */
async function poolsReloaded(since: Date): Promise<void> {
  for (const { metadata } of await podsOf('controller')) {
    // It fails while the kubelet starts.
    const log = () => kubectl('logs', metadata.name, `--since-time=${since.toISOString()}`).catch(() => '')
    await until(async () => (await log()).includes('config reloaded'), `${metadata.name} to reload the pools`)
  }
}

/** Takes the resource out of the controller's roles. Open watches go on. Returns a function that undoes it. */
async function forbid(resource: string): Promise<() => Promise<unknown>> {
  const roles = ['role/pod-lister', 'clusterrole/metallb-system:controller']
  const original: { rules: { resources?: string[] }[] }[] = JSON.parse(await kubectl('get', ...roles, '-o=json')).items
  const setRules = async (rename: (name: string) => string) => {
    for (const [index, role] of roles.entries()) {
      const rules = original[index]!.rules.map(rule => ({ ...rule, resources: rule.resources?.map(rename) }))
      await kubectl('patch', role, '--type=merge', `--patch=${JSON.stringify({ rules })}`)
    }
  }
  await setRules(name => (name === resource ? 'nothing' : name))
  return () => setRules(name => name)
}

/** As Kubernetes' guide says, its own components are restarted. The Pods go on. */
async function restoreSnapshot(): Promise<void> {
  await server.kill(/^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|kube-proxy|kubelet) /)
  await server.must(['sh', '-ec', 'rm -r /run/etcd; etcdctl snapshot restore /run/snapshot --data-dir=/run/etcd'])
  await sleep(OUTAGE_MS)
  await server.startDaemons()
}

/**
 * Takes a snapshot, gives `app` the address of `gone` by a change of the pool, and restores the snapshot. The watch of
 * the resource stays away while `meanwhile` runs.
 */
async function restoreWithout(resource: string, meanwhile: (restoredAt: Date) => Promise<unknown>): Promise<void> {
  const controller = async () => (await podsOf('controller')).map(({ status }) => status?.containerStatuses?.[0]?.state)
  const running = await controller()
  const allow = await forbid(resource)
  await server.must(['etcdctl', 'snapshot', 'save', '/run/snapshot'])
  await allow()

  // The watches get versions that the restored server will not reach soon.
  await server.must([
    'curl',
    '--silent',
    '--fail',
    '--data',
    '{"key":"eA=="}',
    'http://127.0.0.1:2379/v3/kv/put?[1-3000]',
  ])
  await inDefault('delete', 'service/gone')
  await configure(poolYaml('lan', '192.168.10.201-192.168.10.209'))
  await eventually(async () => assert.deepEqual(await addressesOf('app'), [SNAPSHOT.gone]))

  const restoredAt = new Date()
  await restoreSnapshot()
  const account = '--as=system:serviceaccount:metallb-system:controller'
  assert.equal(await shell(`kubectl auth can-i list ${resource} -n metallb-system ${account} || true`), 'no')
  await meanwhile(restoredAt)
  await expectSnapshot()
  await allow()
  await poolsReloaded(restoredAt)
  await apply(serviceYaml('afterwards', 'web'))
  await addressesOf('afterwards')
  await expectSnapshot()
  await inDefault('delete', 'service/afterwards')
  await rolledOut()
  assert.deepEqual(await controller(), running)
}

async function expectSnapshot(): Promise<void> {
  for (const [name, address] of Object.entries(SNAPSHOT)) assert.deepEqual(await addressesOf(name), [address], name)
}

before(async () => {
  await install('native')
  await configure(poolYaml('lan', '192.168.10.200-192.168.10.209'))
  await apply(serviceYaml('app', 'web'))
  await addressesOf('app')
  await apply(serviceYaml('gone', 'web', '', `annotations: { metallb.io/loadBalancerIPs: ${SNAPSHOT.gone} }`))
  await expectSnapshot()
})

test('Services keep the restored addresses if the pools return last, and a new one is served meanwhile', async () => {
  await restoreWithout('ipaddresspools', async () => {
    await apply(serviceYaml('meanwhile', 'web'))
    assert.deepEqual(await addressesOf('meanwhile'), ['192.168.10.202'])
  })
})

test('Services keep the restored addresses if the Services return last', async () => {
  await restoreWithout('services', poolsReloaded)
})

test("Services keep them through the guide's restart", async () => {
  await shell(commandsOf('docs/guide/upgrading.md', 'Restore etcd').join('\n'))
  await rolledOut()
  await apply(serviceYaml('afterwards', 'web'))
  await addressesOf('afterwards')
  await expectSnapshot()
})
