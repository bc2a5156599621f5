/** Handles objects that are being deleted but still exist because of a finalizer. */
import type { Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { LISTS } from './group.ts'
import { type Report, reportOn } from './objects.ts'
import type { ConfigSnapshot } from './snapshot.ts'

type List = keyof ConfigSnapshot

/**
 * Pools and layer 2 are checked without BGP, because all speakers must get the same result whatever peers they have.
 */
const PARTS: readonly { readonly lists: readonly List[]; readonly among?: readonly List[] }[] = [
  { lists: ['pools', 'l2Advertisements'], among: ['pools', 'l2Advertisements', 'nodes', 'namespaces'] },
  { lists: ['peers', 'bgpAdvertisements', 'bfdProfiles', 'communities'] },
]

/** Removes objects that are being deleted if they conflict with others. Returns a warning for each. */
export function withoutDeleted(
  snapshot: ConfigSnapshot,
  isValid: (part: ConfigSnapshot) => boolean,
): { rest: ConfigSnapshot; warnings: Problem[] } {
  const warnings: Problem[] = []
  let rest = snapshot
  for (const { lists, among } of PARTS) {
    const part = among === undefined ? rest : only(rest, list => among.includes(list))
    const deleted = lists.flatMap(list => (part[list] ?? []).filter(isBeingDeleted).map(object => ({ list, object })))
    if (deleted.length === 0 || isValid(part) || !isValid(leaveOut(part, lists))) continue
    rest = leaveOut(rest, lists)
    for (const { list, object } of deleted) warnOf(list, object, problem => void warnings.push(problem))
  }
  return { rest, warnings }
}

/** The objects may have any shape. */
export function isBeingDeleted(object: KubeObject): boolean {
  return typeof object?.metadata?.deletionTimestamp === 'string'
}

function only(snapshot: ConfigSnapshot, isIncluded: (list: List) => boolean): ConfigSnapshot {
  return Object.fromEntries(Object.entries(snapshot).filter(([list]) => isIncluded(list as List)))
}

function leaveOut(snapshot: ConfigSnapshot, lists: readonly List[]): ConfigSnapshot {
  const kept = lists.flatMap(list => {
    const objects: readonly KubeObject[] | undefined = snapshot[list]
    return objects === undefined ? [] : [[list, objects.filter(object => !isBeingDeleted(object))]]
  })
  return { ...snapshot, ...Object.fromEntries(kept) }
}

function warnOf(list: List, object: KubeObject, report: Report): void {
  const kind = Object.keys(LISTS).find(name => LISTS[name] === list)!
  reportOn(kind, object, report).warning({
    path: 'metadata.deletionTimestamp',
    message: 'it is being deleted and has no effect any more: the configuration is valid only without it',
  })
}
