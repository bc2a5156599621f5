/** What the speakers' DHCP clients send and accept, in simulated time. Leases last 600 s. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodes } from '../../../api/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import { address, range } from '../../../testing/controller/allocator.ts'
import { DhcpSetup, dhcpPool, macOf } from '../../../testing/controller/dhcp-setup.ts'
import { peakRate } from '../../../testing/system/peak-rate.ts'

const TOP = '192.0.2.99'
const STRANGER = '02:00:00:00:00:77' as Mac
const count = ({ sent }: DhcpSetup, type: string) => sent.filter(one => one.type === type).length
const warnings = ({ recorder }: DhcpSetup) => recorder.events.filter(event => event.startsWith('Warning'))

async function withServices(number: number): Promise<DhcpSetup> {
  const setup = new DhcpSetup([dhcpPool({}, ['192.0.2.0/24'])], ['n1'])
  setup.server.range = range('192.0.2.10-192.0.2.250')
  for (let index = 0; index < number; index++) setup.put(`shop/s${index}`)
  await setup.run(number / 4 + 2)
  assert.equal(Object.values(setup.addresses).filter(Boolean).length, number)
  return setup
}

test('60 leases are acquired, renewed and released with 8 frames a second, and none is sent twice', async () => {
  const setup = await withServices(60)
  await setup.run(310)
  for (const key of Object.keys(setup.addresses)) setup.remove(key)
  await setup.run(9)
  const counts = ['discover', 'request', 'probe', 'release'].map(type => count(setup, type))
  assert.deepEqual([counts, setup.leases, warnings(setup)], [[60, 120, 120, 60], [], []])
  assert.equal(peakRate(setup.sent.filter(({ type }) => type !== 'probe')), 8)
  assert.equal(peakRate(setup.sent.filter(({ type }) => type === 'probe')), 8)
})

test('leases that ended while everything was off are not given up while their requests wait', async () => {
  const setup = await withServices(100)
  await Promise.all([setup.stopController(), setup.stopSpeaker('n1')])
  await setup.run(1000)
  setup.startController()
  setup.startSpeaker('n1')
  await setup.run(14)
  assert.deepEqual([count(setup, 'discover'), count(setup, 'request')], [100, 200])
})

test('a renewal goes before the discovers of new Services', async () => {
  const setup = await withServices(1)
  const { renewAt } = setup.leases[0]!.status!
  await setup.run((Date.parse(renewAt!) - setup.clock.now()) / 1000 - 1)
  for (let index = 0; index < 30; index++) setup.put(`shop/t${index}`)
  await setup.run(2)
  assert.equal(setup.leases.find(({ spec }) => spec?.service === 'shop/s0')?.status?.renewedAt, renewAt)
})

test('a server that is not authoritative and has forgotten its leases grants them again before they end', async () => {
  const setup = await withServices(20)
  const before = new Map(setup.server.leases)
  setup.server.isAuthoritative = false
  setup.server.leases.clear()
  await setup.run(560)
  assert.deepEqual(setup.server.leases, before)
  await setup.run(60)
  assert.doesNotMatch(warnings(setup).join(), /DHCPLeaseLost/)
})

for (const [who, mac, expected] of [
  ['another host', STRANGER, ''],
  ['a speaker', macOf('n2'), TOP],
] as const)
  test(`an address for which ${who} answers is ${expected ? 'used' : 'declined'}, even if probes wait`, async () => {
    const setup = new DhcpSetup()
    setup.probeDelayMs = 25_000
    setup.hosts.set(TOP, mac)
    setup.put('shop/web')
    await setup.run(55)
    assert.deepEqual([setup.addresses, count(setup, 'decline')], [{ 'shop/web': expected }, expected ? 0 : 1])
  })

const OWNERS: Record<string, (setup: DhcpSetup) => unknown> = {
  "an interface of the speaker's node": setup => setup.ownAddresses.push({ address: address(TOP), length: 24 }),
  'another Node': ({ kube }) =>
    kube.put(nodes, { metadata: { name: 'n9' }, status: { addresses: [{ type: 'InternalIP', address: TOP }] } }),
}
for (const [owner, giveAddress] of Object.entries(OWNERS))
  test(`an offer of the address of ${owner} is never answered`, async () => {
    const setup = new DhcpSetup()
    setup.server.range = range(`${TOP}/32`)
    giveAddress(setup)
    setup.put('shop/web')
    await setup.run(10)
    assert.deepEqual([count(setup, 'request'), setup.leases[0]?.status?.reason], [0, 'NodeAddress'])
  })

test('an offer of the address of another lease is never answered', async () => {
  const setup = await withServices(1)
  setup.server.range = range(`${setup.addresses['shop/s0']}/32`)
  setup.server.leases.clear()
  setup.put('shop/web')
  await setup.run(10)
  assert.deepEqual([setup.server.leases.size, setup.leases[1]?.status?.reason], [0, 'LeasedToOther'])
})
