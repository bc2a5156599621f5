/** Which configuration is in force, as a JSON value for `metallbctl`. */
import type { ConfigSnapshot } from '../../../api/index.ts'
import type { Problem } from '../../../core/config/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { ConfigRefusal } from '../../../speaker-api/index.ts'

/** The generation of each MetalLB object, by kind and name. Nodes and namespaces are not included. */
export type Generations = ReadonlyMap<string, string>

const KINDS = {
  pools: 'IPAddressPool',
  communities: 'Community',
  l2Advertisements: 'L2Advertisement',
  peers: 'BGPPeer',
  bgpAdvertisements: 'BGPAdvertisement',
  bfdProfiles: 'BFDProfile',
} as const satisfies Partial<Record<keyof ConfigSnapshot, string>>

export function generationsOf(snapshot: ConfigSnapshot): Generations {
  const generations = new Map<string, string>()
  for (const [list, kind] of Object.entries(KINDS) as [keyof typeof KINDS, string][])
    for (const { metadata } of (snapshot[list] ?? []) as readonly KubeObject[])
      generations.set(`${kind} ${objectKey(metadata)}`, String(metadata.generation ?? metadata.resourceVersion))
  return generations
}

export function differences(inForce: Generations, now: Generations): string[] {
  const added = [...now.keys()].filter(name => !inForce.has(name)).map(name => `${name} added`)
  const removed = [...inForce.keys()].filter(name => !now.has(name)).map(name => `${name} removed`)
  const changed = [...now].filter(([name, generation]) => (inForce.get(name) ?? generation) !== generation)
  return [...added, ...removed, ...changed.map(([name]) => `${name} changed`)].sort()
}

export function refusalOf({ kind, namespace, name, path, message, cause }: Problem): ConfigRefusal {
  return {
    code: 'invalid',
    message: cause ?? message,
    object: { kind, namespace, name },
    field: path,
  }
}
