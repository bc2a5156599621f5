/** Finds what would be lost if the operator replaced a newer release, of upstream or ours. */
import { compare } from 'compare-versions'
import { configurationKinds, type DaemonSetResource, droppedFields, metalLBs } from '../../api/index.ts'
import { type FieldSet, managedFieldsOf } from '../../core/kubernetes/managed-fields.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import type { InstallProblem } from './conditions.ts'
import { FRR_K8S } from './desired.ts'
import { UPSTREAM_FRR_K8S } from './upstream.ts'

/**
 * The fields of MetalLB's stored configuration that this release lacks, each with its object. Our CRDs are applied
 * before the operator starts, and hide such a field. But until the object is written again, its managed fields still
 * name the field, and the newer CRD brings it back.
 */
async function unknownFieldsIn(kube: KubeApi, namespace: string): Promise<string[]> {
  const kinds = configurationKinds().filter(({ type }) => type.group === metalLBs.group)
  const lists = await Promise.all(kinds.map(({ type }) => kube.list(type, { namespace })))
  return lists.flat().flatMap(object => {
    const written = managedFieldsOf(object).map(({ fieldsV1 = {} }) => ({ ...object, spec: named(fieldsV1).spec }))
    const paths = new Set([object, ...written].flatMap(droppedFields))
    return [...paths].map(path => `${path} of ${object.kind} ${objectKey(object.metadata)}`)
  })
}

/** `{ spec: {} }` of `{ 'f:spec': {} }`. Other keys stand for the items of lists. */
function named(fields: FieldSet): FieldSet {
  const entries = Object.entries(fields).filter(([key]) => key.startsWith('f:'))
  return Object.fromEntries(entries.map(([key, inner]) => [key.slice(2), named(inner)]))
}

/** Unknown fields count only while other speakers run, which may know them. */
export async function downgradeOf(
  kube: KubeApi,
  namespace: string,
  desired: readonly KubeObject[],
  running: readonly DaemonSetResource[],
): Promise<InstallProblem | undefined> {
  const speaker = imageIn(running, ['speaker'], 'speaker')
  const replacesSpeakers = speaker !== undefined && speaker !== imageIn(desired, ['speaker'], 'speaker')
  const losses = replacesSpeakers ? (await unknownFieldsIn(kube, namespace)).map(field => `drop ${field}`) : []
  const [from, to] = [frrK8sVersionIn(running), frrK8sVersionIn(desired)]
  if (from && to && compare(to, from, '<')) losses.unshift(`downgrade frr-k8s from ${from} to ${to}`)
  if (losses.length === 0) return undefined
  const advice = 'Use a newer operator, or accept that with spec.allowDowngrade: true'
  return {
    reason: 'WouldDowngrade',
    message: `the cluster has a newer release than this operator, which would ${losses.join(', ')}. ${advice}`,
  }
}

function imageIn(objects: readonly KubeObject[], names: readonly string[], container: string): string | undefined {
  const found = objects.find(({ kind, metadata }) => kind === 'DaemonSet' && names.includes(metadata.name))
  return (found as DaemonSetResource | undefined)?.spec.template.spec.containers.find(({ name }) => name === container)
    ?.image
}

/** Undefined without frr-k8s, and for a tag that is no version. */
function frrK8sVersionIn(objects: readonly KubeObject[]): string | undefined {
  const image = imageIn(objects, [FRR_K8S, UPSTREAM_FRR_K8S], 'controller') ?? ''
  return /:v?(\d+\.\d+\.\d+)/.exec(image)?.[1]
}
