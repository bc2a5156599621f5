/** Finds the chart's values: in a values file, in the objects of Flux, Argo CD and k3s, and in the rendered chart. */
import { decodeBase64Text } from '../../api/index.ts'
import { SECRET } from '../../control/configure/change.ts'
import { UnreadableFile } from '../../ports/index.ts'
import type { Parsed, Placed } from './documents.ts'
import { configurationOf, fieldsOf, type HelmConfiguration, SECTIONS } from './helm-values.ts'

interface Release {
  /** Its name, path or URL. */
  readonly chart: unknown
  /** The path of the field with the values. */
  readonly values: string
  /** Where further values come from. */
  readonly unread: readonly string[]
}

const RELEASES = new Map<string, (object: Placed) => Release[]>([
  ['helm.toolkit.fluxcd.io HelmRelease', fluxReleases],
  ['argoproj.io Application', argoReleases],
  ['helm.cattle.io HelmChart', k3sReleases],
])

const OUR_CHART = /(^|\/)metallb(-ts|-chart|-\d.*\.tgz)?\/?$/
const OUR_VALUES = ['addresses', 'configuration', 'highAvailability', 'speaker', 'frrk8s', ...Object.keys(SECTIONS)]
const CERTIFICATE_SECRETS = ['metallb-webhook-cert', 'frr-k8s-webhook-server-cert']

/** Whether a file of a directory is worth parsing although it has no Kubernetes object. */
export function mayBeValuesFile(file: string, text: string): boolean {
  const key = new RegExp(`\\b(addresses|${Object.keys(SECTIONS).join('|')})["']?\\s*:`)
  return /(values|metallb)[^/\\]*$/i.test(file) && key.test(text)
}

/** Undefined if it is not about the chart. With `lenient` it may be another program's. @throws UnreadableFile */
export function helmConfigurationIn(document: Parsed, lenient: boolean): HelmConfiguration[] | undefined {
  const { apiVersion, kind, metadata } = fieldsOf(document.value)
  if (kind === undefined) return inValuesFile(document, lenient)
  // A dump of a cluster has the objects themselves.
  if (fieldsOf(metadata).uid !== undefined) return undefined
  if (kind === 'Secret') return inSecret(document)
  const releases = RELEASES.get(`${String(apiVersion).split('/')[0]} ${kind}`)?.(document) ?? []
  const found = releases.flatMap(release => inRelease(document, release) ?? [])
  return found.length > 0 ? found : undefined
}

function inValuesFile(document: Placed, lenient: boolean): HelmConfiguration[] | undefined {
  const values = ownValues(document)
  const fields = fieldsOf(values.value)
  if (['apiVersion', 'metadata', 'spec'].some(name => name in fields)) return undefined
  // Other charts have `addresses` too, mostly of hosts.
  const hasRange = /"[\da-f]*[.:][\da-f.:]+ ?[-/]/i.test(JSON.stringify(fields.addresses ?? []))
  const isOurs = lenient ? hasRange || hasSections(values) : OUR_VALUES.some(name => name in fields)
  return isOurs ? [configurationOf(values)] : undefined
}

function inRelease(document: Parsed, { chart, values: path, unread }: Release): HelmConfiguration | undefined {
  const field = fieldAt(document, path)
  const text = typeof field.value === 'string' ? field.value : undefined
  const isOurs = OUR_CHART.test(String(chart)) || ownValues(field) !== field || hasSections(field)
  if (!isOurs && !/^metallb:/m.test(text ?? '')) return undefined
  const values = text === undefined ? field : (document.parseField(path, text) ?? { ...field, value: {} })
  const own = ownValues(values)
  return configurationOf(own, own === values ? unread : [...unread, 'the parent chart'])
}

/** Turns the rendered objects back into values, so that both get the same verdict. */
function inSecret(secret: Parsed): HelmConfiguration[] | undefined {
  const name = String(fieldAt(secret, 'metadata.name').value)
  // With any Secret among the files, a peer's Secret that they leave out would count as missing.
  if (CERTIFICATE_SECRETS.includes(name)) return []
  if (name !== SECRET) return undefined
  const text = decodeBase64Text(String(fieldAt(secret, 'data.objects').value))
  const list = secret.parseField('data.objects', text ?? '')
  if (!Array.isArray(list?.value)) {
    const { file, line, column } = secret.place('data.objects')
    throw new UnreadableFile(`${file}:${line}:${column}: data.objects is no list in base64: render the chart again`)
  }
  const objects = list.value.map(fieldsOf)
  const sections = Object.entries(SECTIONS).map(([section, type]) => {
    const entries = objects
      .filter(({ kind }) => kind === type.kind)
      .map(({ metadata, spec }) => {
        const { name, labels = {}, annotations = {} } = fieldsOf(metadata)
        return [name, { labels, annotations, spec }]
      })
    return [section, Object.fromEntries(entries)]
  })
  return [configurationOf({ value: { configuration: Object.fromEntries(sections) }, place: list.place })]
}

function fluxReleases(object: Placed): Release[] {
  const chart = fieldAt(object, 'spec.chart.spec.chart').value ?? fieldAt(object, 'spec.chartRef.name').value
  const unread = ['spec.valuesFrom', 'spec.chart.spec.valuesFiles'].filter(path => isSet(object, path))
  if (chart !== undefined) return [{ chart, values: 'spec.values', unread }]
  return [{ chart: fieldAt(object, 'metadata.name').value, values: 'spec.values', unread: ['the base of this patch'] }]
}

function argoReleases(object: Placed): Release[] {
  const sources = fieldAt(object, 'spec.sources').value
  const paths = Array.isArray(sources) ? sources.map((_, index) => `spec.sources.${index}`) : ['spec.source']
  return paths.flatMap(source => {
    const { chart, path, repoURL, helm } = fieldsOf(fieldAt(object, source).value)
    if (chart === undefined && helm === undefined) return []
    const unread = [
      ...[`${source}.helm.valueFiles`, `${source}.path`].filter(field => isSet(object, field)),
      ...[`${source}.helm.parameters`].filter(field => setsEntries(object, field)),
    ]
    // Argo CD takes one of the two, and does not merge them.
    const values = `${source}.helm.${fieldsOf(helm).valuesObject ? 'valuesObject' : 'values'}`
    return { chart: chart ?? (path === '.' ? repoURL : path), values, unread }
  })
}

function k3sReleases(object: Placed): Release[] {
  const unread = [
    ...['spec.valuesSecrets'].filter(path => isSet(object, path)),
    ...['spec.set', 'spec.values'].filter(path => setsEntries(object, path)),
  ]
  return [{ chart: fieldAt(object, 'spec.chart').value, values: 'spec.valuesContent', unread }]
}

/** A parent chart has them under the name of this one. */
function ownValues(values: Placed): Placed {
  const inner = fieldAt(values, 'metallb')
  return OUR_VALUES.some(name => name in fieldsOf(inner.value)) ? inner : values
}

function hasSections(values: Placed): boolean {
  return Object.keys(SECTIONS).some(section => isSet(values, `configuration.${section}`))
}

function isSet(object: Placed, path: string): boolean {
  return Object.keys(fieldAt(object, path).value ?? {}).length > 0
}

function setsEntries(object: Placed, path: string): boolean {
  return /"(metallb\.)?(addresses|configuration)\b/.test(JSON.stringify(fieldAt(object, path).value ?? {}))
}

function fieldAt({ value, place }: Placed, path: string): Placed {
  return {
    value: path.split('.').reduce((parent, name) => Object(parent)[name], value),
    place: (inner, part) => place(`${path}.${inner}`, part),
  }
}
