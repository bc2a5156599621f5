import assert from 'node:assert/strict'
import { test } from 'node:test'
import { evidenceOf } from './evidence.ts'
import { afterPacket, type Peer } from './peer.ts'

const peer = (node: string, state: Peer['state'], ...missing: string[]): Peer => ({
  node,
  state,
  missing,
  address: '',
  boot: 1n,
  earlierBoots: [],
  sequence: 1,
  joining: false,
  isFast: false,
  isMissing: state === 'dead',
  intervalMs: 50,
  gapMs: 0,
  interfaces: undefined,
  heardMs: 0,
  presentMs: -1000,
})
const returned = (node: string, presentMs: number): Peer => ({ ...peer(node, 'alive'), presentMs })

/** Which peers confirm that `x` is missing, and which cannot hear others. */
function judge(...peers: Peer[]): { confirmedBy: readonly string[] | undefined; cannotHear: string[] } {
  const evidence = evidenceOf(new Map(peers.map(one => [one.node, one])), 'self')
  const cannotHear = [...evidence].filter(([, one]) => one.doesNotHear.length > 0).map(([node]) => node)
  return { confirmedBy: evidence.get('x')?.confirmedBy, cannotHear }
}

const CASES: [name: string, peers: Peer[], confirmedBy: string[], cannotHear: string[]][] = [
  ['another peer misses it too', [peer('x', 'dead'), peer('b', 'alive', 'x'), peer('c', 'alive')], ['b'], []],
  ['the peer that misses it is a suspect', [peer('x', 'dead'), peer('b', 'suspect', 'x')], ['b'], []],
  ['the peer that misses it is dead', [peer('x', 'dead'), peer('b', 'dead', 'x')], [], []],
  ['the peer that missed it has left', [peer('x', 'dead'), { ...peer('c', 'left', 'x'), heardMs: 1 }], ['c'], []],
  [
    'it was heard after the peer that missed it had left',
    [{ ...peer('x', 'dead'), heardMs: 1 }, peer('c', 'left', 'x')],
    [],
    [],
  ],
  [
    'the peer that misses it also misses two nodes that are present',
    [peer('x', 'dead'), peer('b', 'alive', 'x', 'self', 'c'), peer('c', 'alive')],
    [],
    ['b'],
  ],
  [
    'this node was blocked, so all peers miss it',
    [peer('x', 'dead'), peer('b', 'suspect', 'x', 'self'), peer('c', 'suspect', 'self')],
    ['b'],
    [],
  ],
  [
    'in a partition all peers miss the nodes of the other side',
    [peer('x', 'dead'), peer('y', 'dead'), peer('b', 'alive', 'x', 'y'), peer('c', 'alive', 'y', 'x')],
    ['b', 'c'],
    [],
  ],
  [
    'after a partition the peer has not yet heard the nodes that returned',
    [peer('x', 'dead'), peer('b', 'alive', 'x', 'c', 'd'), returned('c', -99), returned('d', -99)],
    ['b'],
    [],
  ],
  [
    'after a partition the peer misses the nodes that returned for two intervals',
    [peer('x', 'dead'), peer('b', 'alive', 'x', 'c', 'd'), returned('c', -100), returned('d', -100)],
    [],
    ['b'],
  ],
  ['with two nodes, the other one does not hear this one', [peer('x', 'alive', 'self')], [], ['x']],
]
for (const [name, peers, confirmedBy, cannotHear] of CASES)
  test(`evidence: ${name}`, () => {
    assert.deepEqual(judge(...peers), { confirmedBy, cannotHear })
  })

test('silence after which a peer was dead does not count as a gap, shorter silence does', () => {
  const packet = {
    node: 'x',
    boot: 1n,
    receiverBoot: 0n,
    sequence: 2,
    joining: false,
    leaving: false,
    respond: false,
    intervalMs: 50,
    missing: [],
    interfaces: undefined,
  }
  const gapAfter = (state: Peer['state']) => afterPacket({ ...peer('x', state), gapMs: 60 }, packet, '', 400)!.gapMs
  const presentAfter = (state: Peer['state']) => afterPacket(peer('x', state), packet, '', 400)!.presentMs
  assert.deepEqual([presentAfter('suspect'), presentAfter('dead')], [-1000, 400])
  assert.equal(gapAfter('suspect'), 400)
  assert.ok(gapAfter('dead') < 60)
})

test('a peer may not receive if it misses this node among others, or more nodes than it can name', () => {
  function mayNotReceive(others: string[], missing: string[]) {
    const peers = [peer('b', 'alive', ...missing), ...others.map(node => peer(node, 'alive'))]
    return evidenceOf(new Map(peers.map(one => [one.node, one])), 'self').get('b')!.mayNotReceive
  }
  const many = Array.from({ length: 40 }, (_, i) => `worker-${i}.example.com`)
  assert.equal(mayNotReceive(['c', 'd'], ['self', 'c']), true)
  assert.equal(mayNotReceive(['c', 'd'], ['self']), undefined)
  assert.equal(mayNotReceive(['c', 'd'], ['c', 'd']), undefined)
  assert.equal(mayNotReceive(many, many), true)
})
