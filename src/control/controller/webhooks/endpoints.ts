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
import type { KubeObject, ResourceType } from '../../../core/kubernetes/object.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE'

export interface Endpoint {
  readonly kind: string
  /** The operations that API servers should send. */
  readonly operations: readonly Operation[]
  /** The snapshot's list for the object. */
  readonly own: Lists
  /** The lists that decide on a refusal, as upstream. An error that shows only with the others is a warning. */
  readonly reads: readonly Lists[]
  /** Its content is never refused. */
  readonly onlyWarns?: true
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
    operations: [...WRITES, 'DELETE'],
    own: 'pools',
    reads: ['pools'],
  },
  '/validate-metallb-io-v1beta2-bgppeer': {
    kind: 'BGPPeer',
    operations: WRITES,
    own: 'peers',
    reads: ['peers', 'nodes'],
  },
  '/validate-metallb-io-v1beta1-bgpadvertisement': {
    kind: 'BGPAdvertisement',
    operations: WRITES,
    own: 'bgpAdvertisements',
    reads: ['bgpAdvertisements', 'pools', 'nodes'],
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
  },
  '/validate-metallb-io-v1beta1-bfdprofile': {
    kind: 'BFDProfile',
    operations: [...WRITES, 'DELETE'],
    own: 'bfdProfiles',
    reads: ['peers'],
    onlyWarns: true,
  },
}

export const CONVERSION_PATH = '/convert'
