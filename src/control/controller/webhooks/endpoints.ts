/** The path for each kind, and the other objects that its validation needs. */
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  type ConfigSnapshot,
  communities,
  ipAddressPools,
  l2Advertisements,
  nodes,
} from '../../../api/index.ts'
import type { KubeObject, ResourceType } from '../../../core/object.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE'

export interface Endpoint {
  readonly kind: string
  /** The operations that API servers should send. */
  readonly operations: readonly Operation[]
  /** The snapshot's list for the object. Absent: the content is not validated. */
  readonly own?: Lists
  /** Other lists count as absent. */
  readonly reads: readonly Lists[]
  /** Further lists. An error that shows only with them, such as a reference to a missing object, is a warning. */
  readonly affects?: readonly Lists[]
}

/** The snapshot's lists that validation reads. */
export type Lists = keyof ConfigSnapshot & keyof typeof TYPES

export const TYPES = {
  pools: ipAddressPools,
  peers: bgpPeers,
  bgpAdvertisements,
  l2Advertisements,
  communities,
  bfdProfiles,
  nodes,
} as const satisfies Partial<Record<keyof ConfigSnapshot, ResourceType<KubeObject>>>

const WRITES = ['CREATE', 'UPDATE'] as const

export const ENDPOINTS: Readonly<Record<string, Endpoint>> = {
  '/validate-metallb-io-v1beta1-ipaddresspool': {
    kind: 'IPAddressPool',
    operations: WRITES,
    own: 'pools',
    reads: ['pools'],
    affects: ['bgpAdvertisements', 'communities'],
  },
  '/validate-metallb-io-v1beta2-bgppeer': {
    kind: 'BGPPeer',
    operations: WRITES,
    own: 'peers',
    reads: ['peers', 'nodes'],
    affects: ['bfdProfiles'],
  },
  '/validate-metallb-io-v1beta1-bgpadvertisement': {
    kind: 'BGPAdvertisement',
    operations: WRITES,
    own: 'bgpAdvertisements',
    reads: ['bgpAdvertisements', 'pools', 'nodes'],
    affects: ['communities'],
  },
  '/validate-metallb-io-v1beta1-l2advertisement': {
    kind: 'L2Advertisement',
    operations: WRITES,
    own: 'l2Advertisements',
    reads: ['l2Advertisements', 'pools'],
  },
  '/validate-metallb-io-v1beta1-community': {
    kind: 'Community',
    operations: WRITES,
    own: 'communities',
    reads: ['communities'],
    affects: ['bgpAdvertisements', 'pools'],
  },
  '/validate-metallb-io-v1beta1-bfdprofile': { kind: 'BFDProfile', operations: ['CREATE', 'DELETE'], reads: ['peers'] },
}

export const CONVERSION_PATH = '/convert'
