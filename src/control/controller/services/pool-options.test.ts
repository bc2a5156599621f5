/** Quarantine, reservations and quotas, with the whole controller. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Reservation } from '../../../core/config/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { pin, poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const MINUTE = 60_000
const reserve = (text: string, owner?: string, note = ''): Reservation => {
  const { family, value } = parseAddress(text)!
  return { range: { family, first: value, last: value }, note, ...(owner !== undefined && { owner }) }
}
const two = ['10.0.0.0/31']

test('quarantine: when it ends, a pending Service gets the released address', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.1/32'], { quarantineMs: 10 * MINUTE })])
  await setup.put('A')
  await setup.put('B')
  await setup.remove('A')
  setup.expectAddresses({ B: '' })
  await setup.put('B', { app: 'x' })
  assert.match(
    setup.resource('B').status!.conditions![0]!.message,
    /exhausted \(0\/1 ipv4 addresses in use, 1 reserved/,
  )
  setup.clock.advance(10 * MINUTE - 1)
  await setup.settle()
  setup.expectAddresses({ B: '' })
  setup.clock.advance(1)
  await setup.settle()
  setup.expectAddresses({ B: '10.0.0.1' })
})

test('quarantine: a Service of the same name gets its address back, another one cannot request it', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/29'], { quarantineMs: MINUTE })])
  await setup.put('A')
  await setup.put('B')
  await setup.remove('B')
  await setup.put('C', { lbIP: '10.0.0.1' })
  setup.expectAddresses({ C: '' })
  setup.expectEvents('C', 'Warning AllocationFailed Failed to allocate IP for "d/C": "10.0.0.1" is in quarantine')
  await setup.remove('A')
  await setup.put('B')
  setup.expectAddresses({ B: '10.0.0.1' })
  await setup.remove('C')
  await setup.put('D')
  setup.expectAddresses({ D: '10.0.0.2' })
})

test('quarantine: it continues when the pool changes', async () => {
  const setup = await ServiceSetup.of([poolOf('p', two, { quarantineMs: MINUTE })])
  await setup.put('A')
  await setup.remove('A')
  await setup.setPools(poolOf('q', ['10.0.0.0/30'], { quarantineMs: MINUTE }))
  await setup.put('B')
  setup.expectAddresses({ B: '10.0.0.1' })
})

test('reservation: only the owner gets the address, automatically or by request', async () => {
  const reservations = [reserve('10.0.0.0', 'd/owner', 'printed on paper'), reserve('10.0.0.2')]
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/30'], { reservations })])
  await setup.put('A')
  await setup.put('B', { lbIP: '10.0.0.0' })
  setup.expectEvents(
    'B',
    'Warning AllocationFailed Failed to allocate IP for "d/B": "10.0.0.0" is reserved for d/owner (printed',
  )
  await setup.put('C')
  await setup.put('owner')
  await setup.put('D')
  setup.expectAddresses({ A: '10.0.0.1', B: '', C: '10.0.0.3', owner: '10.0.0.0', D: '' })
})

test('reservation: a Service that already has the address keeps it', async () => {
  const setup = await ServiceSetup.of([poolOf('p', two)])
  await setup.put('A')
  await setup.setPools(poolOf('p', two, { reservations: [reserve('10.0.0.0', 'd/other')] }))
  await setup.put('A', { ports: ['TCP/443'] })
  await setup.put('other')
  setup.expectAddresses({ A: '10.0.0.0', other: '10.0.0.1' })
})

test('quota: a Service above the quota stays pending until another one is deleted', async () => {
  const quotas = new Map([
    ['d', 1],
    ['*', 2],
  ])
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/24'], { quotas })])
  for (const name of ['A', 'B', 'e/X', 'e/Y', 'e/Z']) await setup.put(name)
  setup.expectAddresses({ A: '10.0.0.0', B: '', 'e/X': '10.0.0.1', 'e/Y': '10.0.0.2', 'e/Z': '' })
  assert.match(setup.resource('B').status!.conditions![0]!.message, /quota of namespace "d" reached \(1\/1 services\)/)
  await setup.put('C', { lbIP: '10.0.0.9' })
  setup.expectAddresses({ C: '' })
  await setup.remove('A')
  setup.expectAddresses({ B: '', C: '10.0.0.9' })
  await setup.put('e/X', { ports: ['TCP/443'] })
  setup.expectAddresses({ 'e/X': '10.0.0.1' })
})

test('quota and quarantine: a Service that waited for the quota gets another address', async () => {
  const rest = { quotas: new Map([['d', 1]]), quarantineMs: MINUTE }
  const setup = await ServiceSetup.of([poolOf('p', two, rest)])
  await setup.put('A')
  await setup.put('B')
  await setup.remove('A')
  setup.expectAddresses({ B: '10.0.0.1' })
})

test('exclusive: Services that the pool selects get no address from other pools', async () => {
  const own = poolOf('own', ['10.1.0.0/32'], { ...pin({ ns: ['d'] }), exclusive: true })
  const setup = await ServiceSetup.of([own, poolOf('open', ['10.0.0.0/24'])])
  for (const name of ['A', 'B', 'e/X']) await setup.put(name)
  setup.expectAddresses({ A: '10.1.0.0', B: '', 'e/X': '10.0.0.0' })
  assert.match(
    setup.resource('B').status!.conditions![0]!.message,
    /own: exhausted .*; IPAddressPool metallb-system\/open: not used: pool own serves this service exclusively/,
  )
  await setup.remove('A')
  setup.expectAddresses({ B: '10.1.0.0' })
})

test('quarantine: a shorter time also applies to addresses that are already in quarantine', async () => {
  const setup = await ServiceSetup.of([poolOf('p', two, { quarantineMs: 60 * MINUTE })])
  await setup.put('A')
  await setup.put('B')
  await setup.remove('A')
  await setup.setPools(poolOf('p', two, { quarantineMs: MINUTE }))
  await setup.remove('B')
  await setup.put('C')
  await setup.put('D')
  setup.expectAddresses({ C: '', D: '' })
  setup.clock.advance(MINUTE)
  await setup.settle()
  setup.expectAddresses({ C: '10.0.0.0', D: '10.0.0.1' })
})
