import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Scheduler } from '../../testing/cluster/scheduler.ts'
import { type Effect, type Heartbeat, PeerTable, ringChecksum, ringOf } from './index.ts'

/** Longer than the mesh lasts in a small cluster. */
const QUIET_MS = 4000

/** Peer tables that pass packets to each other. The address of each is its name. */
class Speakers {
  readonly #scheduler = new Scheduler()
  readonly tables = new Map<string, PeerTable>()
  readonly #dueMs = new Map<string, number>()
  readonly #delayMs: number
  /** Changes a packet on its way, or drops it. */
  carry = (packet: Heartbeat, _to: string): Heartbeat | undefined => packet
  /** Packets of the last `run`, as `a>b`. */
  sent: string[] = []
  /** The speaker of each timer that expired in it. */
  timers: string[] = []

  constructor(names: Iterable<string>, delayMs = 0.3) {
    this.#delayMs = delayMs
    for (const node of names) {
      const table = new PeerTable({ node, boot: BigInt(this.tables.size + 1) * 0x1234567n, authenticated: true }, 0)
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

  /** Who sends to whom once nothing changes any more. */
  pattern(): string {
    return [...new Set(this.run(QUIET_MS).run(1000).sent)].sort().join(' ')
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
