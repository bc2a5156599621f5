import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Family, formatAddress, formatPrefix, type Mac, parseAddress } from '../ip/index.ts'
import { type KernelInterface, type PlanInput, planReturnPaths, type Sender } from './index.ts'

const link = (index: number, name: string, ...ips: string[]): KernelInterface => ({
  index,
  name,
  up: true,
  addresses: ips.map(ip => ({ address: parseAddress(ip)!, length: 24 })),
})
const LINKS = [link(2, 'eth0', '10.0.0.5', 'fe80::5'), link(3, 'eth1', '10.0.1.5', 'fe80::6'), link(4, 'bare')]
const sender = (host: number, index = 3): Sender => ({ family: 'ipv4', index, mac: `02:00:00:00:00:0${host}` as Mac })

function plan(input: Partial<PlanInput>) {
  const empty = { neighbors: [], defaultRoutes: [], senders: [], peers: [], previous: [], annotation: '' }
  const { nextHops, uplinks, problems } = planReturnPaths({
    ...empty,
    links: LINKS,
    slots: 3,
    rpFilter: () => 0,
    ...input,
  })
  return {
    nextHops,
    uplinks,
    hops: nextHops
      .map(({ link, gateway, source }) => `${link.name} ${gateway && formatAddress(gateway)} ${source}`)
      .sort(),
    codes: problems.map(({ code }) => code),
    sources: nextHops.map(({ source }) => source).sort(),
    problems: problems.map(({ message }) => message).join(),
  }
}

for (const [entry, problem] of [
  ['router', /"router" is not an IP address/],
  ['10.9.0.1', /is in no subnet/],
  ['fe80::1', /fits eth0 and eth1: write fe80::1%INTERFACE/],
  ['fe80::1%eth9', /interface that is missing/],
  ['10.0.0.5', /is an address of this node/],
  ['10.0.1.2', /second gateway of its IP family on eth1/],
] as const)
  test(`the gateway ${entry} is reported, and the others count`, () => {
    const { sources, problems } = plan({ annotation: `10.0.1.1, ${entry},fe80::1%eth1` })
    assert.match(problems, problem)
    assert.deepEqual(sources, ['annotation', 'annotation'])
  })

test('a named gateway replaces the senders of its interface only', () => {
  assert.deepEqual(plan({ annotation: '10.0.1.1', senders: [sender(1), sender(2, 2)] }).sources, [
    'annotation',
    'request',
  ])
})

test('the router of a tunnel is that of its only default route, and otherwise reported as unknown', () => {
  const tunnel = { family: 'ipv4', index: 4 } as const
  const routes = ['10.0.4.1', '10.0.4.2'].map(ip => ({ ...tunnel, gateway: parseAddress(ip), isPreferred: false }))
  assert.deepEqual(plan({ senders: [tunnel], defaultRoutes: routes.slice(1) }).sources, ['default route'])
  for (const defaultRoutes of [[], routes])
    assert.match(plan({ senders: [tunnel], defaultRoutes }).problems, /on bare is unknown/)
})

test('when all marks are taken, a new sender displaces nobody, and a BGP peer displaces a sender', () => {
  const senders = [1, 2, 3, 4].map(host => sender(host))
  const previous = plan({ senders: senders.slice(1) }).nextHops
  assert.deepEqual(
    previous.map(({ slot }) => slot),
    [1, 2, 3],
  )
  const full = plan({ senders, previous })
  assert.deepEqual(full.nextHops, previous)
  assert.match(full.problems, /more than 3 ipv4 routers/)
  const peer = { index: 3, address: parseAddress('10.0.1.1')!, mac: sender(1).mac! }
  assert.deepEqual(plan({ senders, previous, neighbors: [peer], peers: [peer] }).sources, [
    'BGP peer',
    'request',
    'request',
  ])
})

test('loose rp_filter is a problem only on an interface without an address', () => {
  assert.equal(plan({ senders: [sender(1)], rpFilter: () => 2 }).problems, '')
  assert.match(plan({ senders: [sender(1, 4)], rpFilter: () => 2 }).problems, /bare\/rp_filter=0/)
})

const neighbor = (index: number, ip: string, host: number) => ({
  index,
  address: parseAddress(ip)!,
  mac: sender(host).mac!,
})
const route = (index: number, ip: string, isPreferred = false) => {
  const gateway = parseAddress(ip)!
  return { family: gateway.family, index, gateway, isPreferred }
}
const tunnel = (family: Family) => ({ family, index: 4 })
const NEIGHBORS = [neighbor(2, 'fe80::1', 1), neighbor(3, 'fe80::1', 2), neighbor(3, '10.0.1.9', 3)]

const routers: [name: string, input: Partial<PlanInput>, hops: string[]][] = [
  ['a neighbor is no router', { neighbors: NEIGHBORS }, []],
  [
    'a BGP peer is one, also after it has sent a request',
    { neighbors: NEIGHBORS, peers: [{ address: parseAddress('10.0.1.9') }], senders: [sender(3)] },
    ['eth1 10.0.1.9 BGP peer'],
  ],
  [
    'the neighbor on the interface of an unnumbered peer is one',
    { neighbors: NEIGHBORS, peers: [{ interface: 'eth0' }, { interface: 'eth9' }] },
    ['eth0 fe80::1 BGP peer'],
  ],
  [
    'the gateway of a default route is one, on the interface of that route',
    { neighbors: NEIGHBORS, defaultRoutes: [route(3, 'fe80::1'), route(2, '10.0.0.1')] },
    ['eth1 fe80::1 default route'],
  ],
  [
    'an interface that is down has none',
    {
      links: LINKS.map(one => ({ ...one, up: false })),
      neighbors: NEIGHBORS,
      peers: [{ interface: 'eth0' }],
      senders: [sender(1)],
    },
    [],
  ],
  [
    'a tunnel has that of its own default route of the family',
    {
      senders: [tunnel('ipv6')],
      defaultRoutes: [route(4, '10.0.4.1'), route(4, 'fe80::4'), route(2, 'fe80::1', true)],
    },
    ['bare fe80::4 default route'],
  ],
  [
    'a tunnel with the preferred default route needs none',
    { senders: [tunnel('ipv4')], defaultRoutes: [route(4, '10.0.4.1'), route(4, '10.0.4.2', true)] },
    [],
  ],
]
for (const [name, input, expected] of routers)
  test(`routers: ${name}`, () => {
    const { hops, codes } = plan(input)
    assert.deepEqual([hops, codes], [expected, []])
  })

test('each family has all marks, and a router has the same mark after a restart', () => {
  const senders = [1, 2, 3].flatMap(host => [sender(host), { ...sender(host), family: 'ipv6' as const }])
  const { nextHops, codes } = plan({ senders })
  assert.deepEqual([nextHops.map(({ slot }) => slot), codes], [[1, 2, 3, 1, 2, 3], []])
  assert.deepEqual(plan({ senders: senders.toReversed(), slots: 255 }), plan({ senders, slots: 255 }))
})

test('an uplink is an interface with a default route, and has the subnets of that family', () => {
  const { uplinks } = plan({ defaultRoutes: [route(3, '10.0.1.1'), route(3, '10.0.1.2')] })
  assert.deepEqual(
    uplinks.map(({ family, index, subnets }) => [family, index, subnets.map(formatPrefix)]),
    [['ipv4', 3, ['10.0.1.0/24']]],
  )
})

test('strict rp_filter is a problem for IPv4, except on the interface of the preferred default route', () => {
  const strict = { senders: [sender(1)], rpFilter: () => 1 }
  const others = [route(2, '10.0.0.1', true), route(3, 'fe80::1', true), route(3, '10.0.1.1')]
  const { codes, problems } = plan({ ...strict, defaultRoutes: others })
  assert.deepEqual(codes, ['reversePathFilter'])
  assert.match(problems, /rp_filter is 1 on eth1, .* sysctl -w net\/ipv4\/conf\/eth1\/rp_filter=2 lets them in/)
  assert.deepEqual(plan({ ...strict, defaultRoutes: [...others, route(3, '10.0.1.2', true)] }).codes, [])
  assert.deepEqual(plan({ ...strict, senders: [{ ...sender(1), family: 'ipv6' }] }).codes, [])
})
