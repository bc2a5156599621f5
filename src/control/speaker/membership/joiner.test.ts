import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { sleep } from '../../../ports/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { Joiner } from './joiner.ts'

const OWN = '10.0.0.1'

/** A joiner that knows these members. Reachable speakers become members when they are joined. */
function subject(members: string[], reachable: string[] = [], refusing: string[] = [], hanging: string[] = []) {
  const clock = new FakeClock()
  const present = new Set([OWN, ...members])
  const log = new FakeLog()
  const joins: string[] = []
  let [joined, failures] = [0, 0]
  const joiner = new Joiner({
    own: parseAddress(OWN)!,
    clock,
    random: new FakeRandom(1),
    log,
    fast: true,
    timeoutMs: 10_000,
    present: () => present,
    joined: () => joined++,
    failed: count => {
      failures += count
    },
    join: async (address, withinMs) => {
      const text = formatAddress(address)
      joins.push(text)
      if (hanging.includes(text)) await sleep(clock, withinMs)
      if (reachable.includes(text)) present.add(text)
      else if (refusing.includes(text))
        throw new Error(`connect ECONNREFUSED ${text}:7946`, { cause: 'connect ECONNREFUSED' })
      else if (!present.has(text)) throw new Error('connection timed out')
    },
  })
  /** Returns the addresses that it joined since the last call, after waiting for `ms`. */
  const during = async (ms: number) => {
    await clock.advanceAsync(ms, 100)
    return joins.splice(0)
  }
  /** Lines since the last call, as level and fields. */
  const logged = () => log.lines.splice(0).map(({ level, fields }) => ({ level, ...fields }))
  return { clock, joiner, present, during, logged, joined: () => joined, failures: () => failures }
}

test('members and this node itself are not joined', async () => {
  const { joiner, during, joined } = subject(['10.0.0.2'], ['10.0.0.3'])
  joiner.discover(new Set([OWN, '10.0.0.2', '10.0.0.3']))
  assert.deepEqual([await during(5000), joined() > 0], [['10.0.0.3'], true])
  joiner.stop()
})

test('a speaker that stalls at its start does not take itself for alone', async () => {
  const { clock, joiner, during, joined } = subject([])
  joiner.discover(new Set(['10.0.0.2']))
  clock.stall(3000)
  await during(1500)
  assert.equal(joined(), 0)
  await during(500)
  assert.equal(joined(), 1)
  joiner.stop()
})

test('for an unreachable speaker another member is asked every second, and less often after ten rounds', async () => {
  const { joiner, during, present, failures } = subject(['10.0.0.2'])
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
  assert.deepEqual(await during(2500), ['10.0.0.3', '10.0.0.2', '10.0.0.3', '10.0.0.2', '10.0.0.3', '10.0.0.2'])
  assert.equal(failures(), 3)
  await during(7500)
  const later = await during(10_000)
  assert.deepEqual(
    [later.filter(to => to === '10.0.0.3').length, later.filter(to => to === '10.0.0.2').length],
    [10, 1],
  )
  present.add('10.0.0.3') // learned from the other member
  await during(1000)
  assert.deepEqual(await during(5000), [])
  joiner.stop()
})

test('a member that does not answer does not delay the next join of the unreachable speaker', async () => {
  const { joiner, during } = subject(['10.0.0.2'], [], [], ['10.0.0.2'])
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
  assert.deepEqual(await during(1400), ['10.0.0.3', '10.0.0.2', '10.0.0.3'])
  joiner.stop()
})

test('without members there is nobody to ask, and after stop there are no joins', async () => {
  const { joiner, during } = subject([])
  joiner.discover(new Set(['10.0.0.2']))
  assert.deepEqual([...new Set(await during(500))], ['10.0.0.2'])
  joiner.stop()
  assert.deepEqual(await during(5000), [])
})

test('a stop during a round ends it, and no other round starts', async () => {
  const { joiner, during, logged } = subject(['10.0.0.2'])
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
  joiner.stop()
  assert.deepEqual(await during(5000), ['10.0.0.3'])
  assert.deepEqual(logged(), [])
})

test('failed joins are logged as one lasting error, and successful ones as info', async () => {
  const { joiner, present, during, logged } = subject(['10.0.0.2'], ['10.0.0.4'])
  const failed = { op: 'memberDiscovery', msg: 'partial join', joined: 0, expected: 1 }
  const error = '10.0.0.3: connection timed out'
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
  await during(59_000)
  assert.deepEqual(logged(), [{ level: 'error', ...failed, error }])
  present.add('10.0.0.3')
  await during(2000)
  present.delete('10.0.0.3')
  joiner.membersChanged()
  await during(5000)
  assert.deepEqual(logged(), [{ level: 'error', ...failed, error }], 'a second outage is logged at once')
  present.add('10.0.0.3')
  await during(2000)
  logged()
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3', '10.0.0.4']))
  await during(500)
  const found = { level: 'info', op: 'Member detection', msg: 'memberlist join successfully' }
  assert.deepEqual(logged(), [{ ...found, 'number of other nodes': 3 }])
  joiner.stop()
})

test('a requested discovery is logged, and ignored while another one runs', async () => {
  const { joiner, during, logged } = subject(['10.0.0.2'], ['10.0.0.3'])
  joiner.discover(new Set(['10.0.0.3']))
  joiner.rejoin()
  await during(500)
  joiner.rejoin()
  const lines = logged().filter(({ level }) => level === 'debug')
  const line = { level: 'debug', op: 'memberDiscovery' }
  assert.deepEqual(lines, [
    { ...line, msg: 'previous discovery in progress - doing nothing' },
    { ...line, msg: 'triggering discovery' },
  ])
  joiner.stop()
})

test('without a discovery the wait for the first join ends after 5 s', async () => {
  const { joiner, during, joined } = subject([])
  await during(4900)
  assert.equal(joined(), 0)
  await during(100)
  assert.equal(joined(), 1)
  joiner.stop()
})

test('a speaker that reaches no other one at its start tries again, and is alone only after 2 s', async () => {
  const reachable: string[] = []
  const { joiner, during, joined } = subject([], reachable)
  joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
  const tried = await during(900)
  assert.deepEqual([joined(), tried.length >= 8], [0, true])
  reachable.push('10.0.0.3')
  await during(200)
  assert.equal(joined(), 1)
  joiner.stop()
  const other = subject([])
  other.joiner.discover(new Set(['10.0.0.2']))
  await other.during(1900)
  assert.equal(other.joined(), 0)
  await other.during(100)
  assert.equal(other.joined(), 1)
  other.joiner.stop()
})

for (const [who, refusing, afterMs] of [
  ['every node refuses', ['10.0.0.2', '10.0.0.3'], 400],
  ['one node refuses and another does not answer', ['10.0.0.2'], 2000],
] as const)
  test(`if ${who}, a speaker is alone after ${afterMs} ms`, async () => {
    const { joiner, during, joined } = subject([], [], [...refusing])
    joiner.discover(new Set(['10.0.0.2', '10.0.0.3']))
    await during(afterMs - 100)
    assert.equal(joined(), 0)
    await during(300)
    assert.equal(joined(), 1)
    joiner.stop()
  })
