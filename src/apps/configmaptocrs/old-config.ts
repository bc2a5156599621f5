/** Finds the configuration of MetalLB before 0.13, in a ConfigMap or in the values of a Helm chart. */

import { type Document, isPair, isScalar, visit, YAMLError } from 'yaml'
import { TYPED_FIELDS } from '../../api/index.ts'
import { causeIn, parseYaml, valueIn, yamlWords } from '../../api/yaml/index.ts'
import { nearest } from '../../core/text/nearest.ts'

/** The source cannot be converted. The message says why. */
export class BadSource extends Error {}

export interface OldConfig {
  readonly config: unknown
  /** The namespace of MetalLB. */
  readonly namespace?: string
}

type Fields = Readonly<Record<string, unknown>>

const SECTIONS = ['address-pools', 'peers', 'bgp-communities', 'bfd-profiles']

/** Accepts manifests, lists, Helm values, and objects that contain such values. @throws BadSource */
export function findOldConfig(text: string): OldConfig {
  const documents = parseDocuments(text).flatMap(itemsOf)
  const found = documents.flatMap(configsOf)
  const [first, ...more] = found
  if (more.length > 0) throw new BadSource(`there are ${found.length} configurations: convert one at a time`)
  if (first !== undefined) return first
  if (documents.some(({ kind }) => kind === 'ConfigMap')) throw new BadSource('bad ConfigMap: no data')
  const misspelled = documents.find(({ kind }) => typeof kind === 'string' && looksLikeConfigMap(kind))
  if (misspelled !== undefined) throw new BadSource(`there is no kind "${misspelled.kind}": write kind: ConfigMap`)
  if (text.trim() === '') throw new BadSource('the file is empty')
  throw new BadSource('not a configmap, and no Helm values with configInline')
}

function looksLikeConfigMap(kind: string): boolean {
  const letters = kind.normalize('NFKC') // turns full-width letters into ASCII
  return letters.toLowerCase() === 'configmap' || nearest(letters, ['ConfigMap']) !== undefined
}

/** Parses the configuration without a ConfigMap around it. @throws BadSource */
export function parseOldConfig(text: string): unknown {
  const [config = {}, ...more] = parseDocuments(text)
  if (more.length > 0) throw new BadSource('the configuration has several documents')
  return config
}

function itemsOf(document: unknown): Fields[] {
  if (!isObject(document)) return []
  return Array.isArray(document.items) ? document.items.filter(isObject) : [document]
}

function configsOf(document: Fields): OldConfig[] {
  const { kind, data } = document
  if (kind === 'ConfigMap') {
    const config = isObject(data) ? data.config : undefined
    return typeof config === 'string' ? [{ config: parseOldConfig(config), ...namespaceOf(document) }] : []
  }
  if (kind === undefined && SECTIONS.some(section => section in document)) return [{ config: document }]
  return inlineConfigs(document).map(config => ({ config, ...namespaceOf(document) }))
}

/**
 * Finds the chart's `configInline` at any depth, as in charts that include it, HelmRelease, HelmChart and Application.
 */
function inlineConfigs(value: unknown): unknown[] {
  if (typeof value === 'string')
    return /^\s*configInline\s*:/m.test(value) ? parseDocuments(value).flatMap(inlineConfigs) : []
  if (Array.isArray(value)) return value.flatMap(inlineConfigs)
  if (!isObject(value)) return []
  const { configInline, ...others } = value
  const own = isObject(configInline) && Object.keys(configInline).length > 0 ? [configInline] : []
  return [...own, ...Object.values(others).flatMap(inlineConfigs)]
}

/** The namespace of the ConfigMap or of the installed chart. */
function namespaceOf({ kind, metadata, spec }: Fields): { namespace?: string } {
  const { targetNamespace, destination } = isObject(spec) ? spec : {}
  const own = isObject(metadata) && (kind === 'ConfigMap' || kind === 'HelmRelease') ? metadata.namespace : undefined
  const namespace = targetNamespace ?? (isObject(destination) ? destination.namespace : undefined) ?? own
  return typeof namespace === 'string' && namespace !== '' ? { namespace } : {}
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function parseDocuments(text: string): unknown[] {
  try {
    return parseYaml(text).flatMap(document => {
      const [error] = document.errors
      if (error !== undefined) throw error
      readAsText(document)
      return valueIn(document) ?? []
    })
  } catch (error) {
    if (!(error instanceof YAMLError)) throw new BadSource((error as Error).message, { cause: error })
    const line = text.slice(0, error.pos[0]).split('\n').length
    const cause = causeIn(text.split('\n')[line - 1] ?? '') ?? yamlWords(error)
    throw new BadSource(`line ${line}: ${cause}`, { cause: error })
  }
}

/** Text fields keep what is written, even if it looks like a number, as in the old MetalLB. */
function readAsText(document: Document): void {
  visit(document, {
    Scalar(part, scalar, path) {
      const pair = path.at(-1)
      const name = part === 'value' && isPair(pair) && isScalar(pair.key) ? String(pair.key.value) : ''
      const text = scalar.source ?? ''
      if (['number', 'bigint', 'boolean'].includes(typeof scalar.value) && !TYPED_FIELDS.has(name)) scalar.value = text
    },
  })
}
