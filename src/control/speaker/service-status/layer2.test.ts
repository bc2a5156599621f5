import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../../adapters/system/hash.ts'
import { type ServiceL2StatusResource, serviceL2Statuses } from '../../../api/service-l2-status.ts'
import type { OwnerReference } from '../../../core/kubernetes/object.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { nodeLabel, statusSelector } from './desired.ts'
import { type Layer2Announcements, layer2Status, ServiceStatusController } from './index.ts'

const SERVICE = 'shop/front'
const owner: OwnerReference = { apiVersion: 'v1', kind: 'Pod', name: 'speaker-w1', uid: 'pod-w1' }

class FakeAnnouncements implements Layer2Announcements {
  isTemporaryOwner = () => false
  readonly #announced = new Map<string, readonly string[] | 'all'>()
  readonly #listeners = new Set<(service: string) => void>()

  set(service: string, interfaces: readonly string[] | 'all' | undefined): void {
    if (interfaces === undefined) this.#announced.delete(service)
    else this.#announced.set(service, interfaces)
    for (const listener of this.#listeners) listener(service)
  }

  announcedOn(service: string) {
    return this.#announced.get(service)
  }

  onChange(listener: (service: string) => void) {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }
}

function bench({ kube = new FakeKube(), node = 'w1', loaded = Promise.resolve() } = {}) {
  const announcements = new FakeAnnouncements()
  const clock = new FakeClock()
  const log = new FakeLog()
  const controller = new ServiceStatusController(layer2Status(announcements), {
    node,
    namespace: 'metallb-system',
    owner: { ...owner, name: `speaker-${node}`, uid: `pod-${node}` },
    loaded,
    kube,
    statuses: kube.informer(serviceL2Statuses, { labelSelector: statusSelector(node, sha256) }),
    hash: sha256,
    clock,
    log,
  })
  controller.start()
  const settle = async () => {
    for (let round = 0; round < 5; round++) await new Promise(resolve => setImmediate(resolve))
  }
  const objects = () => kube.informer(serviceL2Statuses).list()
  const announce = async (interfaces: readonly string[] | 'all' | undefined) => {
    announcements.set(SERVICE, interfaces)
    await settle()
  }
  const pass = async (ms: number) => {
    clock.advance(ms)
    await settle()
  }
  return { pass, kube, announcements, clock, log, controller, settle, objects, announce }
}

function foreign(node: string, change: Partial<ServiceL2StatusResource> = {}): ServiceL2StatusResource {
  const labels = { 'metallb.io/node': node, 'metallb.io/service-name': 'front', 'metallb.io/service-namespace': 'shop' }
  return {
    metadata: { name: `l2-${node}`, namespace: 'metallb-system', labels },
    status: { node, serviceName: 'front', serviceNamespace: 'shop' },
    ...change,
  }
}

function nodesOf(objects: ServiceL2StatusResource[]): (string | undefined)[] {
  return objects.map(({ status }) => status?.node).sort()
}

function writes({ calls }: FakeKube): string[] {
  return calls.filter(call => !call.startsWith('list'))
}

test('a Service announced on all interfaces has one object, without interfaces', async () => {
  const { objects, announce } = bench()
  await announce('all')
  const [object, ...others] = objects()
  assert.deepEqual(others, [])
  assert.match(object!.metadata.name, /^l2-./)
  assert.equal(object!.metadata.namespace, 'metallb-system')
  assert.deepEqual(object!.metadata.labels, foreign('w1').metadata.labels)
  assert.deepEqual(object!.metadata.ownerReferences, [owner])
  assert.deepEqual(object!.status, { node: 'w1', serviceName: 'front', serviceNamespace: 'shop' })
})

test('selected interfaces are written once, and removed later', async () => {
  const { kube, objects, announce } = bench()
  await announce(['eth0', 'eth1'])
  assert.deepEqual(objects()[0]?.status?.interfaces, [{ name: 'eth0' }, { name: 'eth1' }])
  const before = writes(kube).length
  await announce(['eth0', 'eth1'])
  assert.equal(writes(kube).length, before)
  await announce('all')
  assert.deepEqual(objects()[0]?.status, { node: 'w1', serviceName: 'front', serviceNamespace: 'shop' })
})

test('after a takeover only the object of the new owner remains', async () => {
  const kube = new FakeKube()
  const [w1, w2] = [bench({ kube }), bench({ kube, node: 'w2' })]
  await w1.announce('all')
  await w2.announce('all') // the new owner is first, and removes the old object
  await w1.announce(undefined)
  await w2.settle()
  assert.deepEqual(nodesOf(w2.objects()), ['w2'])
})

test('the new owner removes the object of a crashed one, and no objects of other Services', async () => {
  const { kube, objects, announce, pass } = bench()
  kube.put(serviceL2Statuses, foreign('dead'))
  const labels = { ...foreign('dead').metadata.labels, 'metallb.io/service-name': 'other' }
  kube.put(serviceL2Statuses, foreign('dead', { metadata: { name: 'x', namespace: 'metallb-system', labels } }))
  await announce('all')
  assert.equal(objects().length, 3, 'a running owner would delete its object itself')
  await pass(1000)
  assert.deepEqual(
    objects()
      .map(({ metadata }) => metadata.labels?.['metallb.io/node'])
      .sort(),
    ['dead', 'w1'],
  )
})

test('one list finds the previous owners of a hundred Services, and spares namesakes in other namespaces', async () => {
  const { kube, announcements, controller, objects, settle, pass, log } = bench()
  await settle()
  for (let n = 0; n < 150; n++) {
    for (const namespace of ['shop', 'other']) {
      const labels = {
        'metallb.io/node': 'w2',
        'metallb.io/service-name': `s${n}`,
        'metallb.io/service-namespace': namespace,
      }
      kube.put(serviceL2Statuses, { metadata: { name: `${namespace}-${n}`, namespace: 'metallb-system', labels } })
    }
    announcements.set(`shop/s${n}`, 'all')
  }
  await pass(1000)
  await controller.whenIdle()
  const count = (prefix: string) => objects().filter(({ metadata }) => metadata.name.startsWith(prefix)).length
  assert.deepEqual(['shop', 'other', 'l2'].map(count), [0, 150, 150])
  assert.equal(kube.calls.length - writes(kube).length, 2)
  assert.ok(log.lines.every(({ level }) => level === 'debug'))
})

for (const isKept of [true, false])
  test(`after a failed list the object of another node ${isKept ? 'goes' : 'stays after a withdrawal'}`, async () => {
    const { kube, objects, announce, pass } = bench()
    kube.put(serviceL2Statuses, foreign('w2'))
    kube.fail = verb => {
      if (verb === 'list') throw new KubeError('SERVER', 'not now')
    }
    await announce('all')
    await pass(1000)
    if (!isKept) await announce(undefined)
    kube.fail = () => {}
    await pass(5)
    assert.deepEqual(nodesOf(objects()), [isKept ? 'w1' : 'w2'])
  })

test('when the Service is no longer announced, only the objects of this node are deleted', async () => {
  const { kube, objects, announce } = bench()
  await announce('all')
  kube.put(serviceL2Statuses, foreign('w2'))
  await announce(undefined)
  assert.ok(objects().every(({ status }) => status?.node !== 'w1'))
})

test('a deleted object is created again, and a changed one is corrected', async () => {
  const { kube, objects, announce, settle } = bench()
  await announce(['eth0'])
  const [first] = objects()
  kube.remove(serviceL2Statuses, { name: first!.metadata.name, namespace: 'metallb-system' })
  await settle()
  assert.equal(objects()[0]?.status?.node, 'w1')
  kube.put(serviceL2Statuses, { ...objects()[0]!, status: { ...objects()[0]!.status, interfaces: [{ name: 'x' }] } })
  await settle()
  assert.deepEqual(objects()[0]?.status?.interfaces, [{ name: 'eth0' }])
})

test('an object whose immutable names are wrong is replaced', async () => {
  const { kube, objects, announce } = bench()
  kube.put(serviceL2Statuses, foreign('w1', { status: { node: 'elsewhere' } }))
  await announce('all')
  assert.deepEqual(
    objects().map(({ status }) => status?.node),
    ['w1'],
  )
})

test('after a restart the old object is reused, and nothing is deleted before announcements are complete', async () => {
  const kube = new FakeKube()
  kube.put(serviceL2Statuses, foreign('w1'))
  let finishLoading = () => {}
  const loaded = new Promise<void>(resolve => {
    finishLoading = resolve
  })
  const { objects, announce, settle } = bench({ kube, loaded })
  await announce('all')
  assert.deepEqual(kube.calls, [])
  finishLoading()
  await settle()
  assert.deepEqual(
    objects().map(({ metadata }) => [metadata.name, metadata.ownerReferences]),
    [['l2-w1', [owner]]],
  )
})

test('an object that is correct after a restart is not reconciled, and ends the takeover', async () => {
  const first = bench()
  await first.announce('all')
  await first.controller.stop()
  const { kube, log, objects, announce } = bench({ kube: first.kube })
  await announce('all')
  assert.deepEqual(log.lines, [])
  await kube.create(serviceL2Statuses, foreign('w2'))
  await announce('all')
  assert.equal(objects().length, 2)
})

test('a failed write is repeated', async () => {
  const { kube, objects, announce, settle, clock, log } = bench()
  kube.fail = verb => {
    if (verb === 'create') throw new KubeError('SERVER', 'not now')
  }
  await announce('all')
  assert.deepEqual(objects(), [])
  assert.ok(log.lines.some(({ level }) => level === 'error'))
  kube.fail = () => {}
  clock.advance(5)
  await settle()
  assert.equal(objects().length, 1)
})

test('a new status costs two writes, an unchanged one after a restart of the container none', async () => {
  const { kube, announce } = bench()
  await announce('all')
  assert.deepEqual(
    writes(kube).map(call => call.split(' ')[0]),
    ['create', 'patch/status'],
  )
  const restarted = bench({ kube })
  await restarted.announce('all')
  assert.equal(writes(kube).length, 2)
})

/** A cache that gets its changes only when the test calls `arrive`. */
function withLateCache(kube: FakeKube): () => void {
  const informer = kube.informer.bind(kube)
  const waiting: (() => void)[] = []
  kube.informer = type => ({
    ...informer(type),
    subscribe: listener => informer(type).subscribe(change => void waiting.push(() => listener(change))),
  })
  return () => {
    for (const deliver of waiting.splice(0)) deliver()
  }
}

test('changes that arrive after a newer write cause no further one', async () => {
  const kube = new FakeKube()
  const arrive = withLateCache(kube)
  const { announce, settle } = bench({ kube })
  await announce('all')
  await announce(['eth0'])
  const before = kube.calls.length
  arrive()
  await settle()
  assert.equal(kube.calls.length, before)
})

test('an object is not created twice if the answer to its creation was lost', async () => {
  const kube = new FakeKube()
  withLateCache(kube)
  const create = kube.create.bind(kube)
  kube.create = async (type, object) => {
    await create(type, object)
    throw new KubeError('NETWORK', 'connection reset')
  }
  const { objects, announce, settle, clock } = bench({ kube })
  await announce('all')
  clock.advance(5)
  await settle()
  assert.deepEqual(nodesOf(objects()), ['w1'])
})

test('an object is created again if its deletion is seen before the answer to the write of its status', async () => {
  const { kube, objects, announce, settle } = bench()
  const patch = kube.patch.bind(kube)
  kube.patch = async (...request) => {
    kube.patch = patch
    const written = await patch(...request)
    await kube.delete(serviceL2Statuses, written.metadata)
    await settle()
    return written
  }
  await announce('all')
  await settle()
  assert.deepEqual(nodesOf(objects()), ['w1'])
})

test('an object without the labels of a Service is ignored', async () => {
  const { kube, log, settle } = bench()
  kube.put(serviceL2Statuses, {
    metadata: { name: 'x', namespace: 'metallb-system', labels: { 'metallb.io/node': 'w1' } },
  })
  await settle()
  assert.equal(log.lines.filter(({ level }) => level === 'error').length, 1)
})

test('a node name that is too long for a label is shortened and gets a hash', () => {
  const long = `${'n'.repeat(70)}.example.com`
  assert.equal(nodeLabel('w1', sha256), 'w1')
  assert.match(nodeLabel(long, sha256), /^n{52}-[0-9a-f]{10}$/)
  assert.notEqual(nodeLabel(long, sha256), nodeLabel(`${long}x`, sha256))
})

test('the object of an interim owner has a label until the node becomes the owner', async () => {
  const { announcements, objects, announce } = bench()
  const labels = () => objects().map(({ metadata }) => metadata.labels?.['metallb.io/interim-owner'])
  announcements.isTemporaryOwner = () => true
  await announce('all')
  assert.deepEqual(labels(), ['true'])
  announcements.isTemporaryOwner = () => false
  await announce('all')
  assert.deepEqual(labels(), [undefined])
})

test("an outdated object beside the Service is deleted, but not one of another installation's namespace", async () => {
  const { kube, objects, settle } = bench()
  for (const namespace of ['shop', 'metallb-second'])
    kube.put(serviceL2Statuses, foreign('w1', { metadata: { ...foreign('w1').metadata, namespace } }))
  await settle()
  assert.deepEqual(
    objects().map(({ metadata }) => metadata.namespace),
    ['metallb-second'],
  )
})
