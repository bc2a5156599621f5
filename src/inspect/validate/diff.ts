/** What applying files to a cluster would change: objects, the resulting configuration, and whether it is valid. */

import { stringify } from 'yaml'
import { type BGPPeerV1Beta1Resource, isOurs, toV1Beta2 } from '../../api/index.ts'
import { type KubeObject, LAST_APPLIED, type ObjectMeta } from '../../core/kubernetes/object.ts'
import { type FileObject, ownPaths, removedEntries, withoutNulls } from '../files/index.ts'
import type { ClusterObjects } from '../source/index.ts'
import { immutableProblems, lossProblems, orderProblems } from './apply.ts'
import { type CheckOptions, CLUSTER_SCOPED, check, checkCluster, type PlacedProblem, type Verdict } from './check.ts'
import { configJson } from './config-json.ts'
import { lineDiff } from './line-diff.ts'

export interface ObjectChange {
  readonly action: 'create' | 'change' | 'delete'
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** Lines of a unified diff of the objects in YAML. */
  readonly diff: readonly string[]
}

export interface Difference {
  readonly before: Verdict
  readonly after: Verdict
  /** The configuration would be valid, but the API server does not allow the change. */
  readonly refused: boolean
  readonly changes: readonly ObjectChange[]
  /** Objects with encrypted values, as `KIND/NAMESPACE/NAME`. It is not known whether they change. */
  readonly uncompared: readonly string[]
  /** Lines of a unified diff of the resolved configurations; empty if one of them is not valid. */
  readonly config: readonly string[]
}

/** As in `kubectl apply`, labels and annotations are added to those in the cluster. Everything else is replaced. */
export function difference(live: ClusterObjects, files: readonly FileObject[], options: CheckOptions): Difference {
  const current = new Map(live.objects.map(object => [keyOf(object, options.namespace), object]))
  const applied = new Map(files.map(file => [keyOf(file.object, options.namespace), file]))
  const removed = removedEntries(
    live.objects,
    files.map(({ object }) => object),
  )
  const kept = live.objects.filter(object => !removed.includes(object))
  const rest = kept.filter(object => !applied.has(keyOf(object, options.namespace)))
  const before = checkCluster(live, options)
  const all = [...files, ...rest.map(object => ({ object }))]
  const after = check(all, { ...options, unread: live.unread, stored: live.objects })
  // A comparison would also print the decrypted value that the cluster has.
  const uncompared = [...applied].flatMap(([key, { encrypted = [] }]) => (ownPaths(encrypted).length > 0 ? key : []))
  const compared = [...applied].filter(([key]) => !uncompared.includes(key))
  const changes = compared.flatMap(([key, { object }]) => changeOf(object, current.get(key), options.namespace) ?? [])
  changes.push(...removed.map(object => deletionOf(object, options.namespace)))
  const config =
    before.config && after.config ? lineDiff(yaml(configJson(before.config)), yaml(configJson(after.config))) : []
  const changed = new Set(changes.map(({ kind, namespace, name }) => `${kind}/${namespace}/${name}`))
  const steps = compared
    .filter(([key, { object }]) => changed.has(key) || object.kind === 'Service')
    .map(([key, { object, place }]) => ({
      object: withoutNulls(storedVersion(object)),
      place,
      stored: current.get(key),
    }))
  const ofApplying = after.valid
    ? [...steps.flatMap(immutableProblems), ...lossProblems(live.objects, files, options)]
    : []
  const ours = steps.filter(({ object }) => isOurs(object))
  const order = before.valid && after.valid && uncompared.length === 0 ? orderProblems(kept, ours, options) : []
  const verdict = withProblems(after, [...ofApplying, ...order])
  return { before, after: verdict, refused: after.valid && !verdict.valid, changes, uncompared, config }
}

function withProblems({ config, ...verdict }: Verdict, more: readonly PlacedProblem[]): Verdict {
  const valid = verdict.valid && more.every(({ severity }) => severity !== 'error')
  return { ...verdict, valid, problems: [...verdict.problems, ...more], ...(valid && config && { config }) }
}

function storedVersion(object: KubeObject): KubeObject {
  const isOld = object.kind === 'BGPPeer' && object.apiVersion === 'metallb.io/v1beta1'
  return isOld ? toV1Beta2(object as BGPPeerV1Beta1Resource) : object
}

function keyOf({ kind = '', metadata }: KubeObject, namespace: string): string {
  const usual = kind === 'Service' ? 'default' : namespace
  return `${kind}/${CLUSTER_SCOPED.has(kind) ? '' : (metadata.namespace ?? usual)}/${metadata.name}`
}

function changeOf(object: KubeObject, live: KubeObject | undefined, namespace: string): ObjectChange | undefined {
  const { kind = '', metadata } = object
  if (!isOurs(object) && !['Secret', 'ConfigMap'].includes(kind)) return undefined
  const [old, now] = [live && normalized(live, namespace), normalized(object, namespace, live?.metadata)]
  const diff = lineDiff(old === undefined ? '' : yaml(redacted(old, now, 'before')), yaml(redacted(now, old, 'after')))
  if (live !== undefined && diff.length === 0) return undefined
  const action = live === undefined ? 'create' : 'change'
  return { action, kind, namespace: metadata.namespace ?? namespace, name: metadata.name, diff }
}

function deletionOf(object: KubeObject, namespace: string): ObjectChange {
  const diff = lineDiff(yaml(redacted(normalized(object, namespace), undefined, 'before')), '')
  return { action: 'delete', kind: object.kind!, namespace, name: object.metadata.name, diff }
}

type Fields = Record<string, unknown>

/** The object in its stored version, without fields that the server or SOPS writes, and without empty fields. */
function normalized(object: KubeObject, namespace: string, onto?: ObjectMeta): Fields {
  const { status: _, sops: ___, metadata, ...rest } = storedVersion(object) as KubeObject & Fields
  const { [LAST_APPLIED]: __, ...annotations } = { ...onto?.annotations, ...metadata.annotations }
  const labels = { ...onto?.labels, ...metadata.labels }
  const kept = { name: metadata.name, namespace: metadata.namespace ?? namespace, labels, annotations }
  return { ...rest, metadata: withoutEmpty(kept), ...specOf(rest) }
}

/** Defaults of the API server, which are not shown as changes. */
const DEFAULTS: Readonly<Record<string, Fields>> = {
  IPAddressPool: { autoAssign: true, avoidBuggyIPs: false },
  BGPAdvertisement: { aggregationLength: 32, aggregationLengthV6: 128 },
  BGPPeer: { peerPort: 179, disableMP: false, dualStackAddressFamily: false },
}

function specOf({ kind = '', spec }: { kind?: string; spec?: unknown }): Fields {
  if (typeof spec !== 'object' || spec === null) return {}
  const defaults = DEFAULTS[kind] ?? {}
  const entries = Object.entries(withoutEmpty(spec as Fields))
  return { spec: Object.fromEntries(entries.filter(([name, value]) => defaults[name] !== value)) }
}

function withoutEmpty(fields: Fields): Fields {
  const isEmpty = (value: unknown) =>
    value === undefined || value === null || (typeof value === 'object' && Object.keys(value).length === 0)
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)))
}

/** Hides secret values, but shows whether they differ from the other object's, as `kubectl diff` does. */
function redacted(object: Fields, other: Fields | undefined, when: 'before' | 'after'): Fields {
  const shown = { ...object }
  for (const place of object.kind === 'Secret' ? ['data', 'stringData'] : ['spec']) {
    if (!object[place]) continue
    const others = other?.[place] as Fields | undefined
    const entries = Object.entries(object[place]).map(([name, value]) => {
      if (place === 'spec' && name !== 'password') return [name, value]
      return [name, value === others?.[name] ? '***' : `*** (${when})`]
    })
    shown[place] = Object.fromEntries(entries)
  }
  return shown
}

function yaml(value: unknown): string {
  return stringify(value, { sortMapEntries: true, aliasDuplicateObjects: false, lineWidth: 0 }).trimEnd()
}
