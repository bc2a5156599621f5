import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { aClusterState, aNode, aService, type Scenario } from '../../testing/speaker/cluster-state.ts'
import type { BgpAdvertisement, Peer } from '../config/index.ts'
import { explainBgp } from './index.ts'

const inRack = (rack: string) => [{ matchLabels: { rack } }]
const PEERS = [aBgpPeer({ name: 'tor-1', nodeSelectors: inRack('1') }), aBgpPeer({ name: 'spine' })]
const AD = aBgpAdvertisement({ pools: new Set(['p']), nodes: new Set(['node-b', 'gone']) })

function explained(peers: Peer[], advertisements: BgpAdvertisement[], scenario: Scenario = {}) {
  const state = aClusterState({ nodes: [aNode('node-b', { labels: { rack: '1' } }), aNode('node-a')], ...scenario })
  const config = { ...state.config, bgp: { peers, advertisements, bfdProfiles: [], extras: '' } }
  const { configured, refused, nodes } = explainBgp(state.service, { ...state, config })
  return {
    configured,
    refused: refused.map(({ code }) => code),
    nodes: nodes.map(({ node, announces, prefixes, peers }) => [node, announces, prefixes, peers]),
  }
}

test('every Node and every advertised node is explained, with the peers that select it', () => {
  assert.deepEqual(explained(PEERS, [AD]), {
    configured: true,
    refused: [],
    nodes: [
      ['gone', true, ['192.168.1.240/32'], ['spine']],
      ['node-a', false, [], []],
      ['node-b', true, ['192.168.1.240/32'], ['spine', 'tor-1']],
    ],
  })
})

test('no node announces a Service without an address', () => {
  assert.deepEqual(explained(PEERS, [], { service: aService({ ips: [] }) }), {
    configured: true,
    refused: ['noIPAllocated'],
    nodes: [
      ['node-a', false, [], []],
      ['node-b', false, [], []],
    ],
  })
})

test('without peers and advertisements there is nothing to explain', () => {
  assert.deepEqual(explained([], []), { configured: false, refused: [], nodes: [] })
})
