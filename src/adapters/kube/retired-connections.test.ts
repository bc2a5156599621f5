/** Watches and requests on a connection that takes no new requests: after GOAWAY, a time-out or a new certificate. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import {
  constants,
  createSecureServer,
  type Http2ServerRequest,
  type Http2ServerResponse,
  type SecureServerOptions,
} from 'node:http2'
import type { AddressInfo, Socket } from 'node:net'
import { type TestContext, test } from 'node:test'
import { services } from '../../api/index.ts'
import { waitFor } from '../../lab/wait.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { selfSigned } from '../http/index.ts'
import { systemRandom } from '../system/random.ts'
import { KubeClient } from './client.ts'
import { Connection } from './connection.ts'
import { Reflector } from './reflector.ts'

const PAIR = selfSigned(['127.0.0.1'], Date.now())
const POST = { method: 'POST', path: '/write', body: '{}' } as const
const LIST_END = { resourceVersion: '7', annotations: { 'k8s.io/initial-events-end': 'true' } }
const HTTP_1 = { allowHTTP1: true, ALPNCallback: () => 'http/1.1' }

interface Received {
  readonly request: Http2ServerRequest
  readonly response: Http2ServerResponse
}

/** The server accepts watches and tells its version. The test answers all other requests, and moves the clock. */
async function start(t: TestContext, options: SecureServerOptions = {}) {
  const watches: Received[] = []
  const writes: Received[] = []
  const lists: string[] = []
  const sockets: Socket[] = []
  const server = createSecureServer({ ...PAIR, ...options }, (request, response) => {
    if (request.url === POST.path) writes.push({ request, response })
    else if (request.url.includes('watch=true')) {
      watches.push({ request, response })
      response.write('\n')
    } else {
      lists.push(request.url)
      response.end(JSON.stringify({ metadata: { resourceVersion: '7' }, items: [] }))
    }
  })
  server.on('connection', socket => sockets.push(socket)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const identity = {}
  const access = {
    source: 'test',
    server: new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`),
    tls: { ca: PAIR.cert, rejectUnauthorized: true },
    identity: async () => ({ ...identity }),
    renew: () => false,
  }
  const clock = new FakeClock()
  const log = new FakeLog()
  const connection = new Connection({ access, clock })
  const client = new KubeClient(connection, systemRandom)
  const reflector = new Reflector({ client, clock, random: systemRandom, log, streamsLists: true }, services)
  t.after(async () => {
    await reflector.stop()
    connection.close()
    server.close()
    for (const socket of sockets) socket.destroy()
  })

  function send(watch: Received, type: string, metadata: object): void {
    watch.response.write(`${JSON.stringify({ type, object: { metadata } })}\n`)
  }

  return {
    access,
    identity,
    clock,
    connection,
    reflector,
    watches,
    writes,
    lists,
    send,
    async beginList(): Promise<Received> {
      reflector.start()
      return await waitFor(() => watches[0], 'a watch')
    },
    async endList(): Promise<void> {
      send(watches[0]!, 'BOOKMARK', LIST_END)
      await reflector.whenSynced()
    },
    /** The first watch stays silent, as on a server that hangs. */
    async expectMove(): Promise<void> {
      const next = await waitFor(() => {
        if (watches.length === 1 && clock.monotonic() < 8000) clock.advance(500)
        return watches[1]
      }, 'the watch to move')
      assert.match(next.request.url, /resourceVersion=7&/)
      send(next, 'ADDED', { name: 'new', resourceVersion: '8' })
      await waitFor(() => reflector.get({ name: 'new' }), 'the new Service')
      assert.equal(reflector.isBehind, false)
    },
  }
}

async function watching(t: TestContext, options?: SecureServerOptions) {
  const setup = await start(t, options)
  await setup.beginList()
  await setup.endList()
  return setup
}

/** Refuses the requests after this one. */
function goAway({ request: { stream } }: Received): void {
  stream.session!.goaway(constants.NGHTTP2_NO_ERROR, stream.id)
}

test('after GOAWAY a watch continues on another connection, without any list', async t => {
  const { watches, lists, expectMove } = await watching(t)
  goAway(watches[0]!)
  await expectMove()
  assert.deepEqual(lists, [])
})

test('a streamed list is finished before its watch moves', async t => {
  const { beginList, endList, send, reflector, clock, lists, expectMove } = await start(t)
  const watch = await beginList()
  goAway(watch)
  send(watch, 'ADDED', { name: 'old', resourceVersion: '5' })
  await waitFor(() => reflector.status().silentMs !== undefined, 'the first object')
  clock.advance(4000)
  await endList()
  await expectMove()
  assert.deepEqual([reflector.list().length, lists], [2, []])
})

test('a watch leaves a connection that is replaced after a time-out', async t => {
  const { connection, clock, writes, lists, expectMove } = await watching(t)
  const late = connection.request({ ...POST, timeoutMs: 100 })
  await waitFor(() => writes[0], 'the request')
  clock.advance(100)
  const next = connection.request({ method: 'GET', path: '/next' }) // before the answer to the ping
  await assert.rejects(late, /no answer within/)
  await next
  await expectMove()
  assert.deepEqual(lists, ['/next', '/api/v1/services?limit=1'])
})

test('with HTTP/1.1, which has no pings, a watch moves after a time-out', async t => {
  const { connection, clock, writes, expectMove } = await watching(t, HTTP_1)
  const late = connection.request({ ...POST, timeoutMs: 100 })
  await waitFor(() => writes[0], 'the request')
  clock.advance(100)
  await assert.rejects(late, /no answer within/)
  await expectMove()
})

test('a watch follows a new client certificate', async t => {
  const { connection, identity, expectMove } = await watching(t)
  Object.assign(identity, PAIR)
  await connection.request({ method: 'GET', path: '/next' })
  await expectMove()
})

test('with HTTP/1.1, new connections trust a new CA', async t => {
  const { connection, access } = await start(t, HTTP_1)
  const version = () => connection.request({ method: 'GET', path: '/version' })
  await version()
  access.tls = { ...access.tls, ca: selfSigned(['127.0.0.1'], Date.now()).cert }
  await assert.rejects(version(), /certificate/)
})

test('writes that GOAWAY refuses are sent again, also those that waited for a free stream', async t => {
  const { connection, writes } = await start(t, { settings: { maxConcurrentStreams: 2 } })
  await connection.request({ method: 'GET', path: '/settings' })
  const answers = Promise.all([1, 2, 3].map(() => connection.request(POST)))
  await waitFor(() => writes.length === 2, 'two requests')
  goAway(writes[0]!)
  writes[0]!.response.end('first')
  await Promise.race([answers, waitFor(() => writes.length === 4, 'the two others')])
  for (const { response } of writes.slice(2)) response.end('again')
  assert.deepEqual(
    (await answers).map(({ text }) => text),
    ['first', 'again', 'again'],
  )
})

const RESETS = [
  ['a write that is always refused is given up', constants.NGHTTP2_REFUSED_STREAM, 6],
  ['a write that the server may have started is not repeated', constants.NGHTTP2_INTERNAL_ERROR, 1],
] as const
for (const [name, code, attempts] of RESETS)
  test(name, async t => {
    const { connection, writes } = await start(t)
    const fails = assert.rejects(connection.request(POST), { code: 'NETWORK' })
    for (let index = 0; index < attempts; index++)
      (await waitFor(() => writes[index], 'an attempt')).request.stream.close(code)
    await fails
    assert.equal(writes.length, attempts)
  })
