/** Checks objects of our kinds like the API server. */

import type { Finding } from '../core/config/index.ts'
import type { KubeObject } from '../core/kubernetes/object.ts'
import { excerpt } from '../core/text/excerpt.ts'
import { nearest } from '../core/text/nearest.ts'
import { crds } from './crds.ts'
import { metalLBCrd, metalLBs } from './metallb.ts'
import { readShape } from './parse/shape.ts'
import { record, type Schema, texts } from './schema.ts'

const GROUP = 'metallb.io'

export interface SchemaFinding extends Finding {
  readonly severity: 'error' | 'warning'
  /** The field itself is wrong, not its value. */
  readonly unknown?: true
}

/**
 * Whether the object is meant to be one of our kinds, other than that of the operator. With a missing or wrong API
 * group, its kind decides.
 */
export function isOurs({ apiVersion = '', kind = '' }: KubeObject): boolean {
  const [group = '', version] = String(apiVersion).split('/')
  if (group === GROUP) return kind !== metalLBs.kind
  const isMistyped = version === undefined || group.startsWith('metallb') || nearest(group, [GROUP]) !== undefined
  return isMistyped && crds.some(({ spec }) => spec.names.kind === kind)
}

/**
 * Checks kind, version, name, types, required fields, bounds and choices. Unknown fields are warnings, because the API
 * server drops them. The status is not checked.
 */
export function checkSchema(object: KubeObject): SchemaFinding[] {
  const found = schemaOf(object)
  if ('path' in found) return [{ ...found, severity: 'error' }]
  const { properties = {}, ...rest } = found.schema
  const { status: _, ...kept } = properties
  const { status: __, ...given } = object as KubeObject & { status?: unknown }
  return [...checkName(object), ...checkFields({ ...rest, properties: { ...kept, metadata: METADATA } }, given)]
}

/** Errors for values that do not match the schema, and warnings for fields that it does not have. */
export function checkFields(schema: Schema, object: unknown): SchemaFinding[] {
  const findings: Finding[] = []
  readShape(schema, object, '', findings)
  findings.push(...invalidTexts(schema, object, ''))
  const errors = findings.map(({ path, ...more }) => ({ path: path.replace(/^\./, ''), ...more }))
  const unknown = unknownFields(schema, object, '').map(({ path, message, hint }) => {
    const place = placeOf(path.slice(path.lastIndexOf('.') + 1), schema)
    const advice = hint ?? place
    return { path: path.slice(1), message: `${message}; kubectl refuses it`, ...(advice && { hint: advice }) }
  })
  return [
    ...errors.map(finding => ({ ...finding, severity: 'error' as const })),
    ...unknown.map(finding => ({ ...finding, severity: 'warning' as const, unknown: true as const })),
  ]
}

/** Texts that are none of the schema's choices, or do not match its pattern. */
function invalidTexts(schema: Schema, value: unknown, path: string): Finding[] {
  const { items, properties = {}, enum: choices, pattern = '' } = schema
  if (Array.isArray(value)) return items ? value.flatMap((item, at) => invalidTexts(items, item, `${path}[${at}]`)) : []
  if (typeof value === 'object' && value !== null)
    return Object.entries(properties).flatMap(([name, inner]) =>
      invalidTexts(inner, Reflect.get(value, name), `${path}.${name}`),
    )
  if (typeof value !== 'string' || (choices?.includes(value) ?? (pattern === '' || RegExp(pattern).test(value))))
    return []
  const hint = choices ? (nearest(value, choices) ?? `write one of ${choices.join(', ')}`) : schema.description
  return [{ path, message: `invalid value "${excerpt(value)}"`, hint }]
}

const TEXT: Schema = { type: 'string' }
const TEXTS: Schema = { type: 'object', additionalProperties: TEXT }
const ANYTHING: Schema = { type: 'array', items: { type: 'object' } }

/** meta/v1 ObjectMeta, including the fields that the server writes. */
export const METADATA = record(
  {
    name: TEXT,
    generateName: TEXT,
    namespace: TEXT,
    labels: TEXTS,
    annotations: TEXTS,
    finalizers: texts(''),
    uid: TEXT,
    resourceVersion: TEXT,
    selfLink: TEXT,
    creationTimestamp: TEXT,
    deletionTimestamp: TEXT,
    generation: { type: 'integer' },
    deletionGracePeriodSeconds: { type: 'integer' },
    ownerReferences: ANYTHING,
    managedFields: ANYTHING,
  },
  '',
)

/** Where a misplaced field belongs. Each field name occurs in only one place of our schemas. */
function placeOf(name: string, { properties = {} }: Schema): string | undefined {
  const homes = ['metadata', 'spec'].filter(parent => Object.hasOwn(properties[parent]?.properties ?? {}, name))
  const home = Object.hasOwn(properties, name) ? 'at the top, beside kind' : homes[0] && `in ${homes[0]}`
  return home && `${name} belongs ${home}`
}

function schemaOf({ apiVersion, kind = '' }: KubeObject): { schema: Schema } | Finding {
  const crd = [...crds, metalLBCrd].find(({ spec }) => spec.names.kind === kind)
  if (crd === undefined) {
    const hint =
      kind === 'AddressPool'
        ? 'AddressPool was removed in v0.14: use IPAddressPool and an advertisement'
        : nearKind(kind)
    return { path: 'kind', message: `there is no kind "${excerpt(kind)}" in ${GROUP}`, hint }
  }
  const names = crd.spec.versions.map(({ name }) => name)
  const version = crd.spec.versions.find(({ name }) => `${GROUP}/${name}` === apiVersion)
  const versions = names.map(name => `${GROUP}/${name}`).join(' or ')
  if (version !== undefined) return { schema: version.schema.openAPIV3Schema }
  const message = apiVersion === undefined ? 'apiVersion is missing' : `${kind} has no version "${excerpt(apiVersion)}"`
  return { path: apiVersion === undefined ? '' : 'apiVersion', message, hint: `write apiVersion: ${versions}` }
}

function nearKind(kind: string): string {
  const kinds = crds.map(({ spec }) => spec.names.kind)
  return nearest(kind, kinds) ?? `the kinds are ${kinds.filter(name => !/Status$|State$/.test(name)).join(', ')}`
}

/** RFC 1123 subdomain, the rule for object names. */
function checkName({ metadata: { name } }: KubeObject): SchemaFinding[] {
  if (name.length <= 253 && /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/.test(name)) return []
  const hint = "use lower-case letters, digits, '-' and '.', with a letter or digit at both ends"
  return [
    { severity: 'error', path: 'metadata.name', message: `"${excerpt(name)}" cannot be the name of an object`, hint },
  ]
}

const PREFIXED_KEY = 'indent it below metadata.annotations, or below metadata.labels if it is a label'

/** Reports fields that are not in the schema. */
export function unknownFields(schema: Schema, value: unknown, path: string): Finding[] {
  if (Array.isArray(value))
    return schema.items ? value.flatMap((item, index) => unknownFields(schema.items!, item, `${path}[${index}]`)) : []
  const { properties } = schema
  if (typeof value !== 'object' || value === null || properties === undefined) return []
  return Object.entries(value).flatMap(([name, field]) => {
    const at = `${path}.${name}`
    if (Object.hasOwn(properties, name)) return unknownFields(properties[name]!, field, at)
    const hint = name.includes('/') ? PREFIXED_KEY : nearest(name, Object.keys(properties))
    return [{ path: at, message: `unknown field "${excerpt(name)}", which has no effect`, ...(hint ? { hint } : {}) }]
  })
}
