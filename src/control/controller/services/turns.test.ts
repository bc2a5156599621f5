/** The order in which Services get addresses: requests for a certain address or pool come first. */
import { test } from 'node:test'
import { pin, poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const lan = poolOf('lan', ['10.0.0.0-10.0.0.3'])

test('pools created after the Services: those that request an address or a pool come first', async () => {
  const setup = new ServiceSetup()
  setup.write('any')
  setup.write('pooled', { pool: 'lan' })
  setup.write('dns', { ips: '10.0.0.0' })
  await setup.setPools(lan)
  setup.expectAddresses({ dns: '10.0.0.0', pooled: '10.0.0.1', any: '10.0.0.2' })
})

test('the order is the same if the controller waited for pools', async () => {
  const setup = await ServiceSetup.of([])
  await setup.put('any')
  await setup.put('dns', { lbIP: '10.0.0.0' })
  await setup.setPools(lan)
  setup.expectAddresses({ dns: '10.0.0.0', any: '10.0.0.1' })
})

test('when all Services need new addresses, one that requests an address gets it', async () => {
  const setup = await ServiceSetup.of([poolOf('lan', ['10.1.0.0/24'])])
  await setup.put('any')
  await setup.put('dns')
  await setup.put('dns', { ips: '10.0.0.0' })
  await setup.setPools(lan)
  setup.expectAddresses({ dns: '10.0.0.0', any: '10.0.0.1' })
})

test('a free address goes to one that requests it, then one that requests its pool, then the oldest', async () => {
  const setup = await ServiceSetup.of([poolOf('lan', ['10.0.0.0/32'], pin({ ns: ['d'] }))])
  for (const name of ['holder', 'any']) await setup.put(name)
  await setup.put('pooled', { pool: 'lan' })
  await setup.put('dns', { ips: '10.0.0.0' })
  for (const [gone, next] of [
    ['holder', 'dns'],
    ['dns', 'pooled'],
    ['pooled', 'any'],
  ] as const) {
    await setup.remove(gone)
    setup.expectAddresses({ [next]: '10.0.0.0' })
  }
})
