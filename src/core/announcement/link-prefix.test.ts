import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FIRST, followingPool, SECOND } from '../../testing/controller/link-prefix.ts'
import { aClusterState, anEndpoint, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { formatAddress } from '../ip/index.ts'
import { admit, type ClusterState, explainLayer2 } from './index.ts'

const annotations = { 'metallb.io/ip-allocated-from-pool': 'p' }
const HOSTS = Array.from({ length: 30 }, (_, index) => `${1000 + index}`)

function announced(prefixes: string[], ...ips: string[]): string[] | string {
  const admission = admit(aService({ ips, annotations }), { pools: [followingPool(prefixes)], l2Advertisements: [] })
  return 'pool' in admission ? admission.addresses.map(formatAddress) : admission.reasons[0].code
}

/** Each list of addresses is a Service. */
function owners(prefixes: string[], lists: string[][], change: Partial<ClusterState> = {}, balanced = false) {
  const others = lists.map((ips, index) => aService({ name: `s${index}`, ips, annotations }))
  const endpoints = [anEndpoint('node-a'), anEndpoint('node-a', true, 'fd00::1')]
  const scenario = { pools: [followingPool(prefixes)], others, endpoints, balanced }
  const state = { ...aClusterState(scenario), ...change }
  return others.map(service => explainLayer2(service, state).nodes.find(({ announces }) => announces)?.node)
}

test('a Service is announced whether its status or that of its pool changes first', () => {
  const [first, second] = ['2001:db8:1::1000', '2001:db8:2::1000']
  assert.deepEqual(announced([], first), [first])
  assert.deepEqual(announced([FIRST], second, first), [first])
  assert.deepEqual(announced([SECOND], first), [first])
  assert.deepEqual(announced([SECOND, FIRST], second, first), [second, first])
  assert.deepEqual(announced([SECOND], '192.0.2.1', second, first), ['192.0.2.1', second])
})

test('neither a bare host part nor another host part is announced', () => {
  assert.deepEqual(
    [announced([FIRST], '::1000'), announced([FIRST], '2001:db8:1::1')],
    ['ipNotAllowed', 'ipNotAllowed'],
  )
})

for (const balanced of [false, true])
  test(`a new prefix changes no owner${balanced ? ', with balanced placement' : ''}`, () => {
    const listsOf = (...nets: number[]) => HOSTS.map(host => nets.map(net => `2001:db8:${net}::${host}`))
    const before = owners([FIRST], listsOf(1), {}, balanced)
    assert.deepEqual(new Set(before), new Set(NODES))
    assert.deepEqual(owners([SECOND, FIRST], listsOf(2, 1), {}, balanced), before)
    assert.deepEqual(owners([SECOND], listsOf(2), {}, balanced), before)
  })

test('speakers of upstream are not elected for such addresses, but for all others', () => {
  const reports = new Map([['node-a', aReport()]])
  const ipv6 = HOSTS.map(host => [`2001:db8:1::${host}`])
  assert.deepEqual(new Set(owners([FIRST], ipv6, { reports })), new Set(['node-a']))
  const ipv4 = HOSTS.map((_, index) => [`192.0.2.${index}`])
  assert.deepEqual(new Set(owners([FIRST], ipv4, { reports })), new Set(NODES))
})

test('balanced placement of other addresses is that of a speaker which does not know these', () => {
  const ipv6 = HOSTS.map(host => [`2001:db8:1::${host}`])
  for (const length of [4, 7, 10, 13, 16]) {
    const ipv4 = Array.from({ length }, (_, index) => [`192.0.2.${index}`])
    assert.deepEqual(owners([FIRST], [...ipv4, ...ipv6], {}, true).slice(0, length), owners([FIRST], ipv4, {}, true))
  }
})
