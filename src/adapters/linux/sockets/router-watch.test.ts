import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { linuxRouterWatch } from './router-watch.ts'

const skip = whyNoLinux()

test('the connection of another program is found by its remote address, and one of this process is not', {
  skip,
}, async t => {
  const server = createServer().listen(0, '127.0.0.7')
  t.after(() => server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const isConnected = (address: string) => linuxRouterWatch.isConnected(parseAddress(address)!, port)
  const client = connect(port, '127.0.0.7')
  t.after(() => client.destroy())
  await once(server, 'connection')
  assert.equal(isConnected('127.0.0.7'), false)
  const other = spawn(process.execPath, ['-e', `require('node:net').connect(${port}, '127.0.0.7')`])
  t.after(() => other.kill())
  await once(server, 'connection')
  assert.deepEqual([isConnected('127.0.0.7'), isConnected('127.0.0.8')], [true, false])
})

test('a UDP port of this process is not taken', { skip }, async t => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1')
  t.after(() => socket.close())
  await once(socket, 'listening')
  assert.equal(linuxRouterWatch.isTaken(socket.address().port), false)
})
