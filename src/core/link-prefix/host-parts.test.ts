import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocate, allocatorOf, annotated, dualStack, range, service } from '../../testing/controller/allocator.ts'
import { FIRST, followingPool, SECOND, THIRD } from '../../testing/controller/link-prefix.ts'
import { aPool } from '../../testing/speaker/cluster-state.ts'
import { explainAllocation, reconcileService } from '../allocator/index.ts'

const V6 = { clusterIPs: ['fd96::10'] }
const FROM_POOL = annotated({ 'ip-allocated-from-pool': 'p' })
const holder = (name: string, ...ips: string[]) => service(name, { ...V6, ...FROM_POOL, ips })

test('a Service keeps its host part and its IPv4 address, and has the old address last until that ends', () => {
  const dual = { ...dualStack('RequireDualStack'), ...FROM_POOL }
  const before = service('web', { ...dual, ips: ['192.0.2.7', '2001:db8:1::1005'] })
  const allocator = allocatorOf([followingPool([FIRST])], [before])
  assert.equal(reconcileService(allocator, before).changed, false)
  assert.deepEqual(allocator.setPools([followingPool([SECOND, FIRST])]).affected, ['default/web'])
  assert.deepEqual(
    reconcileService(allocator, before).events.map(({ message }) => message),
    ['2001:db8:2::1005 replaces 2001:db8:1::1005, which is answered until 2026-01-01T01:00:00Z at most'],
  )
  const ips = allocate(allocator, before)
  assert.deepEqual(ips, ['192.0.2.7', '2001:db8:2::1005', '2001:db8:1::1005'])
  const during = service('web', { ...dual, ips })
  const { changed, events } = reconcileService(allocator, during)
  assert.deepEqual([changed, events], [false, []])
  assert.deepEqual(allocate(allocator, service('late', V6)), ['2001:db8:2::1000'])
  allocator.setPools([followingPool([SECOND])])
  assert.deepEqual(allocate(allocator, during), ['192.0.2.7', '2001:db8:2::1005'])
})

test('after a start no new Service takes a host part, whichever prefix its holder shows', () => {
  const holders = [
    holder('ahead', '2001:db8:3::1000', '2001:db8:2::1000'),
    holder('behind', '2001:db8:2::1001'),
    holder('far-behind', '2001:db8:1::1002'),
  ]
  const allocator = allocatorOf([followingPool([THIRD, SECOND])], holders)
  assert.deepEqual(
    [service('new', V6), ...holders].map(one => allocate(allocator, one).join(' ')),
    ['2001:db8:3::1003', '2001:db8:3::1000 2001:db8:2::1000', '2001:db8:3::1001 2001:db8:2::1001', '2001:db8:3::1002'],
  )
})

test('until the prefix is known Services keep what they have, and get only IPv4 addresses', () => {
  const old = holder('old', '2001:db8:1::1000')
  const allocator = allocatorOf([followingPool([])], [old])
  assert.deepEqual(allocate(allocator, old), ['2001:db8:1::1000'])
  assert.deepEqual(allocate(allocator, service('either', dualStack('PreferDualStack'))), ['192.0.2.0'])
  for (const request of [{}, annotated({ loadBalancerIPs: '::1009' })]) {
    const { addresses, reasons } = reconcileService(allocator, service('new', { ...V6, ...request }))
    assert.deepEqual([addresses, reasons.map(({ code }) => code)], [[], ['prefixUnknown']])
  }
})

test('a Service requests a host part; a whole address is refused with that advice', () => {
  const allocator = allocatorOf([followingPool([FIRST])])
  const asking = (loadBalancerIPs: string) => service('web', { ...V6, ...annotated({ loadBalancerIPs }) })
  assert.match(explainAllocation(allocator, asking('2001:db8:1::1234')).reasons[0]!.message, /its host part ::1234$/)
  assert.equal(explainAllocation(allocator, asking('::1234')).summary, 'would get 2001:db8:1::1234 now')
  const { events, condition } = reconcileService(allocator, asking('::1234'))
  assert.deepEqual(
    [events[0]?.message, condition?.message],
    ['Assigned IP ["2001:db8:1::1234"]', 'holds 2001:db8:1::1234 from pool p'],
  )
})

test('an address of another pool or load balancer is no host part', () => {
  const fixed = aPool({ name: 'fixed', entries: ['2001:db8:9::/64'], autoAssign: false })
  const [ours, foreign] = [holder('ours', '2001:db8:9::1007'), service('foreign', { ...V6, ips: ['2001:db8:8::1007'] })]
  const allocator = allocatorOf([fixed, followingPool([FIRST])], [ours, foreign])
  assert.deepEqual(allocate(allocator, ours), ['2001:db8:9::1007'])
  assert.deepEqual(allocate(allocator, foreign), ['2001:db8:1::1000'])
})

test('the host part of a node is passed over', () => {
  const allocator = allocatorOf([])
  const used = ['2001:db8:1::1000/128', '2001:db8:2::1001/128'].map(text => ({ range: range(text), by: 'node n1' }))
  allocator.setPools([followingPool([FIRST])], used)
  assert.deepEqual(allocate(allocator, service('web', V6)), ['2001:db8:1::1001'])
  allocator.setPools([followingPool([SECOND])], used)
  const { events } = reconcileService(allocator, holder('web', '2001:db8:2::1001'))
  assert.match(events[0]!.message, /^2001:db8:2::1001 is also used by the cluster itself/)
})

test('a restored Service gets its last host part, with the prefix that the link has now', () => {
  const annotations = { 'controller.metallb.io/last-ips': `${service('web').key}=2001:db8:1::1005` }
  const allocator = allocatorOf([followingPool([SECOND])])
  assert.deepEqual(allocate(allocator, service('web', { ...V6, annotations })), ['2001:db8:2::1005'])
})
