import { generateKeyPairSync, webcrypto } from 'node:crypto'
import { x509 } from '../../adapters/certificates/x509-library.ts'
import type { KeyPair } from '../../ports/index.ts'

export interface AuthorityOptions {
  readonly nowMs: number
  /** Default: a name with unusual string types, which its text form does not show. */
  readonly name?: ConstructorParameters<typeof x509.Name>[0]
  /** In hexadecimal. Go derives it from SHA-256 since version 1.25, OpenSSL from SHA-1. */
  readonly keyIdentifier?: string
  readonly signedBy?: KeyPair
}

const NAME = [{ CN: [{ bmpString: 'Größe' }] }, { O: [{ ia5String: 'a, b' }, { printableString: 'c' }] }]

/** A certificate authority that a user provides. Its name and key identifier are encoded differently from ours. */
export async function foreignAuthority(options: AuthorityOptions): Promise<KeyPair> {
  const { nowMs, name = NAME, keyIdentifier = 'a1'.repeat(20), signedBy } = options
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const signer = signedBy ? signedBy.key : privateKey.export({ type: 'pkcs8', format: 'pem' })
  const der = Buffer.from(String(signer).replace(/-----.*-----|\s/g, ''), 'base64')
  const subject = new x509.Name(name)
  const certificate = await x509.X509CertificateGenerator.create({
    subject,
    issuer: signedBy ? new x509.X509Certificate(signedBy.cert).subjectName : subject,
    notBefore: new Date(nowMs),
    notAfter: new Date(nowMs + 3_650 * 86_400_000),
    publicKey: new Uint8Array(publicKey.export({ type: 'spki', format: 'der' })),
    signingKey: await webcrypto.subtle.importKey('pkcs8', der, algorithm, false, ['sign']),
    signingAlgorithm: algorithm,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.SubjectKeyIdentifierExtension(keyIdentifier),
    ],
  })
  return {
    cert: `${certificate.toString('pem')}\n`,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }) as string,
  }
}
