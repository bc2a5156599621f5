/**
 * Turns a request body into a valid object of its resource: checks the kind, unknown fields and values, sets defaults.
 */
import { type Cause, invalidValue, labelCauses, nameCauses, required } from '../../api/kubernetes/validation/index.ts'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import { apiVersionOf } from '../../core/kubernetes/object.ts'
import { checkRules } from './cel.ts'
import type { Cluster } from './cluster.ts'
import { badRequest, invalid } from './errors.ts'
import type { KubeJson } from './object.ts'
import type { Resource } from './resources.ts'
import { applyDefaults, prune, validate } from './schema.ts'

export interface WriteOptions {
  readonly dryRun?: boolean
  /** How unknown fields are treated (query parameter fieldValidation). */
  readonly fieldValidation?: 'Strict' | 'Warn' | 'Ignore'
  /** Texts for the Warning headers are added here. */
  readonly warnings?: string[]
}

/** The body as an object of the resource, in the version of the request. Throws 400 for an object of another kind. */
export function decode(resource: Resource, body: unknown, options: WriteOptions): KubeJson {
  if (!isFields(body)) throw badRequest(`a ${resource.kind} must be a JSON object`)
  const { apiVersion = apiVersionOf(resource), kind = resource.kind, metadata = {} } = body
  if (apiVersion !== apiVersionOf(resource))
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${apiVersionOf(resource)})`,
    )
  if (kind !== resource.kind)
    throw badRequest(`the kind in the data (${kind}) does not match the expected kind (${resource.kind})`)
  if (!isFields(metadata)) throw badRequest(`${kind}: metadata must be an object`)
  const object: Fields = { apiVersion, kind, ...body, metadata: { ...metadata } }
  return withKnownFields(resource, object, options)
}

export function storageApiVersion({ group, storageVersion }: Resource): string {
  return group === '' ? storageVersion : `${group}/${storageVersion}`
}

function withKnownFields(resource: Resource, object: Fields, options: WriteOptions): KubeJson {
  if (resource.schema === undefined) return structuredClone(object) as KubeJson
  const unknown: string[] = []
  const kept = structuredClone(prune(object, resource.schema, unknown)) as KubeJson
  const problems = unknown.map(path => `unknown field "${path}"`)
  if (problems.length > 0 && options.fieldValidation === 'Strict') throw strictError(resource, problems)
  if (options.fieldValidation === 'Warn') options.warnings?.push(...problems)
  return kept
}

function strictError({ kind, version }: Resource, problems: string[]): Error {
  const what = `strict decoding error: ${problems.join(', ')}`
  return badRequest(`${kind} in version "${version}" cannot be handled as a ${kind}: ${what}`)
}

/** Sets defaults in the object and validates it. Throws 422 with every problem. */
export function admit(resource: Resource, object: KubeJson, before: KubeJson | undefined, cluster: Cluster): void {
  const { name = '' } = object.metadata
  const causes = nameCauses('metadata.name', resource.names, name)
  if (resource.schema !== undefined) {
    applyDefaults(object, resource.schema)
    causes.push(...validate(object, resource.schema))
    // CEL rules run only on values that match the schema, as in apiextensions.
    if (causes.length === 0) causes.push(...checkRules(object, before, resource.schema))
  }
  if (causes.length === 0)
    causes.push(...metadataCauses(object, before), ...(resource.admit?.(object, before, cluster.allocations) ?? []))
  if (causes.length > 0) throw invalid(resource, name, causes)
}

function metadataCauses({ metadata }: KubeJson, before: KubeJson | undefined): Cause[] {
  const causes = labelCauses('metadata.labels', metadata.labels ?? {})
  for (const [key, value] of Object.entries(metadata.annotations ?? {}))
    if (typeof value !== 'string')
      causes.push(invalidValue(`metadata.annotations[${key}]`, value, 'an annotation is a string'))
  for (const [index, owner] of (metadata.ownerReferences ?? []).entries())
    if (!owner.uid) causes.push(required(`metadata.ownerReferences[${index}].uid`))
  const old = before?.metadata
  const added = (metadata.finalizers ?? []).filter(name => !(old?.finalizers ?? []).includes(name))
  if (old?.deletionTimestamp !== undefined && added.length > 0)
    causes.push({
      reason: 'FieldValueForbidden',
      field: 'metadata.finalizers',
      message:
        'Forbidden: no new finalizers can be added if the object is being deleted, ' +
        `found new finalizers ${JSON.stringify(added)}`,
    })
  return causes
}
