import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { anAdvertisement, aPool, aService } from '../../testing/speaker/cluster-state.ts'
import type { Config, Pool } from '../config/index.ts'
import { keepPools, strandedBy } from './index.ts'

const [old, moved] = [aPool({ entries: ['192.168.1.0/24'] }), aPool({ entries: ['10.0.0.0/24'] })]
const before: Config = { pools: [old], l2Advertisements: [anAdvertisement({ pools: new Set(['p', 'q']) })] }
const services = [
  aService(),
  aService({ name: 'moved', ips: ['10.0.0.1'] }),
  aService({ name: 'class', loadBalancerClass: 'other' }),
  aService({ name: 'port', type: 'ClusterIP' }),
]

test('Services are stranded if their addresses had a pool and have none now', () => {
  const next = { pools: [moved], l2Advertisements: [] }
  const stranded = strandedBy(next, before, services, { lbClass: '' })
  assert.deepEqual(stranded, [{ service: services[0], pool: old }])
  assert.deepEqual(strandedBy(before, before, services, { lbClass: '' }), [])
})

test('a kept pool whose name still exists uses the new advertisements, else its old ones', () => {
  const ads = [anAdvertisement({ nodes: new Set(['node-b']) })]
  const pools = new Set([old])
  assert.deepEqual(keepPools({ pools: [moved], l2Advertisements: ads }, before, pools), {
    pools: [moved, old],
    l2Advertisements: ads,
  })
  assert.deepEqual(keepPools({ pools: [], l2Advertisements: [] }, before, pools), {
    pools: [old],
    l2Advertisements: [anAdvertisement()],
  })
})

test('a kept pool keeps the BGP advertisements that selected it, and the peers are the new ones', () => {
  const kept = aPool({ name: 'kept' })
  const configOf = (pools: Pool[], peer: string, ads: Record<string, string[]>) => {
    const advertisements = Object.entries(ads).map(([name, names]) =>
      aBgpAdvertisement({ name, pools: new Set(names) }),
    )
    const bgp = { peers: [aBgpPeer({ name: peer })], advertisements, bfdProfiles: [], extras: '' }
    return { pools, l2Advertisements: [], bgp }
  }
  const before = configOf([kept], 'old', { both: ['kept', 'other'], unrelated: ['other'] })
  assert.deepEqual(
    keepPools(configOf([], 'new', { added: ['other'] }), before, new Set([kept])),
    configOf([kept], 'new', { added: ['other'], both: ['kept'] }),
  )
})
