/** What the webhook would say to the pools of a change. It judges them one by one, against the running cluster. */
import { losersOf, type PoolChange, usersOf } from '../../control/controller/webhooks/index.ts'
import { PROTECTED_LABEL } from '../../core/kubernetes/annotation-names.ts'
import { managedFieldsOf } from '../../core/kubernetes/managed-fields.ts'
import { type KubeObject, LAST_APPLIED, objectKey } from '../../core/kubernetes/object.ts'
import { type Cluster, installedClass } from '../source/index.ts'
import { withChange } from './change.ts'

export interface PoolLoss extends PoolChange {
  /** The keys of the Services that lose an address. Never empty. */
  readonly losers: readonly string[]
}

/** The stored pools that the change writes or deletes. Its objects must have their namespaces. */
export function poolChanges({ snapshot: { pools = [] } }: Cluster, change: readonly KubeObject[]): PoolChange[] {
  const byKey = (objects: readonly KubeObject[]) =>
    new Map(objects.filter(({ kind }) => kind === 'IPAddressPool').map(pool => [objectKey(pool.metadata), pool]))
  const [written, results] = [byKey(change), byKey(withChange(pools, change))]
  return pools.flatMap((before): PoolChange | [] => {
    const key = objectKey(before.metadata)
    const result = results.get(key)
    if (result === before) return []
    if (result === undefined) return { before, after: undefined }
    const labels = { ...protectionByHand(before), ...written.get(key)!.metadata.labels }
    return { before, after: { ...result, metadata: { ...result.metadata, labels } } }
  })
}

/** Applying a file without the label removes it, unless no file ever had it, as after `kubectl label`. */
function protectionByHand(pool: KubeObject): Record<string, string> {
  const { labels = {}, annotations = {} } = pool.metadata
  const isByHand = managedFieldsOf(pool).some(
    ({ manager = '', fieldsV1 }) =>
      /^kubectl-(?!client-side-apply)/.test(manager) &&
      fieldsV1?.['f:metadata']?.['f:labels']?.[`f:${PROTECTED_LABEL}`],
  )
  const wasApplied = annotations[LAST_APPLIED]?.includes(`"${PROTECTED_LABEL}"`)
  return isByHand && !wasApplied ? { [PROTECTED_LABEL]: labels[PROTECTED_LABEL]! } : {}
}

/** Those of the changes that take addresses from Services. */
export function poolLosses(
  { snapshot, services, pods }: Cluster,
  changes: readonly PoolChange[],
  lbClass = installedClass(pods),
): PoolLoss[] {
  return changes.flatMap(change => {
    const losers = losersOf(change, usersOf(change.before.metadata.name, services, lbClass), snapshot.namespaces)
    return losers.length === 0 ? [] : { ...change, losers }
  })
}
