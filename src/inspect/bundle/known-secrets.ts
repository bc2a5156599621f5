/** The secrets that a report must not contain, to remove them wherever they occur, and to check that none is left. */

import { isHarmlessCommand, REDACTED } from '../../control/speaker/frr/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

/** Shorter texts occur by chance. */
const MIN_SECRET_LENGTH = 4

export interface KnownSecrets {
  /** Longest first, so that none is cut by another one. */
  readonly values: readonly string[]
  /**
   * Where secrets are whose values cannot be searched for, because they are too short or also occur in names and
   * labels.
   */
  readonly unsearchable: readonly string[]
}

/** `decode` turns base64 into text. `others` are secrets from elsewhere, such as the user's own token. */
export function knownSecrets(
  objects: readonly KubeObject[],
  decode: (base64: string) => string,
  others: readonly string[] = [],
): KnownSecrets {
  const names = JSON.stringify(
    objects.map(({ kind, metadata: { name, namespace, labels } }) => [kind, name, namespace, labels]),
  )
  const found = [
    ...objects.flatMap(object => secretsOf(object, decode)),
    ...others.map(value => ({ value, where: 'the kubeconfig' })),
  ]
  const isSearchable = ({ value }: Found) => value.length >= MIN_SECRET_LENGTH && !names.includes(value)
  const values = new Set(found.filter(isSearchable).flatMap(({ value }) => value))
  const unsearchable = new Set(found.filter(one => one.value !== '' && !isSearchable(one)).map(({ where }) => where))
  return { values: [...values].sort((a, b) => b.length - a.length), unsearchable: [...unsearchable].sort() }
}

interface Found {
  readonly value: string
  readonly where: string
}

function secretsOf(object: KubeObject, decode: (base64: string) => string): Found[] {
  const {
    kind,
    metadata,
    data = {},
    spec = {},
  } = object as KubeObject & { data?: Record<string, string>; spec?: Fields }
  const where = `${kind} ${metadata.namespace ? `${metadata.namespace}/` : ''}${metadata.name}`
  if (kind === 'Secret')
    return Object.entries(data)
      .filter(([key]) => !/\.crt$/.test(key)) // certificates are public
      .flatMap(([key, value]) => [value, decode(value).trim()].map(value => ({ value, where: `${where} ${key}` })))
  const { rawConfig = data.extras ?? '' } = (spec.raw ?? {}) as { rawConfig?: string }
  return [...passwordsIn(spec), ...unknownCommands(rawConfig)].map(value => ({ value, where }))
}

/**
 * Lines of FRR's configuration that may hold a secret. Single words and short lines such as `key 1` occur by chance.
 */
function unknownCommands(configuration: string): string[] {
  const lines = configuration.split('\n').map(line => line.trim())
  return lines.filter(line => line.includes(' ') && line.length >= 2 * MIN_SECRET_LENGTH && !isHarmlessCommand(line))
}

/** A variable such as METALLB_ML_SECRET_NAME only says where the secret is. */
const isSecretVariable = (name: string) => /pass|secret|token|key/i.test(name) && !/(name|path|file|dir)$/i.test(name)

type Fields = Readonly<Record<string, unknown>>

/** Of BGPPeers, FRRConfigurations, and of environment variables. */
function passwordsIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  const { name, value: given } = value as Fields
  const variable = typeof name === 'string' && typeof given === 'string' && isSecretVariable(name) ? [given] : []
  return [
    ...variable,
    ...Object.entries(value).flatMap(([key, part]) =>
      key === 'password' && typeof part === 'string' ? [part] : passwordsIn(part),
    ),
  ]
}

export function withoutSecrets(text: string, { values }: KnownSecrets): string {
  return values.reduce((clean, value) => clean.replaceAll(value, REDACTED), text)
}

/** Names of files that still contain one of the secrets. */
export function leaksIn(files: ReadonlyMap<string, string>, { values }: KnownSecrets): string[] {
  return [...files].filter(([, text]) => values.some(value => text.includes(value))).map(([name]) => name)
}
