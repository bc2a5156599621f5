/** etcd is restored while the controller runs, and its watches return one after the other. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { services } from '../../../api/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { pin, poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { InterruptibleInformer } from '../../../testing/kubernetes/interruptible-informer.ts'

const lan = (range: string, rest?: Partial<Pool>) => poolOf('lan', [range], rest)
const LAN = lan('10.0.0.0/29')
const DMZ = poolOf('dmz', ['10.1.0.0/29'], { autoAssign: false })

async function controllerWith(...pools: Pool[]) {
  const kube = new FakeKube()
  const cache = new InterruptibleInformer(kube.informer(services))
  const poolWatch = { isBehind: false }
  const setup = await ServiceSetup.of(pools, { kube, informer: cache, arePoolsBehind: () => poolWatch.isBehind })
  return { setup, cache, poolWatch }
}

const NAMES = ['a', 'b', 'c', 'd', 'e']

/** What happens between the snapshot and the restore. */
const laterChange = fc.oneof(
  fc.record({ remove: fc.constantFrom(...NAMES) }),
  fc.record({ put: fc.constantFrom(...NAMES, 'later'), pool: fc.constantFrom('lan', 'dmz') }),
  fc.record({
    pools: fc.constantFrom(
      [lan('10.0.0.1-10.0.0.7'), DMZ],
      [lan('10.0.0.0/29', { quarantineMs: 3_600_000 }), DMZ],
      [lan('10.0.0.0/29', pin({ ns: ['other'] })), DMZ],
      [lan('10.9.0.0/29'), DMZ],
      [{ ...LAN, name: 'dmz' }],
      [DMZ],
    ),
  }),
)

test('all Services have the addresses of the snapshot, in whichever order watches and leadership return', async () => {
  const property = fc.property(
    fc.shuffledSubarray(NAMES, { minLength: 3 }),
    fc.array(laterChange, { minLength: 1, maxLength: 6, size: 'max' }),
    fc.shuffledSubarray(['pools', 'services', 'lease'] as const, { minLength: 3 }),
    fc.boolean(),
    async (names, changes, order, losesLease) => {
      const pools = [lan(`10.0.0.0-10.0.0.${names.length - 1}`), DMZ]
      const { setup, cache, poolWatch } = await controllerWith(...pools)
      for (const name of names) await setup.put(name, name === 'a' ? { pool: 'lan' } : {})
      const expected = Object.fromEntries(names.map(name => [name, setup.ips(name)]))
      // It gets every address that the controller takes for free.
      await setup.put('other/pending', { created: '2020-01-01T00:00:00Z' })
      const restore = setup.kube.snapshot()

      for (const change of changes) {
        if ('remove' in change) await setup.remove(change.remove)
        else if ('put' in change) await setup.put(change.put, { pool: change.pool })
        else await setup.setPools(...change.pools)
        await setup.advance(6000)
      }
      cache.interrupt()
      poolWatch.isBehind = true
      if (losesLease) setup.controller.setActive(false)
      restore()

      for (const [index, part] of order.entries()) {
        if (part === 'lease') setup.controller.setActive(true)
        else if (part === 'services') cache.resume()
        else {
          poolWatch.isBehind = false
          await setup.setPools(...pools)
        }
        await setup.advance(40_000)
        setup.expectAddresses(expected)
        assert.ok(!Object.values(expected).includes(setup.ips('other/pending')), 'two Services show one address')
        const returned = order.slice(0, index + 1)
        if (returned.includes('pools') && returned.includes(losesLease ? 'lease' : 'services'))
          assert.equal(setup.controller.usage('lan')?.available.ipv4, 0n, 'an address in a status counts as free')
      }
      await setup.remove(names[0]!)
      setup.expectAddresses({ 'other/pending': expected[names[0]!]! })
    },
  )
  await fc.assert(property, { numRuns: Number(process.env.FUZZ_RUNS ?? 100) })
})

test('no Service gets an address that the outdated pools refuse to the Service that shows it', async () => {
  const { setup, poolWatch } = await controllerWith(LAN)
  await setup.put('A')
  poolWatch.isBehind = true
  setup.controller.setActive(false)
  await setup.setPools(lan('10.0.0.0/32', pin({ ns: ['other'] })))
  setup.controller.setActive(true)
  await setup.put('other/B')
  setup.expectAddresses({ A: '10.0.0.0', 'other/B': '' })
})

test('a deleted Service returns to its address, although a later one has left it in quarantine', async () => {
  const { setup, cache } = await controllerWith(lan('10.0.0.0/29', { quarantineMs: 10_000 }))
  await setup.put('A')
  const restore = setup.kube.snapshot()
  await setup.remove('A')
  await setup.advance(10_000)
  await setup.put('later', { ips: '10.0.0.0' })
  cache.interrupt()
  restore()
  cache.resume()
  await setup.advance(2000)
  setup.expectAddresses({ A: '10.0.0.0' })
})

test('while the pools are behind, Services get, change and release addresses as they request', async () => {
  const { setup, poolWatch } = await controllerWith(LAN, DMZ)
  for (const name of ['moves', 'asks', 'ends', 'deleted']) await setup.put(name)
  poolWatch.isBehind = true
  await setup.put('moves', { pool: 'dmz' })
  await setup.put('asks', { ips: '10.0.0.7' })
  await setup.put('ends', { type: 'ClusterIP' })
  await setup.remove('deleted')
  await setup.put('new', { ips: '10.0.0.3' })
  setup.expectAddresses({ moves: '10.1.0.0', asks: '10.0.0.7', ends: '', new: '10.0.0.3' })
})

test('a Service that has to lose its address does so when the watch has caught up, and the log says why', async () => {
  const { setup, poolWatch } = await controllerWith(LAN)
  await setup.put('A')
  poolWatch.isBehind = true
  await setup.put('A', { pool: 'unknown' })
  await setup.advance(120_000)
  setup.expectAddresses({ A: '10.0.0.0' })
  assert.equal(setup.log.lines.filter(({ fields }) => fields.event === 'decisionPostponed').length, 1)
  poolWatch.isBehind = false
  await setup.advance(1000)
  setup.expectAddresses({ A: '' })
})
