import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocatorOf, annotated, type ServiceChange, service } from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { formatAddress } from '../ip/index.ts'
import { AllocationRefusal, allocationOrder } from './index.ts'
import { addressesPerFamily, requestedAddresses } from './request.ts'

const ips = (loadBalancerIPs: string) => annotated({ loadBalancerIPs })

const requests: [ServiceChange, string][] = [
  [{}, ''],
  [{ loadBalancerIP: '10.0.0.1' }, '10.0.0.1'],
  [ips(' fd00::1 , 10.0.0.1'), 'fd00::1 10.0.0.1'],
  [ips('10.0.0.1,'), 'invalidRequest: invalid metallb.io/loadBalancerIPs: "10.0.0.1,"'],
  [ips('10.0.0.1, 10.0.0.2'), 'invalidFamilies: IPFamilyForAddresses: same address family ["10.0.0.1" "10.0.0.2"]'],
  [ips('::1,::2,::3'), 'invalidFamilies: IPFamilyForAddresses: invalid ips length 3 ["::1" "::2" "::3"]'],
  [
    { ...ips('10.0.0.1'), loadBalancerIP: '10.0.0.1' },
    'conflictingRequest: service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP',
  ],
]

for (const [change, expected] of requests)
  test(`the requested addresses of ${JSON.stringify(change)}`, () => {
    const requested = requestedAddresses(service('web', change))
    const text =
      requested instanceof AllocationRefusal
        ? `${requested.reasons[0]!.code}: ${requested.message}`
        : requested.map(formatAddress).join(' ')
    assert.equal(text, expected)
  })

test('addresses-per-family is a number from 1 to 8, and otherwise 1', () => {
  const count = (text: string) => addressesPerFamily(service('web', annotated({ 'addresses-per-family': text })))
  assert.deepEqual(['2', '08'].map(count), [2, 8])
  for (const text of ['0', '9', '', ' 2', '2 ', '2.5', 'two']) assert.equal(count(text), 1, text)
})

test('a Service that names its addresses gets no further ones', () => {
  const two = { 'addresses-per-family': '2' }
  assert.equal(addressesPerFamily(service('web', { ...annotated(two), loadBalancerIP: '10.0.0.1' })), 1)
  assert.equal(addressesPerFamily(service('web', annotated({ ...two, loadBalancerIPs: '10.0.0.1' }))), 1)
})

test('Services are reconciled by what they hold, request and have lost, and then by age', () => {
  const lost = { ips: ['10.9.0.1'] }
  const pool = annotated({ 'address-pool': 'p' })
  const inOrder = [
    service('holds', { ips: ['10.0.0.1'] }),
    service('requests-address-and-lost-it', { loadBalancerIP: '10.0.0.2', ...lost }),
    service('requests-address', { loadBalancerIP: '10.0.0.2' }),
    service('requests-pool-and-lost-it', { ...pool, ...lost }),
    service('requests-pool', pool),
    service('lost-it', lost),
    service('old', { created: '2020-01-01T00:00:00Z' }),
    service('a'),
    service('b'),
  ]
  const allocator = allocatorOf([poolOf('p', ['10.0.0.0/24'])], inOrder)
  assert.deepEqual(allocationOrder(allocator, inOrder.toReversed()), inOrder)
})
