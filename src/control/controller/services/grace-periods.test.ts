/** When a Service keeps an address that it could not get again. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const p = poolOf('p', ['10.0.0.0/30'])
const q = poolOf('q', ['10.1.0.0/32'])

test('by default a Service whose new request cannot be met loses its address', async () => {
  const setup = await ServiceSetup.of([p])
  await setup.put('B', { lbIP: '10.0.0.3' })
  await setup.put('A')
  await setup.put('A', { lbIP: '10.0.0.3' })
  setup.expectAddresses({ A: '' })
})

test('with the option the Service keeps its address until the requested one is free', async () => {
  const setup = await ServiceSetup.of([p, q], { keepUntilReplaced: true })
  await setup.put('B', { lbIP: '10.0.0.3' })
  await setup.put('A')
  await setup.put('A', { lbIP: '10.0.0.3' })
  setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.3' })
  setup.expectEvents('A', 'Normal IPAllocated', 'Warning AllocationFailed')
  await setup.remove('B')
  setup.expectAddresses({ A: '10.0.0.3' })
  await setup.put('A', { lbIP: '', pool: 'nosuch' })
  setup.expectAddresses({ A: '10.0.0.3' })
  await setup.put('A', { pool: 'q' })
  setup.expectAddresses({ A: '10.1.0.0' })
})

const forever = { noPoolsGraceMs: Number.POSITIVE_INFINITY, poolReturnGraceMs: 60_000 }
const NO_POOL = 'Warning WaitingForPool no pool has 10.0.0.1: the service keeps it until there are pools again'

test('without pools Services keep their addresses, also when the pools return', async () => {
  const setup = await ServiceSetup.of([p], forever)
  for (const name of ['gone', 'B']) await setup.put(name)
  await setup.remove('gone')
  setup.expectEvents('B', 'Normal IPAllocated')
  await setup.setPools()
  await setup.clock.advanceAsync(24 * 3_600_000)
  await setup.settle()
  await setup.put('new')
  setup.expectAddresses({ B: '10.0.0.1', new: '' })
  setup.expectEvents('B', NO_POOL)
  const condition = setup.resource('B').status!.conditions![0]!
  assert.deepEqual([condition.status, condition.reason], ['False', 'WaitingForPool'])
  await setup.setPools(p)
  setup.expectAddresses({ B: '10.0.0.1', new: '10.0.0.0' })
  assert.equal(setup.resource('B').status!.conditions![0]!.status, 'True')
})

test('pools that return at once cause no event and no write', async () => {
  const setup = await ServiceSetup.of([p], forever)
  await setup.put('gone')
  await setup.put('B')
  await setup.remove('gone')
  const { writes } = setup
  await setup.setPools()
  await setup.clock.advanceAsync(4000)
  await setup.setPools(p)
  await setup.put('new')
  setup.expectAddresses({ B: '10.0.0.1', new: '10.0.0.0' })
  setup.expectEvents('B', 'Normal IPAllocated')
  assert.equal(setup.writes, writes + 1)
})

test('a newly installed controller waits for pools, and then for the pool of each Service', async () => {
  const before = await ServiceSetup.of([p, q])
  await before.put('gone')
  await before.put('B')
  await before.put('Q', { pool: 'q' })
  await before.put('Q', { pool: '' })
  await before.remove('gone')
  await before.controller.stop()

  const setup = await ServiceSetup.of([], { ...forever, kube: before.kube })
  await setup.clock.advanceAsync(3_600_000)
  await setup.setPools(q)
  await setup.put('new')
  setup.expectAddresses({ B: '10.0.0.1', Q: '10.1.0.0', new: '' })
  await setup.clock.advanceAsync(59_000)
  await setup.setPools(q, p)
  setup.expectAddresses({ B: '10.0.0.1', Q: '10.1.0.0', new: '10.0.0.0' })
})

test('an address whose pool does not return is replaced after the grace period', async () => {
  const setup = await ServiceSetup.of([p], forever)
  await setup.put('B')
  await setup.setPools()
  await setup.setPools(q)
  setup.expectAddresses({ B: '10.0.0.0' })
  await setup.clock.advanceAsync(60_000)
  await setup.settle()
  setup.expectAddresses({ B: '10.1.0.0' })
})

const r = poolOf('r', ['10.2.0.0/30'])

test('Services of a deleted pool keep their addresses for the grace period, and new ones get none of it', async () => {
  const setup = await ServiceSetup.of([p, r], forever)
  await setup.put('B')
  await setup.setPools(r)
  await setup.put('new')
  await setup.advance(59_999)
  setup.expectAddresses({ B: '10.0.0.0', new: '10.2.0.0' })
  const waiting = 'no pool has 10.0.0.0: the service keeps it for up to 1m0s, in case pool p returns'
  setup.expectEvents('B', 'Normal IPAllocated', `Warning WaitingForPool ${waiting}`)
  await setup.advance(1)
  setup.expectAddresses({ B: '10.2.0.1' })
})

test('one of two pools that returns at once causes no write', async () => {
  const setup = await ServiceSetup.of([p, r], forever)
  for (const name of ['old', 'shop', 'mail']) await setup.put(name)
  await setup.remove('old')
  const { writes } = setup
  await setup.setPools(r)
  await setup.advance(3000)
  await setup.setPools(p, r)
  await setup.advance(120_000)
  setup.expectAddresses({ shop: '10.0.0.1', mail: '10.0.0.2' })
  assert.equal(setup.writes, writes)
})

test('pools that are deleted one after another move no Service', async () => {
  const setup = await ServiceSetup.of([p, q, r], forever)
  await setup.put('B')
  for (const left of [[q, r], [r], []]) {
    await setup.setPools(...left)
    await setup.advance(20_000)
  }
  await setup.advance(3_600_000)
  setup.expectAddresses({ B: '10.0.0.0' })
})

test('each deleted pool has its own grace period, which a forged pool name does not extend', async () => {
  const setup = await ServiceSetup.of([p, q, r], forever)
  await setup.put('P')
  await setup.put('forger')
  await setup.put('Q', { pool: 'q' })
  await setup.setPools(q, r)
  await setup.advance(30_000)
  await setup.setPools(r)
  await setup.put('forger', { annotations: { 'metallb.io/ip-allocated-from-pool': 'invented' } })
  await setup.advance(30_000)
  setup.expectAddresses({ forger: '10.2.0.0', P: '10.2.0.1', Q: '10.1.0.0' })
  await setup.advance(30_000)
  setup.expectAddresses({ Q: '' })
})

test('a Service that requests another pool or address does not wait for its deleted pool', async () => {
  const setup = await ServiceSetup.of([p, r], forever)
  for (const name of ['A', 'B']) await setup.put(name)
  await setup.setPools(r)
  await setup.put('A', { pool: 'r' })
  await setup.put('B', { ips: '10.2.0.3' })
  setup.expectAddresses({ A: '10.2.0.0', B: '10.2.0.3' })
})

test('a Service that requests a renamed pool has the grace period to follow', async () => {
  const setup = await ServiceSetup.of([p, r], forever)
  await setup.put('A', { pool: 'p' })
  await setup.setPools(r)
  await setup.setPools({ ...p, name: 'new' }, r)
  await setup.advance(30_000)
  await setup.put('B')
  setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1' })
  await setup.put('A', { pool: 'new' })
  assert.deepEqual([setup.ips('A'), setup.poolOf('A')], ['10.0.0.0', 'new'])
})

const fromBackup = (name: string, ip: string) => ({
  annotations: { [POOL_ANNOTATION]: 'p', [LAST_IPS_ANNOTATION]: `d/${name}=${ip}` },
})

test('a Service from a backup waits for its pool, also through a restart, and a copy of it does not', async () => {
  const before = await ServiceSetup.of([r], forever)
  await before.advance(3_600_000)
  await before.put('A', fromBackup('A', '10.0.0.2'))
  await before.put('copy', fromBackup('A', '10.0.0.2'))
  await before.advance(59_000)
  assert.deepEqual([before.ips('A'), before.ips('copy')], ['', '10.2.0.0'])
  before.expectEvents('A', 'Warning WaitingForPool no pool has 10.0.0.2: the service waits for it for up to 1m0s')
  await before.controller.stop()

  const setup = await ServiceSetup.of([r], { ...forever, kube: before.kube })
  await setup.advance(30_000)
  await setup.setPools(p, r)
  setup.expectAddresses({ A: '10.0.0.2' })
})

test('a Service from a backup takes another address after the grace period, which can be 0', async () => {
  for (const poolReturnGraceMs of [60_000, 0]) {
    const setup = await ServiceSetup.of([r], { poolReturnGraceMs })
    await setup.advance(3_600_000)
    await setup.put('A', fromBackup('A', '10.0.0.2'))
    await setup.advance(poolReturnGraceMs)
    setup.expectAddresses({ A: '10.2.0.0' })
  }
})

test('there is no grace period if a pool changed its addresses', async () => {
  const setup = await ServiceSetup.of([p], forever)
  await setup.put('B')
  await setup.setPools({ ...q, name: 'p' })
  setup.expectAddresses({ B: '10.1.0.0' })
  await setup.setPools()
  await setup.setPools({ ...r, name: 'p' })
  setup.expectAddresses({ B: '10.2.0.0' })
})

test('the grace period without pools can be limited, and can be 0', async () => {
  for (const noPoolsGraceMs of [60_000, 0]) {
    const setup = await ServiceSetup.of([p], { noPoolsGraceMs })
    await setup.put('A')
    await setup.setPools()
    if (noPoolsGraceMs > 0) {
      await setup.clock.advanceAsync(59_999)
      await setup.settle()
      setup.expectAddresses({ A: '10.0.0.0' })
      await setup.clock.advanceAsync(1)
      await setup.settle()
    }
    setup.expectAddresses({ A: '' })
  }
})
