/**
 * The token for a request to a Pod. Only the API server can check client certificates, passwords and impersonation.
 * With these, a short-lived token of the Pod's service account is requested, which needs the right to do so.
 */
import { KubeError, type MetricsServer } from '../../ports/index.ts'
import { requestAccountToken } from './account-token.ts'
import type { Connection } from './connection.ts'

/** Rejects with a KubeError that says what right is missing. */
export function podTokens(connection: Connection): (server: MetricsServer) => Promise<string> {
  // Pods that are asked together share a token. It is not kept, because it expires.
  const requested = new Map<string, Promise<string>>()
  return async ({ namespace, serviceAccount: name }) => {
    const { token, headers } = await connection.access.identity()
    if (token !== undefined && headers === undefined) return token
    const key = `${namespace}/${name}`
    const request = requested.get(key) ?? requestAccountToken(connection, { namespace, name }).catch(explain)
    requested.set(key, request)
    return request.finally(() => requested.delete(key))
  }
}

function explain(error: KubeError): never {
  if (error.code !== 'FORBIDDEN') throw error
  const need = 'speakers accept only tokens, and the kubeconfig has none'
  throw new KubeError('FORBIDDEN', `${need}; one could not be requested instead: ${error.message}`)
}
