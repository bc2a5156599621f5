import assert from 'node:assert/strict'
import { once } from 'node:events'
import { constants, createServer, type ServerHttp2Stream } from 'node:http2'
import { type AddressInfo, connect, createServer as createTcpServer, type Socket } from 'node:net'
import { type TestContext, test } from 'node:test'
import { requestAborter } from './abort.ts'
import { Http2Connection } from './http2.ts'

const LIMIT = 4 << 20

/** Fetches from a server that sends the status 200, and leaves the body to `write`. */
async function fetchFrom(
  t: TestContext,
  write: (stream: ServerHttp2Stream, client: Socket) => void,
  signal = requestAborter(undefined).signal,
) {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const socket = connect(port, '127.0.0.1')
  server.on('stream', (stream: ServerHttp2Stream) => {
    stream.on('error', () => {}).respond()
    write(stream, socket)
  })
  t.after(() => {
    socket.destroy()
    server.close()
  })
  const carrier = new Http2Connection(new URL(`http://127.0.0.1:${port}`), socket)
  return await carrier.fetch({ method: 'GET', path: '/', headers: {} }, signal, LIMIT)
}

test('an answer of many frames is read whole, also where a frame ends inside a character', async t => {
  const sent = '€'.repeat(1 << 20)
  const { status, text } = await fetchFrom(t, stream => stream.end(sent))
  assert.deepEqual([status, text === sent], [200, true])
})

test('an answer above the limit is refused', async t => {
  const fetching = fetchFrom(t, stream => stream.end('x'.repeat(LIMIT + 1)))
  await assert.rejects(fetching, { code: 'MALFORMED' })
})

test('an answer is not taken as complete if the connection ends within it', async t => {
  // More than the stream's window, so the client has read a part when the write completes.
  const fetching = fetchFrom(t, (stream, client) => stream.write('x'.repeat(LIMIT / 2), () => client.destroy()))
  await assert.rejects(fetching, /ended within the answer/)
})

for (const [how, caller] of [
  ['without', undefined],
  ['with', new AbortController().signal],
] as const)
  test(`an aborted request ${how} a signal of the caller is cancelled on the server`, async t => {
    const aborter = requestAborter(caller)
    let reset: Promise<number> | undefined
    const abort = (stream: ServerHttp2Stream) => {
      reset = new Promise(resolve => stream.on('close', () => resolve(stream.rstCode)))
      aborter.abort(new Error('too late'))
    }
    await assert.rejects(fetchFrom(t, abort, aborter.signal), /aborted/)
    assert.equal(await reset, constants.NGHTTP2_CANCEL)
    await assert.rejects(
      fetchFrom(t, stream => stream.end(), aborter.signal),
      /too late/,
    )
  })

test('a closed connection frees its socket, also if the server hangs', async t => {
  const server = createTcpServer({ pauseOnConnect: true }, accepted => t.after(() => accepted.destroy()))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close())
  const { port } = server.address() as AddressInfo
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect')
  new Http2Connection(new URL(`http://127.0.0.1:${port}`), socket).close()
  await once(socket, 'close')
})
