import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Scheduler } from '../../testing/system/scheduler.ts'
import {
  DEFAULT_TIMING,
  type Effect,
  FAST_FAILOVER_TIMING,
  type Heartbeat,
  PeerTable,
  ringChecksum,
  ringOf,
} from './index.ts'

/** Longer than the mesh lasts in a small cluster. */
const QUIET_MS = 4000

/** Peer tables that pass packets to each other. The address of each is its name. */
class Speakers {
  readonly #scheduler = new Scheduler()
  readonly tables = new Map<string, PeerTable>()
  readonly #dueMs = new Map<string, number>()
  readonly #delayMs: number
  /** Changes a packet in transit, or drops it. */
  carry = (packet: Heartbeat, _to: string): Heartbeat | undefined => packet
  /** Packets of the last `run`, as `a>b`. */
  sent: string[] = []
  /** The speaker of each timer that expired in it. */
  timers: string[] = []

  /** `fast`: the speakers with fast failover. */
  constructor(names: Iterable<string>, delayMs = 0.3, fast: Iterable<string> = []) {
    this.#delayMs = delayMs
    for (const node of names) {
      const boot = BigInt(this.tables.size + 1) * 0x1234567n
      const timing = [...fast].includes(node) ? FAST_FAILOVER_TIMING : DEFAULT_TIMING
      const table = new PeerTable({ node, boot, authenticated: true, timing }, 0)
      this.tables.set(node, table)
      this.perform(node, table.discover(new Set([...names].filter(name => name !== node))))
    }
  }

  run(ms: number): this {
    this.sent = []
    this.timers = []
    this.#scheduler.runUntil(this.#scheduler.now + ms)
    return this
  }

  /** Who sends to whom once nothing changes any more. A single packet is a keepalive, and does not count. */
  pattern(): string {
    const { sent } = this.run(QUIET_MS).run(1000)
    const repeated = sent.filter((packet, index) => sent.indexOf(packet) < index)
    return [...new Set(repeated)].sort().join(' ')
  }

  /** The speakers for which the node is dead. */
  deadAt(node: string): string[] {
    return [...this.tables].flatMap(([name, table]) => (table.evidence().get(node)?.state === 'dead' ? name : []))
  }

  perform(node: string, effects: Effect[]): void {
    const table = this.tables.get(node)!
    const scheduler = this.#scheduler
    while (table.nextMs <= scheduler.now) effects.push(...table.tick(scheduler.now))
    for (const effect of effects) if (effect.kind === 'send') this.#send(effect.packet, effect.to)
    const { nextMs } = table
    if (this.#dueMs.get(node) === nextMs) return
    this.#dueMs.set(node, nextMs)
    scheduler.after(nextMs - scheduler.now + 0.01, () => {
      if (this.tables.get(node)?.nextMs !== nextMs) return
      this.timers.push(node)
      this.perform(node, [])
    })
  }

  #send(sent: Heartbeat, to: string): void {
    this.sent.push(`${sent.node}>${to}`)
    const packet = this.carry(sent, to)
    this.#scheduler.after(this.#delayMs, () => {
      const table = this.tables.get(to)
      if (packet && table) this.perform(to, table.receive(packet, packet.node, this.#scheduler.now))
    })
  }
}

const MESH = 'a>b a>c b>a b>c c>a c>b'

test('quiet speakers send only to their successors', () => {
  assert.equal(new Speakers('cadb').pattern(), 'a>b b>c c>d d>a')
  assert.equal(new Speakers('ab').pattern(), 'a>b b>a')
})

test('most heartbeats need no timer, and the speakers share the rest', () => {
  const { sent, timers } = new Speakers('abc').run(QUIET_MS).run(60_000)
  for (const node of 'abc') {
    const share = timers.filter(name => name === node).length / (sent.length / 3)
    assert.ok(share > 0.25 && share < 0.5, `${node}: ${share}`)
  }
})

test('a heartbeat does not circle without a pause if its trip is slow', () => {
  const { sent } = new Speakers('abcdefgh', 5).run(QUIET_MS).run(10_000)
  assert.ok(sent.length / 8 / 10 < 8, `${sent.length} packets`)
})

test('a speaker without the ring keeps all in the mesh, until it is replaced', () => {
  const speakers = new Speakers('abc')
  speakers.carry = ({ ring, alert, ...packet }) => (packet.node === 'b' ? packet : { ...packet, ring, alert })
  assert.equal(speakers.pattern(), MESH)
  speakers.carry = packet => packet
  assert.equal(speakers.pattern(), 'a>b b>c c>a')
})

test('speakers with different rings stay in the mesh', () => {
  const speakers = new Speakers('abc').run(QUIET_MS)
  speakers.carry = (packet, to) => (packet.node === 'a' && to === 'b' ? undefined : packet)
  assert.equal(speakers.pattern(), MESH)
  assert.deepEqual(speakers.deadAt('a'), ['b'])
})

test('different rings do not have the same checksum for long', () => {
  const own = ringOf('a', ['b'])
  for (let n = 0; n < 5000; n++) {
    const other = ringOf('a', ['b', `node${n}`])
    assert.ok(
      [0, 32, 64].some(sequence => ringChecksum(own, sequence) !== ringChecksum(other, sequence)),
      `node${n}`,
    )
  }
})

test('a lost heartbeat is requested again, without an alert', () => {
  const speakers = new Speakers('abcd').run(QUIET_MS)
  let count = 0
  speakers.carry = packet => (packet.node === 'a' && count++ === 0 ? undefined : packet)
  assert.deepEqual([...new Set(speakers.run(1000).sent)].sort(), ['a>b', 'b>a', 'b>c', 'c>d', 'd>a'])
})

test('a speaker that misses the end of the mesh asks, and takes nobody for dead', () => {
  const speakers = new Speakers('abcd')
  let count = 0
  speakers.carry = (packet, to) =>
    `${packet.node}>${to}` === 'a>c' && packet.intervalMs === 0 && count++ === 0 ? undefined : packet
  assert.equal(speakers.pattern(), 'a>b b>c c>d d>a')
  assert.deepEqual([count, speakers.deadAt('a')], [2, []])
})

test('a new status reaches every speaker although its first packets are lost', () => {
  const speakers = new Speakers('abcd').run(QUIET_MS)
  speakers.tables.get('a')!.setStatus({ joining: false, interfaces: ['eth1'] })
  assert.deepEqual(speakers.run(200).tables.get('c')!.evidence().get('a')?.interfaces, ['eth1'])
})

test('the ring closes around a dead node, which still gets packets', () => {
  const speakers = new Speakers('abcd').run(QUIET_MS)
  speakers.tables.delete('b')
  assert.equal(speakers.pattern(), 'a>b a>c c>b c>d d>a d>b')
})

test('each of 250 speakers sends as much as one of three, and all find a crash within half a second', () => {
  const speakers = new Speakers(Array.from({ length: 250 }, (_, n) => `node${n}`)).run(10_000).run(2000)
  assert.ok(speakers.sent.length / 250 / 2 < 8, `${speakers.sent.length} packets`)
  speakers.tables.delete('node7')
  assert.deepEqual(speakers.run(225).deadAt('node7'), [])
  assert.equal(speakers.run(275).deadAt('node7').length, 249)
})

const withFast = (names: Iterable<string>, fast: Iterable<string>) => new Speakers(names, 0.3, fast).run(QUIET_MS)

/** Ends a speaker right after its heartbeat, and returns when it is dead at each of the others, rounded to 10 ms. */
function detectionMs(speakers: Speakers, node: string): Record<string, number> {
  while (!speakers.run(0.5).sent.some(packet => packet.startsWith(`${node}>`)));
  speakers.tables.delete(node)
  const times: Record<string, number> = {}
  for (let ms = 0; ms <= 500; ms += 10)
    for (const name of speakers.run(ms === 0 ? 5 : 10).deadAt(node)) times[name] ??= ms
  return times
}

test('fast failover: the ring finds a crash after 80 ms', () => {
  assert.deepEqual(detectionMs(withFast('abcd', 'abcd'), 'b'), { a: 80, c: 80, d: 80 })
})

test('fast failover: a speaker without it gets the default time from all others', () => {
  assert.deepEqual(detectionMs(withFast('abcd', 'acd'), 'b'), { a: 400, c: 400, d: 400 })
})

test('fast failover: a speaker without it gives all others the default time', () => {
  assert.deepEqual(detectionMs(withFast('abcd', 'abc'), 'b'), { a: 80, c: 80, d: 170 })
  assert.deepEqual(detectionMs(withFast('abcd', 'abd'), 'b'), { a: 310, c: 400, d: 310 })
})

test('fast failover: a speaker of a release without the ring gets the default time in the mesh', () => {
  const speakers = withFast('abc', 'ac')
  speakers.carry = ({ ring, alert, ...packet }) => (packet.node === 'b' ? packet : { ...packet, ring, alert })
  assert.equal(speakers.pattern(), MESH)
  assert.ok(Math.min(...Object.values(detectionMs(speakers, 'b'))) >= DEFAULT_TIMING.deadAfterMs)
})

test('fast failover: speakers with and without it form one ring, in which each keeps its pace', () => {
  const speakers = withFast('abcd', 'ab')
  assert.equal(speakers.pattern(), 'a>b b>c c>d d>a')
  const { sent } = speakers.run(10_000)
  const perSecond = (node: string) => sent.filter(packet => packet[0] === node).length / 10
  for (const node of 'ab') assert.ok(perSecond(node) > 29 && perSecond(node) < 32, `${node}: ${perSecond(node)}`)
  for (const node of 'cd') assert.ok(perSecond(node) > 5 && perSecond(node) < 7, `${node}: ${perSecond(node)}`)
})

test('fast failover: with more than 16 speakers, only the successor uses the short times', () => {
  for (const [count, slowestMs] of [
    [16, 80],
    [17, 170],
  ] as const) {
    const names = [...'abcdefghijklmnopq'].slice(0, count)
    const times = detectionMs(withFast(names, names), 'b')
    assert.deepEqual([times.c, Math.max(...Object.values(times))], [80, slowestMs])
  }
})
