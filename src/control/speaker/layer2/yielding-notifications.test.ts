/** When an isolated speaker stops and resumes answering. It decides again only when the rule notifies it. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, parseAddress } from '../../../core/ip/index.ts'
import { type Standing, sleep } from '../../../ports/index.ts'
import {
  anInterface,
  FakeClaims,
  FakeInterfaces,
  FakeMembership,
  FakeWatches,
  startLifecycle,
} from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { Yielding } from './yielding.ts'

const HOSTS = [1, 2, 3, 4, 5, 6]
const ipOf = (host: number) => `192.0.2.${host}`

/** The speaker on node a. The name of a node also serves as its MAC. */
class Setup {
  readonly clock = new FakeClock()
  readonly claims = new FakeClaims()
  readonly watches = new FakeWatches()
  readonly log = new FakeLog()
  readonly membership = Object.assign(new FakeMembership(['a', 'b', 'c'], 'a'), {
    speakerOf: (mac: string) => (mac === 'stranger' ? undefined : mac),
  })
  readonly interfaces = new FakeInterfaces('eth0')
  /** The addresses that are left to others, at each notification. */
  readonly history: number[][] = []
  readonly rule = new Yielding({
    node: 'a',
    clock: this.clock,
    claims: this.claims,
    watches: this.watches,
    log: this.log,
    membership: this.membership,
    announcedForMs: ip => (this.yielded.map(ipOf).includes(ip) ? undefined : 60_000),
    interfaces: this.interfaces,
    lifecycle: startLifecycle({
      membership: this.membership,
      clock: this.clock,
      watches: this.watches,
      interfaces: this.interfaces,
    }),
  })

  constructor() {
    this.rule.subscribe(() =>
      this.history.push(HOSTS.filter(host => this.rule.reasonAgainst(parseAddress(ipOf(host))!))),
    )
    this.rule.start()
  }

  get yielded(): number[] {
    return this.history.at(-1) ?? []
  }

  claim(node: string, ...hosts: number[]): void {
    for (const ip of hosts.map(ipOf)) {
      this.claims.owners.set(ip, [node as Mac])
      this.claims.receive({ ip, mac: node as Mac, interface: 'eth0', count: 1 })
    }
  }

  async wait(ms: number): Promise<number[]> {
    await this.clock.advanceAsync(ms, 100)
    return this.yielded
  }

  async isolate(): Promise<this> {
    this.watches.fail()
    await this.wait(6000)
    return this
  }
}

test('the others learn of the isolation and its end even if no address is contested', async () => {
  const setup = new Setup()
  const told: boolean[] = []
  Object.assign(setup.membership, { setStanding: ({ isolated }: Standing) => told.push(isolated) })
  await setup.isolate()
  setup.watches.catchUp()
  await setup.wait(1000)
  assert.deepEqual([told, setup.history], [[true, false], []])
})

for (const isPaused of [false, true])
  test(`a ${isPaused ? 'returning' : 'running'} speaker yields once, until the API server is back`, async () => {
    const setup = await new Setup().isolate()
    setup.membership.setCutOff(isPaused)
    for (const carrier of [false, true]) setup.interfaces.set(anInterface('eth0', { carrier }))
    setup.membership.setCutOff(false)
    for (let repeats = 0; repeats < 10; repeats++) {
      setup.claim('b', 1)
      await setup.wait(200)
    }
    setup.watches.catchUp()
    await setup.wait(200)
    assert.deepEqual([setup.history, setup.clock.armed], [[[1], []], 0])
    assert.match(String(setup.log.lines[0]?.fields.msg), /cannot reach the API server.*leaving it to that speaker/)
  })

test('claims of strangers and of this node reopen no watch, and that of a speaker does so once', async () => {
  const setup = new Setup()
  setup.claim('stranger', 1)
  setup.claim('a', 2)
  await setup.wait(1000)
  assert.equal(setup.watches.reconnects, 0)
  setup.claim('b', 1)
  await setup.wait(500)
  setup.watches.catchUp()
  await setup.wait(6000)
  assert.equal(setup.watches.reconnects, 1)
})

test('an address is left neither to this node itself nor to a speaker that is no member', async () => {
  const setup = await new Setup().isolate()
  setup.claim('b', 1)
  setup.claims.owners.set(ipOf(1), ['a', 'x', 'stranger'] as Mac[])
  assert.deepEqual(await setup.wait(1000), [])
  setup.claims.whoHas = () => assert.fail('the address is no longer contested')
  await setup.wait(1000)
})

test('when an owner dies, only its addresses return, until another node has taken them', async () => {
  const setup = await new Setup().isolate()
  setup.claim('b', 1)
  setup.claim('c', 2)
  await setup.wait(1000)
  setup.membership.setInterfaces('c', [])
  for (const members of ['abcd', 'abc', 'ac']) setup.membership.set(...members)
  assert.deepEqual(setup.history, [[1], [1, 2], [2]])
  assert.match(String(setup.log.lines.at(-1)?.fields.msg), /no other speaker answers/)
  await setup.wait(800)
  setup.claims.owners.set(ipOf(1), ['c' as Mac])
  assert.deepEqual(await setup.wait(1000), [1, 2])
})

/** The owner of each address, the addresses that nobody answers for any more, and what is left after each step. */
for (const [name, owners, silent, steps] of [
  ['three in a row end all of that owner', 'bbbbbc', [1, 2, 3], ['23456', '3456', '456', '6']],
  ['an answer in between keeps the rest', 'bbbbbb', [1, 2, 4], ['23456', '3456', '356']],
  ['those of different owners do not add up', 'bcbbbb', [1, 2, 3], ['23456', '3456', '456']],
] as const)
  test(`unanswered requests: ${name}`, async () => {
    const setup = await new Setup().isolate()
    for (const host of HOSTS) setup.claim(owners[host - 1]!, host)
    assert.deepEqual(await setup.wait(1400), HOSTS)
    for (const host of silent) setup.claims.owners.delete(ipOf(host))
    await setup.wait(1000)
    assert.deepEqual(
      setup.history.slice(HOSTS.length).map(hosts => hosts.join('')),
      steps,
    )
  })

test('who answers is asked at most twice a second, and not after a stop', async t => {
  const setup = await new Setup().isolate()
  const whoHas = t.mock.method(setup.claims, 'whoHas')
  setup.claim('b', 1)
  await setup.wait(2000)
  setup.rule.stop()
  setup.membership.set('a')
  assert.deepEqual([await setup.wait(2000), whoHas.mock.callCount()], [[1], 3])
})

test('one request runs at a time, and an answer from an earlier outage is ignored', async t => {
  const setup = await new Setup().isolate()
  const whoHas = t.mock.method(setup.claims, 'whoHas', () => sleep(setup.clock, 5000).then(() => ['b' as Mac]))
  setup.claim('b', 1)
  await setup.wait(1000)
  // The open conflict makes it reopen the watches once more.
  for (const _ of [1, 2]) {
    setup.watches.catchUp()
    await setup.wait(200)
  }
  await setup.isolate()
  await setup.wait(2000)
  assert.deepEqual([whoHas.mock.callCount(), setup.log.lines], [1, []])
})

for (const [lan, expected] of [
  ['eth0', [1]],
  ['eth1', []],
] as const)
  test(`a speaker that is heard on eth0 gets ${expected.length} addresses of the subnet of ${lan}`, async () => {
    const setup = await new Setup().isolate()
    setup.interfaces.set(anInterface(lan, { addresses: [{ address: parseAddress(ipOf(100))!, length: 24 }] }))
    setup.claim('b', 1)
    assert.deepEqual(await setup.wait(1000), expected)
  })
