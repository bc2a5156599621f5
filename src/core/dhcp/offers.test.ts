import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseDhcpLease } from '../../api/index.ts'
import { address } from '../../testing/controller/allocator.ts'
import { dhcpPool } from '../../testing/controller/dhcp-setup.ts'
import { sameAddress } from '../ip/index.ts'
import { offerObjection, type Surroundings, suggestedAddress } from './offers.ts'

const NODE = address('192.0.2.11')
const AROUND: Surroundings = {
  pool: dhcpPool({ avoidBuggyIPs: true }, ['192.0.2.0/24']),
  isOfNode: one => sameAddress(one, NODE),
  isOfOtherLease: one => sameAddress(one, address('192.0.2.12')),
}
const leaseWith = (spec: object, status = {}) => parseDhcpLease({ metadata: { name: 'web.shop' }, spec, status })
const OWN_MAC = { mac: '02:01:02:03:04:05' }

for (const [offered, spec, reason] of [
  ['192.0.2.13', {}, undefined],
  ['192.0.2.11', {}, 'NodeAddress'],
  ['192.0.2.12', {}, 'LeasedToOther'],
  ['192.0.3.13', {}, 'OutsidePool'],
  ['192.0.2.255', {}, 'OutsidePool'],
  ['192.0.2.13', { requestedAddress: '192.0.2.14' }, 'NotRequestedAddress'],
  ['192.0.2.11', { requestedAddress: '192.0.2.11' }, 'NodeAddress'],
] as const)
  test(`an offer of ${offered} for ${JSON.stringify(spec)}: ${reason ?? 'taken'}`, () =>
    assert.equal(offerObjection(leaseWith(spec), address(offered), AROUND)?.reason, reason))

test("with the node's MAC no address is suggested until an offer shows that the node's lease is safe", () => {
  const suggested = (spec: object, refused?: 'NodeAddress' | 'NotRequestedAddress') =>
    suggestedAddress(leaseWith({ requestedAddress: '192.0.2.14', ...spec }), refused, AROUND, () => 0.5)
  assert.deepEqual([suggested({}), suggested({}, 'NodeAddress')], [undefined, undefined])
  assert.deepEqual([suggested({}, 'NotRequestedAddress'), suggested(OWN_MAC)], Array(2).fill(address('192.0.2.14')))
})
