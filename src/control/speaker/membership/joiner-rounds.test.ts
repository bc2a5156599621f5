/** When rounds of joins start. Without them a partition never heals, or a speaker announces before it has joined. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { sleep } from '../../../ports/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { Joiner } from './joiner.ts'

const [A, B, C] = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
const JOIN_MS = 100

/** The speaker at A. Every join takes `JOIN_MS`. */
class Setup {
  readonly clock = new FakeClock()
  readonly present = new Set([A])
  readonly #joins: string[] = []
  error: string | undefined
  isJoined = false
  withinMs = 0
  readonly joiner = new Joiner({
    own: parseAddress(A)!,
    clock: this.clock,
    log: new FakeLog(),
    random: new FakeRandom(1),
    timeoutMs: 1000,
    fast: true,
    failed: () => {},
    present: () => this.present,
    joined: () => {
      this.isJoined = true
    },
    join: async (address, withinMs) => {
      this.withinMs = withinMs
      this.#joins.push(formatAddress(address))
      await sleep(this.clock, JOIN_MS)
      if (this.error !== undefined) throw new Error(this.error)
      this.present.add(formatAddress(address))
    },
  })

  discover(...addresses: string[]): void {
    this.joiner.discover(new Set(addresses))
  }

  async joinsIn(ms: number): Promise<string[]> {
    await this.clock.advanceAsync(ms, JOIN_MS)
    return this.#joins.splice(0)
  }
}

test('a member that is lost is joined again, also if that happens during a round', async () => {
  const setup = new Setup()
  setup.discover(B, 'no address')
  for (const isInRound of [false, true]) {
    assert.deepEqual([await setup.joinsIn(3000), setup.clock.armed], [[B], 0])
    if (isInRound) setup.joiner.rejoin()
    setup.present.delete(B)
    setup.joiner.membersChanged()
    setup.joiner.membersChanged()
    assert.equal(setup.clock.armed, isInRound ? 0 : 1)
  }
  assert.deepEqual(await setup.joinsIn(3000), [B])
  setup.joiner.stop()
  setup.joiner.membersChanged()
  assert.equal(setup.clock.armed, 0)
})

test('a speaker that is discovered during a round is joined right after it', async () => {
  const setup = new Setup()
  setup.discover(B)
  setup.discover(B, C)
  assert.deepEqual(await setup.joinsIn(3 * JOIN_MS), [B, C])
  assert.deepEqual([setup.joiner.expects(C), setup.joiner.expects('10.0.0.9')], [true, false])
})

test('a speaker takes itself for alone only after the discovery', async () => {
  const setup = new Setup()
  setup.joiner.rejoin()
  await setup.joinsIn(1000)
  assert.deepEqual([setup.isJoined, setup.joiner.expects(B)], [false, false])
  setup.discover()
  await setup.joinsIn(JOIN_MS)
  assert.equal(setup.isJoined, true)
})

test('the 2 s for the first join count from the first discovery', async () => {
  const setup = new Setup()
  setup.error = 'timed out'
  await setup.joinsIn(4500)
  setup.discover(B)
  await setup.joinsIn(1900)
  assert.equal(setup.isJoined, false)
  setup.discover(B)
  await setup.joinsIn(100)
  assert.equal(setup.isJoined, true)
})

test('a newly discovered speaker must refuse three joins too', async () => {
  const setup = new Setup()
  setup.error = 'ECONNREFUSED'
  setup.discover(B)
  assert.deepEqual(await setup.joinsIn(500), [B, B])
  setup.discover(B, C)
  assert.deepEqual([await setup.joinsIn(500), setup.isJoined], [[B, C, B, C], false])
  setup.discover(B, C)
  assert.deepEqual([await setup.joinsIn(200), setup.isJoined], [[B, C], true])
})

test('among 700 speakers a join gets more time, and so does the wait for the first one', async () => {
  const setup = new Setup()
  setup.error = 'i/o timeout'
  setup.discover(...Array.from({ length: 700 }, (_, n) => `10.1.${n >> 8}.${n & 0xff}`))
  await setup.joinsIn(6900)
  assert.deepEqual([setup.withinMs, setup.isJoined], [7000, false])
  await setup.joinsIn(100)
  assert.equal(setup.isJoined, true)
})

test('20 speakers are joined eight at a time', async () => {
  const setup = new Setup()
  const addresses = Array.from({ length: 20 }, (_, n) => `10.1.0.${n}`)
  setup.discover(...addresses)
  const first = await setup.joinsIn(JOIN_MS / 2)
  assert.equal(first.length, 8)
  assert.deepEqual([...first, ...(await setup.joinsIn(3 * JOIN_MS))].sort(), addresses.sort())
})
