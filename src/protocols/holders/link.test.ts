import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Address } from '../../core/ip/index.ts'
import { HolderLink, PERIOD_MS } from './link.ts'
import { decodeMessage } from './message.ts'
import { TICK_MS } from './peer.ts'

const host = (value: number): Address => ({ family: 'ipv4', value: BigInt(value) })
const WEB = host(5000)

/** The kernel of a `stopped` node still echoes. A `filtered` one cannot send from a foreign source. */
type Fault = 'cut' | 'cannot send' | 'cannot receive' | 'stopped' | 'filtered'

/** Nodes 0 to `count` - 1. Clients use the nodes in `used` as long as these can send and receive. */
function network(count: number) {
  const faults = new Map<number, Fault>()
  const used = new Set(Array.from({ length: count }, (_, at) => at))
  const sent = { claim: 0, request: 0, own: 0, foreign: 0, tick: 0 }
  /** The nodes whose rules pass packets on. */
  const passing = new Set<number>()
  const sends = (node: number) => faults.get(node) !== 'cut' && faults.get(node) !== 'cannot send'
  const receives = (node: number) => faults.get(node) !== 'cut' && faults.get(node) !== 'cannot receive'
  const passes = (from: number, to: number) => from === to || (sends(from) && receives(to))
  const deliver = (from: number, bytes: Uint8Array, to: Address | undefined) => {
    const message = decodeMessage(bytes, 'ipv4')!
    const kind = message.type === 'echo' ? message.source : message.type
    sent[kind]++
    if (to === undefined) {
      for (const node of nodes.filter((_, at) => passes(from, at) && faults.get(at) !== 'stopped'))
        node.receive(message, host(from))
      return
    }
    const isFiltered = kind === 'foreign' && faults.get(from) === 'filtered'
    if (passes(from, Number(to.value)) && passes(Number(to.value), from) && !isFiltered)
      nodes[from]!.receive(message, to)
  }
  const nodes: HolderLink[] = Array.from(
    { length: count },
    (_, at) =>
      new HolderLink({
        index: 2,
        own: host(at),
        isService: ({ value }) => value === WEB.value,
        hasClients: () => used.has(at) && sends(at) && receives(at),
        send: (bytes, to) => deliver(at, bytes, to),
      }),
  )
  const installed = new Map<number, ReturnType<HolderLink['routes']>>()
  let nowMs = 0
  const act = (node: HolderLink, at: number) => {
    if ((nowMs + at * 3250) % PERIOD_MS === 0) node.endPeriod()
    if (passing.has(at) && nowMs % 1000 === 0) node.checkHolders()
    if (!node.needsTicks) return
    sent.tick++
    node.tick()
  }
  const run = (ms: number) => {
    for (let time = 0; time < ms; time += TICK_MS) {
      for (const [at, node] of nodes.entries()) if (faults.get(at) !== 'stopped') act(node, at)
      for (const [at, node] of nodes.entries()) if (node.takeChange()) installed.set(at, node.routes())
      nowMs += TICK_MS
    }
  }
  /** The nodes that a packet of an unknown connection visits. */
  const pathFrom = (start: number) => {
    const path: number[] = []
    for (let hop = installed.get(start)?.[0]?.first; hop; hop = installed.get(Number(hop.value))?.[0]?.next)
      path.push(Number(hop.value))
    return path
  }
  return { nodes, faults, used, passing, sent, run, pathFrom }
}

test('among 200 nodes a packet visits only the holders, in rising order', () => {
  const { nodes, run, pathFrom } = network(200)
  for (const at of [150, 7, 90]) nodes[at]!.hold([WEB])
  nodes[3]!.hold([host(6000)])
  run(TICK_MS)
  assert.deepEqual(pathFrom(100), [7, 90, 150])
  assert.deepEqual(pathFrom(7), [90, 150])
  nodes[90]!.hold([])
  run(2000)
  assert.deepEqual(pathFrom(100), [7, 150])
})

test('in a quiet minute a holder sends six claims, and each other node one, two probes and few ticks', () => {
  const { nodes, sent, run } = network(3)
  nodes[0]!.hold([WEB])
  run(20_000) // the requests of the start are answered
  Object.assign(sent, { claim: 0, request: 0, own: 0, foreign: 0, tick: 0 })
  run(60_000)
  const { tick, ...messages } = sent
  assert.deepEqual(messages, { claim: 6 + 2, request: 0, own: 2, foreign: 2 })
  assert.ok(tick <= 2 * 7, `${tick} ticks`)
})

test('a node that starts hears an idle neighbor within a period, and notices when its broadcasts end', () => {
  const { nodes, faults, run } = network(2)
  faults.set(0, 'stopped')
  run(20_000)
  assert.equal(nodes[0]!.hearsNeighbor, false)
  faults.clear()
  run(PERIOD_MS + 1000)
  assert.equal(nodes[0]!.hearsNeighbor, true)
  run(300_000)
  assert.equal(nodes[0]!.hearsNeighbor, true)
  faults.set(1, 'cannot send')
  run(140_000)
  assert.equal(nodes[0]!.hearsNeighbor, false)
})

test('the others know a first connection before the next tick', () => {
  const { nodes, run } = network(2)
  run(30_000)
  nodes[0]!.hold([WEB])
  assert.deepEqual(nodes[1]!.routes()[0]?.first, host(0))
})

test('a node that starts knows a quiet holder within 2 s', () => {
  const { nodes, faults, run, pathFrom } = network(2)
  faults.set(1, 'stopped')
  nodes[0]!.hold([WEB])
  run(21_000)
  faults.clear()
  run(2000)
  assert.deepEqual(pathFrom(1), [0])
})

test('whenever a holder is cut off, packets are passed to it for 10 s, not after 11 s, and again 1.25 s later', () => {
  for (let phaseMs = 0; phaseMs < 62_000; phaseMs += TICK_MS)
    for (const cutMs of [2500, 3500, 10_000, 10_500, 11_000]) {
      const { nodes, faults, passing, run, pathFrom } = network(2)
      nodes[0]!.hold([WEB])
      run(1000 + phaseMs)
      faults.set(0, 'cut')
      nodes[1]!.checkHolders()
      passing.add(1)
      run(cutMs)
      if (cutMs <= 10_000) assert.deepEqual(pathFrom(1), [0])
      if (cutMs === 11_000) assert.deepEqual(pathFrom(1), [])
      assert.deepEqual(nodes[1]!.peers('filtered'), [])
      faults.clear()
      nodes[1]!.exchangeClaims() // its speaker has found the node again
      for (let ms = 0; ms < 1250; ms += TICK_MS) {
        run(TICK_MS)
        if (cutMs <= 10_000) assert.deepEqual(pathFrom(1), [0])
      }
      assert.deepEqual(pathFrom(1), [0])
    }
})

test('without any event, a dead holder is gone after 31 s, and is back 10 s after its return', () => {
  for (let phaseMs = 0; phaseMs < PERIOD_MS; phaseMs += 1000) {
    const { nodes, faults, run, pathFrom } = network(2)
    nodes[0]!.hold([WEB])
    run(10_000 + phaseMs)
    faults.set(0, 'cut')
    run(31_000)
    assert.deepEqual(pathFrom(1), [])
    faults.clear()
    run(PERIOD_MS)
    assert.deepEqual(pathFrom(1), [0])
  }
})

test('the claims of a holder whose process hangs have ended 11 s after the first passed packet', () => {
  const { nodes, faults, passing, run } = network(2)
  nodes[0]!.hold([WEB])
  run(30_000)
  faults.set(0, 'stopped')
  passing.add(1)
  run(10_000)
  assert.equal(nodes[1]!.peers('reachable')[0]!.haveClaimsEnded, false)
  run(1000)
  assert.equal(nodes[1]!.peers('reachable')[0]!.haveClaimsEnded, true)
})

for (const fault of ['cut', 'cannot send', 'cannot receive'] as const)
  for (const count of [2, 3])
    test(`one of ${count} nodes keeps the other holders through its own outage: ${fault}`, () => {
      for (const startMs of [1000, 30_000, 58_000])
        for (const outageMs of [5000, 20_000, 300_000]) {
          const { nodes, faults, run, pathFrom } = network(count)
          for (const node of nodes.slice(1)) node.hold([WEB])
          run(startMs)
          const before = pathFrom(0)
          assert.equal(before.length, count - 1)
          faults.set(0, fault)
          nodes[0]!.checkHolders()
          run(outageMs)
          faults.clear()
          for (let ms = 0; ms < 15_000; ms += TICK_MS) {
            assert.deepEqual([pathFrom(0), nodes[0]!.peers('filtered')], [before, []])
            assert.ok(nodes[0]!.peers('reachable').every(peer => !peer.haveClaimsEnded))
            run(TICK_MS)
          }
        }
    })

test('a node that could not send passes packets to a new holder one tick after its return', () => {
  const { nodes, faults, sent, run, pathFrom } = network(3)
  faults.set(0, 'cannot send')
  nodes[1]!.hold([WEB])
  run(20_000)
  assert.deepEqual([nodes[0]!.peers('filtered'), sent.foreign], [[], 1])
  faults.clear()
  run(TICK_MS)
  assert.deepEqual(pathFrom(0), [1])
})

test('a holder that cannot receive is given up, and is not taken for filtered', () => {
  const { nodes, faults, passing, run, pathFrom } = network(2)
  nodes[0]!.hold([WEB])
  run(7000)
  faults.set(0, 'cannot receive')
  passing.add(1)
  run(13_000)
  assert.deepEqual(pathFrom(1), [])
  run(60_000)
  assert.deepEqual([pathFrom(1), nodes[1]!.peers('filtered')], [[], []])
  faults.clear()
  run(PERIOD_MS)
  assert.deepEqual(pathFrom(1), [0])
})

test('a node without clients gives up a dead holder in time if another node answers', () => {
  const { nodes, faults, used, run, pathFrom } = network(3)
  used.clear()
  for (const at of [0, 1]) nodes[at]!.hold([WEB])
  run(30_000)
  faults.set(0, 'cut')
  nodes[2]!.exchangeClaims()
  run(11_500)
  assert.deepEqual(pathFrom(2), [1])
})

test('the survivor of two nodes gives up the other about 2 s after the first client, if none came earlier', () => {
  const { nodes, faults, used, run, pathFrom } = network(2)
  used.clear()
  nodes[0]!.hold([WEB])
  run(1000)
  faults.set(0, 'cut')
  run(60_000)
  used.add(1)
  run(2000)
  assert.deepEqual(pathFrom(1), [0])
  run(TICK_MS)
  assert.deepEqual(pathFrom(1), [])
})

test('a holder that the previous process knew stays while its kernel answers', () => {
  const { nodes, faults, run, pathFrom } = network(2)
  faults.set(0, 'stopped')
  nodes[1]!.restore(host(0), WEB)
  run(300_000)
  assert.deepEqual(pathFrom(1), [0])
  faults.set(0, 'cut')
  run(11_500)
  assert.deepEqual(pathFrom(1), [])
})

test('a filter of source addresses is found at once, and its changes within about a minute', () => {
  const { nodes, faults, sent, run, pathFrom } = network(2)
  faults.set(1, 'filtered')
  nodes[0]!.hold([WEB])
  run(1000)
  assert.deepEqual(pathFrom(1), [])
  run(4000)
  assert.equal(nodes[1]!.peers('filtered').length, 1)
  sent.foreign = 0
  run(120_000)
  assert.equal(sent.foreign, 2, 'a switch may count each of them as a violation')
  faults.clear()
  run(65_000)
  assert.deepEqual(pathFrom(1), [0])
  faults.set(1, 'filtered')
  run(65_000)
  assert.deepEqual(pathFrom(1), [])
})

test('the number of peers is limited', () => {
  const [node] = network(1).nodes
  for (let from = 1; from < 2000; from++) node!.receive({ type: 'claim', addresses: [WEB] }, host(from))
  assert.equal(node!.peers('reachable').length, 1024)
})
