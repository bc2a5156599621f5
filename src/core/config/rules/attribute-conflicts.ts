/** Finds advertisements that set different values of an attribute for the same BGP update. */
import type { Family } from '../../ip/index.ts'
import type { BgpAdvertisement } from '../bgp.ts'

/** The fields that matter. */
export type Preferring = Pick<
  BgpAdvertisement,
  'localPref' | 'prepend' | 'isPrependInSpec' | 'aggregationLength' | 'peers' | 'nodes'
>

export interface AttributeConflict {
  /** In the spec of a BGPAdvertisement. */
  readonly field: 'localPref' | 'asPathPrepend'
  readonly values: readonly [number, number]
}

/** `families` are those of the pool's addresses. `shareNode` is given where the nodes are not known. */
export function attributeConflict(
  a: Preferring,
  b: Preferring,
  families: ReadonlySet<Family>,
  shareNode?: boolean,
): AttributeConflict | undefined {
  const conflict = differenceOf(a, b)
  if (conflict === undefined || !shareUpdate(a, b, families)) return undefined
  return (shareNode ?? !a.nodes.isDisjointFrom(b.nodes)) ? conflict : undefined
}

/** Advertisements with the same key never conflict. */
export function attributesKey({ localPref = 0, prepend = 0 }: Preferring): string {
  return `${localPref} ${prepend}`
}

/** An unset value counts as 0, as in upstream. Annotations may differ: the shortest path is then sent. */
function differenceOf(a: Preferring, b: Preferring): AttributeConflict | undefined {
  const preferences = [a.localPref ?? 0, b.localPref ?? 0] as const
  if (preferences[0] !== preferences[1]) return { field: 'localPref', values: preferences }
  if (a.prepend === b.prepend || !(a.isPrependInSpec || b.isPrependInSpec)) return undefined
  return { field: 'asPathPrepend', values: [a.prepend ?? 0, b.prepend ?? 0] }
}

function shareUpdate(a: Preferring, b: Preferring, families: ReadonlySet<Family>): boolean {
  if ([...families].every(family => a.aggregationLength[family] !== b.aggregationLength[family])) return false
  return a.peers === 'all' || b.peers === 'all' || !a.peers.isDisjointFrom(b.peers)
}
