/** Removes secrets from what goes into a bug report. */

import { maskConfiguration, maskOutput, REDACTED } from '../../control/speaker/frr/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { LAST_APPLIED } from '../../core/kubernetes/object.ts'
import { isHarmlessAnnotation, isHarmlessVariable, isOwnContainer, maskArgument } from './harmless.ts'

type Fields = Readonly<Record<string, unknown>>

const SHARING_KEY = /^metallb\.(io|universe\.tf)\/allow-shared-ip$/

/** As `redactObject`, but sharing keys become numbers, so that `explain` still knows which Services may share. */
export function redactObjects<T extends KubeObject>(objects: readonly T[]): T[] {
  const numbers = new Map<string, number>()
  return objects.map(object => {
    const clean = redactObject(object)
    for (const [name, key] of Object.entries(object.metadata.annotations ?? {})) {
      if (!SHARING_KEY.test(name) || key === '') continue
      numbers.set(key, numbers.get(key) ?? numbers.size + 1)
      clean.metadata.annotations![name] = `<key ${numbers.get(key)}>`
    }
    return clean
  })
}

/**
 * Masks secrets and all that may hold one. Removes the managed fields, and the copy of the object that kubectl keeps.
 */
export function redactObject<T extends KubeObject>(object: T): T {
  const { managedFields: _, ...metadata } = object.metadata as KubeObject['metadata'] & { managedFields?: unknown }
  const clean = redactValue({ ...object, metadata }, object) as T
  if (object.kind === 'Secret') return { ...clean, ...dataOf(object, (_key, value) => lengthOf(value)) }
  return object.kind === 'ConfigMap' ? { ...clean, ...dataOf(object, maskConfigMapValue) } : clean
}

/** The fields in which a Secret or ConfigMap has its values, with each value masked. */
function dataOf(object: object, mask: (key: string, value: string) => string): Fields {
  const fields = Object.entries(object).filter(([name]) => ['data', 'stringData', 'binaryData'].includes(name))
  return Object.fromEntries(fields.map(([name, values]) => [name, mapValues<string>(values ?? {}, mask)]))
}

function maskConfigMapValue(key: string, value: string): string {
  if (key === 'extras' || key === 'frr.conf') return maskConfiguration(value)
  return key === 'excludel2.yaml' ? value : lengthOf(value)
}

function lengthOf(value: string): string {
  return `<${value.length} characters>`
}

/** Fields that hold a secret themselves. A field such as `passwordSecret` only refers to one. */
const SECRET_FIELD = /^(password|token|secretkey|caBundle)$/i
const FRR_CONFIGURATION_FIELDS = ['rawConfig', 'runningConfig', 'extras']
const FRR_OUTPUT_FIELDS = ['lastReloadResult', 'lastConversionResult', 'output']

/** `object` is the Kubernetes object that the value is part of. */
function redactValue(value: unknown, object?: KubeObject): unknown {
  if (typeof value === 'string') return redactText(value)
  if (Array.isArray(value)) return value.map(item => redactValue(item, object))
  if (typeof value !== 'object' || value === null) return value
  const { name } = value as Fields
  return mapValues(value as Fields, (key, part) => {
    if (part === '' || part === null || part === undefined) return part
    if (key === 'annotations' && typeof part === 'object') return maskAnnotations(part as Record<string, string>)
    if ((key === 'args' || key === 'command') && Array.isArray(part))
      return object && isOwnContainer(object, String(name)) ? redactValue(part) : part.map(String).map(maskArgument)
    if (typeof part !== 'string') return redactValue(part, object)
    // Environment variables and HTTP headers are pairs of `name` and `value`.
    const isUnknownVariable = key === 'value' && typeof name === 'string' && object && !isHarmlessVariable(name)
    return isUnknownVariable && object.kind !== 'Community' ? REDACTED : redactField(key, part)
  })
}

function redactField(key: string, text: string): unknown {
  if (SECRET_FIELD.test(key)) return REDACTED
  if (FRR_CONFIGURATION_FIELDS.includes(key)) return maskConfiguration(text)
  return FRR_OUTPUT_FIELDS.includes(key) ? maskOutput(text) : redactValue(text)
}

function maskAnnotations({ [LAST_APPLIED]: _, ...annotations }: Record<string, string>): Fields {
  return mapValues(annotations, (name, value) =>
    isHarmlessAnnotation(name) || value === '' ? redactValue(value) : REDACTED,
  )
}

function mapValues<T>(fields: Readonly<Record<string, T>>, change: (key: string, value: T) => unknown): Fields {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, change(key, value)]))
}

/** For the state of a speaker, a diagnosis and other files in JSON. Other text stays as it is. */
export function redactJson(text: string): string {
  const value = objectIn(text)
  return value === undefined ? text : `${JSON.stringify(redactValue(value), null, 2)}\n`
}

/**
 * The fields of a log line that stay if another program wrote it, such as frr-k8s, which can log whole configurations.
 */
const COMMON_LOG_FIELDS = ['level', 'ts', 'caller', 'controller', 'op', 'event', 'msg']

/**
 * `isOwn`: one of our programs wrote the log. Others are treated like FRR's. Each line may begin with the kubelet's
 * time.
 */
export function redactLog(log: string, isOwn: boolean): string {
  const lines = log.split('\n').map(line => {
    const time = /^\d{4}-\d\d-\d\dT\S+ /.exec(line)?.[0] ?? ''
    const text = line.slice(time.length)
    const fields = objectIn(text)
    if (fields === undefined) return time + (isOwn ? text : maskOutput(text))
    const kept = mapValues(fields, (key, value) => (isOwn || COMMON_LOG_FIELDS.includes(key) ? value : REDACTED))
    return time + JSON.stringify(redactValue(kept))
  })
  return lines.join('\n')
}

function objectIn(text: string): Fields | undefined {
  try {
    return text.startsWith('{') ? JSON.parse(text) : undefined
  } catch {
    return undefined
  }
}

const IN_TEXT: readonly (readonly [RegExp, string])[] = [
  [/-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g, REDACTED],
  [/\b(bearer )\s*[\w.~+/-]{8,}=*/gi, `$1${REDACTED}`],
  // A JSON Web Token, as service accounts have.
  [/\beyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*/g, REDACTED],
  // FRR: `neighbor 192.0.2.1 password hunter2`, also inside a line of a log.
  [/(\bpassword )(?!<)[^\s"\\]+/g, `$1${REDACTED}`],
  [/("password"\s*:\s*")(?:[^"\\]|\\.)+/g, `$1${REDACTED}`],
  [/has sharing key "(?:[^"\\]|\\.)*", not "(?:[^"\\]|\\.)*"/g, `has sharing key ${REDACTED}, not ${REDACTED}`],
  [/("?(?:caBundle|token)"?[:=]\s*"?)[A-Za-z0-9+/=]{200,}/g, `$1${REDACTED}`],
]

/** Removes secrets from text, such as logs and configuration files. */
export function redactText(text: string): string {
  return IN_TEXT.reduce((clean, [pattern, by]) => clean.replace(pattern, by), text)
}
