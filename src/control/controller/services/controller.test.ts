import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type ServiceResource, services } from '../../../api/index.ts'
import { REJOIN_WAIT_MS } from '../../../core/allocator/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { type Change, KubeError } from '../../../ports/index.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'

const p24 = poolOf('p', ['10.0.0.0/24'])
const names = 'ABCDEFGH'

test('a restart keeps every address and writes nothing', async () => {
  const first = await ServiceSetup.of([p24])
  for (const name of names) await first.put(name, name === 'H' ? { lbIP: '10.0.0.77' } : {})
  for (const name of 'BDF') await first.remove(name)
  await first.controller.stop()
  const before = [...'ACEGH'].map(name => first.ips(name))
  const { writes } = first

  const second = await ServiceSetup.of([p24], { kube: first.kube })
  assert.deepEqual(
    [...'ACEGH'].map(name => second.ips(name)),
    before,
  )
  assert.equal(second.writes, writes)
  await second.put('N', { created: '2020-01-01T00:00:00Z' })
  second.expectAddresses({ N: '10.0.0.1' })
})

test('no address is assigned without pools, or before the Services were listed', async () => {
  const setup = new ServiceSetup()
  setup.write('A', { status: [] })
  setup.kube.fail = verb => {
    if (verb === 'list') throw new KubeError('SERVER', 'down')
  }
  await setup.setPools(p24)
  setup.expectAddresses({ A: '' })
  assert.equal(setup.controller.ready(), 'restoring the addresses in use')
  assert.equal(setup.controller.isKnown, false)
  setup.kube.fail = () => {}
  setup.clock.advance(5)
  await setup.settle()
  setup.expectAddresses({ A: '10.0.0.0' })
  assert.equal(setup.controller.ready(), true)
})

test('a status conflict is retried with the current object of the cache', async () => {
  const setup = await ServiceSetup.of([p24])
  let once = true
  setup.kube.fail = verb => {
    if (verb !== 'replace/status' || !once) return
    once = false
    setup.write('A', { app: 'edited' }) // somebody is faster: our write meets CONFLICT
  }
  await setup.put('A')
  setup.clock.advance(5)
  await setup.settle()
  setup.expectAddresses({ A: '10.0.0.0' })
  assert.equal(setup.resource('A').metadata.labels?.app, 'edited')
})

test('a Service whose write failed keeps its assigned address, even if a lower one is free now', async () => {
  const setup = await ServiceSetup.of([p24])
  await setup.put('A')
  setup.kube.fail = verb => {
    if (verb === 'replace/status') throw new KubeError('SERVER', 'down')
  }
  await setup.put('B')
  setup.kube.fail = () => {}
  await setup.remove('A')
  setup.clock.advance(5)
  await setup.settle()
  setup.expectAddresses({ B: '10.0.0.1' })
})

test('while the API fails, no Service gets two addresses and no two Services get the same', async () => {
  const setup = await ServiceSetup.of([p24])
  setup.kube.fail = () => {
    throw new KubeError('NETWORK', 'unreachable')
  }
  for (const name of names) await setup.put(name)
  setup.kube.fail = () => {}
  await setup.clock.advanceAsync(60_000, 1000)
  await setup.settle()
  assert.deepEqual(
    [...names].map(name => setup.ips(name)),
    [...names].map((_, index) => `10.0.0.${index}`),
  )
  assert.equal(setup.controller.usage('p')!.assigned.ipv4, 8n)
})

test('a standby controller writes nothing, and takes over with the addresses that the leader assigned', async () => {
  const kube = new FakeKube()
  const first = await ServiceSetup.of([p24], { kube })
  const second = await ServiceSetup.of([p24], { kube, active: false })
  for (const name of names) await first.put(name)
  await second.settle()
  assert.equal(second.controller.ready(), true)
  assert.equal(second.controller.isKnown, false)
  assert.equal(second.controller.usage('p'), undefined)
  second.expectEvents('A')

  first.controller.setActive(false)
  const { writes } = first
  first.write('N')
  await first.settle()
  assert.equal(first.writes, writes)
  assert.equal(first.controller.usage('p'), undefined)

  second.controller.setActive(true)
  await second.settle()
  second.expectAddresses({ A: '10.0.0.0', H: '10.0.0.7', N: '10.0.0.8' })
  assert.equal(second.controller.usage('p')!.services, 9)
  second.expectEvents('A')
})

/** An informer whose cache stays as it is until the test updates it. */
class LaggingKube extends FakeKube {
  #release: (() => void)[] = []
  #shown = new Map<string, ServiceResource>()
  lag = false

  override informer<T extends Parameters<FakeKube['put']>[1]>(type: Parameters<FakeKube['put']>[0]) {
    const inner = super.informer<T>(type as never)
    const shown = this.#shown as unknown as Map<string, T>
    const key = ({ namespace, name }: { namespace?: string; name: string }) => `${namespace}/${name}`
    return {
      ...inner,
      get: (ref: { namespace?: string; name: string }) => shown.get(key(ref)),
      list: () => [...shown.values()],
      subscribe: (listener: (change: Change<T>) => void) =>
        inner.subscribe(change => {
          const show = () => {
            if (change.kind === 'deleted') shown.delete(key(change.object.metadata))
            else shown.set(key(change.object.metadata), change.object)
            listener(change)
          }
          if (this.lag) this.#release.push(show)
          else show()
        }),
    }
  }

  catchUp(): void {
    this.lag = false
    for (const show of this.#release.splice(0)) show()
  }
}

test('a cache without our last write moves no Service and causes no conflict', async () => {
  const kube = new LaggingKube()
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.1-10.0.0.3'])], { kube })
  await setup.put('A')
  await setup.put('X')
  await setup.remove('X')
  setup.write('B')
  kube.lag = true
  await setup.settle()
  assert.equal(setup.ips('B'), '10.0.0.2')
  kube.lag = false
  await setup.remove('A')
  const { writes } = setup
  setup.controller.setPools([poolOf('p', ['10.0.0.1-10.0.0.4'])]) // B is looked at again, from the cache without status
  await setup.settle()
  assert.equal(setup.ips('B'), '10.0.0.2')
  assert.equal(setup.writes, writes)
  kube.catchUp()
  await setup.settle()
  setup.expectAddresses({ B: '10.0.0.2' })
  assert.equal(setup.writes, writes)
})

test('a new leader with an old cache does not assign an address that the old leader just assigned', async () => {
  const kube = new LaggingKube()
  const setup = await ServiceSetup.of([p24], { kube, active: false })
  setup.write('Y')
  kube.lag = true
  const status = { loadBalancer: { ingress: [{ ip: '10.0.0.0' }] } }
  await kube.replace(services, { ...setup.resource('Y'), status }, 'status')
  setup.controller.setActive(true)
  await setup.settle()
  kube.lag = false
  await setup.put('X')
  kube.catchUp()
  await setup.settle()
  setup.expectAddresses({ X: '10.0.0.1', Y: '10.0.0.0' })
  setup.expectEvents('Y')
})

test('two Services never show the same address, not even for a moment', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0-10.0.0.3'])])
  const seen: string[] = []
  setup.kube.informer(services).subscribe(() => {
    const shown = setup.kube
      .informer(services)
      .list()
      .flatMap(({ status }) => status?.loadBalancer?.ingress ?? [])
    if (new Set(shown.map(({ ip }) => ip)).size < shown.length) seen.push(shown.map(({ ip }) => ip).join(' '))
  })
  await setup.put('A')
  await setup.put('W', { lbIP: '10.0.0.0' })
  await setup.put('V', { lbIP: '10.0.0.1' })
  await setup.put('U', { lbIP: '10.0.0.1' })
  await setup.put('A', { lbIP: '10.0.0.3' })
  await setup.put('V', { lbIP: '10.0.0.2' })
  setup.expectAddresses({ A: '10.0.0.3', W: '10.0.0.0', V: '10.0.0.2', U: '10.0.0.1' })
  assert.deepEqual(seen, [])
})

test('pending Services get free addresses, the oldest first', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0-10.0.0.1'])])
  await setup.put('A')
  await setup.put('B')
  await setup.put('Young', { created: '2030-01-01T00:00:00Z' })
  await setup.put('Old', { created: '2020-01-01T00:00:00Z' })
  await setup.put('Middle', { created: '2025-01-01T00:00:00Z' })
  await setup.remove('A')
  setup.expectAddresses({ Old: '10.0.0.0', Middle: '', Young: '' })
  await setup.remove('B')
  setup.expectAddresses({ Middle: '10.0.0.1', Young: '' })
})

test('Services with policy Local that share by an older rule keep doing so until one of them changes', async () => {
  const setup = new ServiceSetup()
  const shared = { key: 'k', local: 'x', status: [{ ip: '10.0.0.9' }] }
  setup.write('A', shared)
  setup.write('n2/B', { ...shared, ports: ['TCP/443'] })
  await setup.setPools(p24)
  setup.expectAddresses({ A: '10.0.0.9', 'n2/B': '10.0.0.9' })
  await setup.put('n2/B', { ports: ['TCP/444'] })
  await setup.advance(REJOIN_WAIT_MS)
  setup.expectAddresses({ A: '10.0.0.9', 'n2/B': '10.0.0.0' })
})

test('the assigned addresses are those in the status', async () => {
  const setup = await ServiceSetup.of([p24])
  for (const name of names) await setup.put(name)
  for (const name of names) {
    const held = setup.controller.allocator.allocationOf(`d/${name}`)!
    assert.equal(held.addresses.map(formatAddress).join(' '), setup.ips(name))
    assert.equal(held.confirmed, true)
  }
})

test('a failure is counted once for each change of the Service', async () => {
  const setup = await ServiceSetup.of([])
  const errors = () => setup.metrics.series.get('metallb_k8s_client_update_errors_total') ?? 0
  await setup.put('A')
  assert.equal(errors(), 1)
  await setup.setPools(poolOf('p', ['10.0.0.0/24'], { autoAssign: false }))
  assert.equal(errors(), 1)
  assert.ok(setup.log.lines.some(({ fields }) => fields.msg === 'IP allocation failed'))
})

test('a Service is pending in the metrics until it has an address, is deleted, or another process leads', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.1/32'])])
  const pending = () =>
    [...setup.metrics.series.keys()].flatMap(series => /_service_pending.*d\/(\w)/.exec(series)?.[1] ?? []).sort()
  for (const name of ['A', 'B', 'C', 'D']) await setup.put(name)
  await setup.put('E', { type: 'ClusterIP' })
  assert.deepEqual(pending(), ['B', 'C', 'D'])
  await setup.remove('A')
  await setup.remove('C')
  assert.deepEqual(pending(), ['D'])
  setup.controller.setActive(false)
  assert.deepEqual(pending(), [])
})

test('another controller that keeps changing the status causes no endless writes', async () => {
  const setup = await ServiceSetup.of([p24])
  setup.kube.informer(services).subscribe(({ kind, object }) => {
    if (kind === 'updated' && object.status?.loadBalancer?.ingress?.length) setup.write('A', { status: [] })
  })
  await setup.put('A')
  assert.equal(setup.writes, 21)
  await setup.clock.advanceAsync(3_600_000, 10_000)
  await setup.settle()
  assert.ok(setup.writes > 40 && setup.writes < 100, `${setup.writes} in an hour`)
})

test('after the start, the oldest pending Service is first, also among those that lost their address', async () => {
  const setup = new ServiceSetup()
  setup.write('P', { status: [], created: '2026-01-04T00:00:00Z' })
  setup.write('Q', { status: [], created: '2026-01-03T00:00:00Z' })
  setup.write('L', { status: [{ ip: '172.16.0.1' }], created: '2026-01-06T00:00:00Z' })
  setup.write('M', { status: [{ ip: '172.16.0.2' }], created: '2026-01-05T00:00:00Z' })
  await setup.setPools(p24)
  setup.expectAddresses({ M: '10.0.0.0', L: '10.0.0.1', Q: '10.0.0.2', P: '10.0.0.3' })
})

test('a failure is reported once, and again after a success or for a new Service with the same name', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/32'])])
  const failed = 'Warning AllocationFailed Failed to allocate IP for "d/B": no available IPs'
  await setup.put('A')
  await setup.put('B')
  await setup.put('B', { app: 'edited' })
  setup.expectEvents('B', failed)
  await setup.remove('B')
  await setup.put('B')
  setup.expectEvents('B', failed)
  await setup.remove('A')
  await setup.put('B', { type: 'ClusterIP' })
  await setup.put('A')
  await setup.put('B', { type: 'LoadBalancer' })
  setup.expectEvents('B', 'Normal IPAllocated', failed)
})

test('a write that has not been sent when leadership ends is never sent', async () => {
  const setup = await ServiceSetup.of([p24])
  await setup.put('A')
  await setup.put('W', { lbIP: '10.0.0.0' })
  setup.kube.fail = (verb, _type, { name }) => {
    if (verb === 'replace/status' && name === 'A') setup.controller.setActive(false)
  }
  await setup.put('A', { lbIP: '10.0.0.1' }) // the write of W waits for that of A
  setup.expectAddresses({ A: '10.0.0.1', W: '' })
})

test('a write from before a loss of leadership is not sent when this process leads again', async () => {
  const setup = await ServiceSetup.of([p24])
  await setup.put('A')
  await setup.put('W', { lbIP: '10.0.0.0' })
  const { writes } = setup
  setup.kube.fail = (verb, _type, { name }) => {
    if (verb !== 'replace/status' || name !== 'A') return
    setup.kube.fail = () => {}
    setup.controller.setActive(false)
    setup.controller.setActive(true)
  }
  await setup.put('A', { lbIP: '10.0.0.1' })
  setup.expectAddresses({ A: '10.0.0.1', W: '10.0.0.0' })
  assert.equal(setup.writes, writes + 2)
})

test('a cache that stays behind for half a minute is used as it is', async () => {
  const kube = new LaggingKube()
  const setup = await ServiceSetup.of([p24], { kube })
  setup.write('A')
  kube.lag = true
  await setup.settle()
  setup.controller.setPools([poolOf('p', ['10.0.0.0/25'])])
  await setup.settle()
  const { writes } = setup
  await setup.clock.advanceAsync(29_000, 1000)
  assert.equal(setup.writes, writes)
  await setup.clock.advanceAsync(2000, 1000)
  assert.equal(setup.writes > writes, true)
  await setup.controller.stop()
})

test('a process that was frozen until others took the Lease writes nothing when it wakes up', async () => {
  let leads = true
  const setup = new ServiceSetup({ leads: () => leads })
  await setup.setPools(poolOf('p', ['10.0.0.0/30']))
  await setup.put('A')
  leads = false
  await setup.put('B')
  setup.expectAddresses({ A: '10.0.0.0', B: '' })
  setup.controller.setActive(false)
  leads = true
  setup.controller.setActive(true)
  await setup.settle()
  setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1' })
})

test('log lines have the texts of upstream', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/31'])])
  await setup.put('A')
  await setup.put('B', { cluster: ['None'], status: [{ ip: '10.0.0.1' }] })
  await setup.put('C', { lbIP: '10.9.9.9' })
  await setup.put('A', { lbIP: '10.0.0.1' })
  await setup.put('A', { pool: 'q' })
  await setup.remove('B')
  await setup.put('A', { pool: undefined, lbIP: 'x' })
  await setup.put('D', { status: [{ ip: '1.2.3.4' }], annotations: { 'metallb.universe.tf/address-pool': '' } })
  await setup.remove('D')
  const lines = new Set(setup.log.lines.map(({ level, fields }) => `${level} ${fields.msg ?? fields.event}`))
  for (const line of [
    'info IP address assigned by controller',
    'info updated service object',
    'error IP allocation failed',
    'error failed to handle service',
    'info user requested a different IP than the one currently assigned',
    'info service deleted',
    'info current IP not allowed by config, clearing',
    'warn The used annotation is deprecated. Support might get removed in future versions',
    'error Failed to retrieve ClusterIPs IPFamily for ["None"] None: IPFamilyForAddresses: Invalid address ["None"]',
  ])
    assert.ok(lines.has(line), `${line} is not among ${[...lines].join('\n')}`)
  const failure = setup.log.lines.find(({ fields }) => fields.op === 'allocateIPs')!
  assert.equal(failure.fields.service, 'd/C')
  assert.equal(String(failure.fields.error).startsWith('["10.9.9.9"] is not allowed in config'), true)
})
