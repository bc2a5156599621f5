/** The schemas in OpenAPI v3 documents. They are complete for custom resources and Services only. */
import { type Fields, isFields } from '../../core/collections/fields.ts'
import type { Resource } from './resources.ts'

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'

const text = (description: string) => ({ type: 'string', description })
const texts = (description: string) => ({
  type: 'object',
  description,
  additionalProperties: { type: 'string', default: '' },
})

const OBJECT_META = {
  type: 'object',
  description: 'ObjectMeta is metadata that all persisted resources must have.',
  properties: {
    annotations: texts('Annotations is an unstructured key value map that may be set to keep arbitrary metadata.'),
    creationTimestamp: { ...text('When the object was created. Set by the server.'), format: 'date-time' },
    deletionTimestamp: { ...text('When the object is to be deleted. Set by the server.'), format: 'date-time' },
    finalizers: {
      type: 'array',
      description: 'Must be empty before the object is removed.',
      items: { type: 'string' },
    },
    generateName: text('Prefix of a name that the server generates.'),
    generation: { type: 'integer', format: 'int64', description: 'Counts changes of the desired state.' },
    labels: texts('Map of string keys and values that organize and select objects.'),
    managedFields: {
      type: 'array',
      description: 'The fields that each field manager owns, for server-side apply.',
      items: { type: 'object' },
    },
    name: text('Name must be unique within a namespace.'),
    namespace: text('Namespace defines the space within which each name must be unique.'),
    ownerReferences: {
      type: 'array',
      description: 'The object is deleted when all its owners are deleted.',
      items: { type: 'object' },
    },
    resourceVersion: text('The revision of the object. It changes with every write.'),
    uid: text('Unique in time and space.'),
  },
}

/** The schemas of these resources, by component name. */
export function componentSchemas(resources: readonly Resource[]): Fields {
  const own = resources.map(resource => [componentName(resource), objectSchema(resource)])
  return Object.fromEntries([[META, OBJECT_META], ...own])
}

/** The component name that Kubernetes uses, such as `io.metallb.v1beta1.IPAddressPool`. */
export function componentName({ group, version, kind, custom }: Resource): string {
  if (custom) return [...group.split('.').reverse(), version, kind].join('.')
  return `io.k8s.api.${group === '' ? 'core' : group.split('.')[0]}.${version}.${kind}`
}

function objectSchema({ schema, group, version, kind, custom }: Resource): Fields {
  const own = (schema ?? {
    description: `${kind}: this server has no schema for this kind and accepts any fields.`,
  }) as Fields
  const properties = {
    ...(isFields(own.properties) ? own.properties : {}),
    apiVersion: text('APIVersion defines the versioned schema of this representation of an object.'),
    kind: text('Kind is a string value representing the REST resource this object represents.'),
    metadata: { description: 'Standard metadata.', allOf: [{ $ref: `#/components/schemas/${META}` }] },
  }
  const open = schema === undefined && !custom ? { 'x-kubernetes-preserve-unknown-fields': true } : {}
  const known = { 'x-kubernetes-group-version-kind': [{ group, version, kind }] }
  return { ...own, type: 'object', properties, ...open, ...known }
}
