/** The objects that the chart makes of the values `addresses` and `configuration`. A test compares them with Helm's. */
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  checkFields,
  communities,
  ipAddressPools,
  isOurs,
  l2Advertisements,
  type Schema,
} from '../../api/index.ts'
import { ENTRY_LABEL, isFromValues, isSameObject } from '../../control/configure/change.ts'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import type { Finding } from '../../core/config/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { nearest } from '../../core/text/nearest.ts'
import type { Placed } from './documents.ts'
import { encryptedIn } from './encrypted.ts'
import type { Corrected } from './misread.ts'

export const SECTIONS: Readonly<Record<string, ResourceType>> = {
  ipAddressPools,
  l2Advertisements,
  bgpAdvertisements,
  bgpPeers,
  bfdProfiles,
  communities,
}

/** The kind of the object that stands for the values themselves, and has their problems. No cluster has it. */
export const HELM_VALUES = 'HelmValues'

interface HelmValues extends KubeObject {
  /** The release has no further entries elsewhere. */
  readonly isComplete?: boolean
}

export interface HelmConfiguration {
  readonly values: Corrected & Pick<Placed, 'place'>
  readonly entries: readonly Placed[]
}

interface Findings {
  /** What Helm refuses. */
  readonly misread: Finding[]
  readonly ignored: Finding[]
}

const MAP: Schema = { type: 'object' }
const VALUES: Schema = {
  type: 'object',
  properties: { addresses: { type: 'array', items: { type: 'string' } }, configuration: MAP },
}
const ENTRY_FIELDS = ['spec', 'labels', 'annotations']
/** The name becomes the value of a label. */
const MAX_NAME_LENGTH = 63

/** Empty for anything but a map. */
export function fieldsOf(value: unknown): Fields {
  return isFields(value) ? value : {}
}

/** `unread` names the fields that give the release further values. */
export function configurationOf(values: Placed, unread: readonly string[] = []): HelmConfiguration {
  const findings: Findings = {
    misread: checkFields(VALUES, values.value ?? {}).filter(({ severity }) => severity === 'error'),
    ignored: [...misspeltValues(fieldsOf(values.value)), ...unread.map(unreadValues)],
  }
  const entries = [...defaultEntries(values, findings), ...namedEntries(values, findings)]
  const object: HelmValues = {
    kind: HELM_VALUES,
    metadata: { name: values.place('').file },
    isComplete: unread.length === 0,
  }
  return { values: { object, place: values.place, ...findings, ...encryptedIn(values.value) }, entries }
}

/** The stored objects that the chart would delete, because the change has values without their entries. */
export function removedEntries(stored: readonly KubeObject[], change: readonly HelmValues[]): KubeObject[] {
  if (!change.some(({ kind, isComplete }) => kind === HELM_VALUES && isComplete)) return []
  return stored.filter(old => isOurs(old) && isFromValues(old) && !change.some(object => isSameObject(object, old)))
}

function unreadValues(source: string): Finding {
  return { path: '', message: `the values of ${source} are not read`, hint: 'check the output of helm template' }
}

function misspeltValues(values: Fields): Finding[] {
  return Object.keys(values).flatMap(name => {
    const known = Object.keys(VALUES.properties!)
    const hint = Object.hasOwn(SECTIONS, name) ? `${name} belongs in configuration` : nearest(name, known)
    if (hint === undefined || known.includes(name)) return []
    return { path: name, message: 'unknown value, which has no effect', hint }
  })
}

function defaultEntries({ value, place }: Placed, { misread }: Findings): Placed[] {
  const { addresses, configuration } = fieldsOf(value)
  if (!Array.isArray(addresses) || addresses.length === 0) return []
  const placeOf: Placed['place'] = (path, part) => place(/addresses\[\d+\]/.exec(path)?.[0] ?? 'addresses', part)
  const specs = { ipAddressPools: { addresses }, l2Advertisements: { ipAddressPools: ['default'] } }
  return Object.entries(specs).flatMap(([section, spec]) => {
    const named = fieldsOf(fieldsOf(configuration)[section])
    if (dropsDefaultAdvertisement(section, 'default', named.default)) return []
    if (!isFields(named.default)) return { value: objectOf(SECTIONS[section]!, 'default', { spec }), place: placeOf }
    const path = `configuration.${section}[default]`
    misread.push({ path, message: 'addresses defines this object too', hint: 'choose another name' })
    return []
  })
}

/** Whether the entry removes the layer 2 advertisement that `addresses` makes. */
function dropsDefaultAdvertisement(section: string, name: string, entry: unknown): boolean {
  return section === 'l2Advertisements' && name === 'default' && (entry === null || entry === false)
}

function namedEntries({ value, place }: Placed, findings: Findings): Placed[] {
  const sections = fieldsOf(fieldsOf(value).configuration)
  findings.misread.push(...refusedFields(sections, 'configuration', Object.keys(SECTIONS)))
  return Object.entries(SECTIONS).flatMap(([section, type]) =>
    Object.entries(fieldsOf(sections[section])).flatMap(([name, entry]): Placed[] => {
      const path = `configuration.${section}[${name}]`
      if (entry === false && dropsDefaultAdvertisement(section, name, entry)) return []
      checkEntry(entry, name, path, findings)
      if (!isFields(entry)) return []
      const placeOf: Placed['place'] = (field, part) => place(`${path}.${field.replace(/^metadata\./, '')}`, part)
      return [{ value: objectOf(type, name, entry), place: placeOf }]
    }),
  )
}

function checkEntry(entry: unknown, name: string, path: string, { misread, ignored }: Findings): void {
  const hint = 'for an object without settings, write {}'
  if (name.length > MAX_NAME_LENGTH)
    misread.push({ path, message: `the name has more than ${MAX_NAME_LENGTH} characters` })
  if (entry === null) ignored.push({ path, message: 'the entry is empty, so it gives no object', hint })
  else if (!isFields(entry)) misread.push({ path, message: 'must be a map', hint })
  else {
    const empty = ENTRY_FIELDS.filter(field => entry[field] === null)
    misread.push(...empty.map(field => ({ path: `${path}.${field}`, message: 'is empty', hint: 'write {}' })))
    misread.push(...refusedFields(entry, path, ENTRY_FIELDS))
  }
}

/** The chart's schema allows only the known fields here, and each is a map. */
function refusedFields(fields: Fields, parent: string, known: readonly string[]): Finding[] {
  return Object.entries(fields).flatMap(([name, value]): Finding[] => {
    const path = `${parent}.${name}`
    if (known.includes(name)) return value === null || isFields(value) ? [] : [{ path, message: 'must be a map' }]
    const hint = nearest(name, known) ?? `the fields are ${known.join(', ')}`
    return [{ path, message: `unknown field "${excerpt(name)}", which Helm refuses`, hint }]
  })
}

/** With the label that the chart's Job adds. It has no namespace, because that of the release is MetalLB's. */
function objectOf({ group, version, kind }: ResourceType, name: string, { labels, annotations, spec }: Fields): Fields {
  const metadata = { name, labels: { ...textsOf(labels), [ENTRY_LABEL]: name }, annotations: textsOf(annotations) }
  return { apiVersion: `${group}/${version}`, kind, metadata, spec: fieldsOf(spec) }
}

/** The chart turns numbers and booleans into text. */
function textsOf(map: unknown): Fields {
  const fields = Object.entries(fieldsOf(map))
  return Object.fromEntries(fields.map(([name, value]) => [name, typeof value === 'object' ? value : String(value)]))
}
