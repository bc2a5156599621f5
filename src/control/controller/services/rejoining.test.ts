/** Services on one address get the same change, one after another, and end on that address. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseService, services } from '../../../api/index.ts'
import { ALLOCATED_CONDITION, REJOIN_WAIT_MS } from '../../../core/allocator/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { annotationOf, LAST_IPS_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { DUAL, poolOf, type ServiceFields, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const ROOMY = poolOf('p', ['10.0.0.1-10.0.0.9', 'fd00::1-fd00::9'])
const FULL = poolOf('p', ['10.0.0.1/32', 'fd00::1/128'])
const BOTH_FAMILIES = { cluster: DUAL, policy: 'RequireDualStack' }

async function sharing(pool: Pool, udp: ServiceFields = {}): Promise<ServiceSetup> {
  const setup = await ServiceSetup.of([pool])
  await setup.put('tcp', { key: 'old' })
  await setup.put('udp', { key: 'old', ports: ['UDP/80'], ...udp })
  return setup
}

/** Writes that were under way are lost. */
async function restarted(setup: ServiceSetup): Promise<void> {
  setup.controller.setActive(false)
  await setup.settle()
  setup.controller.setActive(true)
  await setup.settle()
}

/** Collects each moment at which two Services show one address, although the controller knows that they differ. */
function watchForTwoOwners(setup: ServiceSetup): string[] {
  const informer = setup.kube.informer(services)
  const violations: string[] = []
  informer.subscribe(change => {
    if (change.kind !== 'updated') return
    const [before, after] = [parseService(change.before), parseService(change.object)]
    const gained = after.ingress.filter(({ text }) => !before.ingress.some(old => old.text === text))
    for (const other of informer.list().map(parseService)) {
      const isSameKey = annotationOf(other, 'allow-shared-ip') === annotationOf(after, 'allow-shared-ip')
      if (isSameKey && other.localTrafficPolicy === after.localTrafficPolicy) continue
      if (other.ingress.some(({ text }) => gained.some(one => one.text === text)))
        violations.push(`${after.key} joined ${other.key}`)
    }
  })
  return violations
}

const sharer = fc.constantFrom<ServiceFields>({}, { ips: '10.0.0.1' }, { pool: 'p' }, BOTH_FAMILIES, {
  cluster: DUAL,
  policy: 'PreferDualStack',
})
/** Four pauses fit into the wait. */
const write = fc.record({ turn: fc.nat(), pauseMs: fc.constantFrom(undefined, 0, 3500), restarts: fc.boolean() })

test('in any order, with pauses, restarts and a Service that waits, all end on their addresses', async () => {
  const property = fc.property(
    fc.constantFrom(ROOMY, FULL),
    fc.constantFrom<ServiceFields>({ key: 'new' }, { local: 'game' }),
    fc.array(fc.tuple(sharer, write), { minLength: 2, maxLength: 5 }),
    async (pool, change, rows) => {
      const setup = await ServiceSetup.of([pool])
      const sharers = rows.map(([fields, step], index) => ({ name: `s${index}`, fields, ...step }))
      for (const [index, { name, fields }] of sharers.entries())
        await setup.put(name, { key: 'old', ports: [`TCP/${index + 1}`], ...fields })
      await setup.put('stranger', { ips: '10.0.0.1' })
      const addresses = () => sharers.map(({ name }) => setup.ips(name).split(' ').sort())
      const before = addresses()
      const violations = watchForTwoOwners(setup)

      for (const { name, pauseMs, restarts } of sharers.toSorted((a, b) => a.turn - b.turn)) {
        setup.write(name, change)
        if (pauseMs !== undefined) await setup.advance(pauseMs)
        if (restarts) await restarted(setup)
      }
      await setup.advance(2 * REJOIN_WAIT_MS)
      assert.deepEqual(addresses(), before)
      setup.expectAddresses({ stranger: '' })
      assert.deepEqual(violations, [])
    },
  )
  await fc.assert(property, { numRuns: Number(process.env.FUZZ_RUNS ?? 50) })
})

test('after a restart, a Service leaves the address before another rejoins it', async () => {
  const setup = await sharing(ROOMY)
  await setup.put('third', { key: 'old', ports: ['TCP/3'] })
  await setup.put('udp', { key: 'new' })
  const violations = watchForTwoOwners(setup)
  setup.controller.setActive(false)
  setup.write('tcp', { key: 'new' })
  await restarted(setup)
  setup.expectAddresses({ tcp: '10.0.0.1', udp: '10.0.0.1', third: '' })
  assert.deepEqual(violations, [])
})

test('a Service that stays different says why it waits, and gets another address when the time is up', async () => {
  const setup = await sharing(ROOMY)
  await setup.put('udp', { key: 'new' })
  await setup.advance(REJOIN_WAIT_MS - 1)
  const condition = setup.resource('udp').status?.conditions?.find(({ type }) => type === ALLOCATED_CONDITION)
  assert.equal(condition?.reason, 'WaitingToShare')
  assert.match(condition.message, /^the service waits up to 15s to share 10.0.0.1 again.*has sharing key "old"/)
  await setup.put('udp', { key: 'a further change gains no time' })
  setup.expectAddresses({ tcp: '10.0.0.1', udp: '' })
  await setup.advance(1)
  setup.expectAddresses({ tcp: '10.0.0.1', udp: '10.0.0.2' })
})

test('in a full pool the wait is not repeated, and the Service still returns later', async () => {
  const setup = await sharing(FULL)
  await setup.put('udp', { key: 'new' })
  await setup.advance(3 * REJOIN_WAIT_MS)
  const events = ['Normal IPAllocated', 'Normal ClearAssignment', 'Warning WaitingToShare', 'Warning AllocationFailed']
  setup.expectEvents('udp', ...events)
  await setup.put('tcp', { key: 'new' })
  setup.expectAddresses({ udp: '10.0.0.1' })
})

for (const name of ['tcp', 'udp'])
  test(`a change of ${name} can be taken back, and each change has a wait of its own`, async () => {
    const setup = await sharing(ROOMY)
    for (const key of ['new', 'old', 'newer', 'old']) {
      await setup.put(name, { key })
      await setup.advance(REJOIN_WAIT_MS - 1)
      setup.expectAddresses({ tcp: '10.0.0.1', udp: key === 'old' ? '10.0.0.1' : '' })
    }
  })

test('a Service that requests another address or pool does not wait', async () => {
  for (const request of [{ ips: '10.1.0.1' }, { pool: 'q' }]) {
    const setup = await sharing(ROOMY)
    await setup.setPools(ROOMY, poolOf('q', ['10.1.0.1/32']))
    await setup.put('udp', { key: 'new', ...request })
    setup.expectAddresses({ udp: '10.1.0.1' })
  }
})

test('an address of the other family stays meanwhile', async () => {
  const setup = await sharing(ROOMY, BOTH_FAMILIES)
  await setup.put('udp', { key: 'new' })
  setup.expectAddresses({ udp: 'fd00::1' })
  await setup.advance(REJOIN_WAIT_MS)
  setup.expectAddresses({ udp: '10.0.0.2 fd00::1' })
})

test('after the wait, PreferDualStack moves to a pool that has both families', async () => {
  const setup = await sharing(FULL, { cluster: DUAL, policy: 'PreferDualStack' })
  await setup.setPools(FULL, poolOf('q', ['10.1.0.1/32', 'fd00:1::1/128']))
  await setup.put('udp', { key: 'new' })
  await setup.advance(REJOIN_WAIT_MS)
  setup.expectAddresses({ udp: '10.1.0.1 fd00:1::1' })
})

const stricter: [string, Partial<Pool>][] = [
  ['no longer assigns automatically', { autoAssign: false }],
  ['has got a lower quota', { quotas: new Map([['*', 1]]) }],
]
for (const [what, rule] of stricter)
  test(`a Service returns although its pool ${what}`, async () => {
    const setup = await sharing(ROOMY)
    await setup.setPools({ ...ROOMY, ...rule })
    await setup.put('tcp', { key: 'new' })
    await setup.put('udp', { key: 'new' })
    setup.expectAddresses({ tcp: '10.0.0.1', udp: '10.0.0.1' })
  })

test('a Service keeps its place in a quota while it waits, until it is deleted', async () => {
  const setup = await sharing({ ...ROOMY, quotas: new Map([['*', 2]]) })
  await setup.put('third')
  await setup.put('udp', { key: 'new' })
  setup.expectAddresses({ udp: '', third: '' })
  await setup.remove('udp')
  setup.expectAddresses({ third: '10.0.0.2' })
})

test('a forged record neither blocks an address nor opens a pool', async () => {
  const setup = await ServiceSetup.of([{ ...ROOMY, autoAssign: false }])
  await setup.put('tcp', { key: 'old', pool: 'p' })
  const annotations = { [LAST_IPS_ANNOTATION]: 'other/guest=10.0.0.1' }
  await setup.put('other/guest', { key: 'guess', ports: ['UDP/80'], annotations })
  await setup.put('other/guest', { key: 'old' })
  await setup.put('udp', { key: 'old', pool: 'p', ports: ['UDP/80'] })
  setup.expectAddresses({ tcp: '10.0.0.1', udp: '10.0.0.1', 'other/guest': '' })
})
