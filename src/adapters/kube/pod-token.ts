/**
 * The token for a request to a Pod. Only the API server can check client certificates, passwords and impersonation, and
 * only a proxy like Rancher's its own tokens. With these, a short-lived token of the Pod's service account is
 * requested, which needs the right to do so.
 */
import { KubeError, type MetricsServer } from '../../ports/index.ts'
import { requestAccountToken } from './account-token.ts'
import type { Connection } from './connection.ts'

type Request = (token: string) => Promise<string>

/** The result makes a request with a token that the Pod accepts. Its KubeErrors say what right is missing. */
export function withPodToken(connection: Connection): (server: MetricsServer, request: Request) => Promise<string> {
  // Pods that are asked together share a token. It is not kept, because it expires.
  const requested = new Map<string, Promise<string>>()
  const accountToken = ({ namespace, serviceAccount: name }: MetricsServer) => {
    const key = `${namespace}/${name}`
    const token = requested.get(key) ?? requestAccountToken(connection, { namespace, name })
    requested.set(key, token)
    return token.finally(() => requested.delete(key))
  }
  return async (server, request) => {
    const { token, headers } = await connection.access.identity()
    if (token === undefined || headers !== undefined) return request(await accountToken(server).catch(withoutToken))
    return request(token).catch(async (refusal: Error) => {
      if (!(refusal instanceof TokenRefused)) throw refusal
      return request(await accountToken(server).catch(error => withRefusedToken(refusal, error)))
    })
  }
}

/** The Pod itself has answered 401. */
export class TokenRefused extends KubeError {}

function withoutToken(error: KubeError): never {
  if (error.code !== 'FORBIDDEN') throw error
  const need = 'speakers accept only tokens, and the kubeconfig has none'
  throw new KubeError('FORBIDDEN', `${need}; one could not be requested instead: ${error.message}`)
}

function withRefusedToken(refusal: Error, error: Error): never {
  throw new KubeError('UNAUTHORIZED', `${refusal.message}; another could not be requested: ${error.message}`)
}
