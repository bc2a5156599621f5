/** The allocator holds addresses for a Service, and its status shows others. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  allocate,
  allocatorOf,
  annotated,
  dualStack,
  type ServiceChange,
  service,
} from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { formatAddress } from '../ip/index.ts'
import { reconcileService } from './index.ts'

const POOL = poolOf('p', ['10.0.0.1-10.0.0.9', 'fd00::1-fd00::9'])
const TWO = annotated({ 'addresses-per-family': '2' })
const PAIR = { ips: ['10.0.0.5', 'fd00::5'], ...dualStack('PreferDualStack') }

const cases: [name: string, before: ServiceChange, after: ServiceChange, addresses: string[], events: string[]][] = [
  ['somebody emptied the status', { ips: ['10.0.0.5'] }, {}, ['10.0.0.1'], ['IPAllocated']],
  ['somebody wrote a possible address', { ips: ['10.0.0.5'] }, { ips: ['10.0.0.6'] }, ['10.0.0.6'], []],
  [
    'somebody wrote an impossible address',
    { ips: ['10.0.0.5'] },
    { ips: ['10.9.0.1'] },
    ['10.0.0.5'],
    ['ClearAssignment', 'IPAllocated'],
  ],
  [
    'somebody wrote a second address of the family',
    { ips: ['10.0.0.5'] },
    { ips: ['10.0.0.6', '10.0.0.5'] },
    ['10.0.0.5'],
    ['nolbIPsIPFamily', 'IPAllocated'],
  ],
  [
    'one address of two is impossible',
    PAIR,
    { ...PAIR, ips: ['10.9.0.1', 'fd00::6'] },
    ['10.0.0.1', 'fd00::6'],
    ['ClearAssignment', 'IPAllocated'],
  ],
  ['the Service gives up a family', PAIR, { ips: PAIR.ips, clusterIPs: ['fd96::10'] }, ['fd00::5'], []],
  [
    'the Service asks for fewer addresses',
    { ips: ['10.0.0.5', '10.0.0.6'], ...TWO },
    { ips: ['10.0.0.5', '10.0.0.6'] },
    ['10.0.0.5'],
    [],
  ],
  [
    'the status has as many addresses as the Service asks for',
    {},
    { ips: ['10.0.0.5', '10.0.0.6'], ...TWO },
    ['10.0.0.5', '10.0.0.6'],
    [],
  ],
  [
    'the Service asks for more addresses of each family',
    PAIR,
    { ...PAIR, ...TWO },
    ['10.0.0.5', 'fd00::5', '10.0.0.1', 'fd00::1'],
    ['IPAllocated', 'IPAllocated'],
  ],
  ['PreferDualStack requests one address of its two', PAIR, { ...PAIR, loadBalancerIP: '10.0.0.5' }, PAIR.ips, []],
  [
    'RequireDualStack requests one address of its two',
    PAIR,
    { ...PAIR, ...dualStack('RequireDualStack'), loadBalancerIP: '10.0.0.5' },
    [],
    ['AllocationFailed'],
  ],
  [
    'the Service changes one of two requested addresses',
    PAIR,
    { ...PAIR, ...annotated({ loadBalancerIPs: '10.0.0.5, fd00::7' }) },
    ['10.0.0.5', 'fd00::7'],
    ['IPAllocated'],
  ],
]

for (const [name, before, after, ...expected] of cases)
  test(name, () => {
    const allocator = allocatorOf([POOL])
    allocate(allocator, service('web', before))
    const { addresses, events } = reconcileService(allocator, service('web', after))
    assert.deepEqual([addresses.map(formatAddress), events.map(({ reason }) => reason)], expected)
  })

test('a Service keeps a new address that its cached status does not show yet', () => {
  const allocator = allocatorOf([POOL], [service('first', { ips: ['10.0.0.1'] })])
  assert.deepEqual(allocate(allocator, service('web')), ['10.0.0.2'])
  allocator.release('default/first')
  assert.deepEqual(allocate(allocator, service('web')), ['10.0.0.2'])
  assert.deepEqual(allocate(allocator, service('web', { clusterIPs: ['fd96::10'] })), ['fd00::1'])
})

test('a status that shows one address twice counts it once, also after a start', () => {
  const twice = service('web', { ...TWO, ips: ['10.0.0.5', '10.0.0.5'] })
  for (const allocator of [allocatorOf([POOL]), allocatorOf([POOL], [twice])]) {
    assert.deepEqual(allocate(allocator, twice), ['10.0.0.5', '10.0.0.1'])
    assert.equal(allocator.release(twice.key), true)
    assert.equal(allocator.usage('p')?.assigned.ipv4, 0n)
  }
})
