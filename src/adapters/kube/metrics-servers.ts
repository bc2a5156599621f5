/** Sends a GET to a Pod by the API server's port-forward. The token is sent only after the certificate was checked. */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type ConnectionOptions, checkServerIdentity, connect, type TLSSocket } from 'node:tls'
import {
  ACCESS_NOT_CHECKED,
  ERROR_HEADER,
  KubeError,
  type MetricsServer,
  type MetricsServers,
  NEEDS_POST,
  REVIEW_FORBIDDEN,
  ReviewForbidden,
  TURNED_OFF,
} from '../../ports/index.ts'
import { http } from '../system/node-http.ts'
import type { Connection } from './connection.ts'
import { TokenRefused, withPodToken } from './pod-token.ts'
import { forwardPort } from './port-forward.ts'

const ANSWER_MS = 10_000
const FLAGS = '--speaker-ca FILE, or --insecure-skip-speaker-tls-verify'

/** Accepted certificates: those signed by the CA, any, or the one with this SHA-256 fingerprint. */
export type Trust = { readonly ca: string } | 'any' | { readonly fingerprint: string }

/** Without `given`, only the certificate that a server has published is accepted. */
export function forwardedMetricsServers(connection: Connection, given: Trust | undefined): MetricsServers {
  const withToken = withPodToken(connection)
  return {
    async get(server, path) {
      const trust = given ?? published(server)
      return await withToken(server, async token => {
        const stream = await forwardPort(connection, server, server.port)
        return await requestOver(stream, { path, token, server }, () => secure(stream, trust, server.address))
      })
    },
    async getPlain(server, path) {
      const stream = await forwardPort(connection, server, server.port)
      return await requestOver(stream, { path }, async () => stream)
    },
  }
}

function published({ certificate }: MetricsServer): Trust {
  if ('whyUnknown' in certificate) throw untrusted(certificate.whyUnknown)
  return certificate
}

interface Query {
  readonly path: string
  readonly token?: string
  /** The server that checks the token. */
  readonly server?: MetricsServer
}

/** Returns the body of the answer, and ends the stream. */
async function requestOver(stream: Duplex, query: Query, open: () => Promise<Duplex>): Promise<string> {
  const late = setTimeout(() => stream.destroy(new Error(`no answer within ${ANSWER_MS} ms`)), ANSWER_MS)
  try {
    const answer = await get(await open(), query)
    const text = (await answer.setEncoding('utf8').toArray()).join('')
    if (answer.statusCode === 200) return text
    if (query.server && answer.headers[ERROR_HEADER] === REVIEW_FORBIDDEN) throw new ReviewForbidden(query.server)
    throw refusal(answer, query.path.split('?')[0]!, text.trim())
  } finally {
    clearTimeout(late)
    stream.destroy()
  }
}

function untrusted(why: string): KubeError {
  return new KubeError('UNAUTHORIZED', `${why}: to trust it, use ${FLAGS}`)
}

/** The certificate must be for the Pod's `address` or for localhost. */
async function secure(stream: Duplex, trust: Trust, address: string | undefined): Promise<TLSSocket> {
  const socket = connect({ socket: stream, ...tlsOptions(trust, address) })
  await new Promise((resolve, reject) => {
    stream.on('error', reject)
    socket.on('error', reject)
    socket.on('close', () => reject(new Error('the speaker closed the connection')))
    socket.on('secureConnect', resolve)
  })
  const expected = typeof trust === 'object' && 'fingerprint' in trust ? trust.fingerprint : undefined
  if (expected === undefined || socket.getPeerCertificate().fingerprint256 === expected) return socket
  throw untrusted('the certificate is not the one that the speaker published (if it has just started, try again)')
}

function tlsOptions(trust: Trust, address = ''): ConnectionOptions {
  if (trust === 'any' || 'fingerprint' in trust) return { rejectUnauthorized: false }
  const names = [address, 'localhost'].filter(Boolean)
  const identify: ConnectionOptions['checkServerIdentity'] = (_host, certificate) => {
    const problems = names.map(name => checkServerIdentity(name, certificate))
    return problems.includes(undefined) ? undefined : problems[0]
  }
  return { ca: trust.ca, checkServerIdentity: identify }
}

function get(socket: Duplex, { path, token }: Query): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const headers = { ...(token !== undefined && { authorization: `Bearer ${token}` }), accept: 'application/json' }
    const request = http.request({ createConnection: () => socket, host: 'localhost', path, headers })
    request.on('response', resolve)
    request.on('error', reject)
    request.end()
  })
}

function refusal({ statusCode: status = 0, headers }: IncomingMessage, path: string, text: string): KubeError {
  switch (status) {
    case 401:
      return new TokenRefused('UNAUTHORIZED', 'the speaker does not accept the token: 401 Unauthorized', { status })
    case 403: {
      if (headers[ERROR_HEADER] === TURNED_OFF) return new KubeError('FORBIDDEN', text, { status })
      const verb = headers[ERROR_HEADER] === NEEDS_POST ? 'post' : 'get'
      return new KubeError('FORBIDDEN', `${text}: 403, the user needs permission to ${verb} the path ${path}`, {
        status,
      })
    }
    case 404:
      return new KubeError(
        'NOT_FOUND',
        `the speaker does not serve ${path}: 404, it may be another version or another program`,
        { status },
      )
    default: {
      const isUnchecked = headers[ERROR_HEADER] === ACCESS_NOT_CHECKED
      const why = isUnchecked ? 'it cannot check your permissions with the API server' : text.slice(0, 200)
      return new KubeError('SERVER', `HTTP status ${status}: ${why}`, { status })
    }
  }
}
