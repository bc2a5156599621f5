/** After a restore, the controller may know pools or Services that are outdated. These decisions then have to wait. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocatorOf, annotated, type ServiceChange, service } from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { graceReasons, missingPool } from './missing-pool.ts'
import { mayLoseAddress } from './outdated.ts'

const POOLS = [poolOf('red', ['10.0.0.1-10.0.0.9']), poolOf('blue', ['10.0.1.1-10.0.1.9'])]
const HELD = { ips: ['10.0.0.5'] }
const inPool = (pool: string, more: Record<string, string> = {}) =>
  annotated({ 'ip-allocated-from-pool': pool, ...more })

const LOSSES: [what: string, now: ServiceChange, mayLose: boolean][] = [
  ['is unchanged', HELD, false],
  ['requests the address that it has', { ...HELD, ...inPool('red', { loadBalancerIPs: '10.0.0.5' }) }, false],
  ['requests the pool that it has', { ...HELD, ...inPool('red', { 'address-pool': 'red' }) }, false],
  ['has no address', {}, false],
  ['is no load balancer any more', { ips: ['10.9.0.1'], type: 'ClusterIP' }, false],
  ['requests a free address', { ...HELD, ...inPool('red', { loadBalancerIPs: '10.0.0.6' }) }, false],
  ['requests another pool', { ...HELD, ...inPool('red', { 'address-pool': 'blue' }) }, false],
  ['requests an address of no known pool', { ...HELD, ...inPool('red', { loadBalancerIPs: '10.9.0.1' }) }, true],
  ['requests a pool that is not known', { ...HELD, ...inPool('red', { 'address-pool': 'green' }) }, true],
  ['has its address from a pool that is not known', { ips: ['10.9.0.1'], ...inPool('green') }, true],
  ['shows another address than it holds', { ips: ['10.0.0.6'], ...inPool('red', { 'address-pool': 'red' }) }, true],
  [
    'shows the address that it requests',
    { ips: ['10.0.0.6'], ...inPool('red', { loadBalancerIPs: '10.0.0.6' }) },
    true,
  ],
  ['has a record of a pool that lacks its address', { ...HELD, ...inPool('blue', { 'address-pool': 'blue' }) }, true],
]
for (const [what, now, mayLose] of LOSSES)
  test(`a Service that ${what} ${mayLose ? 'may lose an' : 'risks no'} address`, () => {
    assert.equal(mayLoseAddress(allocatorOf(POOLS, [service('web', HELD)]), service('web', now)), mayLose)
  })

test('a Service whose address the allocator does not hold for it may lose that address', () => {
  assert.equal(mayLoseAddress(allocatorOf(POOLS), service('web', HELD)), true)
})

const LOST = { ips: ['10.9.0.1'] }
const WAITS: [what: string, service: ServiceChange, lacks: string | undefined][] = [
  ['whose pool is missing', { ...LOST, ...inPool('green') }, 'no pool has 10.9.0.1'],
  ['whose pool has shrunk', { ...LOST, ...inPool('red') }, undefined],
  ['whose pool was renamed', { ...HELD, ...inPool('green') }, undefined],
  ['without an address', annotated({ 'address-pool': 'green' }), undefined],
  [
    'that requests its lost address',
    { ...LOST, ...annotated({ loadBalancerIPs: '10.9.0.1' }) },
    'no pool has 10.9.0.1',
  ],
  [
    'that requests another lost one',
    { ...LOST, ...annotated({ loadBalancerIPs: '10.9.0.2' }) },
    'no pool has 10.9.0.1',
  ],
  ['with an unreadable request', { ...LOST, ...annotated({ loadBalancerIPs: 'x' }) }, 'no pool has 10.9.0.1'],
  ['that requests an address of a pool', { ...LOST, ...annotated({ loadBalancerIPs: '10.0.0.6' }) }, undefined],
  [
    'that requests its own two addresses, of which one is lost',
    { ips: ['10.0.0.5', 'fd00::1'], ...annotated({ loadBalancerIPs: '10.0.0.5,fd00::1' }) },
    'no pool has fd00::1',
  ],
]
for (const [what, change, lacks] of WAITS)
  test(`a Service ${what} ${lacks ? 'waits' : 'does not wait'} for a pool`, () => {
    assert.equal(missingPool(allocatorOf(POOLS), service('web', change)), lacks)
  })

test('the reason names the flag that limits the wait, and only while a pool is missing', () => {
  const waiting = service('web', { ...LOST, ...inPool('green') })
  const message = 'pool green is missing: the service keeps 10.9.0.1 if it returns within --no-pools-grace'
  assert.deepEqual(graceReasons(allocatorOf([]), waiting), [{ code: 'waitingForPool', message }])
  assert.deepEqual(graceReasons(allocatorOf(POOLS), service('web', { ...HELD, ...inPool('red') })), [])
})
