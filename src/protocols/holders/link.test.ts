import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Address } from '../../core/ip/index.ts'
import { HolderLink } from './link.ts'
import { decodeMessage } from './message.ts'
import { TICK_MS } from './peer.ts'

const host = (value: number): Address => ({ family: 'ipv4', value: BigInt(value) })
const WEB = host(5000)

/** Nodes 0 to `count` - 1. The kernel of a `stopped` one still echoes; a `filtered` one sends no probes. */
function network(count: number) {
  const faults = new Map<number, 'cut' | 'stopped' | 'filtered'>()
  const sent = { claim: 0, echo: 0 }
  const deliver = (from: number, bytes: Uint8Array, to: Address | undefined) => {
    const message = decodeMessage(bytes, 'ipv4')!
    const reaches = (other: number) => other === from || ![from, other].some(one => faults.get(one) === 'cut')
    sent[message.type]++
    if (to === undefined) for (const node of nodes.filter((_, at) => reaches(at))) node.receive(message, host(from))
    else if (reaches(Number(to.value)) && faults.get(from) !== 'filtered') nodes[from]!.receive(message, to)
  }
  const nodes: HolderLink[] = Array.from({ length: count }, (_, at) => {
    const isService = ({ value }: Address) => value === WEB.value
    return new HolderLink({ index: 2, own: host(at), isService, send: (bytes, to) => deliver(at, bytes, to) })
  })
  const installed = new Map<number, ReturnType<HolderLink['routes']>>()
  const run = (ms: number) => {
    for (let time = 0; time < ms; time += TICK_MS) {
      for (const [at, node] of nodes.entries()) if (faults.get(at) !== 'stopped') node.tick()
      for (const [at, node] of nodes.entries()) if (node.takeChange()) installed.set(at, node.routes())
    }
  }
  /** The nodes that a packet of an unknown connection visits. */
  const pathFrom = (start: number) => {
    const path: number[] = []
    for (let hop = installed.get(start)?.[0]?.first; hop; hop = installed.get(Number(hop.value))?.[0]?.next)
      path.push(Number(hop.value))
    return path
  }
  return { nodes, faults, sent, run, pathFrom }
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

test('holders send a claim each second and get a probe each minute; other nodes send a claim each minute', () => {
  const { nodes, sent, run } = network(3)
  nodes[0]!.hold([WEB])
  run(10_000)
  Object.assign(sent, { claim: 0, echo: 0 })
  run(60_000)
  assert.deepEqual(sent, { claim: 60 + 2, echo: 2 })
})

test('whenever a holder is cut off, it stays for 10 s, is gone after 11.5 s, and is back within 1.25 s', () => {
  for (let phaseMs = 0; phaseMs < 62_000; phaseMs += TICK_MS)
    for (const cutMs of [2500, 3500, 10_000, 10_500, 11_500]) {
      const { nodes, faults, run, pathFrom } = network(2)
      nodes[0]!.hold([WEB])
      run(1000 + phaseMs)
      faults.set(0, 'cut')
      run(cutMs)
      if (cutMs <= 10_000) assert.deepEqual(pathFrom(1), [0])
      if (cutMs === 11_500) assert.deepEqual(pathFrom(1), [])
      assert.deepEqual(nodes[1]!.peers('filtered'), [])
      faults.clear()
      for (let ms = 0; ms < 1250; ms += TICK_MS) {
        run(TICK_MS)
        if (cutMs <= 10_000) assert.deepEqual(pathFrom(1), [0])
      }
      assert.deepEqual(pathFrom(1), [0])
    }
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
  const { nodes, faults, run, pathFrom } = network(2)
  faults.set(1, 'filtered')
  nodes[0]!.hold([WEB])
  run(1000)
  assert.deepEqual(pathFrom(1), [])
  run(4000)
  assert.equal(nodes[1]!.peers('filtered').length, 1)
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
