/** Keeping connections while nodes, processes and the network fail. */
import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { DEMO_MANIFEST, startLab, waitFor } from '../../../src/lab/index.ts'
import { LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { ADDRESSES, allAre, KeepingLab, TABLE } from '../../framework/lab/keep-connections-lab.ts'
import { whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'
import { failProxyCheck } from '../proxy-health.ts'

/** Longer than a silent node counts as a holder. */
const SILENCE_MS = 5000

/** The other nodes give up a holder well within this time. */
const OUTAGE_MS = 20_000

/** kubelet waits this long after the third kill. */
const BACK_OFF_MS = 40_000

const skip = whyNoRoot() ?? whyNotInstalled('nft', 'curl', 'conntrack')
let labs = 0

async function start(t: TestContext, nodes?: number): Promise<KeepingLab> {
  const net = await KeepingLab.start(`keeping-slow${++labs}`, nodes)
  t.after(() => net.lab.close())
  return net
}

/** node1 and node2 have connections, and node3 has the addresses. */
async function afterTwoMoves(t: TestContext) {
  const net = await start(t)
  await net.lab.keepConnections.start()
  const first = await net.openThrough(t, 1)
  await net.hasHop(2, 'first_hop', 1)
  const second = await net.openThrough(t, 2)
  await net.hasHop(1, 'next_hop', 2)
  await net.routeTo(3)
  await allAre('alive', first, second)
  return { net, lab: net.lab, first, second }
}

async function timeOfReset(t: TestContext, open: Parameters<typeof allAre>[1]): Promise<void> {
  const began = Date.now()
  await allAre('broken', open)
  t.diagnostic(`reset after ${Date.now() - began} ms`)
}

// These tests mostly wait for timers, so several run at once, in labs of their own.
describe('keeping connections', { skip, concurrency: 3 }, () => {
  test('without API server, a node that is cut off for 2 s keeps them, and a dead one loses only its own', async t => {
    const { net, lab, first, second } = await afterTwoMoves(t)
    await lab.apiserver.stop()
    for (const [off, on] of Object.entries({ down: 'up', nomaster: 'master br0' })) {
      await net.sh('switch', `ip link set node1 ${off}; sleep 2; ip link set node1 ${on}`)
      await allAre('alive', first, second)
    }
    await net.sh('switch', 'ip link set node1 down')
    await timeOfReset(t, first)
    await allAre('alive', second)
    assert.doesNotMatch(lab.logs('return-path-node3'), /sourceFilter/)
  })

  test('a node that returns from a long outage with its link up resets none of the others', async t => {
    const { net, lab, first, second } = await afterTwoMoves(t)
    for (const frames of ['iifname node3 drop', 'iifname node3 drop; oifname node3 drop']) {
      await net.routeTo(2)
      await net.sh(
        'switch',
        `nft 'table bridge outage { chain c { type filter hook forward priority 0; ${frames}; }; }'`,
      )
      await sleep(OUTAGE_MS)
      await net.routeTo(3)
      await net.sh('switch', 'nft delete table bridge outage')
      await allAre('alive', first, second)
    }
    assert.doesNotMatch(lab.logs('return-path-node3'), /sourceFilter|no longer kept/)
  })

  test('a node that has no other to ask resets the connections of a dead one', async t => {
    const net = await start(t)
    await net.lab.keepConnections.start()
    for (const node of [3, 4]) await net.endProcess(node, 'SIGTERM')
    const open = await net.openThrough(t, 1)
    await net.hasHop(2, 'first_hop', 1)
    await net.sh('switch', 'ip link set node1 down')
    await net.routeTo(2)
    await timeOfReset(t, open)
  })

  test('they are kept beside an agent of the last release', needs(LAST_RELEASE), async t => {
    const net = await start(t)
    await net.lab.keepConnections.start()
    const log = await net.runRelease(t, 2, LAST_RELEASE)
    const first = await net.openThrough(t, 1)
    await net.hasHop(2, 'first_hop', 1)
    await sleep(OUTAGE_MS)
    const second = await net.openThrough(t, 2)
    await net.hasHop(1, 'next_hop', 2)
    await net.routeTo(3)
    await allAre('alive', first, second)
    assert.doesNotMatch(log(), /sourceFilter|no longer kept/)
  })

  test('they survive killed processes, and rules without a process do not make clients hang', async t => {
    const { net, lab, first, second } = await afterTwoMoves(t)
    for (const node of [1, 2, 3]) await net.endProcess(node, 'SIGKILL')
    await Promise.all(['node1', 'node3'].map(node => lab.keepConnections.startOn(node)))
    await sleep(3 * SILENCE_MS)
    await allAre('alive', first, second)
    await net.endProcess(3, 'SIGKILL')
    await sleep(BACK_OFF_MS)
    await allAre('alive', first, second)
    await lab.kill('node1')
    await Promise.all([timeOfReset(t, first), net.openThrough(t, 3)])
  })

  test('a firewall that admits only new and established output is named, and no client hangs', async t => {
    const net = await start(t)
    await net.sh(
      'node2',
      `nft 'table inet wall { chain c { type filter hook output priority 0; policy drop
      ct state new,established,related accept; meta l4proto { udp, icmpv6 } accept; }; }'`,
    )
    await net.lab.keepConnections.start()
    const open = await net.openThrough(t, 1)
    await net.reports(2, 'outputBlocked')
    await net.routeTo(2)
    await timeOfReset(t, open)
    assert.doesNotMatch(net.lab.logs('return-path-node1'), /outputBlocked/)
  })

  test('a return path that cannot start does not stop it', async t => {
    const net = await start(t)
    await net.sh('node2', 'ip rule add priority 90 fwmark 0x4 table 7')
    await net.lab.keepConnections.start(['--return-path=true'])
    await net.reports(2, 'cannotStart')
    const open = await net.openThrough(t, 1)
    await net.hasHop(2, 'first_hop', 1)
    await net.routeTo(2)
    await allAre('alive', open)
  })

  test('a node without connections leaves the chain, and a deleted table comes back', async t => {
    const { net, first, second } = await afterTwoMoves(t)
    first.close()
    await net.sh('node1', 'conntrack -F')
    await net.sh('node4', `nft delete table ip ${TABLE}`)
    await net.hasHop(4, 'first_hop', 2)
    await net.routeTo(4)
    await allAre('alive', second)
  })

  test('even in a loop of wrong routes a packet makes 32 hops', async t => {
    const { net, first, second } = await afterTwoMoves(t)
    await net.sh('node2', `nft add element ip ${TABLE} next_hop_by_name '{ "eth0" . ${ADDRESSES[0]} : 192.168.10.11 }'`)
    await net.sh(
      'switch',
      `nft 'table bridge seen { set ttls { typeof ip ttl; flags dynamic; }
      chain c { type filter hook forward priority 0; ip daddr ${ADDRESSES[0]} ip ttl > 64 add @ttls { ip ttl }; }; }'`,
    )
    await net.sh('node1', 'conntrack -F')
    await allAre('broken', first)
    await allAre('alive', second)
    assert.equal((await net.sh('switch', 'nft list set bridge seen ttls')).match(/\b1\d\d\b/g)?.length, 32)
  })

  test('where it cannot work, it says why and passes nothing on', async t => {
    const net = await start(t, 6)
    const [own, own6] = ['192.168.10.12, 10.244.0.0/16', 'fe80::/64, fd00:192:168:10::12, fd00:10:244::/48']
    await net.sh(
      'switch',
      `nft 'table bridge guard { chain c { type filter hook prerouting priority 0
      iifname node2 ip saddr != { ${own}, ${ADDRESSES[0]} } drop
      iifname node2 ip6 saddr != { ${own6}, ${ADDRESSES[1]} } drop; }; }'`,
    )
    await net.sh(
      'node3',
      "nft 'table inet wall { chain c { type filter hook input priority 0; udp dport 7948 drop; }; }'",
    )
    await net.sh('node4', 'ip link add ovn-k8s-mp0 type bridge')
    await net.sh('node5', 'ip link add kube-ipvs0 type bridge')
    await net.sh('node6', 'sysctl -w net.netfilter.nf_conntrack_tcp_loose=0')
    await net.lab.keepConnections.start()
    const open = await net.openThrough(t, 1)
    await net.reports(2, 'sourceFilter')
    await net.routeTo(2)
    await timeOfReset(t, open)
    await net.fetchThrough(3)
    await net.reports(3, 'portBlocked')
    await net.reports(4, 'ovn')
    await net.reports(5, 'ipvs')
    await net.reports(6, 'strictConntrack')
    for (const node of [2, 3, 5, 6]) await net.hasHop(node, 'first_hop', undefined)
  })

  test('an idle connection that is older than the rules is claimed', async t => {
    const net = await start(t)
    await net.fetchThrough(1)
    await net.sh('node1', 'conntrack -F')
    const idle = net.client.start([
      'bash',
      '-c',
      `exec sleep 300 3<>/dev/tcp/${ADDRESSES[0]}/80 4<>/dev/tcp/${ADDRESSES[1]}/80`,
    ])
    t.after(() => idle.kill())
    await waitFor(async () => /dport=80 /.test(await net.sh('node1', 'conntrack -L -f ipv6')), 'the connections')
    await net.lab.keepConnections.start()
    await net.hasHop(2, 'first_hop', 1)
  })

  test('a speaker waits for the rules of its node', async t => {
    const lab = await startLab({ name: 'keeping-slow', nodes: 2, speakerFlags: ['--keep-connections-port=7948'] })
    t.after(() => lab.close())
    await lab.apply(DEMO_MANIFEST) // without a pool, speakers do not count each other
    await lab.keepConnections.start()
    const repair = await failProxyCheck(lab, 'node1')
    repair()
    await lab.stopSpeaker('node2')
    const { length } = lab.logs('speaker-node2')
    const logs = (text: string) => waitFor(() => lab.logs('speaker-node2').includes(text, length), text)
    process.kill(lab.pid('return-path-node2')!)
    await waitFor(() => lab.pid('return-path-node2') === undefined, 'the rules to go')
    await lab.restartSpeaker('node2')
    await logs('the rules that keep connections are not in place')
    await lab.keepConnections.startOn('node2')
    await logs('"nodeForwarding"')
  })
})

test('connections pass through 16 nodes', { skip }, async t => {
  const net = await start(t, 17)
  await net.lab.keepConnections.start()
  for (let node = 1; node < 16; node++) await net.fetchThrough(node)
  const open = await net.openThrough(t, 16)
  for (let node = 1; node < 16; node++) await net.hasHop(node, 'next_hop', node + 1)
  await net.routeTo(17)
  await allAre('alive', open)
})
