import type { CertificateFault } from '../../ports/index.ts'

/** By the codes that Node gives to the errors of OpenSSL's verification, and to its own check of the name. */
const PROBLEMS: ReadonlyMap<unknown, CertificateFault> = new Map([
  ['CERT_HAS_EXPIRED', 'expired'],
  ['CERT_NOT_YET_VALID', 'notYetValid'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'otherName'],
  ['CERT_SIGNATURE_FAILURE', 'unknownIssuer'],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'unknownIssuer'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'unknownIssuer'],
  ['UNABLE_TO_GET_ISSUER_CERT', 'unknownIssuer'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'unknownIssuer'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'unknownIssuer'],
])

/** Undefined if the connection failed for another reason. */
export function certificateProblemOf(error: unknown): { problem: CertificateFault; code: string } | undefined {
  const { code = '' } = error as NodeJS.ErrnoException
  const problem = PROBLEMS.get(code)
  return problem && { problem, code }
}
