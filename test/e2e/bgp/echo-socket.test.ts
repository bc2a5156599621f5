import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EchoSocket } from '../../../src/adapters/linux/heartbeat/echo-socket.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { whyNoRoot } from '../../framework/skip.ts'

for (const text of ['127.0.0.1', '::1'])
  test(`the kernel at ${text} replies, and only the reply to the own request counts`, {
    skip: whyNoRoot(),
  }, async t => {
    const address = parseAddress(text)!
    const sockets = [new EchoSocket(address), new EchoSocket(address)]
    for (const socket of sockets) {
      t.after(() => socket.close())
      socket.send(address)
    }
    for (const socket of sockets.reverse()) {
      const replies: string[] = []
      await waitFor(() => {
        socket.receive(from => replies.push(from))
        return replies.length > 0
      }, 'a reply')
      assert.deepEqual(replies, [text])
    }
  })
