/** Decides which certificates in the Secret have to be renewed. */
import { decodeBase64Text, type SecretResource } from '../../../api/index.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import type { CertificateFacts, CertificateProblem, Certificates, KeyPair } from '../../../ports/index.ts'

/** A certificate is renewed this long before it expires. */
const RENEW_BEFORE_MS = 90 * 86_400_000

/** Empty texts for missing entries of the Secret. */
export interface HeldKeys {
  readonly authority: KeyPair
  readonly serving: KeyPair
}

export interface Decision {
  /** The CA, and therefore the serving certificate too. */
  readonly renew: 'nothing' | 'serving certificate' | 'everything'
  /** The reason. Empty if nothing is renewed. */
  readonly reasons: readonly CertificateProblem[]
}

export function keysOf({ data = {} }: SecretResource): HeldKeys {
  const textOf = (key: string) => decodeBase64Text(data[key] ?? '') ?? ''
  return {
    authority: { cert: textOf('ca.crt'), key: textOf('ca.key') },
    serving: { cert: textOf('tls.crt'), key: textOf('tls.key') },
  }
}

/** `name` is the DNS name that API servers call. */
export function decideRenewal(keys: HeldKeys, name: string, nowMs: number, certificates: Certificates): Decision {
  const authority = authorityProblems(keys, nowMs, certificates)
  if (authority.length > 0) return { renew: 'everything', reasons: authority }
  const serving = servingProblems(keys, name, nowMs, certificates)
  return { renew: serving.length > 0 ? 'serving certificate' : 'nothing', reasons: serving }
}

function authorityProblems({ authority }: HeldKeys, nowMs: number, certificates: Certificates): CertificateProblem[] {
  const facts = certificates.inspect(authority)
  if (facts === undefined) return [unusable('ca.crt', 'ca.key', authority)]
  if (!facts.authority) return [reason('notAnAuthority', 'ca.crt', 'it may not sign certificates')]
  return timeProblems(facts, 'ca.crt', nowMs)
}

function servingProblems(
  { authority, serving }: HeldKeys,
  name: string,
  nowMs: number,
  certificates: Certificates,
): CertificateProblem[] {
  const facts = certificates.inspect(serving)
  if (facts === undefined) return [unusable('tls.crt', 'tls.key', serving)]
  const refused = certificates.refusal(serving.cert, { name, caBundle: authority.cert, nowMs })
  return refused ? [{ ...refused, field: 'tls.crt' }] : timeProblems(facts, 'tls.crt', nowMs)
}

function timeProblems(
  { notBeforeMs, notAfterMs }: CertificateFacts,
  field: string,
  nowMs: number,
): CertificateProblem[] {
  const problems: CertificateProblem[] = []
  if (nowMs < notBeforeMs)
    problems.push(reason('notYetValid', field, `it is valid only from ${formatTimestamp(notBeforeMs)} on`))
  if (nowMs + RENEW_BEFORE_MS >= notAfterMs)
    problems.push(reason('expires', field, `it is valid only until ${formatTimestamp(notAfterMs)}`))
  return problems
}

function unusable(certField: string, keyField: string, { cert, key }: KeyPair): CertificateProblem {
  if (cert === '' && key === '') return reason('missing', certField, 'there is none yet')
  return reason('unusable', certField, `it cannot be read, or ${keyField} is not its key`)
}

function reason(code: CertificateProblem['code'], field: string, message: string): CertificateProblem {
  return { code, message, field }
}
