/**
 * Keeping connections whose packets conntrack finds outside the window: those on the ports of a closed connection must
 * reach their node, and the stray ones of a living connection must cause no reset.
 */
import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { waitFor } from '../../../src/lab/index.ts'
import { LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { ADDRESSES, allAre, COUNT, KeepingLab } from '../../framework/lab/keep-connections-lab.ts'
import { whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'
import { usePorts } from '../../framework/traffic/connections/index.ts'

const FIRST_PORT = 3000

/** node1 to node3 have had connections, so a packet visits them in this order. */
async function start(t: TestContext, prepare?: (net: KeepingLab) => Promise<unknown>): Promise<KeepingLab> {
  const net = await KeepingLab.start('out-of-window')
  t.after(() => net.lab.close())
  await net.lab.keepConnections.start()
  await prepare?.(net)
  for (const node of [1, 2, 3]) await net.fetchThrough(node)
  await net.hasHop(1, 'first_hop', 2)
  await net.hasHop(2, 'next_hop', 3)
  await net.hasHop(4, 'first_hop', 1)
  return net
}

async function closeThrough(net: KeepingLab, node: number): Promise<void> {
  await net.routeTo(node)
  await usePorts(net.client, ADDRESSES, COUNT, FIRST_PORT)
}

/**
 * Opens connections through node1, and has the router spoil the sequence number of some of their packets until one of
 * each connection has been passed to the node `last`. The client would accept a reset in answer to such a packet.
 */
async function survivesStrayPackets(t: TestContext, net: KeepingLab, last: number): Promise<void> {
  const open = await net.openThrough(t, 1, FIRST_PORT)
  await net.sh(
    `node${last}`,
    `nft 'table inet seen { set ports { typeof tcp sport; flags dynamic; }
    chain c { type filter hook prerouting priority -500
    ip ttl 129-191 tcp dport 80 add @ports { tcp sport }
    ip6 hoplimit 129-191 tcp dport 80 add @ports { tcp sport }; }; }'`,
  )
  // One of two opposite numbers lies beyond the window. Conntrack takes the other for a retransmission.
  await net.sh(
    'router',
    `nft 'table inet spoil { chain c { type filter hook forward priority 0
    tcp dport 80 numgen random mod 4 0 tcp sequence set 0 accept
    tcp dport 80 numgen random mod 3 0 tcp sequence set 0x80000000; }; }'`,
  )
  await waitFor(async () => {
    assert.deepEqual(open.errors, [])
    const ports = await net.sh(`node${last}`, 'nft list set inet seen ports')
    return ports.match(/\b30\d\d\b/g)?.length === COUNT
  }, 'a stray packet of each connection')
  await net.sh('router', 'nft delete table inet spoil')
  await allAre('alive', open)
}

describe('packets outside the window', { skip: whyNoRoot() ?? whyNotInstalled('nft', 'curl') }, () => {
  test('reach their connection past nodes that have a closed one on the same ports', async t => {
    const net = await start(t)
    for (const node of [1, 2]) await closeThrough(net, node)
    const open = await net.openThrough(t, 3, FIRST_PORT)
    for (const node of [1, 2, 4]) {
      await net.routeTo(node)
      await allAre('alive', open)
    }
  })

  test('cause no reset at the last node', async t => {
    await survivesStrayPackets(t, await start(t), 3)
  })

  test('cause no reset at a node whose conntrack would give them to the Pod of a closed connection', async t => {
    const net = await start(t)
    await net.sh('node3', 'sysctl -w net.netfilter.nf_conntrack_tcp_be_liberal=1')
    await net.sh('pod.default.web', 'sysctl -w net.ipv4.tcp_max_tw_buckets=0') // a Pod forgets before conntrack does
    await closeThrough(net, 3)
    await survivesStrayPackets(t, net, 3)
  })

  for (const earlier of [2, 3])
    test(`cause no reset if node${earlier} has an agent of the last release`, needs(LAST_RELEASE), async t => {
      const net = await start(t, net => net.runRelease(t, earlier, LAST_RELEASE))
      await survivesStrayPackets(t, net, earlier)
    })
})
