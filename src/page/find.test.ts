import assert from 'node:assert/strict'
import { test } from 'node:test'
import { find } from './find.ts'

const MODEL = {
  services: [
    { id: 'shop/old-edge', addresses: ['192.0.2.10'] },
    { id: 'shop/edge', addresses: ['192.0.2.1'] },
  ],
  nodes: [{ id: 'edge-1', address: '198.51.100.11' }],
  pools: [{ id: 'lan', entries: ['192.0.2.0/24'] }],
  routers: [{ id: 'tor', address: '198.51.100.1' }],
}

const CASES: [typed: string, names: string[]][] = [
  [' EDGE ', ['shop/edge', 'edge-1', 'shop/old-edge']],
  ['192.0.2.1', ['shop/edge', 'shop/old-edge']],
  ['192.0.2.', ['lan', 'shop/old-edge', 'shop/edge']],
  ['198.51.100.1', ['tor', 'edge-1']],
  [' ', []],
]
for (const [typed, names] of CASES)
  test(`"${typed}" finds ${names.join(', ') || 'nothing'}`, () => {
    assert.deepEqual(
      find(MODEL, typed).map(({ name }) => name),
      names,
    )
  })
