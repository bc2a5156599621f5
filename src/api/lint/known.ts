/** Reads the objects as far as possible. `parseConfig` reports the malformed ones. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { type BGPAdvertisementResource, bgpAdvertisementCrd } from '../bgp-advertisement.ts'
import { type BGPPeerResource, bgpPeerCrd } from '../bgp-peer.ts'
import { type IPAddressPoolResource, ipAddressPoolCrd } from '../ip-address-pool.ts'
import { type L2AdvertisementResource, l2AdvertisementCrd } from '../l2-advertisement.ts'
import type { ConfigSnapshot } from '../parse/index.ts'
import { readObjects, specSchema } from '../parse/objects.ts'
import type { Labelled } from '../parse/snapshot.ts'
import type { CustomResourceDefinition } from '../schema.ts'

/** The names that references can have. Undefined if the list is unknown. */
export interface Known {
  readonly pools: readonly IPAddressPoolResource[]
  readonly l2Advertisements: readonly L2AdvertisementResource[]
  readonly bgpAdvertisements: readonly BGPAdvertisementResource[]
  readonly peers: readonly BGPPeerResource[]
  /** Includes malformed objects. */
  readonly names: {
    readonly pools: readonly Labelled[]
    readonly peers?: readonly Labelled[]
    readonly nodes?: readonly Labelled[]
    readonly namespaces?: readonly Labelled[]
  }
  /** Whether all advertisements are well-formed. */
  readonly allAdvertisements: boolean
}

export function readKnown(snapshot: ConfigSnapshot): Known {
  const {
    pools = [],
    l2Advertisements = [],
    bgpAdvertisements = [],
    peers = [],
    nodes = [],
    namespaces = [],
  } = snapshot
  const l2 = readable(l2AdvertisementCrd, l2Advertisements)
  const bgp = readable(bgpAdvertisementCrd, bgpAdvertisements)
  const given = snapshot.l2Advertisements !== undefined && snapshot.bgpAdvertisements !== undefined
  return {
    pools: readable(ipAddressPoolCrd, pools),
    l2Advertisements: l2,
    bgpAdvertisements: bgp,
    peers: readable(bgpPeerCrd, peers),
    names: {
      pools: labelled(pools),
      ...(snapshot.peers && { peers: labelled(peers) }),
      ...(nodes.length > 0 && { nodes: labelled(nodes) }),
      ...(namespaces.length > 0 && { namespaces: labelled(namespaces) }),
    },
    allAdvertisements: given && l2.length + bgp.length === l2Advertisements.length + bgpAdvertisements.length,
  }
}

function readable<T extends KubeObject>(crd: CustomResourceDefinition, objects: readonly T[]): T[] {
  return readObjects({ kind: '', noun: '', fields: { spec: specSchema(crd) } }, objects, () => {})
}

function labelled(objects: readonly KubeObject[]): Labelled[] {
  return objects.map(object => ({ name: object?.metadata?.name ?? '', labels: object?.metadata?.labels ?? {} }))
}
