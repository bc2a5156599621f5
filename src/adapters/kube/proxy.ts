/** Finds the proxy for the API server from HTTPS_PROXY, HTTP_PROXY and NO_PROXY, as kubectl and curl do. */
import { EventEmitter } from 'node:events'
import type { AgentOptions, ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import { addAbortSignal } from 'node:stream'
import { parseAddress, parsePrefix, prefixRange, rangeContains } from '../../core/ip/index.ts'
import { CredentialsError } from './access.ts'

type Env = Readonly<Record<string, string | undefined>>

/** Undefined: no proxy. @throws CredentialsError */
export function proxyFor(server: URL, env: Env): URL | undefined {
  const name = server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY'
  const text = env[name] || env[name.toLowerCase()]
  if (!text || isExempt(server, env.NO_PROXY || env.no_proxy || '')) return undefined
  return parseProxy(text, name)
}

/**
 * `where` names the setting in errors. The value is not shown, because it may contain a password. @throws
 * CredentialsError
 */
export function parseProxy(text: string, where: string): URL {
  const url = URL.parse(text.includes('://') ? text : `http://${text}`)
  if (url !== null && /^(https?|socks5h?):$/.test(url.protocol) && url.hostname !== '') return url
  throw new CredentialsError(`${where}: is not the URL of an http, https or socks5 proxy`)
}

function isExempt(server: URL, list: string): boolean {
  const host = server.hostname.replace(/^\[|\]$/g, '').toLowerCase()
  const port = server.port || (server.protocol === 'https:' ? '443' : '80')
  if (host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host)) return true
  const entries = list.toLowerCase().split(',')
  return entries.some(entry => covers(entry.trim(), host, port))
}

/** An entry is `*`, a prefix, or an address or domain with or without a port. `.domain` matches only subdomains. */
function covers(entry: string, host: string, port: string): boolean {
  if (entry === '' || entry === '*') return entry === '*'
  const address = parseAddress(host)
  const prefix = entry.includes('/') ? parsePrefix(entry) : undefined
  if (prefix !== undefined) return address !== undefined && rangeContains(prefixRange(prefix), address)
  const [, named = entry, onlyPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? []
  const name = named.replace(/^\[|\]$/g, '').replace(/^\*\./, '.')
  if (onlyPort !== port) return false
  if (address !== undefined) return name === host
  return host === name || host.endsWith(name.startsWith('.') ? name : `.${name}`)
}

/** Connections through a proxy. The libraries are loaded only if there is one. */
export async function proxyAgent(proxy: URL, options: AgentOptions & { signal?: AbortSignal }) {
  if (proxy.protocol.startsWith('socks')) {
    const { SocksProxyAgent } = await import('socks-proxy-agent')
    return new SocksProxyAgent(proxy.href.replace(/^socks5:/, 'socks5h:'), options) // the proxy resolves names
  }
  const { HttpsProxyAgent } = await import('https-proxy-agent')
  const agent = new HttpsProxyAgent(proxy, options)
  // Otherwise the proxy's refusal would look like an answer of the API server.
  agent.on('proxyConnect', ({ statusCode }: { statusCode: number }, request: ClientRequest) => {
    if (statusCode !== 200) request.destroy(new Error(`proxy ${proxy.host}: HTTP status ${statusCode}`))
  })
  return agent
}

/** A TCP connection through the proxy. The signal closes it. */
export async function openTunnel(proxy: URL, to: { host: string; port: number }, signal: AbortSignal): Promise<Socket> {
  const agent = await proxyAgent(proxy, { signal })
  return await new Promise((resolve, reject) => {
    // The agents connect on behalf of a request, which they use only to report to it.
    const request = Object.assign(new EventEmitter(), { destroy: reject }) as unknown as ClientRequest
    agent
      .connect(request, { ...to, secureEndpoint: false })
      .then(socket => resolve(addAbortSignal(signal, socket.on('error', reject))), reject)
  })
}
