/** What `kubectl apply` would be refused or warned of, although the objects are valid once all are applied. */
import { crds, groupObjects, type ParseOptions, type Schema } from '../../api/index.ts'
import {
  isProtected,
  lossRefusal,
  lossWarning,
  PROTECTION_ADVICE,
  refusalsOf,
  sequenceFor,
} from '../../control/controller/webhooks/index.ts'
import { formatWithHint, type Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { FileObject } from '../files/index.ts'
import { poolChanges, poolLosses } from '../plan/index.ts'
import { clusterOf, locate } from '../source/index.ts'
import type { CheckOptions, PlacedProblem } from './check.ts'

/** An object of a file, in its stored version, and the one that it replaces. */
export interface Step extends Pick<FileObject, 'object' | 'place'> {
  readonly stored: KubeObject | undefined
}

type Fields = Readonly<Record<string, unknown>>

/** Fields of `spec` that the API server does not let change. */
export function immutableProblems(step: Step): PlacedProblem[] {
  const { object, stored } = step
  if (stored === undefined) return []
  const [before, after] = [specOf(stored), specOf(object)]
  return immutableFields(object.kind, before, after)
    .filter(field => before[field] !== after[field])
    .map(field => ({
      ...problemAt(step, `spec.${field}`),
      message: `${field} cannot be changed, and the cluster has ${before[field] ?? 'none'}`,
      hint: `delete the ${object.kind} and create it again`,
      severity: 'error',
    }))
}

function specOf(object: KubeObject): Fields {
  return (object as { spec?: Fields }).spec ?? {}
}

function immutableFields(kind: string | undefined, before: Fields, after: Fields): string[] {
  if (kind === 'Service') {
    // A class may come from an admission webhook, and kubectl keeps fields that no file ever had.
    const staysLoadBalancer = before.type === 'LoadBalancer' && after.type === 'LoadBalancer'
    return [
      ...(staysLoadBalancer && after.loadBalancerClass !== undefined ? ['loadBalancerClass'] : []),
      ...(before.clusterIP && after.clusterIP ? ['clusterIP'] : []),
    ]
  }
  const version = crds.find(({ spec }) => spec.names.kind === kind)?.spec.versions.find(({ storage }) => storage)
  const fields = Object.entries(version?.schema.openAPIV3Schema.properties?.spec?.properties ?? {})
  // The API server applies such a rule only if both objects have the field.
  return fields.filter(([name, schema]) => isImmutable(schema) && name in before && name in after).map(([name]) => name)
}

function isImmutable(schema: Schema): boolean {
  return schema['x-kubernetes-validations']?.some(({ rule }) => rule === 'self == oldSelf') ?? false
}

/** The pools whose edit or deletion takes addresses from Services. The webhook refuses that if they are protected. */
export function lossProblems(
  stored: readonly KubeObject[],
  files: readonly FileObject[],
  { namespace, lbClass }: CheckOptions,
): PlacedProblem[] {
  const cluster = clusterOf(stored, namespace)
  const change = files.map(({ object }) => locate(object, namespace))
  return poolLosses(cluster, poolChanges(cluster, change), lbClass).map(loss => {
    const { name } = loss.before.metadata
    const file = files.find(({ object }) => object.kind === 'IPAddressPool' && object.metadata.name === name)
    const where = { kind: 'IPAddressPool', namespace, name, path: 'spec', place: file?.place('spec') }
    return isProtected(loss)
      ? { ...where, message: lossRefusal(loss, loss.losers), severity: 'error' }
      : { ...where, message: lossWarning(loss, loss.losers), hint: PROTECTION_ADVICE, severity: 'warning' }
  })
}

/**
 * kubectl sends one object after the other, and the webhook checks each among those that are stored then. In a
 * server-side dry run, which Flux makes first, none of them is stored.
 */
export function orderProblems(
  cluster: readonly KubeObject[],
  steps: readonly Step[],
  parse: ParseOptions,
): PlacedProblem[] {
  // Once no stored object is left to be replaced, the cluster has a part of the valid result.
  const last = steps.findLastIndex(({ stored }) => stored !== undefined)
  if (last < 0) return []
  const unchanged = groupObjects(cluster)
  const current = new Set(cluster)
  return steps.flatMap((step, index) => {
    const inOrder = index > last ? [] : refusalsOf(step.object, groupObjects([...current]), parse)
    if (inOrder.length > 0) return refusedAt(step, 'in this order', inOrder)
    current.delete(step.stored!)
    current.add(step.object)
    const inDryRun = refusalsOf(step.object, unchanged, parse)
    return inDryRun.length > 0 ? refusedAt(step, 'in a server-side dry run, as Flux makes it,', inDryRun) : []
  })
}

function refusedAt(step: Step, when: string, refusals: readonly Problem[]): PlacedProblem {
  return {
    ...problemAt(step, 'metadata.name'),
    message: `${when} the webhook refuses it: ${formatWithHint(refusals[0]!)}`,
    hint: sequenceFor(step.object, refusals) ?? 'apply the other object first, or delete it if that is refused too',
    severity: 'warning',
  }
}

function problemAt({ object: { kind = '', metadata }, place }: Step, path: string) {
  return { kind, namespace: metadata.namespace, name: metadata.name, path, place: place(path) }
}
