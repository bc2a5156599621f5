import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { connect as connectTls } from 'node:tls'
import { selfSigned } from './self-signed.ts'
import { acceptPlainHttp, close, listen, openServer } from './server.ts'
import { parseTlsFlags } from './tls-options.ts'

const HOST = '127.0.0.1'
const LIMIT = 3
const TLS = { ...parseTlsFlags({}).options, ...selfSigned([HOST], Date.now()) }
const KINDS = ['HTTP', 'HTTPS', 'HTTP on a port of HTTPS'] as const

/** Resolves with the status line, or with `closed`. */
function get(socket: Socket, path = '/'): Promise<string> {
  if (socket.destroyed) return Promise.resolve('closed')
  socket.write(`GET ${path} HTTP/1.1\r\nhost: x\r\n\r\n`)
  return new Promise(resolve => {
    socket.once('data', data => resolve(String(data).split('\r\n')[0]!))
    socket.once('close', () => resolve('closed'))
  })
}

async function serve(t: TestContext, kind: (typeof KINDS)[number]) {
  const slow = new EventEmitter()
  async function answer({ pathname }: URL) {
    if (pathname === '/slow') {
      slow.emit('begun')
      await once(slow, 'finish')
    }
    return { body: 'ok' }
  }
  const server = openServer(answer, kind === 'HTTP' ? undefined : TLS)
  if (kind === 'HTTP on a port of HTTPS') acceptPlainHttp(server, () => true)
  const port = await listen(server, 0, HOST, LIMIT)
  t.after(() => close(server))
  return {
    async open(): Promise<Socket> {
      const socket = kind === 'HTTPS' ? connectTls(port, HOST, { rejectUnauthorized: false }) : connect(port, HOST)
      socket.on('error', () => {})
      await once(server, 'connection')
      return socket
    },
    async beginSlowRequest(socket: Socket) {
      const status = get(socket, '/slow')
      await once(slow, 'begun')
      return { status }
    },
    finishSlowRequests: () => slow.emit('finish'),
  }
}

const OK = 'HTTP/1.1 200 OK'

for (const kind of KINDS)
  describe(`at the limit of connections, with ${kind}`, () => {
    test('a new one replaces the one that has been idle for the longest time', async t => {
      const { open } = await serve(t, kind)
      const sockets = [await open(), await open(), await open()]
      await get(sockets[0]!)
      sockets.push(await open())
      assert.deepEqual(await Promise.all(sockets.map(socket => get(socket))), [OK, 'closed', OK, OK])
    })

    test('a running request outlasts any number of idle connections', async t => {
      const { open, beginSlowRequest, finishSlowRequests } = await serve(t, kind)
      const { status } = await beginSlowRequest(await open())
      for (let count = 0; count < 2 * LIMIT; count++) await open()
      finishSlowRequests()
      assert.equal(await status, OK)
    })

    test('if none is idle, a new one replaces the oldest', async t => {
      const { open, beginSlowRequest, finishSlowRequests } = await serve(t, kind)
      const requests = []
      for (let count = 0; count < LIMIT; count++) requests.push(await beginSlowRequest(await open()))
      assert.equal(await get(await open()), OK)
      finishSlowRequests()
      assert.deepEqual(await Promise.all(requests.map(({ status }) => status)), ['closed', OK, OK])
    })
  })
