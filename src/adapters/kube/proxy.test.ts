import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import { after, before, describe, type TestContext, test } from 'node:test'
import { type ApiServer, startApiServer } from '../../lab/apiserver/index.ts'
import { systemClock as clock } from '../system/clock.ts'
import { Connection, forwardPort, loadAccess } from './index.ts'
import { proxyFor } from './proxy.ts'

const exempt: [string, string, boolean][] = [
  ['https://api.example.com:6443', '', false],
  ['https://api.example.com:6443', '*', true],
  ['https://api.example.com:6443', 'other.com, example.com', true],
  ['https://api.example.com:6443', '.example.com', true],
  ['https://api.example.com:6443', '*.example.com', true],
  ['https://example.com', '.example.com', false],
  ['https://badexample.com', 'example.com', false],
  ['https://API.example.com', 'api.EXAMPLE.com', true],
  ['https://api.example.com:6443', 'example.com:443', false],
  ['https://api.example.com', 'example.com:443', true],
  ['https://10.96.0.1', '10.0.0.0/8', true],
  ['https://10.96.0.1', '192.168.0.0/16,10.96.0.1', true],
  ['https://10.96.0.1', '96.0.1', false],
  ['https://10.96.0.1', 'example.com,192.168.0.0/16', false],
  ['https://[2001:db8::1]:6443', '2001:db8::/32', true],
  ['https://[2001:db8::1]:6443', '2001:db8::1', true],
  ['https://[2001:db8::1]:6443', '[2001:db8::1]:6443', true],
  ['https://[2001:db8::1]:6443', '[2001:db8::1]:443', false],
  ['https://localhost:6443', '', true],
  ['https://127.0.0.2:6443', '', true],
  ['https://[::1]', '', true],
]
for (const [server, NO_PROXY, direct] of exempt)
  test(`${server} with NO_PROXY="${NO_PROXY}" ${direct ? 'is reached directly' : 'uses the proxy'}`, () => {
    const proxy = proxyFor(new URL(server), { HTTPS_PROXY: 'proxy.test:3128', NO_PROXY })
    assert.equal(proxy?.href, direct ? undefined : 'http://proxy.test:3128/')
  })

test('each scheme has its variable in both spellings, and an invalid value is not shown in the error', () => {
  const [tls, plain] = [new URL('https://api.test'), new URL('http://api.test')]
  assert.equal(proxyFor(tls, { https_proxy: 'socks5://p:1', HTTP_PROXY: 'http://q' })?.href, 'socks5://p:1')
  assert.equal(proxyFor(plain, { https_proxy: 'socks5://p:1', HTTP_PROXY: 'http://q' })?.href, 'http://q/')
  assert.equal(proxyFor(plain, { HTTPS_PROXY: 'http://p' }), undefined)
  assert.throws(() => proxyFor(tls, { HTTPS_PROXY: 'ftp://me:secret@p' }), {
    message: 'HTTPS_PROXY: is not the URL of an http, https or socks5 proxy',
  })
})

function joinSockets(outside: Socket, inside: Socket): void {
  outside.pipe(inside).pipe(outside)
  for (const socket of [outside, inside]) socket.on('error', () => {})
}

/** Answers CONNECT for one user, and records the requested hosts. */
function httpProxy(asked: string[]): Server {
  const server = createHttpServer()
  server.on('connect', (request, outside: Socket) => {
    asked.push(request.url!)
    const [host, port] = request.url!.split(':')
    const known = request.headers['proxy-authorization'] === `Basic ${Buffer.from('me:secret').toString('base64')}`
    if (!known) return void outside.end('HTTP/1.1 407 Proxy Authentication Required\r\ncontent-length: 0\r\n\r\n')
    const inside = connect(Number(port), host)
    inside.on('connect', () => {
      outside.write('HTTP/1.1 200 OK\r\n\r\n')
      joinSockets(outside, inside)
    })
  })
  return server
}

/** SOCKS5 without authentication, RFC 1928: a greeting, then a request for a name or an IPv4 address. */
function socksProxy(asked: string[]): Server {
  return createServer(async outside => {
    await once(outside, 'data')
    outside.write(Buffer.of(5, 0))
    const [request] = (await once(outside, 'data')) as [Buffer]
    const host = request[3] === 1 ? request.subarray(4, 8).join('.') : request.subarray(5, 5 + request[4]!).toString()
    const port = request.readUInt16BE(request.length - 2)
    asked.push(`${host}:${port}`)
    const inside = connect(port, host)
    inside.on('connect', () => {
      outside.write(Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0))
      joinSockets(outside, inside)
    })
  })
}

describe('an API server behind a proxy', () => {
  const dir = mkdtempSync(join(tmpdir(), 'proxy-'))
  let api: ApiServer

  before(async () => {
    api = await startApiServer()
  })
  after(async () => {
    await api.stop()
    rmSync(dir, { recursive: true })
  })

  async function open(t: TestContext, proxy: Server, url: (port: number) => string) {
    proxy.listen(0, '127.0.0.1')
    await once(proxy, 'listening')
    const file = join(dir, 'config')
    const line = `proxy-url: ${url((proxy.address() as AddressInfo).port)}`
    writeFileSync(file, api.kubeconfig().replace(/^( *)server:/m, `$1${line}\n$1server:`))
    const connection = new Connection({ access: await loadAccess({ kubeconfig: file }), clock })
    t.after(() => {
      connection.close()
      proxy.close()
    })
    return connection
  }

  const kinds = [
    ['http', httpProxy, (port: number) => `http://me:secret@127.0.0.1:${port}`],
    ['socks5', socksProxy, (port: number) => `socks5://127.0.0.1:${port}`],
  ] as const
  for (const [name, proxy, url] of kinds)
    test(`${name}: requests and forwarded ports go through it`, async t => {
      const asked: string[] = []
      const connection = await open(t, proxy(asked), url)
      const { status } = await connection.request({ method: 'GET', path: '/api/v1/namespaces' })
      assert.deepEqual([status, asked], [200, [`127.0.0.1:${api.port}`]])
      await assert.rejects(forwardPort(connection, { namespace: 'default', name: 'none' }, 1), { code: 'NOT_FOUND' })
      assert.equal(asked.length, 2)
    })

  for (const [name, proxy, url] of kinds)
    test(`${name}: a watch ends if the server behind the proxy hangs`, async t => {
      const server = proxy([])
      const connection = await open(t, server, url)
      const accepted = once(server, 'connection')
      const watch = await connection.open({ method: 'GET', path: '/api/v1/namespaces?watch=true' })
      await connection.request({ method: 'GET', path: '/api' }) // the first events have arrived before its answer
      const [outside] = (await accepted) as [Socket]
      t.after(() => outside.destroy())
      outside.unpipe().resume()
      await Promise.all([assert.rejects(finished(watch.resume())), connection.test()])
      assert.equal((await connection.request({ method: 'GET', path: '/api' })).status, 200)
    })

  test('a refusal by the proxy does not count as one by the API server', async t => {
    const connection = await open(t, httpProxy([]), port => `http://127.0.0.1:${port}`)
    await assert.rejects(connection.request({ method: 'GET', path: '/api' }), {
      code: 'NETWORK',
      message: /^GET \/api: proxy 127\.0\.0\.1:\d+: HTTP status 407$/,
      failure: /^proxy 127/,
    })
  })
})
