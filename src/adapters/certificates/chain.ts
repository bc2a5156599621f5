/** Checks whether an API server accepts a certificate, with the rules of Go's crypto/x509 that matter for webhooks. */
import { X509Certificate } from 'node:crypto'
import type { Caller, CertificateProblem } from '../../ports/index.ts'

/** `chain` starts with the served certificate. Undefined if the caller accepts it. */
export function refusal(chain: string, { name, caBundle, nowMs }: Caller): CertificateProblem | undefined {
  const [served, ...between] = certificatesIn(chain)
  if (served === undefined) return { code: 'unusable', message: 'it cannot be read' }
  if (nowMs < Date.parse(served.validFrom))
    return { code: 'notYetValid', message: `it is valid only from ${served.validFrom} on` }
  if (nowMs > Date.parse(served.validTo)) return { code: 'expired', message: `it was valid until ${served.validTo}` }
  if (served.checkHost(name, { subject: 'never' }) === undefined)
    return { code: 'wrongName', message: `it is not for ${name}` }
  if (served.keyUsage !== undefined && !served.keyUsage.some(usage => SERVER_USAGES.includes(usage)))
    return { code: 'wrongUsage', message: 'it is not for servers' }
  if (reaches(served, between, certificatesIn(caBundle), nowMs)) return undefined
  return { code: 'otherAuthority', message: 'no valid trusted CA signed it' }
}

/** serverAuth and anyExtendedKeyUsage, RFC 5280 section 4.2.1.12. */
const SERVER_USAGES = ['1.3.6.1.5.5.7.3.1', '2.5.29.37.0']

/** Every certificate in the bundle is trusted, even if it is not self-signed. */
function reaches(served: X509Certificate, between: X509Certificate[], trusted: X509Certificate[], nowMs: number) {
  const path = [served]
  for (const certificate of path) {
    const signed = (issuer: X509Certificate) => isSignedBy(certificate, issuer, nowMs)
    if (trusted.some(one => one.raw.equals(certificate.raw) || signed(one))) return true
    path.push(...between.filter(next => !path.includes(next) && signed(next)))
  }
  return false
}

/**
 * X509Certificate.checkIssued does not work here: OpenSSL treats some names as equal that Go does not (other string
 * types, other case). It also refuses key identifiers of another kind, which Go accepts: RFC 5280 section 4.2.1.2
 * leaves the kind open.
 */
function isSignedBy(certificate: X509Certificate, issuer: X509Certificate, nowMs: number): boolean {
  if (!issuer.ca || nowMs < Date.parse(issuer.validFrom) || nowMs > Date.parse(issuer.validTo)) return false
  if (/sha1|md5/i.test(certificate.signatureAlgorithm ?? '')) return false
  return namesOf(certificate).issuer.equals(namesOf(issuer).subject) && certificate.verify(issuer.publicKey)
}

/** The certificates of a PEM text. Unreadable ones are skipped. */
function certificatesIn(text: string): X509Certificate[] {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.flatMap(block => {
    try {
      return [new X509Certificate(block)]
    } catch {
      return []
    }
  })
}

/** The encoded issuer and subject, RFC 5280 section 4.1. */
function namesOf({ raw }: X509Certificate): { issuer: Buffer; subject: Buffer } {
  const [toBeSigned] = elementsIn(raw)
  const fields = elementsIn(toBeSigned!)
  const VERSION = 0xa0 // absent in version 1
  const [, , issuer, , subject] = fields[0]![0] === VERSION ? fields.slice(1) : fields
  return { issuer: issuer!, subject: subject! }
}

/** The elements in a DER element (X.690 section 8.1), each with its tag and length. */
function elementsIn(element: Buffer): Buffer[] {
  const elements: Buffer[] = []
  for (let at = contentOf(element, 0).start; at < element.length;) {
    const { end } = contentOf(element, at)
    elements.push(element.subarray(at, end))
    at = end
  }
  return elements
}

function contentOf(bytes: Buffer, at: number): { start: number; end: number } {
  const first = bytes[at + 1]!
  const lengthBytes = first < 0x80 ? 0 : first - 0x80
  const start = at + 2 + lengthBytes
  return { start, end: start + (lengthBytes === 0 ? first : bytes.readUIntBE(at + 2, lengthBytes)) }
}
