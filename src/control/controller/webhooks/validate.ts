/** Validates a changed object together with the stored ones. */

import {
  type BGPAdvertisementResource,
  type BGPPeerResource,
  type ConfigSnapshot,
  lintPoolInterfaces,
  type ParsedConfig,
  type ParseOptions,
  parseConfig,
} from '../../../api/index.ts'
import { clusterUseProblems, type UsedRange } from '../../../core/allocator/index.ts'
import { type Problem, parseDuration } from '../../../core/config/index.ts'
import { unknownAnnotations } from '../../../core/kubernetes/annotation-names.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { excerpt } from '../../../core/text/excerpt.ts'
import { ENDPOINTS, type Endpoint } from './endpoints.ts'
import { refusalOf } from './message.ts'
import { isJson, type Json, type ReviewResult, textOf } from './review.ts'
import { sequenceFor } from './sequences.ts'

export const ALLOWED: ReviewResult = { allowed: true, code: 200 }

export function denied(message: string, warnings: readonly string[] = []): ReviewResult {
  return { allowed: false, code: 403, message, warnings }
}

/** The request's object. If it has no name, the request's name is used. Or a text that says what is wrong. */
export function decode(endpoint: Endpoint, request: Json): KubeObject | string {
  const given = request.operation === 'DELETE' ? request.oldObject : request.object
  if (!isJson(given) || !isJson(given.metadata)) return `the request has no ${endpoint.kind}`
  const { metadata, spec } = given
  const name = textOf(metadata.name) ?? textOf(request.name) ?? textOf(metadata.generateName) ?? ''
  const object = { ...given, metadata: { ...metadata, name } } as KubeObject
  return durationProblem(endpoint, object, spec) ?? object
}

const DURATIONS = ['holdTime', 'keepaliveTime', 'connectTime']

/** Types that Go cannot decode. The API server has checked the others. */
function durationProblem({ kind, own }: Endpoint, { metadata }: KubeObject, spec: unknown): string | undefined {
  if (own !== 'peers' || !isJson(spec)) return undefined
  for (const field of DURATIONS) {
    const value = spec[field]
    if (typeof value === 'string' && parseDuration(value) === undefined)
      return `${kind} ${metadata.name} spec.${field}: time: invalid duration ${JSON.stringify(excerpt(value))}`
  }
  return undefined
}

export interface ValidateOptions {
  readonly parse: ParseOptions
  readonly used?: (() => readonly UsedRange[]) | undefined
}

/** Validates the object among the stored ones, with the rules that controller and speakers use. */
export function validate(
  endpoint: Endpoint,
  object: KubeObject,
  stored: ConfigSnapshot,
  { parse, used = () => [] }: ValidateOptions,
): ReviewResult {
  const { kind } = endpoint
  const parsed = parseWith(endpoint, object, stored, parse)
  const found =
    'problems' in parsed ? parsed.problems : [...parsed.warnings, ...clusterUseProblems(parsed.config.pools, used())]
  const errors = refusalsIn(parsed, endpoint, object)
  const warnings = found
    .filter(problem => problem.severity === 'warning' && problem.kind === kind && problem.name === object.metadata.name)
    .map(({ message }) => message)
  if (errors.length > 0) return denied(refusalOf(errors, sequenceFor(object, errors)), warnings)
  const unknown = unknownAnnotations(kind, object.metadata).map(({ message, hint }) => `${message}: ${hint}`)
  return { ...ALLOWED, warnings: [...warnings, ...unknown] }
}

/** The errors for which the webhook would refuse the object. `all` has the stored objects of every kind. */
export function refusalsOf(object: KubeObject, all: ConfigSnapshot, parse: ParseOptions): Problem[] {
  const endpoint = Object.values(ENDPOINTS).find(({ kind }) => kind === object.kind)
  if (endpoint === undefined) return []
  const stored = Object.fromEntries(endpoint.reads.map(list => [list, all[list]]))
  return refusalsIn(parseWith(endpoint, object, stored, parse), endpoint, object)
}

function parseWith(endpoint: Endpoint, object: KubeObject, stored: ConfigSnapshot, parse: ParseOptions): ParsedConfig {
  const changedPool = endpoint.own === 'pools' ? object.metadata.name : undefined
  return parseConfig(withoutTransient(changedBy(endpoint, object, stored)), { ...parse, changedPool })
}

export function changedBy({ own }: Endpoint, object: KubeObject, stored: ConfigSnapshot): ConfigSnapshot {
  return { ...stored, [own]: replaced(stored[own] ?? [], object) }
}

function refusalsIn(parsed: ParsedConfig, { own, onlyWarns }: Endpoint, object: KubeObject): Problem[] {
  if (onlyWarns) return []
  const errors = 'problems' in parsed ? parsed.problems.filter(({ severity }) => severity === 'error') : []
  return own === 'pools' ? [...errors, ...lintPoolInterfaces(object)] : errors
}

/** Replaces the stored object with the same name, whatever its namespace, or adds the object at the end. */
function replaced(stored: readonly KubeObject[], object: KubeObject): KubeObject[] {
  const { name } = object.metadata
  const known = stored.some(({ metadata }) => metadata.name === name)
  return known ? stored.map(other => (other.metadata.name === name ? object : other)) : [...stored, object]
}

/** References to missing objects are allowed, because these may be created later. */
function withoutTransient(snapshot: ConfigSnapshot): ConfigSnapshot {
  const { peers, bgpAdvertisements } = snapshot
  return {
    ...snapshot,
    ...(peers && { peers: peers.map(withoutReferences) }),
    // No alias is known, so the remaining communities must be literal values.
    ...(bgpAdvertisements && { bgpAdvertisements: bgpAdvertisements.map(withoutAliases), communities: [] }),
  }
}

function withoutReferences(peer: BGPPeerResource): BGPPeerResource {
  if (!isJson(peer.spec)) return peer
  const { bfdProfile: _, passwordSecret: __, ...spec } = peer.spec
  return { ...peer, spec }
}

function withoutAliases(advertisement: BGPAdvertisementResource): BGPAdvertisementResource {
  const { spec } = advertisement
  if (!isJson(spec) || !Array.isArray(spec.communities)) return advertisement
  const communities = spec.communities.filter(text => typeof text !== 'string' || text.includes(':'))
  return { ...advertisement, spec: { ...spec, communities } }
}
