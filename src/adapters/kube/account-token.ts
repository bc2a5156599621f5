/**
 * Requests a token for a service account, as `kubectl create token` does. It is valid for ten minutes, the shortest
 * possible time.
 */

import { isFields } from '../../core/collections/fields.ts'
import type { ObjectRef, ResourceType } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { parseJson } from '../system/json.ts'
import { type Connection, describe } from './connection.ts'
import { objectPath } from './paths.ts'
import { errorOfAnswer } from './status.ts'

const serviceAccounts: ResourceType = {
  group: '',
  version: 'v1',
  kind: 'ServiceAccount',
  plural: 'serviceaccounts',
  namespaced: true,
}

/** Rejects with a KubeError. */
export async function requestAccountToken(connection: Connection, account: ObjectRef): Promise<string> {
  const body = JSON.stringify({
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    spec: { expirationSeconds: 600 },
  })
  const request = { method: 'POST', path: objectPath(serviceAccounts, account, 'token'), body } as const
  const { status, headers, text } = await connection.request(request)
  if (status !== 201) throw errorOfAnswer(describe(request), status, headers['retry-after'], text)
  const answer = parseJson(text)
  const token = isFields(answer) && isFields(answer.status) ? answer.status.token : undefined
  if (typeof token === 'string') return token
  throw new KubeError('MALFORMED', `${describe(request)}: the answer holds no token`)
}
