import assert from 'node:assert/strict'
import { test } from 'node:test'
import { groupsOf } from './groups.ts'

function groups(names: readonly string[], peers: Readonly<Record<string, readonly string[]>>): string[] {
  const nodes = names.map(id => ({ id }))
  const routers = Object.entries(peers).map(([id, nodes]) => ({ id, nodes }))
  return groupsOf(nodes, routers).map(
    group => `${group.nodes.map(({ id }) => id)}: ${group.routers.map(({ id }) => id)}`,
  )
}

test('nodes with the same routers are one group, and a router that selects no node is not lost', () => {
  const peers = { left: ['a', 'c'], core: ['a', 'b', 'c'], unused: [] }
  assert.deepEqual(groups(['a', 'b', 'c', 'd'], peers), ['a,c: left,core', 'b: core', 'd: ', ': unused'])
})

test('many nodes with a router each are one group', () => {
  const names = Array.from({ length: 17 }, (_, index) => `n${index}`)
  assert.deepEqual(groups(names, Object.fromEntries(names.map(name => [name, [name]]))), [`${names}: ${names}`])
})
