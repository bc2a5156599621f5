import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../ip/index.ts'
import { type KernelInterface, type PlanInput, parseReservation, planReturnPaths, type Sender } from './index.ts'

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
  const { nextHops, problems } = planReturnPaths({ ...empty, links: LINKS, slots: 3, rpFilter: () => 0, ...input })
  return {
    nextHops,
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

test('an invalid reservation names its flag', () => {
  for (const mask of ['', '0x0', '124', '0x5', '0x1ff', '0x100000000'])
    assert.throws(() => parseReservation(mask, 7900, 90), /--mark-mask/)
  assert.throws(() => parseReservation('0x7c', 254, 90), /--first-table/)
  for (const priority of [0, 32765]) assert.throws(() => parseReservation('0x7c', 7900, priority), /--rule-priority/)
})
