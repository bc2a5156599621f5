import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { Endpoint } from '../../../protocols/heartbeat/index.ts'
import { freePort } from '../../../testing/network/free-port.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { LinuxHeartbeats } from './heartbeats.ts'
import { HeartbeatThread } from './thread.ts'

for (const [when, lateMs, expected] of [
  ['in time reads every packet', 0, ['1', '2', '3']],
  ['late reads only the last packet of a peer', 1000, ['3']],
] as const)
  test(`a thread that is ${when}`, { skip: whyNoLinux() }, async t => {
    const [clock, port, address] = [new FakeClock(), await freePort(), parseAddress('127.0.0.1')!]
    const follow = () => () => {}
    const heartbeats = new LinuxHeartbeats({ node: 'a', address, port, secrets: [], clock, follow, refused() {} })
    const thread = new HeartbeatThread(heartbeats.taskData().data)
    const peer = createSocket('udp4')
    t.after(async () => {
      peer.close()
      thread.close()
      await heartbeats.stop()
    })
    await heartbeats.start()
    thread.turn(0, place => place === 0)
    const received: string[] = []
    t.mock.method(Endpoint.prototype, 'receive', (bytes: Uint8Array) => received.push(Buffer.from(bytes).toString()))
    const send = promisify<string, number, string>(peer.send).bind(peer)
    for (const text of ['1', '2', '3']) await send(text, port, '127.0.0.1')
    thread.turn(thread.nextMs + lateMs, place => place === 1)
    assert.deepEqual(received, expected)
  })
