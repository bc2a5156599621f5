/** What `kubectl apply` would be refused, although the objects are valid once all are applied. */
import { crds, groupObjects, type ParseOptions, type Schema } from '../../api/index.ts'
import { refusalsOf } from '../../control/controller/webhooks/index.ts'
import { formatWithHint, type Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import type { FileObject } from '../files/index.ts'
import type { PlacedProblem } from './check.ts'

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

/** kubectl sends one object after the other, and the webhook checks each among those that are stored then. */
export function orderProblems(
  cluster: readonly KubeObject[],
  steps: readonly Step[],
  parse: ParseOptions,
): PlacedProblem[] {
  const current = new Set(cluster)
  // Once no stored object is left to be replaced, the cluster has a part of the valid result.
  const last = steps.findLastIndex(({ stored }) => stored !== undefined)
  return steps.slice(0, Math.max(last, 0)).flatMap(step => {
    const [refusal] = refusalsOf(step.object, groupObjects([...current]), parse)
    if (refusal !== undefined) return refusedAt(step, refusal)
    current.delete(step.stored!)
    current.add(step.object)
    return []
  })
}

function refusedAt(step: Step, refusal: Problem): PlacedProblem {
  return {
    ...problemAt(step, 'metadata.name'),
    message: `in this order the webhook refuses it: ${formatWithHint(refusal)}`,
    hint: 'put the other object first; a Service whose address is in no pool in between gets another one',
    severity: 'warning',
  }
}

function problemAt({ object: { kind = '', metadata }, place }: Step, path: string) {
  return { kind, namespace: metadata.namespace, name: metadata.name, path, place: place(path) }
}
