/** Reads the TCP MD5 password of a peer from the object or from a Secret. */

import { keyProblem, type Peer } from '../../core/config/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { BGPPeerResource } from '../bgp-peer.ts'
import type { SecretResource } from '../kubernetes/index.ts'
import { decodeBase64Text } from './base64.ts'
import { type ObjectReport, type Reading, type Report, readObjects } from './objects.ts'

const TEXTS = { type: 'object', additionalProperties: { type: 'string' } } as const

/** The API server moves `stringData` into `data`, but a file may still have it. */
export interface WrittenSecret extends SecretResource {
  stringData?: Record<string, string>
}

const READING: Reading = {
  kind: 'Secret',
  noun: 'secret',
  fields: { type: { type: 'string' }, data: TEXTS, stringData: TEXTS },
}

export type Secrets = ReadonlyMap<string, WrittenSecret>

export function readSecrets(objects: readonly SecretResource[], report: Report): Secrets {
  return new Map(readObjects(READING, objects, report).map(secret => [secret.metadata.name, secret]))
}

const SECRET_TYPE = 'kubernetes.io/basic-auth'

/** Without `secrets`, a reference stays unresolved and another component reads it. Its namespace is ignored. */
export function passwordOf(
  { metadata: { name, namespace = '' }, spec }: BGPPeerResource,
  secrets: Secrets | undefined,
  on: ObjectReport,
): Pick<Peer, 'password' | 'passwordSecret'> {
  const { password, passwordSecret = {} } = spec ?? {}
  if (!passwordSecret.name) return password === undefined ? {} : usable(password, 'spec.password', on)
  const reference = {
    name: passwordSecret.name,
    ...(passwordSecret.namespace ? { namespace: passwordSecret.namespace } : {}),
  }
  const error = (context: string, cause: string, transient = false) => {
    on.error({
      path: 'spec.passwordSecret',
      message: `parsing peer ${name} ${context}${cause}`,
      cause,
      ...(transient ? { transient } : {}),
    })
    return { passwordSecret: reference }
  }
  if (password)
    return error('', `can not have both password and secret ref set in peer config "${namespace}"/"${name}"`)
  if (secrets === undefined) return { passwordSecret: reference }
  const context = `failed to parse peer ${name} password secret: `
  const secret = secrets.get(reference.name)
  if (secret === undefined) {
    const elsewhere = reference.namespace && reference.namespace !== namespace
    const unread = elsewhere ? `, and those in the namespace ${reference.namespace} are not read` : ''
    const why = `there is no Secret ${excerpt(reference.name)} in the namespace of the peer${unread}`
    return error(`${context}secret ref not found for peer config "${namespace}"/"${name}": `, why, true)
  }
  const secretName = `"${secret.metadata.namespace ?? namespace}"/"${excerpt(reference.name)}"`
  if (secret.type !== SECRET_TYPE)
    return error(context, `secret type mismatch on ${secretName}, type "${SECRET_TYPE}" is expected`)
  const value = entryOf(secret, 'password')
  if (value === undefined) return error(context, `password not specified in the secret ${secretName}`)
  if (value === 'unreadable') return error(context, `password in the secret ${secretName} is not text`)
  return { passwordSecret: reference, ...usable(value.text, 'spec.passwordSecret', on) }
}

/**
 * An empty password means none, as in upstream. A password that the kernel refuses is kept, so that only this peer has
 * no session.
 */
function usable(text: string, path: string, on: ObjectReport): Pick<Peer, 'password'> {
  const password = withoutFinalLineBreak(text)
  if (password === '') {
    on.warning({ path, message: 'the password is empty: the session is not signed' })
    return {}
  }
  const problem = keyProblem(password)
  if (problem !== undefined) on.warning({ path, message: `the password ${problem}: there will be no session` })
  else if (password !== text) on.warning({ path, message: 'the password ends with a line break, which is left out' })
  return { password }
}

/** `echo` and editors add a line break, which a router's password cannot have. */
export function withoutFinalLineBreak(text: string): string {
  return text.replace(/\r?\n$/, '')
}

export function entryOf(
  { data = {}, stringData = {} }: WrittenSecret,
  key: string,
): { text: string } | 'unreadable' | undefined {
  if (Object.hasOwn(stringData, key)) return { text: stringData[key]! }
  if (!Object.hasOwn(data, key)) return undefined
  const text = decodeBase64Text(data[key]!)
  return text === undefined ? 'unreadable' : { text }
}
