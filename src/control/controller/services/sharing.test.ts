/** Sharing between tenants: what a refusal tells, and who keeps an address when sharing ends. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { REJOIN_WAIT_MS } from '../../../core/allocator/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { MAX_QUOTED } from '../../../core/text/excerpt.ts'
import { DUAL, pin, poolOf, type ServiceFields, ServiceSetup } from '../../../testing/controller/service-setup.ts'

const pool = poolOf('p', ['10.0.0.1-10.0.0.9', 'fd00::1-fd00::9'])
const limited: Pool = { ...pool, shareWithinNamespace: true }

/** All that the owner of the Service can read about it. */
function toldTo(setup: ServiceSetup, name: string): string {
  return JSON.stringify([setup.eventsOf(name), setup.resource(name).status])
}

/** The guest is the older Service, and joins the address after the owner has got it. */
async function shared(options: { conditions?: boolean } = {}): Promise<ServiceSetup> {
  const setup = await ServiceSetup.of([pool], options)
  await setup.put('other/guest', { type: 'ClusterIP', key: 'k', ports: ['TCP/443'] })
  await setup.put('owner', { key: 'k' })
  await setup.put('other/guest', { type: 'LoadBalancer' })
  setup.expectAddresses({ owner: '10.0.0.1', 'other/guest': '10.0.0.1' })
  return setup
}

/** The controller forgets everything, and reads the Services again. */
async function restart(setup: ServiceSetup, meanwhile = () => {}): Promise<void> {
  setup.controller.setActive(false)
  meanwhile()
  setup.controller.setActive(true)
  await setup.settle()
}

test('a refusal shows no sharing key or selector of another namespace', async () => {
  const setup = await ServiceSetup.of([pool])
  await setup.put('owner', { key: 'hidden-key', local: 'hidden-app' })
  await setup.put('other/guest', { key: 'guess', lbIP: '10.0.0.1', local: 'own' })
  assert.match(toldTo(setup, 'other/guest'), /has another sharing key/)
  await setup.put('other/guest', { key: 'hidden-key' })
  assert.doesNotMatch(toldTo(setup, 'other/guest'), /hidden/)
})

test('a refusal does not show which labels a pool requires', async () => {
  const setup = await ServiceSetup.of([{ ...pool, ...pin({ app: ['hidden'] }) }])
  await setup.put('A')
  assert.match(toldTo(setup, 'A'), /no service selector matches/)
  assert.doesNotMatch(toldTo(setup, 'A'), /hidden/)
})

const OWNER_STAYS = { owner: '10.0.0.1', 'other/guest': '10.0.0.2' }
const GUEST_STAYS = { owner: '10.0.0.2', 'other/guest': '10.0.0.1' }
const UNEDITED: ServiceFields = { key: 'k', local: false, ports: ['TCP/80'] }

const endings: [what: string, change: ServiceFields, expected: Record<string, string>][] = [
  ['changes its key', { key: 'new' }, OWNER_STAYS],
  ['removes its key', { key: undefined }, OWNER_STAYS],
  ['changes its key and its traffic policy', { key: 'new', local: 'web' }, OWNER_STAYS],
  ['changes its traffic policy', { local: 'web' }, GUEST_STAYS],
  ['takes the port of the other', { ports: ['TCP/80', 'TCP/443'] }, GUEST_STAYS],
]
for (const [what, change, expected] of endings) {
  const outcome = expected === OWNER_STAYS ? 'keeps the address' : 'moves'

  for (const conditions of [true, false])
    test(`the first Service ${outcome} when it ${what}, conditions ${conditions ? 'on' : 'off'}`, async () => {
      const setup = await shared({ conditions })
      await setup.put('owner', change)
      await setup.advance(REJOIN_WAIT_MS)
      setup.expectAddresses(expected)
    })

  test(`the first Service ${outcome} when it ${what} after a restart`, async () => {
    const setup = await shared()
    await restart(setup)
    await setup.put('owner', change)
    await setup.advance(REJOIN_WAIT_MS)
    setup.expectAddresses(expected)
  })

  test(`the first Service keeps the address when it ${what} while no controller runs`, async () => {
    const setup = await shared()
    await restart(setup, () => setup.write('owner', change))
    await setup.advance(REJOIN_WAIT_MS)
    setup.expectAddresses(OWNER_STAYS)
  })

  test(`the first Service ${what}, undoes that within the wait, and is still the first`, async () => {
    const setup = await shared()
    await setup.put('owner', change)
    await setup.advance(REJOIN_WAIT_MS - 1)
    await setup.put('owner', UNEDITED)
    setup.expectAddresses({ owner: '10.0.0.1', 'other/guest': '10.0.0.1' })
    assert.doesNotMatch(JSON.stringify(setup.resource('owner').status), /Joined/)
    await setup.put('owner', { key: 'private' })
    await setup.advance(REJOIN_WAIT_MS)
    setup.expectAddresses(OWNER_STAYS)
  })
}

for (const [edited, untouched] of [
  ['owner', 'other/guest'],
  ['other/guest', 'owner'],
] as const)
  for (const change of [{ local: 'web' }, { ports: ['TCP/80', 'TCP/443'] }])
    test(`an edit of the ${Object.keys(change)} of ${edited} causes no write to ${untouched}`, async () => {
      const setup = await shared()
      const before = setup.resource(untouched)
      await setup.put(edited, change)
      await setup.advance(REJOIN_WAIT_MS)
      setup.expectAddresses({ [edited]: '10.0.0.2' })
      assert.deepEqual(setup.resource(untouched), before)
    })

test('two Services that swap their ports stay together', async () => {
  const setup = await shared()
  await setup.put('owner', { ports: ['TCP/443'] })
  await setup.put('other/guest', { ports: ['TCP/80'] })
  setup.expectAddresses({ owner: '10.0.0.1', 'other/guest': '10.0.0.1' })
})

test('the first Service keeps the address when it changes its key and requests a second one', async () => {
  const setup = await shared()
  await setup.put('owner', { key: 'new', cluster: DUAL, policy: 'RequireDualStack', ips: '10.0.0.1,fd00::5' })
  await setup.advance(REJOIN_WAIT_MS)
  setup.expectAddresses({ owner: '10.0.0.1 fd00::5', 'other/guest': '10.0.0.2' })
})

test('the other Service stays if the first one changes its key and leaves', async () => {
  const setup = await shared()
  await setup.put('owner', { key: 'new', lbIP: '10.0.0.7' })
  setup.expectAddresses({ owner: '10.0.0.7', 'other/guest': '10.0.0.1' })
})

test('when the first Service is gone, the second comes before the third', async () => {
  const setup = await ServiceSetup.of([pool])
  await setup.put('third', { type: 'ClusterIP', key: 'k', ports: ['TCP/3'] })
  await setup.put('first', { key: 'k' })
  await setup.put('second', { key: 'k', ports: ['TCP/2'] })
  setup.clock.advance(1000)
  await setup.put('third', { type: 'LoadBalancer' })
  await setup.remove('first')
  await restart(setup)
  await setup.put('second', { key: 'new' })
  await setup.advance(REJOIN_WAIT_MS)
  setup.expectAddresses({ second: '10.0.0.1', third: '10.0.0.2' })
})

test('only a Service that has joined an address has the condition that says so', async () => {
  const setup = await shared()
  const types = (name: string) =>
    setup.resource(name).status!.conditions!.flatMap(({ type }) => (type.includes('Joined') ? type : []))
  assert.deepEqual(types('owner'), [])
  assert.deepEqual(types('other/guest'), ['metallb.io/JoinedIPv4Address'])
  await setup.put('other/guest', { key: 'own' })
  await setup.advance(REJOIN_WAIT_MS)
  assert.deepEqual(types('other/guest'), [])
})

test('share-within-namespace: other namespaces cannot join, and do not learn whether their key is right', async () => {
  const setup = await ServiceSetup.of([limited])
  await setup.put('owner', { key: 'k' })
  await setup.put('mate', { key: 'k', ports: ['TCP/2'] })
  await setup.put('other/any', { key: 'k', ports: ['TCP/3'] })
  await setup.put('other/guest', { key: 'wrong', ports: ['TCP/4'], lbIP: '10.0.0.1' })
  const told = toldTo(setup, 'other/guest')
  assert.match(told, /share-within-namespace.*shares an address only within one namespace/)
  await setup.put('other/guest', { key: 'k' })
  assert.equal(toldTo(setup, 'other/guest'), told)
  setup.expectAddresses({ mate: '10.0.0.1', 'other/any': '10.0.0.2', 'other/guest': '' })
})

test('share-within-namespace: when it is turned on, the namespace of the first Service keeps the address', async () => {
  const setup = await ServiceSetup.of([pool])
  await setup.put('mate', { type: 'ClusterIP', key: 'k', ports: ['TCP/2'] })
  await setup.put('owner', { key: 'k' })
  await setup.put('other/guest', { key: 'k', ports: ['TCP/3'] })
  await setup.put('mate', { type: 'LoadBalancer' })
  await setup.setPools(limited)
  setup.expectAddresses({ owner: '10.0.0.1', mate: '10.0.0.1', 'other/guest': '10.0.0.2' })
})

const single = poolOf('p', ['10.0.0.1/32'])

test('share-local-services: Services with different Pods share while it is on, also after a restart', async () => {
  const setup = await ServiceSetup.of([single])
  await setup.put('web', { key: 'k', local: 'web' })
  await setup.put('other/mail', { key: 'k', local: 'mail', ports: ['TCP/25'] })
  await setup.put('dns', { key: 'k', ports: ['UDP/53'], lbIP: '10.0.0.1' })
  await setup.put('stranger', { key: 'other', ports: ['TCP/1'] })
  assert.match(toldTo(setup, 'other/mail'), /unless the pool has the annotation metallb.io\/share-local-services/)

  const together = { web: '10.0.0.1', 'other/mail': '10.0.0.1', dns: '10.0.0.1', stranger: '' }
  await setup.setPools({ ...single, shareLocalServices: true })
  setup.expectAddresses(together)
  await restart(setup)
  setup.expectAddresses(together)
  await setup.setPools(single)
  setup.expectAddresses({ ...together, 'other/mail': '', dns: '' })
})

test('share-local-services: a Service that waits for a port joins when it is free', async () => {
  const setup = await ServiceSetup.of([{ ...single, shareLocalServices: true }])
  await setup.put('old', { key: 'k', local: 'old' })
  await setup.put('new', { key: 'k', local: 'new' })
  setup.expectAddresses({ old: '10.0.0.1', new: '' })
  await setup.put('old', { ports: ['TCP/81'] })
  setup.expectAddresses({ old: '10.0.0.1', new: '10.0.0.1' })
})

const long = 'x'.repeat(250_000)
const requests: [string, ServiceFields][] = [
  ['pool', { pool: long }],
  ['address', { lbIP: long }],
  ['annotation of addresses', { ips: long }],
  ['list of addresses', { ips: Array(25_000).fill('10.0.0.1').join() }],
  ['sharing key', { key: long, lbIP: '10.0.0.1' }],
  ['text that must be escaped', { pool: '\u200b'.repeat(80_000) }],
  ['selector', { key: 'k', local: long, lbIP: '10.0.0.1' }],
]
for (const [what, request] of requests)
  test(`events and conditions quote only the start of a long ${what}`, async () => {
    const setup = await ServiceSetup.of([pool])
    await setup.put('owner', { key: 'k', local: 'web' })
    await setup.put('A', request)
    for (const text of [...setup.eventsOf('A'), setup.resource('A').status!.conditions![0]!.message]) {
      assert.match(text, /…/)
      assert.ok(text.length < 3 * MAX_QUOTED, `${text.length} characters`)
    }
  })
