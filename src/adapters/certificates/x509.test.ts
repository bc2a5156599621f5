import assert from 'node:assert/strict'
import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto'
import { test } from 'node:test'
import type { KeyPair } from '../../ports/index.ts'
import { foreignAuthority } from '../../testing/controller/authority.ts'
import { x509Certificates as certificates } from './index.ts'
import { x509 } from './x509-library.ts'

const NOW = Date.UTC(2026, 0, 1)
const HOST = 'metallb-webhook-service.metallb-system.svc'
const DAY_MS = 86_400_000

/** Why an API server that trusts these CAs refuses the certificate; undefined if it accepts it. */
const refused = ({ cert }: KeyPair, trusted: KeyPair, { name = HOST, nowMs = NOW } = {}) =>
  certificates.refusal(cert, { name, caBundle: trusted.cert, nowMs })?.code

test('a CA and a serving certificate like those of upstream', async () => {
  const authority = await certificates.createAuthority(NOW)
  assert.match(authority.key, /^-----BEGIN RSA PRIVATE KEY-----/)
  assert.deepEqual(certificates.inspect(authority), {
    notBeforeMs: NOW - 3_600_000,
    notAfterMs: NOW + 3650 * DAY_MS,
    authority: true,
    names: ['cert'],
  })
  const serving = await certificates.issue(authority, HOST, NOW)
  assert.deepEqual(certificates.inspect(serving), {
    notBeforeMs: NOW - 3_600_000,
    notAfterMs: NOW + 365 * DAY_MS,
    authority: false,
    names: [HOST],
  })
  assert.equal(refused(serving, authority), undefined)
  assert.equal(new X509Certificate(authority.cert).subject, 'CN=cert\nO=metallb')
  assert.deepEqual(new X509Certificate(serving.cert).keyUsage, ['1.3.6.1.5.5.7.3.1'])
  assert.equal(createPrivateKey(serving.key).asymmetricKeyDetails?.modulusLength, 2048)

  const other = await certificates.createAuthority(NOW)
  assert.equal(refused(serving, other), 'otherAuthority', 'a CA with the same name but another key')
  assert.notEqual(new X509Certificate(other.cert).serialNumber, new X509Certificate(authority.cert).serialNumber)
  assert.equal(certificates.inspect({ cert: authority.cert, key: other.key }), undefined)
  assert.equal(certificates.first(`${authority.cert}${other.cert}`).trim(), authority.cert.trim())
})

test('API servers accept certificates of a CA that the user provides', async () => {
  const authority = await foreignAuthority({ nowMs: NOW })
  const serving = await certificates.issue(authority, HOST, NOW)
  assert.equal(refused(serving, authority), undefined)
  const subject = Buffer.from(new x509.X509Certificate(authority.cert).subjectName.toArrayBuffer())
  for (const { cert } of [authority, serving]) assert.ok(new X509Certificate(cert).raw.includes(subject), 'same bytes')
  assert.ok(new X509Certificate(serving.cert).checkIssued(new X509Certificate(authority.cert)), 'OpenSSL agrees')
})

test('all kinds of keys that Go supports can sign', async () => {
  const { cert } = await certificates.createAuthority(NOW)
  const keys = [
    generateKeyPairSync('rsa', { modulusLength: 2048 }),
    ...['P-256', 'P-384', 'P-521'].map(namedCurve => generateKeyPairSync('ec', { namedCurve })),
    generateKeyPairSync('ed25519'),
  ]
  for (const { privateKey, publicKey } of keys) {
    const key = privateKey.export({ type: 'pkcs8', format: 'pem' }) as string
    const serving = await certificates.issue({ cert, key }, HOST, NOW)
    assert.ok(new X509Certificate(serving.cert).verify(publicKey), publicKey.asymmetricKeyType)
  }
})

test('an API server refuses a certificate that has expired, is for another name, or has an untrusted CA', async () => {
  const root = await foreignAuthority({ nowMs: NOW })
  const between = await foreignAuthority({ nowMs: NOW, name: 'CN=between', signedBy: root })
  const serving = await certificates.issue(between, HOST, NOW)
  const chain = { ...serving, cert: serving.cert + between.cert }
  assert.equal(refused(serving, root), 'otherAuthority', 'the intermediate certificate is missing')
  assert.equal(refused(chain, root), undefined)
  assert.equal(refused(serving, between), undefined, 'a trusted certificate need not be self-signed')
  assert.equal(refused(serving, serving), undefined, 'a trusted certificate need not be a CA')
  assert.equal(refused(await certificates.issue(serving, HOST, NOW), serving), 'otherAuthority')
  assert.equal(refused(chain, root, { name: 'other.metallb-system.svc' }), 'wrongName')
  assert.equal(refused(chain, root, { nowMs: NOW - DAY_MS }), 'notYetValid')
  assert.equal(refused(chain, root, { nowMs: NOW + 366 * DAY_MS }), 'expired')

  const sameText = await foreignAuthority({ nowMs: NOW, name: [{ CN: [{ utf8String: 'between' }] }] })
  const renamed = await certificates.issue({ ...between, cert: sameText.cert }, HOST, NOW)
  assert.equal(refused(renamed, between), 'otherAuthority', 'Go compares the bytes of the names')
})

test('text that is not a certificate is refused', () => {
  for (const text of ['', 'x', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n']) {
    assert.equal(certificates.inspect({ cert: text, key: text }), undefined)
    assert.equal(refused({ cert: text, key: text }, { cert: text, key: text }), 'unusable')
  }
})
