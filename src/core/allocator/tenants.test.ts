import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocatorOf, annotated, type ServiceChange, service } from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { formatReason } from '../reasons/reason.ts'
import { type Allocator, reconcileService } from './index.ts'

const ADDRESS = '10.0.0.1'
const pool = poolOf('single', [`${ADDRESS}/32`])
const KEY = annotated({ 'allow-shared-ip': 'home' })
const LOCAL = { localTrafficPolicy: true, selector: { app: 'web' } }
const REQUEST = { loadBalancerIP: ADDRESS }

const vault = (change: ServiceChange) => service('vault', { namespace: 'bank', ips: [ADDRESS], ...KEY, ...change })

function assertHidden(allocator: Allocator, change: ServiceChange): void {
  const { events, condition, reasons } = reconcileService(allocator, service('web', change))
  assert.match(condition!.message, /a Service in another namespace/)
  assert.doesNotMatch(JSON.stringify([events, condition]), /bank|vault/)
  assert.match(reasons.map(formatReason).join(), /bank\/vault/, 'the administrator sees the name')
}

const CONFLICTS: [name: string, holder: ServiceChange, own: ServiceChange][] = [
  ['port', {}, KEY],
  ['traffic policy', {}, { ...KEY, ...LOCAL }],
  ['selector', { ...LOCAL, selector: { app: 'vault' } }, { ...KEY, ...LOCAL }],
]
for (const [name, holder, own] of CONFLICTS)
  test(`a refusal for the ${name} does not name the holder in another namespace`, () => {
    for (const way of [{}, REQUEST, { ips: [ADDRESS] }])
      assertHidden(allocatorOf([pool], [vault(holder)]), { ...own, ...way })
  })

test('a request without the key does not name the holder, except in the log', () => {
  const allocator = allocatorOf([pool], [vault({})])
  assertHidden(allocator, REQUEST)
  assert.match(JSON.stringify(reconcileService(allocator, service('web', REQUEST)).logs), /in use by bank\/vault/)
})

test('a quarantine does not name the last holder in another namespace', () => {
  const allocator = allocatorOf([{ ...pool, quarantineMs: 1000 }], [vault({})])
  allocator.release('bank/vault')
  assertHidden(allocator, REQUEST)
})

test('a reservation for another namespace shows neither its owner nor its note', () => {
  const reservations = [{ range: pool.ranges[0]!, owner: 'bank/vault', note: 'for the bank' }]
  assertHidden(allocatorOf([{ ...pool, reservations }], []), REQUEST)
})
