import assert from 'node:assert/strict'
import { test } from 'node:test'
import { directReceivers } from './direct-receivers.ts'
import type { Member } from './member.ts'
import type { Message } from './message/index.ts'

const MEMBERS = ['a', 'b', 'c'].map(name => ({ name }) as Member)
const misses = (name: string, other: string) => name === 'a' && other === 'b'

for (const [name, message, receivers] of [
  ['news of a node goes to those that do not hear it', { kind: 'alive', node: 'b' }, 'a'],
  ['a suspicion goes to a suspect that does not hear all nodes', { kind: 'suspect', node: 'a', from: 'c' }, 'a'],
  ['gossip is enough for a suspect that hears all nodes', { kind: 'suspect', node: 'b', from: 'a' }, ''],
] as const)
  test(name, () => {
    const names = directReceivers(message as Message, MEMBERS, misses).map(member => member.name)
    assert.equal(names.join(), receivers)
  })

test('of 20 nodes that do not hear a node, eight get its news directly', () => {
  const members = Array.from({ length: 20 }, (_, i) => ({ name: `node${i}` }) as Member)
  assert.equal(directReceivers({ kind: 'alive', node: 'b' } as Message, members, () => true).length, 8)
})
