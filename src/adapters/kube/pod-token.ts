/**
 * The token for a request to a Pod. Only the API server can check client certificates, passwords and impersonation, and
 * only a proxy like Rancher's its own tokens. With these, a short-lived token of a service account is requested,
 * which needs permission.
 */
import { KubeError, type MetricsServer } from '../../ports/index.ts'
import { requestAccountToken } from './account-token.ts'
import type { Connection } from './connection.ts'

type Request = (token: string) => Promise<string>

/** This account may query speakers and controllers, and has no permission for any object. */
const QUERY_ACCOUNT = 'metallbctl'
/** A tenth of the time for which a token is valid. */
const KEEP_MS = 60_000

/** The result makes a request with a token that the Pod accepts. Its KubeErrors say what right is missing. */
export function withPodToken(connection: Connection): (server: MetricsServer, request: Request) => Promise<string> {
  // Pods that are queried together, or soon after one another, share a token.
  const requested = new Map<string, { readonly token: Promise<string>; readonly endMs: number }>()
  const refusingPods = new Set<string>()
  const keptToken = (key: string) => {
    const { token, endMs = -Infinity } = requested.get(key) ?? {}
    return connection.clock.monotonic() < endMs ? token : undefined
  }
  const newToken = (key: string, server: MetricsServer) => {
    const token = requestToken(connection, server)
    requested.set(key, { token, endMs: connection.clock.monotonic() + KEEP_MS })
    token.catch(() => requested.delete(key))
    return token
  }
  return async (server, request) => {
    const key = `${server.namespace}/${server.serviceAccount}`
    const accountToken = () => keptToken(key) ?? newToken(key, server)
    const { token, headers } = await connection.access.identity()
    if (token === undefined || headers !== undefined) return request(await accountToken().catch(withoutToken))
    const replacement = refusingPods.has(server.name) ? await keptToken(key)?.catch(() => undefined) : undefined
    return request(replacement ?? token).catch(async (refusal: Error) => {
      if (!(refusal instanceof TokenRefused) || replacement !== undefined) throw refusal
      refusingPods.add(server.name)
      return request(await accountToken().catch(error => withRefusedToken(refusal, error)))
    })
  }
}

/**
 * Upstream's installations, with only the images replaced, have only the Pod's own account. If that is refused too, the
 * error names the smaller permission.
 */
async function requestToken(connection: Connection, { namespace, serviceAccount }: MetricsServer): Promise<string> {
  const tokenOf = (name: string) => requestAccountToken(connection, { namespace, name })
  return await tokenOf(QUERY_ACCOUNT).catch((error: KubeError) => {
    if (error.code !== 'NOT_FOUND' && error.code !== 'FORBIDDEN') throw error
    return tokenOf(serviceAccount).catch((next: KubeError) => Promise.reject(next.code === 'FORBIDDEN' ? error : next))
  })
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
