import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createHttpsServer } from 'node:https'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { type TestContext, test } from 'node:test'
import { connect as connectTls } from 'node:tls'
import { parse } from 'yaml'
import { type ApiServer, startApiServer } from '../../lab/apiserver/index.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { selfSigned } from '../http/index.ts'
import { systemClock } from '../system/clock.ts'
import { Http2Connection } from './http2.ts'
import { Connection, loadAccess } from './index.ts'

const LIST = { method: 'GET', path: '/api/v1/namespaces' } as const
const WATCH = { method: 'GET', path: '/api/v1/namespaces?watch=true' } as const

function folder(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'transport-'))
  t.after(() => rmSync(dir, { recursive: true }))
  return dir
}

async function start(t: TestContext, options: Parameters<typeof startApiServer>[0] = {}): Promise<ApiServer> {
  const api = await startApiServer(options)
  t.after(() => api.stop())
  return api
}

/** A TCP relay to the server. It counts connections, and can stop forwarding without closing them. */
class Line {
  connections = 0
  port = 0
  isFirstSilent = false
  readonly #sockets = new Set<Socket>()

  static async to(t: TestContext, target: number): Promise<Line> {
    const line = new Line()
    const server = createServer(outside => line.#join(outside, connect(target, '127.0.0.1')))
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    line.port = (server.address() as AddressInfo).port
    t.after(() => {
      server.close()
      for (const socket of line.#sockets) socket.destroy()
    })
    return line
  }

  /** Stops forwarding on the open connections. Later ones work. */
  silence(): void {
    for (const socket of this.#sockets) socket.unpipe().resume()
  }

  /** Closes all connections, like a server that stops. */
  end(): void {
    for (const socket of this.#sockets) socket.end()
  }

  #join(outside: Socket, inside: Socket): void {
    this.connections++
    outside.pipe(inside).pipe(outside)
    for (const socket of [outside, inside]) {
      this.#sockets.add(socket)
      socket.on('error', () => {})
    }
    if (this.isFirstSilent && this.connections === 1) this.silence()
  }
}

async function open(t: TestContext, kubeconfig: string) {
  const file = join(folder(t), 'config')
  writeFileSync(file, kubeconfig)
  const connection = new Connection({ access: await loadAccess({ kubeconfig: file }), clock: systemClock })
  t.after(() => connection.close())
  return connection
}

/** A connection to the server through a relay. */
async function openLine(t: TestContext, api: ApiServer) {
  const line = await Line.to(t, api.port)
  return { line, connection: await open(t, api.kubeconfig().replace(`:${api.port}`, `:${line.port}`)) }
}

const namespace = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })

/** Reads until the watch has reported the namespace. */
async function reports(watch: Readable, name: string): Promise<void> {
  for await (const chunk of watch.iterator({ destroyOnReturn: false })) if (String(chunk).includes(`"${name}"`)) return
  assert.fail('the watch ended')
}

test('watches and requests share one connection', async t => {
  const { line, connection } = await openLine(t, await start(t))
  const watches = await Promise.all(Array.from({ length: 14 }, () => connection.open(WATCH)))
  const answers = await Promise.all(Array.from({ length: 20 }, () => connection.request(LIST)))
  assert.deepEqual([...new Set(answers.map(({ status }) => status))], [200])
  assert.equal(line.connections, 1)
  for (const watch of watches) watch.destroy()
})

test('hundreds of simultaneous requests get complete answers', async t => {
  const { line, connection } = await openLine(t, await start(t))
  const texts = await Promise.all(Array.from({ length: 600 }, async () => (await connection.request(LIST)).text.length))
  assert.equal(new Set(texts).size, 1)
  assert.equal(line.connections, 1)
})

test('a truncated answer is an error', async t => {
  const api = await start(t)
  const { line, connection } = await openLine(t, api)
  const watch = await connection.open(WATCH)
  line.end()
  await assert.rejects(reports(watch, 'never'), { name: 'Error' })
})

test('for a server without HTTP/2, HTTP/1.1 is used', async t => {
  const pair = selfSigned(['127.0.0.1'], Date.now())
  const server = createHttpsServer(pair, (request, response) => response.end(request.httpVersion))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close())
  const cluster = {
    server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    'certificate-authority-data': Buffer.from(pair.cert).toString('base64'),
  }
  const contexts = [{ name: 'x', context: { cluster: 'x' } }]
  const connection = await open(
    t,
    JSON.stringify({ clusters: [{ name: 'x', cluster }], contexts, 'current-context': 'x' }),
  )
  for (let index = 0; index < 3; index++) assert.equal((await connection.request(LIST)).text, '1.1')
})

test('after a request without an answer the next one uses another connection', async t => {
  const { line, connection } = await openLine(t, await start(t))
  await connection.request(LIST)
  line.silence()
  await assert.rejects(connection.request({ ...LIST, timeoutMs: 100 }), { message: /no answer within 100 ms$/ })
  assert.equal((await connection.request(LIST)).status, 200)
  assert.equal(line.connections, 2)
})

test('a late request ends a dead connection with its watches, long before its own time limit', async t => {
  const { line, connection } = await openLine(t, await start(t))
  const watch = await connection.open(WATCH)
  await connection.request(LIST)
  const watchEnds = assert.rejects(reports(watch, 'never'))
  line.silence()
  await assert.rejects(connection.request(LIST), { message: /the server does not answer/ })
  await watchEnds
  assert.equal((await connection.request(LIST)).status, 200)
})

test('a server that accepts the connection and hangs is left for a second attempt', async t => {
  const { line, connection } = await openLine(t, await start(t))
  line.isFirstSilent = true
  assert.equal((await connection.request(LIST)).status, 200)
})

test('a stall of the client does not count against the time limit of a request', async t => {
  const { line, connection } = await openLine(t, await start(t))
  await connection.request(LIST)
  const answer = connection.request({ ...LIST, timeoutMs: 1500 })
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1600) // blocks the thread
  assert.equal((await answer).status, 200)
  assert.equal(line.connections, 1)
})

test('a test keeps a connection that answers, and replaces a dead one', async t => {
  const api = await start(t)
  const { line, connection } = await openLine(t, api)
  const watch = await connection.open(WATCH)
  await connection.test()
  api.objects.put(namespace('late'))
  await reports(watch, 'late')
  await connection.request(LIST)
  watch.on('error', () => {})
  line.silence()
  await connection.test()
  assert.equal((await connection.request(LIST)).status, 200)
})

test('a dead connection ends its watches, and an idle one does not', async t => {
  const api = await start(t)
  const line = await Line.to(t, api.port)
  const socket = connectTls({ port: line.port, host: '127.0.0.1', ca: api.caPem, ALPNProtocols: ['h2'] })
  await once(socket, 'secureConnect')
  const carrier = new Http2Connection(new URL(api.url), socket, { everyMs: 300, pongMs: 2000 })
  const headers = { authorization: 'Bearer admin-token' }
  const { body } = await carrier.send({ ...WATCH, headers }, new AbortController().signal)
  await new Promise(resolve => setTimeout(resolve, 1000)) // longer than the ping time limit
  api.objects.put(namespace('late'))
  await reports(body, 'late')
  line.silence()
  await assert.rejects(reports(body, 'never'))
  assert.equal(carrier.usable, false)
})

const renewals: [string, (dir: string) => object][] = [
  ['in its files', dir => ({ 'client-certificate': `${dir}/cert`, 'client-key': `${dir}/key` })],
  [
    'by a plugin',
    dir => ({
      exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'cat', args: [`${dir}/credential`] },
    }),
  ],
]
for (const [how, userOf] of renewals)
  test(`a client certificate that is renewed ${how} is used next, and open answers continue`, async t => {
    const api = await start(t)
    const dir = folder(t)
    const renew = async (user: string) => {
      const { users } = parse(await api.certificateKubeconfig(user, ['system:masters']))
      const [cert, key] = ['certificate', 'key'].map(part => atob(users[0].user[`client-${part}-data`])) as [
        string,
        string,
      ]
      const expired = { expirationTimestamp: '2020-01-01T00:00:00Z' } // so that the plugin is asked each time
      const status = { clientCertificateData: cert, clientKeyData: key, ...expired }
      writeFileSync(join(dir, 'cert'), cert)
      writeFileSync(join(dir, 'key'), key)
      writeFileSync(join(dir, 'credential'), JSON.stringify({ kind: 'ExecCredential', status }))
    }
    await renew('first')
    const config = parse(api.kubeconfig())
    config.users[0].user = userOf(dir)
    const connection = await open(t, JSON.stringify(config))
    const whoAmI = async () => {
      const body = JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' })
      const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
      const { text } = await connection.request({ method: 'POST', path, body })
      return JSON.parse(text).status.userInfo.username
    }
    const watch = await connection.open(WATCH)
    assert.equal(await whoAmI(), 'first')
    await renew('second')
    assert.equal(await whoAmI(), 'second')
    api.objects.put(namespace('late'))
    await reports(watch, 'late')
    watch.destroy()
  })

test('a new CA is trusted once its file has it, and until then the connection is not ready', async t => {
  const first = await startApiServer()
  const dir = folder(t)
  writeFileSync(join(dir, 'ca.crt'), first.caPem!)
  writeFileSync(join(dir, 'token'), 'admin-token')
  const env = { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: String(first.port) }
  const clock = new FakeClock()
  const connection = new Connection({ access: await loadAccess({ env, home: dir, serviceAccountDir: dir }), clock })
  t.after(() => connection.close())
  assert.equal((await connection.request(LIST)).status, 200)
  await first.stop()
  const second = await start(t, { port: first.port })
  const refused = () => assert.rejects(connection.request(LIST), { code: 'NETWORK', message: /certificate/ })
  await refused()
  assert.equal(connection.ready(), true, 'it may be a restart')
  clock.advance(60_000)
  await refused()
  assert.match(String(connection.ready()), /^the API server is unreachable: GET .*certificate/)
  assert.equal(connection.refusedCertificate?.problem, 'unknownIssuer')
  writeFileSync(join(dir, 'ca.crt'), second.caPem!)
  assert.equal((await connection.request(LIST)).status, 200)
  assert.equal(connection.refusedCertificate, undefined)
  assert.equal(connection.ready(), true)
  writeFileSync(join(dir, 'token'), 'expired')
  await connection.request(LIST)
  clock.advance(60_000)
  assert.equal((await connection.request(LIST)).status, 401)
  assert.match(String(connection.ready()), /does not accept the credentials/)
})

test('a new token is used at the next check of the files, or at once after a 401', async t => {
  let nowMs = 0
  t.mock.method(performance, 'now', () => nowMs)
  const api = await start(t)
  const dir = folder(t)
  writeFileSync(join(dir, 'ca.crt'), api.caPem!)
  writeFileSync(join(dir, 'token'), 'first')
  const env = { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: String(api.port) }
  const access = await loadAccess({ env, home: dir, serviceAccountDir: dir, checkEveryMs: 1000 })
  const connection = new Connection({ access, clock: new FakeClock() })
  t.after(() => connection.close())
  await access.identity()
  writeFileSync(join(dir, 'token'), 'second')
  assert.equal((await access.identity()).token, 'first')
  nowMs = 1000
  assert.equal((await access.identity()).token, 'second')
  writeFileSync(join(dir, 'token'), 'admin-token')
  assert.equal((await connection.request(LIST)).status, 200)
})
