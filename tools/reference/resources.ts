import { type CustomResourceDefinition, crds, metalLBCrd, type Schema } from '../../src/api/index.ts'
import { code, table } from './markdown.ts'

/** What people write comes first, in the order in which they meet it. */
const FIRST = ['IPAddressPool', 'L2Advertisement', 'BGPAdvertisement', 'BGPPeer', 'BFDProfile', 'Community', 'MetalLB']

export function resourcesPage(): string[] {
  const rank = ({ spec }: CustomResourceDefinition) => [...FIRST, spec.names.kind].indexOf(spec.names.kind)
  const sorted = [...crds, metalLBCrd].sort((a, b) => rank(a) - rank(b))
  return [
    '# Custom resources',
    "All objects are in MetalLB's namespace. A *selector* is a Kubernetes label selector, with `matchLabels` and " +
      '`matchExpressions`; of a list, any one must match. Further options are [annotations](annotations.md).',
    sorted.map(({ spec }) => `[${spec.names.kind}](#${spec.names.singular})`).join(' · '),
    ...sorted.flatMap(section),
  ]
}

function section({ spec: { group, names, versions } }: CustomResourceDefinition): string[] {
  const { name, schema } = versions.find(({ storage }) => storage)!
  const { description, properties = {} } = schema.openAPIV3Schema
  const older = versions.filter(({ deprecated }) => deprecated).map(one => ` ${code(one.name)} is deprecated.`)
  const rows = ['spec', 'status'].flatMap(part => fieldsOf(part, properties[part]))
  return [
    `## ${names.kind}`,
    `${code(`${group}/${name}`)}. ${description}${older.join('')}`,
    table(['field', 'type', 'default', 'meaning'], rows),
  ]
}

function fieldsOf(path: string, { properties = {}, required = [] }: Partial<Schema> = {}): string[][] {
  return Object.keys(properties)
    .sort()
    .flatMap(name => {
      const field = properties[name]!
      const inner = field.items ?? field
      const preset = ['undefined', 'object'].includes(typeof field.default) ? '' : code(field.default)
      const isRequired = required.includes(name) && path.startsWith('spec')
      const row = [code(`${path}.${name}`), typeOf(field), isRequired ? 'required' : preset, field.description ?? '']
      return [row, ...(wellKnown(inner) ? [] : fieldsOf(`${path}.${name}${field.items ? '[]' : ''}`, inner))]
    })
}

/** Types of Kubernetes itself, whose fields are not listed. */
function wellKnown({ properties = {} }: Schema): string | undefined {
  if ('matchLabels' in properties) return 'selector'
  if ('lastTransitionTime' in properties) return 'condition'
  if ('tolerationSeconds' in properties) return 'toleration'
  return undefined
}

function typeOf(schema: Schema): string {
  const { type, items, minimum, maximum } = schema
  if (items) return `list of ${typeOf(items)}s`
  if (schema.enum) return schema.enum.map(code).join(', ')
  if (schema.additionalProperties) return 'map'
  if (minimum !== undefined) return maximum === undefined ? `${minimum} or more` : `${minimum} to ${maximum}`
  return wellKnown(schema) ?? type
}
