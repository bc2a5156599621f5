import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress, parsePrefix } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { FakeFrr } from '../../../testing/bgp/fake-frr.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { type FrrSettings, frrConfig } from './config.ts'
import { SequenceNumbers } from './sequence.ts'
import { FrrWriter } from './writer.ts'

const SETTINGS: FrrSettings = { hostname: 'n', logLevel: 'errors', peers: [aBgpPeer()], bfdProfiles: [], extras: '' }
const BROKEN: FrrSettings = { ...SETTINGS, extras: 'no such command' }

class Setup {
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly frr = new FakeFrr()
  readonly refusals: (string | undefined)[] = []
  readonly writer: FrrWriter
  #routes: string[] = []

  constructor() {
    const { clock, log, frr } = this
    const numbers = new SequenceNumbers()
    const routes = () => this.#routes.map(text => ({ prefix: parsePrefix(text)!, attributes: { communities: [] } }))
    const render = (settings: FrrSettings) => frrConfig(settings, routes, numbers)
    this.writer = new FrrWriter({ reloader: frr, clock, log, debounceMs: 3000, render })
    this.writer.onRefusal(refusal => this.refusals.push(refusal?.why))
  }

  async routes(...routes: string[]): Promise<void> {
    this.#routes = routes
    this.writer.routesChanged()
    await this.pass(100)
  }

  async follow(settings: FrrSettings, ms = 100): Promise<void> {
    this.writer.follow(settings)
    await this.pass(ms)
  }

  async pass(ms: number): Promise<void> {
    await this.clock.advanceAsync(ms, 5)
  }

  has(line: string): boolean {
    return this.frr.config.includes(line)
  }

  errors(): unknown[] {
    return this.log.lines.filter(({ level }) => level === 'error').map(({ fields }) => fields.cause)
  }
}

test('the first change goes out at once, and routes after it without a reload', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  await setup.routes('203.0.113.7/32')
  await setup.routes('203.0.113.7/32', '203.0.113.8/32')
  assert.ok(setup.has('network 203.0.113.8/32'))
  assert.deepEqual(
    setup.frr.applied.map(how => how === 'reload'),
    [true, false, false],
  )
})

test('changes within a few milliseconds are written together', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  for (let n = 0; n < 20; n++)
    void setup.routes(...Array.from({ length: n + 1 }, (_, index) => `203.0.113.${index}/32`))
  await setup.pass(100)
  assert.ok(setup.has('network 203.0.113.19/32'))
  assert.equal(setup.frr.applied.length, 2)
})

test('reloads are debounced, except for a withdrawal', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  await setup.routes('203.0.113.7/32')
  await setup.follow({ ...SETTINGS, logLevel: 'debugging' })
  assert.ok(!setup.has('log stdout debugging'))
  await setup.pass(3000)
  assert.ok(setup.has('log stdout debugging'))
  await setup.follow(SETTINGS)
  assert.ok(setup.has('log stdout debugging'), 'it waits')
  await setup.routes()
  assert.ok(!setup.has('203.0.113.7'))
  assert.ok(setup.has('log stdout errors'))
})

test('the same configuration is not written again', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  await setup.follow({ ...SETTINGS })
  await setup.pass(10_000)
  assert.equal(setup.frr.applied.length, 1)
})

test('broken extras are left out, reported and tried again; routes stay advertised', async () => {
  const setup = new Setup()
  setup.frr.refuses = /no such command/
  await setup.follow(SETTINGS)
  await setup.follow(BROKEN, 4000)
  assert.match(
    setup.writer.refusal ?? '',
    /FRR refused its configuration: % Unknown command: <redacted> \(see line 1 of /,
  )
  assert.doesNotMatch(JSON.stringify([setup.refusals, setup.log.lines]), /no such command/, 'the line may be a key')
  await setup.routes('203.0.113.7/32')
  assert.ok(setup.has('network 203.0.113.7/32'))
  assert.ok(setup.errors().every(cause => cause === 'frr reload failed'))
  setup.frr.refuses = undefined
  await setup.pass(60_000)
  assert.ok(setup.has('no such command'))
  assert.equal(setup.refusals.length, 2)
  assert.equal(setup.writer.refusal, undefined)
})

test('extras that FRR accepts only in part are tried twice, and then rarely', async () => {
  const setup = new Setup()
  Object.assign(setup.frr, { refuses: /no such command/, refusal: 'failed' })
  await setup.follow(SETTINGS)
  await setup.follow(BROKEN, 3100)
  assert.equal(setup.frr.attempts, 3, 'the accepted part is removed at once')
  await setup.pass(500_000)
  assert.equal(setup.frr.attempts, 5)
  assert.match(setup.writer.refusal ?? '', /line 1 of the ConfigMap bgpextras/)
  await setup.follow(SETTINGS)
  assert.equal(setup.writer.refusal, undefined)
})

test('extras that are broken from the start do not prevent the sessions', async () => {
  const setup = new Setup()
  setup.frr.refuses = /no such command/
  await setup.follow(BROKEN, 4000)
  assert.ok(setup.has('neighbor 192.0.2.1 remote-as 64501'))
  assert.ok(setup.writer.refusal)
  await setup.follow(SETTINGS, 4000)
  assert.equal(setup.writer.refusal, undefined)
})

test('a refused peer does not affect the others', async () => {
  const setup = new Setup()
  setup.frr.refuses = /local-role/
  const other = aBgpPeer({ name: 'other', endpoint: { address: parseAddress('192.0.2.2')! }, role: 'customer' })
  await setup.follow({ ...SETTINGS, peers: [aBgpPeer(), other] }, 10_000)
  assert.match(setup.writer.refusal ?? '', /192.0.2.2 local-role customer/)
  assert.ok(setup.has('neighbor 192.0.2.1 port 179'))
  assert.ok(!setup.has('192.0.2.2'))
  assert.equal(setup.frr.applied.length, 1)
})

test('settings that are refused as a whole leave those before them in force', async () => {
  const setup = new Setup()
  setup.frr.refuses = /log stdout debugging/
  await setup.follow(SETTINGS)
  await setup.follow({ ...SETTINGS, logLevel: 'debugging' }, 10_000)
  assert.match(setup.writer.refusal ?? '', /log stdout debugging/)
  assert.ok(setup.has('log stdout errors'))
  assert.equal(setup.frr.applied.length, 1)
})

test('without a reloader the writer tries again, with the newest configuration', async () => {
  const setup = new Setup()
  setup.frr.isThere = false
  await setup.follow(SETTINGS, 4000)
  assert.deepEqual(setup.errors(), ['reload'])
  assert.deepEqual(setup.refusals, [], 'its container may start later')
  await setup.pass(12_000)
  assert.match(setup.writer.refusal ?? '', /no reloader.pid/)
  await setup.routes('203.0.113.7/32')
  setup.frr.isThere = true
  await setup.pass(5000)
  assert.ok(setup.has('network 203.0.113.7/32'))
  assert.equal(setup.writer.refusal, undefined)
})

test('after a failed reload that the writer did not request, the writer reloads', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  setup.frr.fails = true
  setup.frr.reload()
  await setup.pass(10_000)
  assert.deepEqual(setup.errors(), ['frr reload failed'])
  assert.equal(setup.frr.applied.length, 2)
})

test('nothing happens after the stop', async () => {
  const setup = new Setup()
  await setup.follow(SETTINGS)
  setup.writer.stop()
  await setup.routes('203.0.113.7/32')
  assert.equal(setup.clock.armed, 0)
  assert.equal(setup.frr.applied.length, 1)
})
