/** The controller and the speakers' DHCP clients together, in simulated time. Leases last 600 s. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dhcpLeases, services } from '../../../api/index.ts'
import { POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { KubeError } from '../../../ports/index.ts'
import { address, range } from '../../../testing/controller/allocator.ts'
import { DhcpSetup, dhcpPool } from '../../../testing/controller/dhcp-setup.ts'

const TOP = '192.0.2.99'
const NEXT = '192.0.2.98'
const port = (number: number) => ({ ports: [{ protocol: 'TCP', port: number }] })
const granted = ({ server }: DhcpSetup) => Object.fromEntries(server.leases)
const reasons = ({ recorder }: DhcpSetup) => recorder.events.map(event => event.split(' ').slice(0, 2).join(' '))
const announcers = ({ speakers }: DhcpSetup, ip: string) =>
  [...speakers].filter(([, speaker]) => speaker.isLeased(address(ip))).map(([node]) => node)

async function withWeb(setup = new DhcpSetup()): Promise<DhcpSetup> {
  setup.put('shop/web')
  await setup.run(2)
  assert.deepEqual(setup.addresses, { 'shop/web': TOP })
  return setup
}

test("a Service gets the server's address without a warning, and the lease is released with it", async () => {
  const setup = await withWeb()
  assert.deepEqual(granted(setup), { 'metallb/shop/web': TOP })
  assert.deepEqual(reasons(setup), ['Normal WaitingForLease', 'Normal IPAllocated'])
  assert.equal(setup.metrics.series.get('metallb_dhcp_leases{pool="lan",state="bound"}'), 1)
  setup.remove('shop/web')
  await setup.run(1)
  assert.deepEqual([granted(setup), setup.leases, announcers(setup, TOP)], [{}, [], []])
})

test('one node renews, with one request and one write each time', async () => {
  const setup = await withWeb()
  setup.kube.calls.length = 0
  await setup.run(910)
  assert.deepEqual(setup.kube.calls, Array(3).fill('replace/status dhcpleases metallb-system/web.shop'))
  assert.equal(setup.metrics.series.get('metallb_dhcp_messages_sent_total{type="request"}'), 4)
})

test('another node renews if the first no longer reaches the server', async () => {
  const setup = await withWeb()
  setup.cutOff.add('n1')
  await setup.run(1000)
  assert.deepEqual([setup.leases[0]?.status?.node, announcers(setup, TOP)], ['n2', ['n1', 'n2']])
  assert.deepEqual(reasons(setup), ['Normal WaitingForLease', 'Normal IPAllocated'])
})

test('the turn to ask passes over a node without the interface, and from one that gets no offer', async () => {
  const setup = new DhcpSetup([dhcpPool()], ['n2', 'n3'])
  setup.startSpeaker('n1', 'ens3')
  setup.cutOff.add('n2')
  setup.put('shop/web')
  await setup.run(20)
  assert.deepEqual([setup.leases[0]?.status?.node, setup.leases[0]?.status?.reason], ['n2', 'NoOffer'])
  await setup.run(60)
  assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': TOP }, ['n2', 'n3', 'n1']])
})

test('without the server: a warning, the address until the end of the lease, and the same one afterwards', async () => {
  const setup = await withWeb()
  setup.server.isUp = false
  await setup.run(420)
  assert.equal(reasons(setup).at(-1), 'Warning DHCPLeaseExpiring')
  assert.equal(setup.leases[0]?.status?.reason, 'NotRenewed')
  assert.equal(setup.metrics.series.get('metallb_dhcp_leases{pool="lan",state="overdue"}'), 1)
  await setup.run(177)
  assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': TOP }, ['n1', 'n2']])
  await setup.run(2)
  assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': '' }, []])
  assert.ok(reasons(setup).includes('Warning DHCPLeaseLost'))
  setup.server.leases.clear()
  setup.server.range = range('192.0.2.10-192.0.2.200')
  setup.server.isUp = true
  await setup.run(10)
  assert.deepEqual(setup.addresses, { 'shop/web': TOP })
})

test('a renewal after a warning is reported, and clears the problem', async () => {
  const setup = await withWeb()
  setup.server.isUp = false
  await setup.run(420)
  setup.server.isUp = true
  await setup.run(120)
  assert.deepEqual([reasons(setup).at(-1), setup.leases[0]?.status?.reason], ['Normal DHCPLeaseRenewed', undefined])
})

test('while nothing can be stored, each node renews by itself', async () => {
  const setup = await withWeb()
  await setup.stopController()
  setup.kube.fail = () => {
    throw new KubeError('NETWORK', 'no answer')
  }
  await setup.run(1300)
  assert.deepEqual(announcers(setup, TOP), ['n1', 'n2'])
  setup.kube.fail = () => {}
  setup.startController()
  await setup.run(60)
  assert.deepEqual(reasons(setup), ['Normal WaitingForLease', 'Normal IPAllocated'])
})

test('a lease that ended while everything was off is not announced until the server grants it again', async () => {
  const setup = await withWeb()
  await Promise.all([setup.stopController(), setup.stopSpeaker('n1'), setup.stopSpeaker('n2')])
  await setup.run(1000)
  setup.startController()
  setup.startSpeaker('n2')
  assert.deepEqual(announcers(setup, TOP), [])
  await setup.run(60)
  assert.deepEqual([announcers(setup, TOP), reasons(setup).includes('Normal ClearAssignment')], [['n2'], false])
})

test('without speakers the controller withdraws an expired address, and deletes an unreleased lease', async () => {
  const setup = await withWeb()
  await Promise.all([setup.stopSpeaker('n1'), setup.stopSpeaker('n2')])
  await setup.run(630)
  assert.deepEqual(setup.addresses, { 'shop/web': '' })
  setup.remove('shop/web')
  await setup.run(31)
  assert.deepEqual(setup.leases, [])
})

const DAY_MS = 86_400_000

for (const machines of [['n1'], ['n2'], ['controller'], ['API server'], ['n1', 'n2', 'controller']])
  for (const days of [1, -1]) {
    const step = ({ clockOffsetsMs }: DhcpSetup) => machines.map(name => clockOffsetsMs.set(name, days * DAY_MS))

    test(`an address stays while the clocks of ${machines} are set by ${days} day`, async () => {
      const setup = await withWeb()
      step(setup)
      setup.server.isUp = false
      for (let second = 0; second < 1500; second += 5) {
        if (second === 100) setup.server.isUp = true
        await setup.run(5)
        assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': TOP }, ['n1', 'n2']])
      }
      assert.deepEqual(reasons(setup), ['Normal WaitingForLease', 'Normal IPAllocated'])
      assert.ok(setup.sent.filter(({ type }) => type === 'request').length <= 9)
    })

    test(`a lease ends in time if the clocks of ${machines} are set by ${days} day`, async () => {
      const setup = await withWeb()
      step(setup)
      setup.server.isUp = false
      await setup.run(597)
      assert.deepEqual(setup.addresses, { 'shop/web': TOP })
      await setup.run(2)
      assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': '' }, []])
    })

    test(`an address stays if all restart, and the clocks of ${machines} are off by ${days} day`, async () => {
      const setup = await withWeb()
      await Promise.all([setup.stopController(), setup.stopSpeaker('n1'), setup.stopSpeaker('n2')])
      step(setup)
      setup.startController()
      for (const node of ['n1', 'n2']) setup.startSpeaker(node)
      await setup.run(1)
      assert.deepEqual(announcers(setup, TOP), ['n1', 'n2'])
      await setup.run(1500)
      assert.deepEqual(reasons(setup), ['Normal WaitingForLease', 'Normal IPAllocated'])
    })
  }

test('after a step of the clock, as when a machine resumes, the lease is renewed within a minute', async () => {
  const setup = await withWeb()
  setup.clock.jump(DAY_MS)
  await setup.run(60)
  assert.ok(Date.parse(setup.leases[0]!.status!.expiresAt!) > setup.clock.now())
})

test('a speaker that starts with a wrong clock keeps the address until the lease ends, with no server', async () => {
  const setup = new DhcpSetup()
  for (const node of ['n1', 'n2']) setup.clockOffsetsMs.set(node, -DAY_MS)
  await withWeb(setup)
  setup.server.isUp = false
  await setup.run(100)
  for (const node of ['n1', 'n2']) {
    await setup.stopSpeaker(node)
    setup.clockOffsetsMs.set(node, DAY_MS)
    setup.startSpeaker(node)
  }
  await setup.run(490)
  assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': TOP }, ['n1', 'n2']])
  await setup.run(20)
  assert.deepEqual(announcers(setup, TOP), [])
})

test("steps of the API server's clock cause one renewal a minute at most, which stores its times", async () => {
  const setup = await withWeb()
  const before = setup.sent.length
  for (let step = 1; step <= 100; step++) {
    setup.clockOffsetsMs.set('API server', step * DAY_MS)
    const [lease] = setup.leases
    setup.kube.put(dhcpLeases, { ...lease!, metadata: { ...lease!.metadata, labels: { step: String(step) } } })
    await setup.run(1)
  }
  assert.ok(setup.sent.length - before <= 2 * setup.speakers.size)
  assert.ok(Date.parse(setup.leases[0]!.status!.expiresAt!) > setup.clock.now() + DAY_MS)
})

test('a server with a wider range is asked for an address of the pool', async () => {
  const setup = new DhcpSetup([dhcpPool({}, ['192.0.2.20/32'])])
  setup.put('shop/web')
  await setup.run(10)
  assert.deepEqual(
    [setup.addresses, granted(setup)],
    [{ 'shop/web': '192.0.2.20' }, { 'metallb/shop/web': '192.0.2.20' }],
  )
})

test('a Service waits for its pool, and takes the next only when that is full', async () => {
  const second = dhcpPool({ name: 'static', dhcp: undefined }, ['198.51.100.0/24'])
  const setup = new DhcpSetup([dhcpPool({}, [`${TOP}/32`]), second])
  setup.put('shop/a')
  setup.put('shop/b')
  await setup.run(2)
  assert.deepEqual([setup.addresses, setup.leases.length], [{ 'shop/a': TOP, 'shop/b': '198.51.100.0' }, 1])
})

test('a Service that requests another address keeps its names', async () => {
  const setup = await withWeb()
  setup.put('shop/web', { loadBalancerIPs: '192.0.2.30' })
  await setup.run(2)
  assert.deepEqual(
    [setup.addresses, granted(setup)],
    [{ 'shop/web': '192.0.2.30' }, { 'metallb/shop/web': '192.0.2.30' }],
  )
})

test('no annotation gives a Service the lease of another, or an address that is not leased', async () => {
  const setup = await withWeb()
  setup.server.leases.set('printer', '192.0.2.50')
  setup.put('other/thief', { loadBalancerIPs: TOP, 'ip-allocated-from-pool': 'lan' })
  setup.put('other/forger', { loadBalancerIPs: '192.0.2.50', 'ip-allocated-from-pool': 'lan' })
  await setup.run(20)
  assert.deepEqual(setup.addresses, { 'shop/web': TOP, 'other/thief': '', 'other/forger': '' })
  assert.deepEqual(granted(setup), { 'metallb/shop/web': TOP, printer: '192.0.2.50' })
  assert.equal(setup.leases.at(-1)?.status?.reason, 'NotRequestedAddress')
})

test('Services that share have one lease, which outlives the first and a restart of the controller', async () => {
  const setup = new DhcpSetup()
  setup.put('shop/a', { 'allow-shared-ip': 'key' }, port(80))
  setup.put('shop/b', { 'allow-shared-ip': 'key' }, port(81))
  await setup.run(2)
  assert.deepEqual(setup.addresses, { 'shop/a': TOP, 'shop/b': TOP })
  assert.equal(setup.metrics.series.get('metallb_dhcp_messages_sent_total{type="discover"}'), 1)
  setup.remove('shop/a')
  await setup.stopController()
  setup.startController()
  await setup.run(1)
  setup.put('shop/a')
  await setup.run(2)
  assert.deepEqual(setup.addresses, { 'shop/a': NEXT, 'shop/b': TOP })
  assert.deepEqual(granted(setup), { 'metallb/shop/a': TOP, 'metallb/shop/a/2': NEXT })
})

test('Services that share get their new address together after a DHCPNAK', async () => {
  const setup = new DhcpSetup()
  setup.put('shop/b', { 'allow-shared-ip': 'key' }, port(81))
  await setup.run(2)
  setup.put('shop/a', { 'allow-shared-ip': 'key' }, port(80))
  setup.server.range = range('192.0.2.10-192.0.2.20')
  await setup.run(310)
  assert.deepEqual(setup.addresses, { 'shop/a': '192.0.2.20', 'shop/b': '192.0.2.20' })
  assert.deepEqual(granted(setup), { 'metallb/shop/b': '192.0.2.20' })
})

test('an address that has gone to another lease while the controller was down follows that lease', async () => {
  const setup = new DhcpSetup()
  setup.server.range = range(`${TOP}/32`)
  await withWeb(setup)
  setup.put('shop/next')
  await setup.run(1)
  await setup.stopController()
  setup.server.leases.clear()
  setup.server.leases.set('metallb/shop/next', TOP)
  await setup.run(400)
  setup.startController()
  await setup.run(2)
  assert.deepEqual(setup.addresses, { 'shop/web': '', 'shop/next': TOP })
})

test('each of several addresses has a lease, and IPv6 needs none', async () => {
  const setup = new DhcpSetup([dhcpPool({}, ['192.0.2.10-192.0.2.99', '2001:db8::/120'])])
  setup.put('shop/two', { 'addresses-per-family': '2' })
  await setup.run(2)
  setup.put('shop/dual', {}, { ipFamilyPolicy: 'RequireDualStack', clusterIPs: ['10.96.0.11', 'fd96::11'] })
  setup.put('shop/six', {}, { clusterIPs: ['fd96::12'] })
  await setup.run(2)
  assert.deepEqual(setup.addresses, {
    'shop/two': `${TOP},${NEXT}`,
    'shop/dual': '192.0.2.97,2001:db8::1',
    'shop/six': '2001:db8::',
  })
  assert.equal(setup.leases.length, 3)
})

test('turning DHCP off keeps the address and releases the lease; turning it on replaces the address', async () => {
  const setup = await withWeb()
  setup.setPools([dhcpPool({ dhcp: undefined })])
  await setup.run(1)
  assert.deepEqual([setup.addresses, granted(setup), setup.leases], [{ 'shop/web': TOP }, {}, []])
  setup.server.leases.set('printer', TOP)
  setup.setPools([dhcpPool()])
  await setup.run(2)
  assert.deepEqual(setup.addresses, { 'shop/web': NEXT })
})

test('a lease follows its address to a renamed pool', async () => {
  const setup = await withWeb()
  setup.setPools([dhcpPool({ name: 'office', dhcp: { interface: 'eth1', usesNodeMac: false } })])
  await setup.run(1)
  const { pool, interface: name } = setup.leases[0]!.spec!
  assert.deepEqual([setup.addresses, pool, name], [{ 'shop/web': TOP }, 'office', 'eth1'])
})

test('a DHCPLease that is deleted by hand comes back', async () => {
  const setup = await withWeb()
  setup.kube.remove(dhcpLeases, { namespace: 'metallb-system', name: 'web.shop' })
  assert.deepEqual(announcers(setup, TOP), [])
  await setup.run(2)
  assert.deepEqual([setup.addresses, announcers(setup, TOP)], [{ 'shop/web': TOP }, ['n1', 'n2']])
})

test('a node that has a renewal under way releases the lease too, so that the server ends it', async () => {
  const setup = await withWeb()
  setup.cutOff.add('n1')
  setup.server.isUp = false
  await setup.run(420)
  setup.server.isUp = true
  setup.remove('shop/web')
  await setup.run(1)
  assert.deepEqual([granted(setup), setup.leases], [{}, []])
})

test('a silent server gets few discovers, and all Services have addresses soon after it answers again', async () => {
  const setup = new DhcpSetup([dhcpPool()], ['n1'])
  setup.server.isUp = false
  for (let index = 0; index < 60; index++) setup.put(`shop/s${index}`)
  await setup.run(5)
  assert.ok(setup.metrics.series.get('metallb_dhcp_messages_sent_total{type="discover"}')! <= 1 + 5 * 4)
  setup.server.isUp = true
  await setup.run(60 / 4 + 1)
  assert.equal(setup.server.leases.size, 60)
})

test('the leases still count after a restore of etcd has made the controller read all Services again', async () => {
  const setup = await withWeb()
  // A Service that appears with a status is the sign of a restore.
  const web = setup.kube.peek(services, { namespace: 'shop', name: 'web' })!
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.50' }] } }
  const metadata = {
    namespace: 'shop',
    name: 'restored',
    annotations: { [POOL_ANNOTATION]: web.metadata.annotations![POOL_ANNOTATION]! },
  }
  setup.kube.put(services, { metadata, spec: web.spec, status })
  await setup.run(5)
  assert.deepEqual(setup.addresses, { 'shop/web': TOP, 'shop/restored': NEXT })
})
