import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as settle } from 'node:timers/promises'
import { aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { followPeers } from './bgp.ts'

/** Returns a function that applies peers, and resolves to the calls that this has caused. */
function follower() {
  const calls: string[] = []
  const note = (call: string) => () => void calls.push(call)
  const bgp = { resolve: () => [], setPeers: note('setPeers'), complete: note('complete') }
  const apply = followPeers(
    { bgp, firstRoutes: { expect: note('expect') } },
    { whenLoaded: async () => {}, whenIdle: async () => {} },
  )
  return async (names: string[], invalidPeers?: string[]) => {
    apply({
      peers: names.map(name => aBgpPeer({ name })),
      invalidPeers,
      advertisements: [],
      bfdProfiles: [],
      extras: '',
    })
    await settle()
    return calls.splice(0)
  }
}

test('valid peers get their routes at once, and readiness waits once more for a repaired peer', async () => {
  const apply = follower()
  assert.deepEqual(await apply(['a'], ['b']), ['setPeers', 'complete'])
  assert.deepEqual(await apply(['a', 'b']), ['expect', 'setPeers'])
  assert.deepEqual(await apply(['a', 'b', 'c']), ['setPeers'])
})

test('a new speaker with only invalid peers leaves the routing daemon as it is', async () => {
  const apply = follower()
  assert.deepEqual(await apply([], ['a']), [])
  assert.deepEqual(await apply(['a']), ['expect', 'setPeers', 'complete'])
  assert.deepEqual(await apply([], ['b']), ['setPeers'])
})
