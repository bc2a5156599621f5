/** Keeping connections, with real conntrack and DNAT, in both IP families. The slow file beside it has the faults. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ADDRESSES, allAre, COUNT, KeepingLab } from '../../framework/lab/keep-connections-lab.ts'
import { whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'
import { usePorts } from '../../framework/traffic/connections/index.ts'
import { urlOf } from '../../framework/traffic/url.ts'

test('keeping connections', { skip: whyNoRoot() ?? whyNotInstalled('nft', 'curl', 'conntrack') }, async t => {
  const net = await KeepingLab.start('keeping')
  const { lab, client } = net
  t.after(() => lab.close())

  await t.test('without the option a move resets them', async t => {
    const open = await net.openThrough(t, 1)
    await net.routeTo(2)
    await allAre('broken', open)
    await net.sh('node1', 'conntrack -F')
  })

  const first = await net.openThrough(t, 1)
  await lab.keepConnections.start(['--return-path=true'])
  await net.hasHop(2, 'first_hop', 1)
  const second = await net.openThrough(t, 2)

  await t.test('they survive two moves in a row, beside the return path', async () => {
    await net.hasHop(1, 'next_hop', 2)
    await net.hasHop(3, 'first_hop', 1)
    await net.routeTo(3)
    await allAre('alive', first, second)
    assert.doesNotMatch(
      await net.sh('node2', 'nft list set ip metallb-return-path routers_by_name'),
      /02:00:00:00:00:1/,
    )
  })

  await t.test("the rules answer a speaker's query", async () => {
    const query = `dgram.createSocket('udp4', () => process.exit()).send('mkc\\x04', 7948, '127.0.0.1')`
    assert.equal((await lab.node(1).exec([process.execPath, '-e', query])).code, 0)
  })

  await t.test('a firewall that was saved with the rules can be loaded, also without the interfaces', async () => {
    await net.sh('node1', 'nft list ruleset | unshare --net nft -f -')
  })

  await t.test('a node counts the connections that pass through it', async () => {
    const countOn = async (node: string) =>
      JSON.parse(await net.sh(node, "curl --noproxy '*' 127.0.0.1:17474/connections"))
    assert.deepEqual(await countOn('node1'), Object.fromEntries(ADDRESSES.map(address => [address, COUNT / 2])))
    assert.deepEqual(await countOn('node3'), {})
  })

  await t.test('"too big" reaches the node that has the connection', async () => {
    // The client's packets go to node2. The router's own, which are its errors, go to node3.
    const { address, address6 } = lab.plan.nodes[1]!
    const narrow = (ip: string, via: string, to: string) =>
      `${ip} route add default via ${via} table 7; ${ip} rule add iif behind table 7
      ${ip} route add ${to} dev behind mtu lock 1300`
    await net.sh('router', `${narrow('ip', address, client.address)}; ${narrow('ip -6', address6, 'fd00:10:98::2')}`)
    for (const url of ADDRESSES.map(urlOf))
      assert.equal(await net.sh('behind', `curl -gm20 --noproxy '*' ${url}/download | head -c 9000 | wc -c`), '9000\n')
    await net.sh('router', 'ip rule del table 7; ip -6 rule del table 7')
  })

  await t.test('they survive a move to a node that has a closed connection on the same ports', async t => {
    const firstPort = 3000
    await net.routeTo(1)
    await usePorts(client, ADDRESSES, COUNT, firstPort)
    const reusing = await net.openThrough(t, 2, firstPort)
    await net.routeTo(1)
    await allAre('alive', reusing)
    await net.routeTo(3)
  })

  await t.test('one that no node knows is reset', async () => {
    await net.sh('node1', 'conntrack -F')
    await allAre('broken', first)
    await allAre('alive', second)
  })

  await t.test('those of a node whose programs hang are reset', async t => {
    t.after(() => lab.heal())
    lab.freeze('node2')
    await net.reports(1, 'hung')
    await net.hasHop(1, 'next_hop', undefined)
    await allAre('broken', second)
  })

  await t.test('nothing stays when the DaemonSet is gone, the option is turned off, or after a rollback', async () => {
    await net.endProcess(1, 'SIGTERM')
    assert.doesNotMatch(await net.sh('node1', 'nft list tables'), /metallb/)
    await net.endProcess(2, 'SIGKILL')
    await net.sh('node2', `nft 'add table ip metallb-newer { comment "MetalLB node agent"; }'`)
    await lab.keepConnections.startOn('node2', ['--return-path=true', '--keep-connections-port=0'])
    assert.doesNotMatch(await net.sh('node2', 'nft list tables'), /keep|newer/)
  })
})
