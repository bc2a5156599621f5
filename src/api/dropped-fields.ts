/** Finds the fields of a newer release. Under our CRDs the API server drops them from stored objects, in silence. */
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { crds } from './crds.ts'
import { frrK8sCrds } from './frr-k8s-crds.ts'
import type { Schema } from './schema.ts'
import { unknownFields } from './schema-check.ts'

export interface ConfigurationKind {
  /** In the version that is stored. */
  readonly type: ResourceType
  readonly spec: Schema
}

/** The kinds of MetalLB and frr-k8s that users write. Programs write the others, and can write them again. */
export function configurationKinds(): ConfigurationKind[] {
  return [...crds, ...frrK8sCrds].flatMap(({ spec: { group, names, versions } }) => {
    if (/(Status|State|Lease)$/.test(names.kind)) return []
    const { name, schema } = versions.find(({ storage }) => storage)!
    const type = { group, version: name, kind: names.kind, plural: names.plural, namespaced: true }
    return { type, spec: schema.openAPIV3Schema.properties!.spec! }
  })
}

/** The paths of the fields in the spec of a stored object that our CRD lacks. */
export function droppedFields({ kind, spec }: KubeObject & { spec?: unknown }): string[] {
  const known = configurationKinds().find(({ type }) => type.kind === kind)
  return known ? unknownFields(known.spec, spec, 'spec').map(({ path }) => path) : []
}
