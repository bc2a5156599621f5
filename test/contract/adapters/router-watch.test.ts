import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { linuxRouterWatch } from '../../../src/adapters/linux/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

const PORT = 179
const ip = (...commands: string[]) => execFileSync('ip', ['-batch', '-'], { input: commands.join('\n') })

const NETWORKS = [
  { network: '192.0.2.0/24', node: '192.0.2.10', router: '192.0.2.1', other: '192.0.2.2' },
  { network: '2001:db8::/64', node: '2001:db8::10', router: '2001:db8::1', other: '2001:db8::2' },
]
for (const { network, node, router, other } of NETWORKS)
  test(`a session with ${router} is unacknowledged only while the router is gone`, {
    skip: whyNoRoot() ?? false,
    timeout: 60_000,
  }, async t => {
    enterFreshNetwork()
    // Without its address on lo, packets for the router leave by a link on which nobody answers.
    ip('link add left type veth peer name right', 'link set left arp off up', 'link set right up', 'link set lo up')
    const addAddress = (address: string) => ip(`addr add ${address} dev lo ${address.includes(':') ? 'nodad' : ''}`)
    ip(`route add ${network} dev left`)
    for (const address of [node, router]) addAddress(address)
    const isUnacknowledged = (address = router, port = PORT) =>
      linuxRouterWatch.isUnacknowledged(parseAddress(address)!, port)
    assert.equal(isUnacknowledged(), false, 'there is no session')

    const server = createServer().listen(PORT)
    t.after(() => server.close())
    await once(server, 'listening')
    const session = connect({ host: router, port: PORT, localAddress: node })
    t.after(() => session.destroy())
    const [[accepted]] = await Promise.all([once(server, 'connection'), once(session, 'connect')])
    t.after(() => (accepted as Socket).destroy())
    assert.equal(isUnacknowledged(), false, 'the session works')

    ip(`addr del ${router} dev lo`)
    session.write('keepalive')
    while (!isUnacknowledged()) await setTimeout(50, undefined, { signal: t.signal })
    assert.deepEqual([isUnacknowledged(other), isUnacknowledged(router, PORT + 1)], [false, false])

    addAddress(router)
    while (isUnacknowledged()) await setTimeout(50, undefined, { signal: t.signal })
    assert.equal(String(await once(accepted, 'data')), 'keepalive')
  })
