import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { before, describe, test } from 'node:test'
import { openCapture } from '../../../src/adapters/linux/index.ts'
import { formatAddress, parseAddress } from '../../../src/core/ip/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

describe("the kernel's filter of a capture", { skip: whyNoRoot() ?? false }, () => {
  before(() => {
    enterFreshNetwork()
    const addresses = [1, 2, 3].flatMap(host => [`192.0.2.${host}/32 dev lo`, `2001:db8::${host}/128 dev lo nodad`])
    const input = ['link set lo up', ...addresses.map(address => `addr add ${address}`)].join('\n')
    execFileSync('ip', ['-batch', '-'], { input })
  })

  for (const [type, network] of Object.entries({ udp4: '192.0.2.', udp6: '2001:db8::' }))
    test(`passes the handshakes and datagrams of one client with the ports of ${network}1, and no others`, async t => {
      const [service, client, other] = [`${network}1`, `${network}2`, `${network}3`]
      const ports = { TCP: [80, 81], UDP: [53] }
      const capture = openCapture({ addresses: [parseAddress(service)!], ports, client: parseAddress(client) })
      const server = createServer(socket => socket.end('content')).listen(80)
      const [echo, asker] = [createSocket(type as 'udp4'), createSocket(type as 'udp4')]
      t.after(() => [capture, server, echo, asker].map(one => one.close()))
      echo.on('message', (message, from) => echo.send(message, from.port, from.address)).bind(53, service)
      asker.bind(0, client)
      await Promise.all([server, echo, asker].map(one => once(one, 'listening')))
      const open = (localAddress: string, host: string, port: number) =>
        connect({ localAddress, host, port })
          .toArray()
          .catch(() => 'refused')
      await open(client, service, 82)
      await open(client, other, 80)
      await open(other, service, 80)
      await open(client, service, 80)
      await open(client, service, 81)
      asker.send('question', 53, service)
      await once(asker, 'message')
      const seen = capture.read().map(one => {
        assert.deepEqual([one.address, one.remote].map(formatAddress), [service, client])
        return 'port' in one && `${one.protocol} ${one.port} ${one.kind}`
      })
      const tcp = ['TCP 80 request', 'TCP 80 answer', 'TCP 81 request', 'TCP 81 reset']
      assert.deepEqual(seen, [...tcp, 'UDP 53 request', 'UDP 53 answer'])
    })
})
