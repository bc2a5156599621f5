/** Sorts objects of mixed kinds, as in a file, into the lists of a snapshot. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { ConfigSnapshot } from './snapshot.ts'

/** The snapshot's list for each kind. */
export const LISTS: Readonly<Record<string, keyof ConfigSnapshot>> = {
  IPAddressPool: 'pools',
  L2Advertisement: 'l2Advertisements',
  Community: 'communities',
  Node: 'nodes',
  Namespace: 'namespaces',
  BGPPeer: 'peers',
  BGPAdvertisement: 'bgpAdvertisements',
  BFDProfile: 'bfdProfiles',
  Secret: 'secrets',
  ConfigMap: 'configMaps',
}

/** Ignores kinds that are not part of the configuration. Lists without objects are empty. */
export function groupObjects(objects: readonly KubeObject[]): ConfigSnapshot {
  const snapshot = Object.fromEntries(Object.values(LISTS).map(list => [list, [] as KubeObject[]]))
  for (const object of objects) {
    const kind = object?.kind ?? ''
    if (Object.hasOwn(LISTS, kind)) snapshot[LISTS[kind]!]!.push(object)
  }
  return snapshot as ConfigSnapshot
}
