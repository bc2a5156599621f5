/** The FRR of a speaker's pod, beside the idle bfdd of frr-k8s. */
import assert from 'node:assert/strict'
import { createSocket, type SocketType } from 'node:dgram'
import { once } from 'node:events'
import { type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../../src/lab/index.ts'
import { isolateLoopback } from '../framework/lab/loopback.ts'
import { FrrPod } from '../framework/routers/frr-pod.ts'
import { whyNoBgp } from './bgp-scene.ts'

isolateLoopback()

const PORT = 3784
const PEERS = 40

/**
 * Binds as bfdd does. The returned function sends a packet for each of many peers, and counts those that arrive here.
 */
async function idleDaemon(t: TestContext, type: SocketType, address: string): Promise<() => Promise<number>> {
  const socket = createSocket({ type, reuseAddr: true, reusePort: true, ipv6Only: type === 'udp6' })
  t.after(() => socket.close())
  process.seteuid!('frr') // only sockets of one user share the packets
  socket.bind(PORT)
  await once(socket, 'listening')
  process.seteuid!(0)
  let arrived = 0
  socket.on('message', () => arrived++)
  return async () => {
    arrived = 0
    for (let count = 0; count < PEERS; count++) {
      const peer = createSocket(type)
      await new Promise(resolve => peer.send('x', PORT, address, resolve))
      peer.close()
    }
    await sleep(100)
    return arrived
  }
}

test('FRR mode gets all BFD packets, although another bfdd has the port', { skip: whyNoBgp() }, async t => {
  const others = [await idleDaemon(t, 'udp4', '127.0.0.1'), await idleDaemon(t, 'udp6', '::1')]
  for (const count of others) assert.equal(await count(), PEERS)
  const pod = new FrrPod()
  t.after(() => pod.stop())
  await pod.start()
  for (const count of others) await waitFor(async () => (await count()) === 0, 'no packet to reach the other bfdd')
})
