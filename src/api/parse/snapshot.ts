/** The objects that the configuration is made of. */
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import type { BFDProfileResource } from '../bfd-profile.ts'
import type { BGPAdvertisementResource } from '../bgp-advertisement.ts'
import type { BGPPeerResource } from '../bgp-peer.ts'
import type { CommunityResource } from '../community.ts'
import type { IPAddressPoolResource } from '../ip-address-pool.ts'
import type { ConfigMapResource, NamespaceResource, NodeResource, SecretResource } from '../kubernetes/index.ts'
import type { L2AdvertisementResource } from '../l2-advertisement.ts'

/**
 * The objects of the MetalLB namespace and of the cluster at one moment. A list is absent if the process does not load
 * it, and references to its objects are not checked. The order of the lists does not matter.
 */
export interface ConfigSnapshot {
  readonly pools?: readonly IPAddressPoolResource[]
  readonly l2Advertisements?: readonly L2AdvertisementResource[]
  readonly communities?: readonly CommunityResource[]
  readonly nodes?: readonly NodeResource[]
  readonly namespaces?: readonly NamespaceResource[]
  readonly peers?: readonly BGPPeerResource[]
  readonly bgpAdvertisements?: readonly BGPAdvertisementResource[]
  readonly bfdProfiles?: readonly BFDProfileResource[]
  readonly secrets?: readonly SecretResource[]
  readonly configMaps?: readonly ConfigMapResource[]
}

/** `METALLB_BGP_TYPE`. */
export const BGP_MODES = ['native', 'frr', 'frr-k8s'] as const
export type BgpMode = (typeof BGP_MODES)[number]

export interface ParseOptions {
  /** Absent: no rules of a certain mode apply, as in a controller with an unknown value. */
  readonly mode?: BgpMode
  /** In native mode, refuses everything that upstream's native mode refuses. */
  readonly strictNative?: boolean
  /** The node of this speaker. Peers and BGP advertisements for other nodes are ignored. Absent: all are read. */
  readonly node?: string
  /** Secrets of peers are not read, because frr-k8s reads them itself. */
  readonly secretPassThrough?: boolean
  /** The pool that is being created or changed. If it overlaps with another one, the error is reported on it. */
  readonly changedPool?: string
  /** For files without Nodes. Absent: the Nodes decide. */
  readonly shareNode?: ShareNode
}

/** Whether two objects with these node selectors are taken to select the same node. */
export type ShareNode = (a: readonly LabelSelector[], b: readonly LabelSelector[]) => boolean

/** Names and labels, which selectors need. */
export interface Labelled {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
}
