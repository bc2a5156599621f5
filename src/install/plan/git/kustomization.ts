/** A kustomization that turns a file of the release into the objects that this command would apply. */
import { type Fields, isFields } from '../../../core/collections/fields.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { isSameObject } from '../../objects.ts'
import { yamlLines } from './yaml-lines.ts'

export interface ManifestChange {
  /** Such as `native`. */
  readonly flavour: string
  /** The objects of that flavour's file. */
  readonly base: readonly KubeObject[]
  readonly wanted: readonly KubeObject[]
  /** The entries that lead the file's images to a mirror. */
  readonly images: readonly object[] | undefined
}

/** No file of a release has high availability together with FRR. */
const ADDED_FILE = 'high-availability.yaml'

/** The release's file names the images. */
const FIELDS_OF_IMAGES = ['image', 'imagePullPolicy']
/** What the API server adds to a workload. These patterns match `path=value`. */
const SERVER_DEFAULTS = [
  /\.updateStrategy\.(type=RollingUpdate|rollingUpdate\.(maxSurge=0|maxUnavailable=1))$/,
  /\.fieldRef\.apiVersion=v1$/,
  /Probe\.(periodSeconds=10|timeoutSeconds=1|failureThreshold=3)$/,
]

export function kustomizationLines({ flavour, base, wanted, images }: ManifestChange, version: string): string[] {
  const file = `metallb-${flavour}.yaml`
  const added = wanted.filter(object => !base.some(one => isSameObject(one, object)))
  const patches = base.flatMap(object => {
    const counterpart = wanted.find(one => isSameObject(one, object))
    const fields = counterpart ? differenceOf(object, counterpart, '') : { $patch: 'delete' }
    return fields ? { patch: `${yamlLines(patchOf(object, fields)).join('\n')}\n` } : []
  })
  const kustomization = {
    resources: added.length > 0 ? [file, ADDED_FILE] : [file],
    images,
    patches: patches.length > 0 ? patches : undefined,
  }
  return [
    `# In kustomization.yaml, in place of MetalLB's present manifests. Save ${file} of release ${version} beside it.`,
    ...(patches.length > 0 ? ['# Keep your own patches, and add these after them.'] : []),
    ...yamlLines(kustomization),
    ...(added.length > 0 ? ['---', `# Save these objects as ${ADDED_FILE}:`] : []),
    ...added.flatMap((object, index) => [...(index > 0 ? ['---'] : []), ...yamlLines(object)]),
  ]
}

function patchOf({ apiVersion, kind, metadata: { name, namespace } }: KubeObject, fields: Fields): Fields {
  const { metadata, ...others } = fields
  return { apiVersion, kind, metadata: { name, namespace, ...(metadata as Fields) }, ...others }
}

/** A strategic merge patch, in which null removes a field. Undefined if there is no difference. */
function differenceOf(base: object, wanted: object, path: string): Fields | undefined {
  const [before, after] = [base as Fields, wanted as Fields]
  const names = [...new Set([...Object.keys(after), ...Object.keys(before)])]
  const changes = names
    .filter(name => !FIELDS_OF_IMAGES.includes(name))
    .map(name => [name, changeOf(before[name], after[name], `${path}.${name}`)])
    .filter(([, change]) => change !== undefined)
  return changes.length > 0 ? Object.fromEntries(changes) : undefined
}

function changeOf(before: unknown, after: unknown, path: string): unknown {
  if (after === undefined) return before === undefined ? undefined : null
  if (isFields(after)) return differenceOf(isFields(before) ? before : {}, after, path)
  if (isListOfNamed(after)) return changedItems(isListOfNamed(before) ? before : [], after, path)
  if (Array.isArray(after)) return haveSameItems(Array.isArray(before) ? before : [], after) ? undefined : after
  const isDefault = before === undefined && SERVER_DEFAULTS.some(pattern => pattern.test(`${path}=${after}`))
  return before === after || isDefault ? undefined : after
}

const isListOfNamed = (value: unknown): value is Fields[] =>
  Array.isArray(value) && value.length > 0 && value.every(item => isFields(item) && 'name' in item)

/** Kustomize merges containers, variables and pull secrets by their names. This command removes none of them. */
function changedItems(before: readonly Fields[], after: readonly Fields[], path: string): Fields[] | undefined {
  const changed = after.flatMap(item => {
    const fields = differenceOf(before.find(({ name }) => name === item.name) ?? {}, item, path)
    return fields ? { name: item.name, ...fields } : []
  })
  return changed.length > 0 ? changed : undefined
}

/** Flags and tolerations mean the same in any order. */
function haveSameItems(before: readonly unknown[], after: readonly unknown[]): boolean {
  const isIn = (list: readonly unknown[], item: unknown) => list.some(one => changeOf(one, item, '') === undefined)
  return before.every(item => isIn(after, item)) && after.every(item => isIn(before, item))
}
