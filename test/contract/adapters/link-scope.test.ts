/** Sockets reach a link-local address on the link that is named, whatever the name. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { before, describe, test } from 'node:test'
import { systemPortProbe } from '../../../src/adapters/system/port-probe.ts'
import { openUdp } from '../../../src/adapters/system/udp.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

/** All have the same address. A socket that has lost the name takes the first. */
const LINKS = ['eth0', 'to_tor', 'up@tor', 'bond0.10', '7']
const TIMEOUT_MS = 10_000

describe('link-local addresses', { skip: whyNoRoot() ?? false }, () => {
  before(() => {
    enterFreshNetwork()
    const commands = LINKS.flatMap((name, index) => [
      `link add name ${name} type veth peer name peer${index}`,
      `link set dev peer${index} addrgenmode none up`,
      `link set dev ${name} addrgenmode none up`,
      `address add fe80::1/64 dev ${name} nodad`,
    ])
    execFileSync('ip', ['-batch', '-'], { input: ['link set lo up', ...commands].join('\n') })
  })

  for (const scope of LINKS) {
    test(`a probe arrives on ${scope}`, async t => {
      let from: string | undefined
      const server = createServer(socket => {
        from = socket.remoteAddress
        socket.destroy()
      })
      await once(server.listen(0, '::'), 'listening')
      t.after(() => server.close())
      const { port } = server.address() as AddressInfo
      for (const protocol of ['http', 'tls'] as const) {
        from = undefined
        t.after(systemPortProbe({ address: parseAddress('fe80::1')!, scope, port, protocol }, () => {}))
        assert.equal(await waitFor(() => from, `the probe by ${protocol}`, TIMEOUT_MS), `fe80::1%${scope}`)
      }
    })

    test(`a datagram arrives on ${scope}`, async t => {
      const socket = await openUdp({ address: '::', port: 0 })
      t.after(() => socket.close())
      const senders: string[] = []
      socket.receive(({ from }) => senders.push(from))
      socket.send(Uint8Array.of(1), `fe80::1%${scope}`, socket.port)
      assert.equal(await waitFor(() => senders[0], 'the datagram', TIMEOUT_MS), `fe80::1%${scope}`)
    })
  }
})
