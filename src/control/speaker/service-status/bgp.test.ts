import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../../adapters/system/hash.ts'
import { type NotSent, notSentOf, serviceBGPStatuses } from '../../../api/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { bgpStatus, ServiceStatusController } from './index.ts'

function bench(node: string, kube = new FakeKube()) {
  const peers = new Map<string, string[]>()
  const notSent: NotSent[] = []
  let tell = (_service: string) => {}
  const announcements = {
    peersOf: (service: string) => peers.get(service) ?? [],
    notSent: () => notSent,
    onChange: (listener: typeof tell) => {
      tell = listener
      return () => {}
    },
  }
  const controller = new ServiceStatusController(bgpStatus(announcements), {
    node,
    namespace: 'metallb-system',
    owner: { apiVersion: 'v1', kind: 'Pod', name: `speaker-${node}`, uid: node },
    loaded: Promise.resolve(),
    kube,
    statuses: kube.informer(serviceBGPStatuses),
    hash: sha256,
    clock: new FakeClock(),
    log: new FakeLog(),
  })
  controller.start()
  const announce = async (service: string, ...names: string[]) => {
    peers.set(service, names)
    tell(service)
    await settle()
  }
  const settle = async () => {
    for (let round = 0; round < 5; round++) await new Promise(resolve => setImmediate(resolve))
  }
  return { kube, notSent, announce, settle, objects: () => kube.informer(serviceBGPStatuses).list() }
}

test('one status names all peers, and is created again after a manual deletion', async () => {
  const { kube, announce, settle, objects } = bench('worker-a')
  await announce('default/web', 'tor-a', 'tor-b')
  const [object] = objects()
  assert.deepEqual(object?.status, {
    node: 'worker-a',
    serviceName: 'web',
    serviceNamespace: 'default',
    peers: ['tor-a', 'tor-b'],
  })
  assert.equal(object?.metadata.generateName, 'bgp-')
  await kube.delete(serviceBGPStatuses, object!.metadata)
  await settle()
  assert.deepEqual(
    objects().map(({ status }) => status?.peers),
    [['tor-a', 'tor-b']],
  )
})

test('removed peers are no longer listed, and the status is deleted with the last one', async () => {
  const { announce, objects } = bench('worker-a')
  await announce('default/web', 'tor-a', 'tor-b')
  await announce('default/web', 'tor-b')
  assert.deepEqual(objects()[0]?.status?.peers, ['tor-b'])
  await announce('default/web')
  assert.deepEqual(objects(), [])
})

test('each node has its own status', async () => {
  const first = bench('worker-a')
  const second = bench('worker-b', first.kube)
  await first.announce('default/web', 'tor')
  await second.announce('default/web', 'tor')
  assert.equal(first.kube.calls.filter(call => call.startsWith('delete')).length, 0)
  assert.deepEqual(
    first
      .objects()
      .map(({ status }) => status?.node)
      .sort(),
    ['worker-a', 'worker-b'],
  )
})

test('the status says which routes a session cannot carry, for as long as that lasts', async () => {
  const { announce, notSent, objects } = bench('worker-a')
  const entry: NotSent = { peer: 'tor', family: 'ipv6', reason: 'no next hop' }
  for (const entries of [[entry], [], [entry]]) {
    notSent.splice(0, notSent.length, ...entries)
    await announce('default/web', 'tor')
    assert.deepEqual(objects().map(notSentOf), [entries])
  }
})
