/** No request ends one of our servers. They run in this process, where an error that nothing catches fails the test. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { type TestContext, test } from 'node:test'
import { connect as connectTls } from 'node:tls'
import {
  MetricsServer,
  ProbeServer,
  parseTlsFlags,
  selfSigned,
  WebhookServer,
} from '../../../src/adapters/http/index.ts'
import { servePage } from '../../../src/apps/console/server.ts'
import { startApiServer } from '../../../src/lab/apiserver/index.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { FakeLog } from '../../../src/testing/system/fake-log.ts'

interface Served {
  readonly port: number
  readonly isTls?: boolean
  /** Paths that lead to the server's handlers. */
  readonly paths: readonly string[]
  /** Header lines that a request needs to get there. */
  readonly headers?: readonly string[]
}

const host = '127.0.0.1'
const common = { clock: new FakeClock(), log: new FakeLog(), port: 0, host, tls: parseTlsFlags({}).options }

function broken(): never {
  throw new Error('broken')
}

const SERVERS: Readonly<Record<string, (t: TestContext) => Promise<Served>>> = {
  async 'health probes'(t) {
    const server = new ProbeServer({ ...common, readyz: { broken } })
    await server.start()
    t.after(() => server.stop())
    return { port: server.port, paths: ['/readyz'] }
  },
  async 'metrics and debug, also of frr-metrics'(t) {
    const routes = { '/broken': broken, '/empty': () => ({}) as never }
    const server = new MetricsServer({ ...common, authorize: async () => 'ok', routes })
    await server.start()
    t.after(() => server.stop())
    return { port: server.port, isTls: true, paths: Object.keys(routes) }
  },
  async webhooks(t) {
    const handlers = { '/broken': broken, '/echo': async (body: unknown) => ({ status: 200, body: body as object }) }
    const server = new WebhookServer({ ...common, http2: false, handlers })
    await server.start()
    server.use(selfSigned([host], Date.now()))
    t.after(() => server.stop())
    return { port: server.port, isTls: true, paths: Object.keys(handlers) }
  },
  async 'metallbctl ui'(t) {
    let address = ''
    const server = await servePage(0, { streams: { broken }, actions: { broken } }, url => {
      address = url
    })
    t.after(() => server.close())
    const { origin, port } = new URL(address)
    const { headers } = await fetch(address, { redirect: 'manual' })
    return {
      port: Number(port),
      paths: [`${headers.get('location')}broken`],
      headers: [`cookie: ${headers.get('set-cookie')}`, `origin: ${origin}`],
    }
  },
  async "the lab's API server"(t) {
    const server = await startApiServer({ plainHttp: true })
    t.after(() => server.stop())
    t.mock.method(console, 'error', () => {})
    return { port: Number(new URL(server.url).port), paths: ['/api/v1/namespaces'] }
  },
}

const ODD_TARGETS = ['//', '//:', '/%', '/\\', 'http://[', '*']
/** Too deep for JSON.stringify, but not for JSON.parse. */
const DEEP = '['.repeat(50_000) + ']'.repeat(50_000)

function requestsTo({ port, paths, headers = [] }: Served): string[] {
  const head = (method: string, target: string, ...more: string[]) =>
    [`${method} ${target} HTTP/1.1`, `host: ${host}:${port}`, ...headers, ...more, '', ''].join('\r\n')
  const post = (target: string, body: string, length = body.length) =>
    head('POST', target, 'content-type: application/json', `content-length: ${length}`) + body
  return [
    'not HTTP\r\n\r\n',
    ...[...ODD_TARGETS, ...paths].flatMap(target => [
      head('GET', target),
      head('GET', target, 'connection: upgrade', 'upgrade: websocket'),
      post(target, DEEP),
      post(target, '{"the rest never comes', 1000),
    ]),
  ]
}

/** Resolves with the first bytes of the answer, or with none if the connection ends first. */
async function send({ port, isTls }: Served, text: string, leave?: 'close' | 'reset'): Promise<string> {
  const tcp = connect(port, host).on('error', () => {})
  const socket = isTls ? connectTls({ socket: tcp, rejectUnauthorized: false }) : tcp
  socket.on('error', () => {})
  await once(socket, isTls ? 'secureConnect' : 'connect')
  await new Promise(resolve => socket.write(text, resolve))
  if (leave === 'close') socket.end()
  if (leave === 'reset') tcp.resetAndDestroy()
  const answer = await new Promise(resolve => socket.once('data', resolve).once('close', () => resolve('')))
  socket.destroy()
  return String(answer)
}

for (const [name, start] of Object.entries(SERVERS))
  test(`${name}: odd requests, clients that leave and handlers that fail do not end the server`, async t => {
    const served = await start(t)
    for (const request of requestsTo(served)) {
      await send(served, request, 'close')
      await send(served, request, 'reset')
    }
    assert.match(await send(served, `GET /none HTTP/1.1\r\nhost: ${host}\r\n\r\n`), /^HTTP\/1\.1 40\d/)
  })
