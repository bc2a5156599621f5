import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { test } from 'node:test'
import { systemClock as clock } from '../system/clock.ts'
import type { Access } from './access.ts'
import { Connection } from './connection.ts'
import { openWebSocket } from './websocket.ts'

// An API server keeps the connection for 90 s, and a command would not end before.
test('the client closes a connection on which the upgrade was refused', { timeout: 20_000 }, async t => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close())
  const access: Access = {
    source: 'test',
    server: new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
    tls: { rejectUnauthorized: true },
    identity: async () => ({}),
    renew: () => false,
  }
  const refused = assert.rejects(openWebSocket(new Connection({ access, clock }), '/', 'v4'), { code: 'FORBIDDEN' })
  const [socket] = (await once(server, 'connection')) as [Socket]
  t.after(() => socket.destroy())
  await once(socket, 'data')
  socket.write('HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\n\r\nno')
  await Promise.all([refused, once(socket, 'close')])
})
