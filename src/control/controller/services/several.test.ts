/** Several addresses of one family: `metallb.io/addresses-per-family`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DUAL, poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const asks = (count: string) => ({ annotations: { 'metallb.io/addresses-per-family': count } })
const p = poolOf('p', ['10.0.0.0/29', 'fd00::/126'])

test('a Service gets and keeps several addresses of each family, and releases some if it requests fewer', async () => {
  const setup = await ServiceSetup.of([p])
  await setup.put('A', asks('3'))
  setup.expectAddresses({ A: '10.0.0.0 10.0.0.1 10.0.0.2' })
  const { writes } = setup
  await setup.put('A', { ...asks('3'), app: 'x' })
  assert.equal(setup.writes, writes)
  await setup.put('B', { ...asks('2'), cluster: DUAL, policy: 'PreferDualStack' })
  setup.expectAddresses({ B: '10.0.0.3 fd00:: 10.0.0.4 fd00::1' })
  setup.controller.setActive(false)
  setup.controller.setActive(true)
  await setup.settle()
  assert.equal(setup.controller.usage('p')!.assigned.ipv4, 5n)
  setup.expectAddresses({ A: '10.0.0.0 10.0.0.1 10.0.0.2', B: '10.0.0.3 fd00:: 10.0.0.4 fd00::1' })
  await setup.put('A', asks('2'))
  setup.expectAddresses({ A: '10.0.0.0 10.0.0.1' })
  await setup.put('A', { annotations: {} })
  setup.expectAddresses({ A: '10.0.0.0' })
})

test('if the pool has too few addresses, the Service gets those, and others when they become free', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/31'])])
  await setup.put('X')
  await setup.put('A', asks('2'))
  setup.expectAddresses({ A: '10.0.0.1' })
  setup.expectEvents(
    'A',
    'Normal IPAllocated',
    'Normal AdditionalAssignFailed cannot assign as many addresses as requested: no',
  )
  assert.equal(setup.resource('A').status!.conditions![0]!.reason, 'AdditionalAssignFailed')
  await setup.remove('X')
  setup.expectAddresses({ A: '10.0.0.1 10.0.0.0' })
})

test('an invalid number, or one beside requested addresses, counts as 1', async () => {
  const setup = await ServiceSetup.of([p])
  for (const [name, count] of Object.entries({ A: '0', B: '9', C: 'many' })) await setup.put(name, asks(count))
  await setup.put('D', { ...asks('2'), lbIP: '10.0.0.7' })
  setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1', C: '10.0.0.2', D: '10.0.0.7' })
})
