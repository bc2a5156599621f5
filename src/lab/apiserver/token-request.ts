/** `serviceaccounts/NAME/token`: issues a token with an expiry (authentication.k8s.io/v1 TokenRequest). */

import { randomBytes } from 'node:crypto'
import { invalidValue } from '../../api/kubernetes/validation/index.ts'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import type { Tokens } from './auth.ts'
import { invalid } from './errors.ts'
import { fieldsAt, type KubeJson, timestamp } from './object.ts'
import type { Resource } from './resources.ts'

const MIN_EXPIRATION_SECONDS = 600

/** @throws ApiError */
export function requestToken(resource: Resource, { metadata }: KubeJson, body: unknown, tokens: Tokens): Fields {
  const spec: Fields = { expirationSeconds: 3600, ...(isFields(body) ? fieldsAt(body, 'spec') : {}) }
  const seconds = Number(spec.expirationSeconds)
  if (!(seconds >= MIN_EXPIRATION_SECONDS)) {
    const problem = invalidValue(
      'spec.expirationSeconds',
      spec.expirationSeconds,
      'may not specify a duration less than 10 minutes',
    )
    throw invalid(resource, metadata.name, [problem])
  }
  const endMs = Date.now() + seconds * 1000
  const token = randomBytes(24).toString('base64url')
  tokens.add({ token, user: `system:serviceaccount:${metadata.namespace}:${metadata.name}` }, endMs)
  const head = { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', metadata: {} }
  return { ...head, spec, status: { token, expirationTimestamp: timestamp(endMs) } }
}
