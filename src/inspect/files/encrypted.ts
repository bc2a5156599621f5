/** Finds values that are encrypted for Git. A tool decrypts them before the API server sees the object. */
import type { SecretResource } from '../../api/index.ts'
import { isFields } from '../../core/collections/fields.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { stepsOf } from './places.ts'

/** As SOPS and eyaml write them, and Ansible Vault. */
const ENCRYPTED = /^(ENC\[\w+,|\$ANSIBLE_VAULT;)/
/** SOPS adds this field to each document, with an encrypted checksum, and removes it when it decrypts. */
const SOPS_FIELD = 'sops'
/** The entries of a Secret that peers need. The others that they read have a default. */
const KEY_ENTRY = /^(password$|key-)/
const PLACEHOLDER = 'encrypted'

export function isEncrypted(value: unknown): boolean {
  return typeof value === 'string' && ENCRYPTED.test(value)
}

/** The paths of the encrypted values, such as `spec.addresses[0]`. */
export function encryptedPaths(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => encryptedPaths(item, `${path}[${index}]`))
  if (!isFields(value)) return isEncrypted(value) ? [path] : []
  return Object.entries(value).flatMap(([name, field]) => encryptedPaths(field, pathOfField(path, name)))
}

export function encryptedIn(value: unknown): { encrypted?: string[] } {
  const encrypted = encryptedPaths(value)
  return encrypted.length === 0 ? {} : { encrypted }
}

function pathOfField(parent: string, name: string): string {
  if (name.includes('.')) return `${parent}[${name}]`
  return parent === '' ? name : `${parent}.${name}`
}

/** Leaves out the checksum of SOPS, which hides nothing of the object. */
export function ownPaths(encrypted: readonly string[]): string[] {
  return encrypted.filter(path => stepsOf(path)[0] !== SOPS_FIELD)
}

/** Whether the field at `path` is encrypted, or contains an encrypted value. */
export function concernsEncrypted(path: string, encrypted: readonly string[] = []): boolean {
  const steps = stepsOf(path)
  return encrypted.some(other => stepsOf(other).every((step, index) => step === (steps[index] ?? step)))
}

/** Replaces encrypted passwords and keys by a valid one. Nothing else in the configuration depends on their value. */
export function withPlaceholderKeys<T extends { object: KubeObject; encrypted?: readonly string[] }>(written: T): T {
  return written.encrypted === undefined ? written : { ...written, object: withPlaceholders(written.object) }
}

function withPlaceholders(object: KubeObject): KubeObject {
  if (object.kind === 'Secret') return secretWithPlaceholders(object)
  const { spec } = object as { spec?: { password?: unknown } }
  if (object.kind !== 'BGPPeer' || !isEncrypted(spec?.password)) return object
  return { ...object, spec: { ...spec, password: PLACEHOLDER } } as KubeObject
}

function secretWithPlaceholders(secret: SecretResource & { stringData?: unknown }): KubeObject {
  const [data, stringData] = [secret.data, secret.stringData].map(map => Object.entries(isFields(map) ? map : {}))
  const encrypted = [...data!, ...stringData!].filter(([, value]) => isEncrypted(value))
  if (encrypted.length === 0) return secret
  const plain = (entries: [string, unknown][]) => entries.filter(([, value]) => !isEncrypted(value))
  const keys = encrypted.filter(([name]) => KEY_ENTRY.test(name)).map(([name]) => [name, PLACEHOLDER])
  return {
    ...secret,
    data: Object.fromEntries(plain(data!)),
    stringData: Object.fromEntries([...plain(stringData!), ...keys]),
  } as KubeObject
}
