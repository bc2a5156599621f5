/** A change of the pools or of a Service takes addresses, and its undo gives them back. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { recordsOf } from '../../../api/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { FORMER_IPS_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { recordOf } from '../../../core/kubernetes/service-records.ts'
import { DUAL, pin, poolOf, type ServiceFields, ServiceSetup, V6 } from '../../../testing/controller/service-setup.ts'

const FUZZ = { numRuns: Number(process.env.FUZZ_RUNS ?? 50) }

const SERVICES: Readonly<Record<string, ServiceFields>> = {
  a: {},
  b: {},
  c: {},
  six: { cluster: V6 },
  required: { cluster: DUAL, policy: 'RequireDualStack' },
  preferred: { cluster: DUAL, policy: 'PreferDualStack' },
  tcp: { key: 'dns', ports: ['TCP/53'] },
  udp: { key: 'dns', ports: ['UDP/53'] },
  named: { pool: 'lan' },
  several: { annotations: { 'metallb.io/addresses-per-family': '2' } },
}
const NAMES = Object.keys(SERVICES)

const lan = (...entries: string[]) => poolOf('lan', entries)
const formerOf = (setup: ServiceSetup, name: string) => recordOf(recordsOf(setup.resource(name)), 'formerIps')
const addressesOf = (setup: ServiceSetup, name: string) => setup.ips(name).split(' ').filter(Boolean).sort()

async function change(setup: ServiceSetup, ...pools: Pool[]): Promise<void> {
  await setup.setPools(...pools)
  await setup.advance(3000) // the controller writes a Service ten times in 10 s at most
}

/** The controller forgets everything. With `pools`, they change while it does not run. */
async function restart(setup: ServiceSetup, ...pools: Pool[]): Promise<void> {
  setup.controller.setActive(false)
  if (pools.length > 0) setup.controller.setPools(pools)
  setup.controller.setActive(true)
  await setup.advance(3000)
}

/** Creates the Services, and deletes some of them again. Returns the others. */
async function fillWithGaps(setup: ServiceSetup, names: readonly string[], gaps: readonly string[]): Promise<string[]> {
  for (const name of names) await setup.put(name, SERVICES[name])
  for (const name of names) if (gaps.includes(name)) await setup.remove(name)
  return names.filter(name => !gaps.includes(name))
}

const someServices = fc.shuffledSubarray(NAMES, { minLength: 5 })
const someGaps = fc.subarray(NAMES, { minLength: 1, maxLength: 3 })
const restarts = fc.constantFrom('never', 'before', 'during')

async function changeAndRestart(setup: ServiceSetup, when: string, ...pools: Pool[]): Promise<void> {
  if (when === 'before') await restart(setup)
  await (when === 'during' ? restart : change)(setup, ...pools)
}

test('wrong ranges outside the first one, and their undo, leave every Service on its first address', async () => {
  const [FIRST_V4, FIRST_V6] = ['10.0.0.0/28', 'fd00::/124']
  // A wrong range may be too small for all Services, and may concern one family only.
  const wrongRange = fc.record({
    v4: fc.constantFrom(FIRST_V4, '10.1.0.0/28', '10.2.0.0/28', '10.3.0.0/31', '10.1.0.4/30', '10.4.0.0/32'),
    v6: fc.constantFrom(FIRST_V6, 'fd00:1::/124', 'fd00:2::/124', 'fd00:3::/128', undefined),
    restart: restarts,
  })
  const mistake = fc.record({ ranges: fc.array(wrongRange, { minLength: 1, maxLength: 4 }), restart: restarts })
  const records = fc.constantFrom({}, { conditions: false }, { annotations: false })
  const mistakes = fc.array(mistake, { minLength: 1, maxLength: 3 })

  const property = fc.property(records, someServices, someGaps, mistakes, async (options, all, gaps, history) => {
    const setup = await ServiceSetup.of([lan(FIRST_V4, FIRST_V6)], options)
    const names = await fillWithGaps(setup, all, gaps)
    const addresses = () => Object.fromEntries(names.map(name => [name, addressesOf(setup, name)]))
    const first = addresses()
    for (const { ranges, restart } of history) {
      for (const { v4, v6, restart } of ranges) await changeAndRestart(setup, restart, v6 ? lan(v4, v6) : lan(v4))
      await changeAndRestart(setup, restart, lan(FIRST_V4, FIRST_V6))
      assert.deepEqual(addresses(), first)
    }
  })
  await fc.assert(property, FUZZ)
})

test('edits of Services and pools, undone in any order or from a backup, leave every address as it was', async () => {
  const pools = [lan('10.0.0.0/28', 'fd00::/124'), poolOf('dmz', ['10.8.0.0/28', 'fd00:8::/124'])]
  const wrongPools = fc.constantFrom(pools, [lan('10.1.0.0/28', 'fd00::/124'), pools[1]!], [pools[1]!])
  const wrongFields = fc.constantFrom<ServiceFields>({ pool: 'dmz' }, { pool: 'typo' }, { ips: '198.51.100.1' })
  const edits = fc.array(fc.tuple(fc.constantFrom(...NAMES), wrongFields), { minLength: 1, maxLength: 8, size: 'max' })
  const undo = fc.shuffledSubarray([...NAMES, 'pools'], { minLength: NAMES.length + 1 })
  const backupOrder = fc.shuffledSubarray([...NAMES, ...pools], { minLength: NAMES.length + pools.length })
  const history = fc.record({ all: someServices, gaps: someGaps, edits, wrongPools, undo, when: restarts, backupOrder })
  const grace = { noPoolsGraceMs: Number.POSITIVE_INFINITY, poolReturnGraceMs: 60_000 }

  const property = fc.property(history, async ({ all, gaps, edits, wrongPools, undo, when, backupOrder }) => {
    // A Service that requests no pool would stay in dmz, where its address is valid.
    const original = (name: string): ServiceFields => ({ ...SERVICES[name], pool: 'lan', ips: undefined })
    const setup = await ServiceSetup.of(pools, grace)
    for (const name of all) await setup.put(name, original(name))
    const names = all.filter(name => !gaps.includes(name))
    for (const name of gaps) await setup.remove(name)
    const addressesIn = (cluster: ServiceSetup) => Object.fromEntries(names.map(name => [name, cluster.ips(name)]))
    const first = addressesIn(setup)

    for (const [name, fields] of edits.filter(([name]) => names.includes(name))) {
      await setup.put(name, fields)
      await setup.advance(3000)
    }
    await changeAndRestart(setup, when, ...wrongPools)
    for (const name of undo) {
      if (name === 'pools') await changeAndRestart(setup, when, ...pools)
      else if (names.includes(name)) await setup.put(name, original(name))
    }
    await setup.advance(60_000)
    assert.deepEqual(addressesIn(setup), first)

    // Without their requests, nothing but the records keeps the Services from the pool that comes first.
    const restored = await ServiceSetup.of([], grace)
    const present: Pool[] = []
    for (const object of backupOrder) {
      if (typeof object !== 'string') {
        present.push(object)
        await restored.setPools(...present)
      } else if (names.includes(object)) {
        const { 'metallb.io/address-pool': _, ...annotations } = setup.resource(object).metadata.annotations!
        await restored.put(object, { ...SERVICES[object], annotations })
      }
      await restored.advance(3000)
    }
    assert.deepEqual(addressesIn(restored), first)
  })
  await fc.assert(property, FUZZ)
})

/** The addresses that Services have lost to changes of the pools, as their statuses showed them. */
class Losses {
  readonly #byService = new Map<string, Set<string>>()

  note(name: string, before: readonly string[], after: readonly string[]): void {
    const lost = [...(this.#byService.get(name) ?? []), ...before].filter(address => !after.includes(address))
    this.#byService.set(name, new Set(lost))
  }

  whoLost(address: string): string[] {
    return [...this.#byService].filter(([, lost]) => lost.has(address)).map(([name]) => name)
  }
}

function addressesIn({ ranges }: Pool, like: string): string[] {
  const { family } = parseAddress(like)!
  return ranges
    .filter(range => range.family === family)
    .flatMap(({ first, last }) => Array.from({ length: Number(last - first) + 1 }, (_, n) => first + BigInt(n)))
    .map(value => formatAddress({ family, value }))
}

test('no Service gets an address that another one remembers while its pool has a different one free', async () => {
  const range = fc.record({ from: fc.nat(12), size: fc.integer({ min: 1, max: 14 }) })
  const poolFor = (name: string, net: number, { from, size }: { from: number; size: number }) => {
    const [first, last] = [from + 1, from + size]
    return poolOf(name, [
      `10.${net}.0.${first}-10.${net}.0.${last}`,
      `fd00:${net}::${first.toString(16)}-fd00:${net}::${last.toString(16)}`,
    ])
  }
  const step = fc.record({ lan: range, more: fc.option(range), restart: restarts })
  // More changes than these could make a Service forget an address.
  const steps = fc.array(step, { minLength: 2, maxLength: 4 })
  let checked = 0

  const property = fc.property(someServices, someGaps, steps, async (all, gaps, history) => {
    let pools = [poolFor('lan', 1, { from: 0, size: 14 })]
    const setup = await ServiceSetup.of(pools)
    const names = await fillWithGaps(setup, all, gaps)
    const losses = new Losses()
    const snapshot = () => new Map(names.map(name => [name, addressesOf(setup, name)]))

    const check = async (act: () => Promise<void>) => {
      const before = snapshot()
      await act()
      const after = snapshot()
      const inUse = [...after.values()].flat()
      for (const [name, addresses] of after)
        for (const address of addresses.filter(one => !before.get(name)?.includes(one))) {
          const losers = losses.whoLost(address)
          const holders = names.filter(other => after.get(other)!.includes(address))
          const wasInUse = [...before.values()].flat().includes(address)
          if (losers.length === 0 || wasInUse || holders.some(holder => losers.includes(holder))) continue
          const pool = pools.find(one => one.name === setup.poolOf(name))!
          const free = addressesIn(pool, address).filter(
            one => !inUse.includes(one) && losses.whoLost(one).length === 0,
          )
          assert.deepEqual(free, [], `${name} got ${address}, which ${losers} lost`)
          checked++
        }
      for (const [name, addresses] of after) losses.note(name, before.get(name) ?? [], addresses)
    }

    for (const [index, { lan, more, restart }] of history.entries()) {
      pools = [poolFor('lan', 1, lan), ...(more ? [poolFor('more', 2, more)] : [])]
      await check(() => changeAndRestart(setup, restart, ...pools))
      await check(async () => {
        await setup.put(`new${index}`)
        names.push(`new${index}`)
      })
    }
  })
  await fc.assert(property, FUZZ)
  assert.ok(checked > 0, 'no history made a Service take an address that another one remembers')
})

/** `A` has 10.0.0.1, and 10.0.0.0 is free. */
async function withGap(fields: ServiceFields = {}, pool = lan('10.0.0.0/28')): Promise<ServiceSetup> {
  const setup = await ServiceSetup.of([pool])
  await fillWithGaps(setup, ['a'], [])
  await setup.put('A', fields)
  await setup.remove('a')
  return setup
}

test('a renumbering takes one write and no time, and the record keeps the newest four addresses', async () => {
  const setup = await withGap()
  const writes = setup.writes
  await setup.setPools(lan('10.1.0.0/28'))
  assert.deepEqual([setup.ips('A'), formerOf(setup, 'A'), setup.writes], ['10.1.0.0', 'd/A=10.0.0.1', writes + 1])
  for (const net of [2, 3, 4, 5]) await change(setup, lan(`10.${net}.0.0/28`))
  assert.equal(formerOf(setup, 'A'), 'd/A=10.4.0.0,10.3.0.0,10.2.0.0,10.1.0.0')
  await setup.put('A', { type: 'ClusterIP' })
  assert.equal(formerOf(setup, 'A'), undefined)
})

test('the newest former address comes before the order of the pools', async () => {
  const setup = await withGap()
  for (const net of [1, 2]) await change(setup, lan(`10.${net}.0.0/28`))
  await change(setup, poolOf('first', ['10.0.0.0/28']), poolOf('second', ['10.1.0.0/28']), lan('10.3.0.0/28'))
  setup.expectAddresses({ A: '10.1.0.0' })
})

test('a Service that went to another pool stays there, and its event says how to bring it back', async () => {
  const both = { cluster: DUAL, policy: 'RequireDualStack' }
  const right = lan('10.0.0.0/28', 'fd00::/124')
  const spare = poolOf('spare', ['10.9.0.0/28', 'fd00:9::/124'])
  const setup = await withGap(both, right)
  await change(setup, { ...right, ...pin({ ns: ['typo'] }) }, spare)
  setup.expectEvents('A', 'Normal IPAllocated', 'Normal ClearAssignment', 'Normal IPAllocated')

  await change(setup, right, spare)
  await setup.put('B')
  await setup.put('C')
  setup.expectAddresses({ A: '10.9.0.0 fd00:9::', B: '10.0.0.0', C: '10.0.0.2' })
  setup.expectEvents(
    'A',
    'Normal FormerAddressAvailable the service had 10.0.0.1 and fd00:: before, and ' +
      'can go back: set the annotation metallb.io/loadBalancerIPs: 10.0.0.1,fd00::',
  )
  await setup.put('A', { ips: '10.0.0.1,fd00::' })
  setup.expectAddresses({ A: '10.0.0.1 fd00::' })
  assert.equal(formerOf(setup, 'A'), 'd/A=10.9.0.0,fd00:9::')
})

test('an address that the Service gave up is recorded, but none that another program put in its status', async () => {
  const setup = await withGap()
  await setup.put('A', { ips: '10.0.0.7' })
  await setup.put('A', { status: [{ ip: '198.51.100.1' }] })
  assert.deepEqual([setup.ips('A'), formerOf(setup, 'A')], ['10.0.0.7', 'd/A=10.0.0.1'])
})

test('a Service that requests fewer addresses for a while gets the same ones again', async () => {
  const count = (text: string) => ({ annotations: { 'metallb.io/addresses-per-family': text } })
  const setup = await withGap(count('2'))
  await setup.put('A', count('1'))
  await setup.put('A', count('2'))
  setup.expectAddresses({ A: '10.0.0.1 10.0.0.2' })
})

for (const [name, fields, expected] of [
  ['an IPv4 Service', {}, '10.1.0.0'],
  ['a dual-stack Service', SERVICES.required, '10.1.0.0 fd01::'],
] as const)
  test(`${name} is renumbered over two addresses, and is not told to go back to a third`, async () => {
    const [old, next] = [
      ['10.0.0.0/28', 'fd00::/124'],
      ['10.1.0.0/28', 'fd01::/124'],
    ]
    const reservations = old.map(text => ({ range: poolOf('old', [text]).ranges[0]!, note: '' }))
    const setup = await ServiceSetup.of([lan(...old)])
    await setup.put('A', fields)
    await change(setup, { ...lan(...old, ...next), reservations })
    await setup.put('A', { ...fields, ...SERVICES.several })
    await change(setup, lan(...next))
    await setup.put('A', fields)
    await setup.advance(3000)
    setup.expectAddresses({ A: expected })
    assert.doesNotMatch(formerOf(setup, 'A')!, /10\.1\.|fd01/)
  })

test('a dual-stack Service keeps the order of its families, also if it lacks one for a while', async () => {
  const setup = await ServiceSetup.of([lan('10.0.0.0/28', 'fd00::/124')])
  await setup.put('A', SERVICES.preferred)
  await setup.put('six', { cluster: V6, families: ['IPv6'] })
  await setup.put('six', { ...SERVICES.preferred, cluster: DUAL.toReversed(), families: ['IPv6', 'IPv4'] })
  await change(setup, lan('10.1.0.0/28', 'fd00::/124'))
  setup.expectAddresses({ A: '10.1.0.0 fd00::', six: 'fd00::1 10.1.0.1' })
  await change(setup, lan('fd00::/124'))
  await restart(setup, lan('10.0.0.0/28', 'fd00::/124'))
  setup.expectAddresses({ A: '10.0.0.0 fd00::', six: 'fd00::1 10.0.0.1' })
})

const forgeries: [what: string, record: string][] = [
  ['a pool without autoAssign', 'd/B=10.1.0.5'],
  ['a pool of another namespace', 'd/B=10.2.0.5'],
  ['an address in use', 'd/B=10.0.0.1'],
  ['the name of another Service', 'd/other=10.0.0.5'],
  ['no address', 'd/B=,,nonsense=10.0.0.5'],
]
for (const [what, record] of forgeries)
  test(`a forged record with ${what} grants nothing`, async () => {
    const setup = await withGap()
    const closed = [
      poolOf('manual', ['10.1.0.0/28'], { autoAssign: false }),
      poolOf('bank', ['10.2.0.0/28'], pin({ ns: ['bank'] })),
    ]
    await setup.setPools(lan('10.0.0.0/28'), ...closed)
    await setup.put('B', { annotations: { [FORMER_IPS_ANNOTATION]: record } })
    setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.0' })
  })
