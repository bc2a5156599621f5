import assert from 'node:assert/strict'
import { test } from 'node:test'
import { clusterUseProblems } from '../../../core/allocator/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { aPool } from '../../../testing/speaker/cluster-state.ts'
import { hostRanges } from './index.ts'

function rangesFor(subnet: string, addresses: string[] = []) {
  const labels = { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': 'n1' }
  const annotations = { 'metallb.io/host-addresses': JSON.stringify({ subnets: [subnet], addresses }) }
  return hostRanges([{ metadata: { name: 'speaker-n1', labels, annotations } }])
}

const RESERVED: [subnet: string, ips: string[]][] = [
  ['192.0.2.0/23', ['192.0.2.0', '192.0.3.255']],
  ['192.0.2.4/30', ['192.0.2.4', '192.0.2.7']],
  ['192.0.2.0/31', []],
  ['192.0.2.0/32', []],
  ['2001:db8::/64', ['2001:db8::']],
  ['2001:db8::/127', []],
  ['2001:db8::/128', []],
]
for (const [subnet, ips] of RESERVED)
  test(`the subnet ${subnet} reserves ${ips.join(' and ') || 'nothing'}`, () => {
    const found = rangesFor(subnet).map(({ range }) => formatAddress({ family: range.family, value: range.first }))
    assert.deepEqual(found, ips)
  })

test("the first address of a subnet is the node's own if it is on an interface", () => {
  const users = rangesFor('2001:db8::/64', ['2001:db8::']).map(({ by }) => by)
  assert.deepEqual(users, ['an interface of node n1'])
})

test('a pool that ends with its subnet gets no warning', () => {
  assert.deepEqual(clusterUseProblems([aPool({ entries: ['192.0.2.240/28'] })], rangesFor('192.0.2.0/24')), [])
})
