import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { VerdictListener } from '../../../shared/node-verdict/index.ts'
import { WatchedNodes } from './watched-nodes.ts'

test('an objection lasts for as long as the node is watched', () => {
  const listeners = new Map<string, VerdictListener>()
  const watched = new WatchedNodes({
    watch: (node, listener) => {
      listeners.set(node, listener)
      return () => listeners.delete(node)
    },
  })
  const hung = { code: 'hung', message: 'it hangs' } as const
  watched.set(new Set(['b']))
  listeners.get('b')!(hung)
  watched.set(new Set(['b', 'c']))
  assert.deepEqual([watched.objectionTo('b'), watched.objectionTo('c')], [hung, undefined])
  watched.set(new Set(['c']))
  assert.deepEqual([watched.objectionTo('b'), [...listeners.keys()]], [undefined, ['c']])
})
