/** WebSockets to the API server. Node's own WebSocket supports neither a CA nor a client certificate. */
import type { ClientRequest, IncomingMessage } from 'node:http'
import type { ConnectionOptions } from 'node:tls'
import type { WebSocket } from 'ws'
import { KubeError } from '../../ports/index.ts'
import type { Access } from './access.ts'
import { type Connection, headersOf, networkError } from './connection.ts'
import { proxyAgent } from './proxy.ts'
import { errorOfAnswer } from './status.ts'

/** The protocol of port-forward and exec that every API server forwards to the kubelet. */
export const CHANNELS = 'v4.channel.k8s.io'

const HANDSHAKE_MS = 10_000

/** Paused, so that no message is lost before there is a listener. Rejects with a KubeError. */
export async function openWebSocket({ access }: Connection, path: string, protocol: string): Promise<WebSocket> {
  try {
    return await open(access, path, protocol)
  } catch (error) {
    const refused = error instanceof KubeError && error.code === 'UNAUTHORIZED'
    if (refused && access.renew()) return await open(access, path, protocol)
    throw networkError({ method: 'GET', path }, error)
  }
}

async function open(access: Access, path: string, protocol: string): Promise<WebSocket> {
  const identity = await access.identity()
  const { server, tls, proxy } = access
  const { WebSocket } = await import('ws') // daemons never load it
  const scheme = server.protocol === 'https:' ? 'wss' : 'ws'
  const url = `${scheme}://${server.host}${server.pathname.replace(/\/$/, '')}${path}`
  const { cert, key } = identity
  const agent = proxy === undefined ? undefined : await proxyAgent(proxy, {})
  const options = {
    ...(tls as ConnectionOptions),
    cert,
    key,
    agent,
    headers: headersOf(identity),
    handshakeTimeout: HANDSHAKE_MS,
  }
  const opening = new WebSocket(url, protocol, { ...options, perMessageDeflate: false })
  return await new Promise((resolve, reject) => {
    opening.on('open', () => {
      opening.pause()
      resolve(opening)
    })
    opening.on('error', reject)
    opening.on('unexpected-response', (_request: ClientRequest, answer: IncomingMessage) => {
      // The server keeps the connection open, and that would keep this process running.
      refusalOf(path, answer)
        .then(reject, reject)
        .finally(() => opening.terminate())
    })
  })
}

async function refusalOf(path: string, answer: IncomingMessage): Promise<KubeError> {
  const text = (await answer.setEncoding('utf8').toArray()).join('')
  return errorOfAnswer(`GET ${path.split('?')[0]}`, answer.statusCode ?? 0, answer.headers['retry-after'], text)
}
