import type { Reason } from '../core/reasons/reason.ts'

/** Why a certificate cannot be used, or not for long. */
export type CertificateProblem = Reason<
  | 'missing'
  | 'unusable'
  | 'notAnAuthority'
  | 'otherAuthority'
  | 'wrongName'
  | 'wrongUsage'
  | 'notYetValid'
  | 'expires'
  | 'expired'
>

/** X.509 certificates (RFC 5280). All text is PEM, all times are milliseconds since 1970. */
export interface KeyPair {
  /** The certificate, or a chain that starts with it. */
  readonly cert: string
  readonly key: string
}

export interface CertificateFacts {
  readonly notBeforeMs: number
  readonly notAfterMs: number
  /** Whether it is a CA certificate. */
  readonly authority: boolean
  /** The DNS names in the certificate. */
  readonly names: readonly string[]
}

/** A client that checks the certificate when it connects. */
export interface Caller {
  /** The DNS name that it calls. */
  readonly name: string
  /** The CAs that it trusts. */
  readonly caBundle: string
  readonly nowMs: number
}

export interface Certificates {
  /** Undefined if certificate or key are invalid or do not belong together. */
  inspect(pair: KeyPair): CertificateFacts | undefined
  /** Why an API server would refuse the certificate. Undefined if it accepts it. */
  refusal(cert: string, caller: Caller): CertificateProblem | undefined
  /** The first certificate of a PEM text. */
  first(certs: string): string
  createAuthority(nowMs: number): Promise<KeyPair>
  /** Creates a serving certificate for one DNS name. Rejects if the CA's key cannot sign. */
  issue(authority: KeyPair, name: string, nowMs: number): Promise<KeyPair>
}
