import type { BgpAdvertisement, Peer } from '../../core/config/index.ts'
import { type Address, parseAddress } from '../../core/ip/index.ts'
import { NODES } from '../speaker/cluster-state.ts'

type AddressedPeer = Peer & { readonly endpoint: { readonly address: Address } }

/** A BGP peer at 192.0.2.1 in AS 64501, for a speaker in AS 64500. */
export function aBgpPeer(change: Partial<AddressedPeer> = {}): AddressedPeer {
  return {
    name: 'tor-a',
    myAsn: 64500,
    remoteAs: 64501,
    endpoint: { address: parseAddress('192.0.2.1')! },
    port: 179,
    nodeSelectors: [],
    gracefulRestart: false,
    ebgpMultiHop: false,
    disableMP: false,
    dualStackAddressFamily: false,
    ...change,
  }
}

/** An advertisement of pool `p4` to all peers, from every node of `NODES` and from worker-a. */
export function aBgpAdvertisement(change: Partial<BgpAdvertisement> = {}): BgpAdvertisement {
  return {
    name: 'A',
    nodes: new Set([...NODES, 'worker-a']),
    pools: new Set(['p4']),
    peers: 'all',
    aggregationLength: { ipv4: 32, ipv6: 128 },
    communities: [],
    serviceSelectors: [],
    ...change,
  }
}
