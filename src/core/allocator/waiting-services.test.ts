import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocate, allocatorOf, annotated, dualStack, range, service } from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Allocator } from './index.ts'

const FULL = [service('four', { ips: ['10.0.0.1'] }), service('six', { ips: ['fd00::1'] })]

/** The Services wait, because others hold both addresses of the only pool. */
function waitingFor(waiting: readonly Service[], pool: Partial<Pool> = {}, holders = FULL): Allocator {
  const allocator = allocatorOf([poolOf('p', ['10.0.0.1/32', 'fd00::1/128'], pool)], holders)
  for (const one of waiting) assert.deepEqual(allocate(allocator, one), [])
  return allocator
}

/** The Services that are tried, if none of them takes the address. */
function triedAfterRelease(allocator: Allocator, name: string): string[] {
  allocator.release(`default/${name}`)
  const tried: string[] = []
  for (let key = allocator.waiting.next(); key !== undefined; key = allocator.waiting.next()) tried.push(key)
  return tried
}

const BY_ADDRESS = service('by-address', { loadBalancerIP: '10.0.0.1' })
const BY_POOL = service('by-pool', annotated({ 'address-pool': 'p' }))

test('a free address is offered to those that request it, then its pool, then to the oldest', () => {
  const old = service('old', { created: '2020-01-01T00:00:00Z' })
  const ipv6 = service('ipv6', { clusterIPs: ['fd96::10'] })
  const allocator = waitingFor([service('a'), BY_POOL, ipv6, old, BY_ADDRESS])
  const tried = triedAfterRelease(allocator, 'four')
  assert.deepEqual(tried, ['default/by-address', 'default/by-pool', 'default/old', 'default/a'])
})

test('an address of a pool without autoAssign is offered only on request', () => {
  const allocator = waitingFor([service('a'), BY_POOL], { autoAssign: false })
  assert.deepEqual(triedAfterRelease(allocator, 'four'), ['default/by-pool'])
})

test('an address is offered only to Services that its pool admits', () => {
  const allocator = waitingFor([service('a'), service('b', { namespace: 'shop' })], pin({ ns: ['default'] }))
  assert.deepEqual(triedAfterRelease(allocator, 'four'), ['default/a'])
})

test('RequireDualStack is tried when both families are free, PreferDualStack when one is', () => {
  for (const [first, second] of [
    ['four', 'six'],
    ['six', 'four'],
  ] as const) {
    const allocator = waitingFor([
      service('both', dualStack('RequireDualStack')),
      service('one', dualStack('PreferDualStack')),
    ])
    assert.deepEqual(triedAfterRelease(allocator, first), ['default/one'])
    assert.deepEqual(triedAfterRelease(allocator, second), ['default/both', 'default/one'])
  }
})

test('a free port of a shared address is offered to the Services with that key and port', () => {
  const sharing = (name: string, port: number, key: string, ips: string[] = []) =>
    service(name, { ...annotated({ 'allow-shared-ip': key }), ports: [{ protocol: 'TCP', port }], ips })
  const holders = [sharing('http', 80, 'k', ['10.0.0.1']), sharing('https', 443, 'k', ['10.0.0.1'])]
  const waiting = [
    sharing('fits', 80, 'k'),
    sharing('other-port', 443, 'k'),
    sharing('other-key', 80, 'x'),
    service('a'),
  ]
  assert.deepEqual(triedAfterRelease(waitingFor(waiting, {}, holders), 'http'), ['default/fits'])
})

test('a Service waits once however often it is refused, and no longer when it needs nothing', () => {
  const allocator = waitingFor([service('a'), service('b'), service('b'), service('c')])
  allocate(allocator, service('a', { type: 'ClusterIP' }))
  assert.deepEqual([allocator.waiting.has('default/a'), allocator.waiting.has('default/b')], [false, true])
  assert.deepEqual(triedAfterRelease(allocator, 'four'), ['default/b', 'default/c'])
})

test('a quarantined address is offered when its quarantine ends', () => {
  let nowMs = 0
  const allocator = allocatorOf([poolOf('p', ['10.0.0.1/32'], { quarantineMs: 1000 })], FULL, () => nowMs)
  for (const one of [service('a'), BY_ADDRESS]) allocate(allocator, one)
  assert.deepEqual(triedAfterRelease(allocator, 'four'), [])
  assert.deepEqual(allocate(allocator, BY_ADDRESS), [])
  nowMs = 999
  allocator.expire()
  assert.equal(allocator.waiting.next(), undefined)
  nowMs = 1000
  allocator.expire()
  assert.deepEqual([allocator.waiting.next(), allocator.waiting.next()], ['default/by-address', 'default/a'])
})

for (const [name, pool] of Object.entries<Partial<Pool>>({
  free: {},
  'reserved for it': { reservations: [{ range: range('fd00::1/128'), owner: 'default/ipv6', note: '' }] },
}))
  test(`room in a quota is offered to a Service of the other family, whose address is ${name}`, () => {
    const ipv6 = service('ipv6', { clusterIPs: ['fd96::10'], loadBalancerIP: 'fd00::1' })
    const allocator = waitingFor([ipv6], { ...pool, quotas: new Map([['*', 1]]) }, FULL.slice(0, 1))
    assert.deepEqual(triedAfterRelease(allocator, 'four'), ['default/ipv6'])
  })

test('a Service with too few addresses waits for its pool', () => {
  const allocator = allocatorOf([poolOf('p', ['10.0.0.1-10.0.0.3', 'fd00::1/128'])], FULL)
  assert.deepEqual(allocate(allocator, service('dual', dualStack('PreferDualStack'))), ['10.0.0.2'])
  assert.deepEqual(allocate(allocator, service('two', annotated({ 'addresses-per-family': '2' }))), ['10.0.0.3'])
  assert.deepEqual(triedAfterRelease(allocator, 'six'), ['default/dual'])
  assert.deepEqual(triedAfterRelease(allocator, 'four'), ['default/two'])
})
