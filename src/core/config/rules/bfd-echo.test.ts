import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement } from '../../../testing/bgp/bgp-peer.ts'
import { aPool } from '../../../testing/speaker/cluster-state.ts'
import { echoConflicts } from './bfd-echo.ts'

const POOLS = [aPool({ name: 'dual' }), aPool({ name: 'four', entries: ['10.1.0.0/24'] })]
const PROFILES = [
  { name: 'echo', echoMode: true, passiveMode: false },
  { name: 'plain', echoMode: false, passiveMode: false },
]
const PEERS = [{ name: 'echoing', bfdProfile: 'echo' }, { name: 'plain', bfdProfile: 'plain' }, { name: 'no-bfd' }]

for (const [pool, peers, conflicts] of [
  ['dual', 'all', true],
  ['dual', ['echoing'], true],
  ['dual', ['plain', 'no-bfd'], false],
  ['four', 'all', false],
] as const)
  test(`the pool ${pool}, advertised to ${peers}: ${conflicts ? 'a' : 'no'} conflict with echo mode`, () => {
    const ad = aBgpAdvertisement({
      name: 'ad',
      pools: new Set([pool]),
      peers: peers === 'all' ? peers : new Set(peers),
    })
    const expected = conflicts ? [{ pool, advertisement: 'ad', peer: 'echoing' }] : []
    assert.deepEqual(echoConflicts(POOLS, [ad], PEERS, PROFILES), expected)
  })
