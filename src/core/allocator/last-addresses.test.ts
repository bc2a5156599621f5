import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  allocate,
  allocatorOf,
  annotated,
  dualStack,
  range,
  type ServiceChange,
  service,
} from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { LAST_IPS_ANNOTATION, type Service } from '../kubernetes/service.ts'
import { allocationOrder, explainAllocation, reconcileService } from './index.ts'

const a = poolOf('a', ['10.0.0.0/30'])
const b = (rest: Partial<Pool> = {}) => poolOf('b', ['10.1.0.0/30', 'fd00::/126'], rest)

function restored(name: string, last: string, change: ServiceChange = {}): Service {
  const one = service(name, change)
  return { ...one, annotations: { ...one.annotations, [LAST_IPS_ANNOTATION]: `${one.key}=${last}` } }
}

const web = restored('web', '10.1.0.2')
const reserved = (entry: string, owner?: string) => ({ reservations: [{ range: range(entry), owner, note: '' }] })

const POOLS: [name: string, pools: Pool[], gets: string][] = [
  ['comes before the order of pools', [{ ...a, ...pin({ prio: 1 }) }, b()], '10.1.0.2'],
  ["comes first among the Service's reserved ones", [b(reserved('10.1.0.0/30', web.key))], '10.1.0.2'],
  ['yields to autoAssign', [a, b({ autoAssign: false })], '10.0.0.0'],
  ['yields to namespaces', [a, b(pin({ ns: ['other'] }))], '10.0.0.0'],
  ['yields to selectors', [a, b(pin({ app: ['other'] }))], '10.0.0.0'],
  ['yields to a quota', [a, b({ quotas: new Map([['*', 0]]) })], '10.0.0.0'],
  ['yields to an exclusive pool', [{ ...a, ...pin({}), exclusive: true }, b()], '10.0.0.0'],
  ['yields to a reservation for another', [a, b(reserved('10.1.0.2/32', 'x/y'))], '10.0.0.0'],
  ["yields to the Service's own reservation", [b(reserved('10.1.0.3/32', web.key))], '10.1.0.3'],
]
for (const [name, pools, gets] of POOLS)
  test(`the last address ${name}`, () => assert.deepEqual(allocate(allocatorOf(pools), web), [gets]))

const SERVICES: [name: string, one: Service, gets: string][] = [
  ['of both families', restored('web', '10.1.0.2,fd00::3', dualStack('RequireDualStack')), '10.1.0.2 fd00::3'],
  [
    'of several addresses',
    restored('web', '10.1.0.3,10.1.0.1', annotated({ 'addresses-per-family': '2' })),
    '10.1.0.3 10.1.0.1',
  ],
  ['in the requested pool', restored('web', '10.1.0.2', annotated({ 'address-pool': 'b' })), '10.1.0.2'],
  ['outside the requested pool', restored('web', '10.1.0.2', annotated({ 'address-pool': 'a' })), '10.0.0.0'],
  ['beside a requested address', restored('web', '10.1.0.2', { loadBalancerIP: '10.1.0.1' }), '10.1.0.1'],
  ['that differs from the status', restored('web', '10.1.0.2', { ips: ['10.0.0.3'] }), '10.0.0.3'],
  ['copied from another Service', service('copy', { annotations: web.annotations }), '10.0.0.0'],
  ['without addresses', restored('web', ',x,=,'), '10.0.0.0'],
]
for (const [name, one, gets] of SERVICES)
  test(`a record ${name} gives ${gets}`, () => assert.equal(allocate(allocatorOf([a, b()]), one).join(' '), gets))

test('a forged record takes no address of a node, of another Service or in quarantine', () => {
  const holder = service('holder', { ips: ['10.1.0.2'] })
  const [ofNode, held] = [allocatorOf([]), allocatorOf([b()], [holder])]
  ofNode.setPools([b()], [{ range: range('10.1.0.2/32'), by: 'node node1' }])
  const quarantined = allocatorOf([b({ quarantineMs: 1000 })], [holder])
  quarantined.release(holder.key)
  for (const allocator of [ofNode, held, quarantined]) assert.deepEqual(allocate(allocator, web), ['10.1.0.0'])
})

test('others get a remembered address last, and a long record holds back only one', () => {
  const allocator = allocatorOf([], [restored('web', '10.0.0.0,10.0.0.1')])
  allocator.setPools([a])
  const given = ['w', 'x', 'y', 'z'].flatMap(name => allocate(allocator, service(name)))
  assert.deepEqual(given, ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.0'])
})

test('requests for addresses come before last addresses, and a useless record gains no turn', () => {
  const inOrder = [
    service('z', { loadBalancerIP: '10.0.0.1' }),
    restored('y', '10.0.0.1'),
    service('x', annotated({ 'address-pool': 'a' })),
    service('v'),
    restored('w', '10.1.0.1'),
  ]
  assert.deepEqual(allocationOrder(allocatorOf([a, b({ autoAssign: false })]), inOrder.toReversed()), inOrder)
})

test('explain and the event say what became of the last address', () => {
  assert.equal(explainAllocation(allocatorOf([b()]), web).reasons[0]!.code, 'lastAddress')
  const cases = {
    'which is in no pool': allocatorOf([a]),
    'which another service has now': allocatorOf([b()], [service('holder', { ips: ['10.1.0.2'] })]),
    'which pool b gives it only on request': allocatorOf([a, b({ autoAssign: false })]),
  }
  for (const [why, allocator] of Object.entries(cases)) {
    const message = `the service last had 10.1.0.2, ${why}`
    assert.equal(explainAllocation(allocator, web).reasons[0]!.message, message)
    assert.deepEqual(reconcileService(allocator, web).events[0], { type: 'Warning', reason: 'AddressChanged', message })
  }
})

test('explain and plan name the grace period of a missing pool', () => {
  const stranded = service('web', { ips: ['10.1.0.2'], ...annotated({ 'ip-allocated-from-pool': 'b' }) })
  const { summary, reasons } = explainAllocation(allocatorOf([a]), stranded)
  assert.equal(summary, 'would get 10.0.0.0 after the grace period')
  assert.match(reasons[0]!.message, /^pool b is missing: the service keeps 10.1.0.2 if it returns within --pool-return/)
  assert.deepEqual(reconcileService(allocatorOf([a]), stranded).reasons[0], reasons[0])
})
