import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatRoute, parseRoute, type Route } from './route.ts'

const BOTH_WAYS: [hash: string, Route][] = [
  ['#cluster', { view: 'cluster', name: '', query: {} }],
  ['#services/shop/web', { view: 'services', name: 'shop/web', query: {} }],
  ['#nodes/n1?q=a+%26+b&sort=-Pool', { view: 'nodes', name: 'n1', query: { q: 'a & b', sort: '-Pool' } }],
  ['#bgp/why%3F', { view: 'bgp', name: 'why?', query: {} }],
]
for (const [hash, route] of BOTH_WAYS)
  test(`${hash} is read and written`, () => {
    assert.deepEqual(parseRoute(hash), route)
    assert.equal(formatRoute(route), hash)
  })

test('an empty URL is the overview, a word after #services is a filter, and a broken escape stays text', () => {
  assert.equal(parseRoute('').view, 'cluster')
  assert.equal(formatRoute(parseRoute('#services/node2')), '#services?q=node2')
  assert.equal(parseRoute('#pools/100%').name, '100%')
})
