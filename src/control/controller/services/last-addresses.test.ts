/** The controller records addresses on Services, and gives them back. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const lan = poolOf('lan', ['10.0.0.0/24'])
const recordOf = (setup: ServiceSetup, name: string) => setup.resource(name).metadata.annotations?.[LAST_IPS_ANNOTATION]
const backupOf = (name: string, ip: string) => ({ annotations: { [LAST_IPS_ANNOTATION]: `d/${name}=${ip}` } })
const unrecorded = (ip: string) => ({ status: [{ ip }], annotations: { [POOL_ANNOTATION]: 'lan' } })

test('the record is written with the address, and removed with the type LoadBalancer', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('A')
  await setup.advance(1000)
  assert.deepEqual([recordOf(setup, 'A'), setup.writes], ['d/A=10.0.0.0', 1])
  await setup.put('A', { type: 'ClusterIP' })
  assert.equal(recordOf(setup, 'A'), undefined)
})

test('a restored Service leaves the lowest address to the one that requests it', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('mail', backupOf('mail', '10.0.0.1'))
  await setup.put('resolver', { ips: '10.0.0.0' })
  setup.expectAddresses({ mail: '10.0.0.1', resolver: '10.0.0.0' })
})

test('one taken address does not shift all Services of a backup', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('early')
  for (const [index, name] of ['A', 'B', 'C'].entries()) await setup.put(name, backupOf(name, `10.0.0.${index}`))
  await setup.advance(5000)
  setup.expectAddresses({ early: '10.0.0.0', A: '10.0.0.3', B: '10.0.0.1', C: '10.0.0.2' })
  setup.expectEvents('A', 'Warning AddressChanged the service last had 10.0.0.0', 'Normal IPAllocated')
})

test('others avoid the last address of a pending Service until it is deleted', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('A')
  await setup.put('A', { pool: 'typo' })
  await setup.put('B')
  await setup.remove('A')
  await setup.put('C')
  setup.expectAddresses({ B: '10.0.0.1', C: '10.0.0.0' })
})

test('after an upgrade ten Services a second get their record, and new ones do not wait', async () => {
  const setup = new ServiceSetup()
  for (let index = 0; index < 30; index++) setup.write(`old${index}`, unrecorded(`10.0.0.${index}`))
  await setup.setPools(lan)
  await setup.put('new')
  assert.deepEqual([setup.ips('new'), setup.writes], ['10.0.0.30', 1])
  await setup.advance(1050)
  assert.equal(setup.writes, 11)
  await setup.advance(5000)
  assert.deepEqual([recordOf(setup, 'old29'), setup.writes], ['d/old29=10.0.0.29', 31])
  setup.expectEvents('old29')
})

test('a Service that loses its address before it has a record gets one then', async () => {
  const setup = new ServiceSetup()
  setup.write('A', unrecorded('10.0.0.7'))
  await setup.setPools()
  setup.expectAddresses({ A: '' })
  await setup.setPools(lan)
  setup.expectAddresses({ A: '10.0.0.7' })
})
