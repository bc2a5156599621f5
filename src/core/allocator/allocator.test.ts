import assert from 'node:assert/strict'
import { test } from 'node:test'
import { address, allocate, allocatorOf, range, service } from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { restoreAllocations } from './index.ts'

const reservation = { range: range('10.0.0.9/32'), owner: 'shop/dns', note: '' }
const POOL = poolOf('p', ['10.0.0.0/24'], {
  ...pin({ ns: ['default', 'shop'] }),
  reservations: [reservation],
  quotas: new Map([
    ['default', 5],
    ['shop', 1],
  ]),
})
const WEB = service('web', { ips: ['10.0.0.1'] })

const changes: Record<string, Partial<Pool>> = {
  addresses: { ranges: [range('10.0.0.0/25')] },
  autoAssign: { autoAssign: false },
  avoidBuggyIPs: { avoidBuggyIPs: true },
  priority: pin({ ns: ['default', 'shop'], prio: 1 }),
  namespaces: pin({ ns: ['default'] }),
  'service selectors': pin({ ns: ['default', 'shop'], app: ['web'] }),
  quarantine: { quarantineMs: 1000 },
  'reserved addresses': { reservations: [{ ...reservation, range: range('10.0.0.8/32') }] },
  'owner of a reservation': { reservations: [{ ...reservation, owner: 'shop/ntp' }] },
  quotas: { quotas: new Map([['default', 5]]) },
  exclusive: { exclusive: true },
  shareWithinNamespace: { shareWithinNamespace: true },
  shareLocalServices: { shareLocalServices: true },
}

for (const [name, change] of Object.entries(changes))
  test(`a change of a pool affects its Services: ${name}`, () => {
    const allocator = allocatorOf([POOL], [WEB])
    assert.deepEqual(allocator.setPools([{ ...POOL, ...change }]), { changed: true, affected: [WEB.key] })
  })

test('another notation or order is no change', () => {
  const same = {
    ...POOL,
    ...pin({ ns: ['shop', 'default'] }),
    entries: ['10.0.0.0-10.0.0.255'],
    quotas: new Map([...POOL.quotas!].reverse()),
  }
  assert.deepEqual(allocatorOf([POOL], [WEB]).setPools([same]), { changed: false, affected: [] })
})

test('a pool changes when the cluster uses other addresses of it', () => {
  const allocator = allocatorOf([POOL])
  const changesWith = (entry: string, by: string) => allocator.setPools([POOL], [{ range: range(entry), by }]).changed
  assert.equal(changesWith('10.9.0.1/32', 'node a'), false)
  assert.equal(changesWith('10.0.0.5/32', 'node a'), true)
  assert.equal(changesWith('10.0.0.5/32', 'node a'), false)
  assert.equal(changesWith('10.0.0.6/32', 'node a'), true)
  assert.equal(changesWith('10.0.0.6/32', 'node b'), true)
  const users = ['10.0.0.5', '10.0.0.6', '10.9.0.1'].map(text => allocator.clusterUsersOf(address(text))[0]?.by)
  assert.deepEqual(users, [undefined, 'node b', undefined])
})

test('Services get no address that the cluster uses, also where its ranges overlap or touch', () => {
  const allocator = allocatorOf([])
  const used = ['10.0.0.6-10.0.0.7', '10.0.0.2/32', '10.0.0.0-10.0.0.3', '10.0.0.3-10.0.0.4', '10.0.0.8/32']
  allocator.setPools(
    [poolOf('p', ['10.0.0.0-10.0.0.9'])],
    used.map(entry => ({ range: range(entry), by: 'pods' })),
  )
  const given = ['a', 'b', 'c'].map(name => allocate(allocator, service(name)))
  assert.deepEqual(given, [['10.0.0.5'], ['10.0.0.9'], []])
})

test('the counters of a pool follow its Services, and each change touches it once', () => {
  const allocator = allocatorOf([poolOf('p', ['10.0.0.0/30', 'fd00::/125']), poolOf('q', ['10.1.0.0/30'])])
  assert.deepEqual(allocator.takeTouched(), ['p', 'q'])
  restoreAllocations(allocator, [service('a', { ips: ['10.0.0.1', 'fd00::1'] }), service('b', { ips: ['10.0.0.2'] })])
  assert.deepEqual(allocator.takeTouched(), ['p'])
  assert.deepEqual(allocator.takeTouched(), [])
  assert.deepEqual([allocator.release('default/b'), allocator.release('default/b')], [true, false])
  assert.deepEqual(allocator.takeTouched(), ['p'])
  assert.deepEqual(allocator.usage('p'), {
    capacity: { ipv4: 4n, ipv6: 8n },
    total: 12n,
    assigned: { ipv4: 1n, ipv6: 1n },
    available: { ipv4: 3n, ipv6: 7n },
    services: 1,
    autoAssign: true,
  })
})

test('after a start the older of two Services has the address, and half of a pair is better than none', () => {
  const allocator = allocatorOf([poolOf('p', ['10.0.0.0/24'])])
  const { held, refused } = restoreAllocations(allocator, [
    service('young', { ips: ['10.0.0.1'] }),
    service('old', { ips: ['10.0.0.1'], created: '2020-01-01T00:00:00Z' }),
    service('half', { ips: ['fd09::1', '10.0.0.2'] }),
    service('neither', { ips: ['fd09::1', '10.9.0.2'] }),
    service('host-name', { ips: [''] }),
    service('node-port', { ips: ['10.0.0.3'], type: 'NodePort' }),
  ])
  assert.equal(held, 2)
  assert.deepEqual(
    refused.map(({ service, reasons }) => `${service.name} ${reasons[0]!.code}`),
    ['neither notInAnyPool', 'young noSharingKey'],
  )
  const holders = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.9.0.2'].map(text => allocator.holdersOf(address(text)))
  assert.deepEqual(holders, [['default/old'], ['default/half'], [], []])
})
