/** BGP with a router that runs FRR: it learns the addresses of Services and forwards their traffic. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { kubectl, metallbctl } from '../../framework/lab/commands.ts'
import { answers, podsReady, whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, frrConfig, prepareRouter, serveWeb, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { peerYaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const PODS = ['web-1', 'web-2', 'web-3']

describe('BGP to a router with FRR', { skip }, () => {
  let lab: Lab
  let frr: Frr
  const table = async () => Object.keys(await frr.table('ipv4')).sort()
  const hops = async (prefix: string) =>
    ((await frr.table('ipv4'))[prefix] ?? []).flatMap(({ nexthops }) => nexthops.map(({ ip }) => ip)).sort()

  before(async () => {
    lab = await startLab({ name: 'bgptest', notReadyAfterMs: 1000 })
    await prepareRouter(lab)
    frr = new Frr({ netns: lab.router.netns, config: frrConfig(lab), forwards: true })
    await frr.start()
    await serveWeb(lab, BGP_GUIDE, PODS)
  })
  after(async () => {
    await frr?.stop()
    await lab?.close()
  })

  test('the router learns the address from every node', async () => {
    const nodes = lab.plan.nodes.map(({ address }) => address).sort()
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 3, 'three paths to the address')
    assert.deepEqual(await hops('203.0.113.0/32'), nodes)
    const [path] = (await frr.table('ipv4'))['203.0.113.0/32'] ?? []
    assert.equal(path?.path, '64512')
    assert.match(await frr.ask('show bgp ipv4 unicast 203.0.113.0/32'), /Community: 64512:7/)
  })

  test('ServiceBGPStatus names the nodes and their peers', async () => {
    const path = '{range .items[*]}{.status.node}={.status.peers}{" "}{end}'
    const args = ['get', 'servicebgpstatuses', '-A', '-o', `jsonpath=${path}`]
    const expected = 'node1=["tor"] node2=["tor"] node3=["tor"]'
    const peers = async () => (await lab.kubectl(args)).stdout.trim().split(' ').sort().join(' ')
    await waitFor(async () => (await peers()) === expected, expected)
  })

  test('metallbctl show bgp prints the state of all speakers', async () => {
    const show = (...args: string[]) => metallbctl(lab, ['show', 'bgp', ...args])
    const summary = await show('summary')
    assert.equal(summary.text.match(/192\.168\.10\.1 .* 64513 /g)?.length, 3, summary.text)
    const neighbor = await show('neighbor', '192.168.10.1', '--node', 'node2')
    assert.match(neighbor.text, /BGP neighbor is 192\.168\.10\.1, remote AS 64513.*node2\)\n +BGP state = Established/)
    assert.match((await show('ipv4', '--node', 'node1')).text, /203\.0\.113\.0\/32 +192\.168\.10\.1 +- +64512:7 +sent/)
    assert.equal((await show('neighbor', '192.0.2.9')).code, 1)
  })

  test('a client behind the router reaches every back end, through several nodes', async () => {
    const seen = await answers(lab.client, 'http://203.0.113.0/', 60)
    assert.deepEqual([...new Set(seen.map(({ pod }) => pod))].sort(), PODS)
    const through = new Set(seen.filter(({ client }) => client.startsWith('192.168')).map(({ client }) => client))
    assert.ok(through.size > 1, `the router used ${[...through]}`)
  })

  test('with policy Local only nodes with an endpoint announce, and a deleted Service is withdrawn', async () => {
    await lab.apply(podYaml('one', 'one', 'node2') + serviceYaml('one', 'one', 'externalTrafficPolicy: Local'))
    await podsReady(lab, ['one'])
    await waitFor(async () => (await hops('203.0.113.1/32')).length === 1, 'one path')
    assert.deepEqual(await hops('203.0.113.1/32'), [lab.node(2).address])
    assert.equal((await lab.kubectl(['delete', 'service', 'one'])).code, 0)
    await waitFor(async () => !(await table()).includes('203.0.113.1/32'), 'the withdrawal')
    assert.ok((await table()).includes('203.0.113.0/32'))
  })

  test('BFD removes the path through a failed node', async t => {
    await waitFor(async () => (await frr.countBfdUp()) === 3, 'three BFD sessions')
    const killed = lab.kill('node3')
    const begin = performance.now()
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 2, 'the path to be removed')
    t.diagnostic(`removed ${Math.round(performance.now() - begin)} ms after the kill began`)
    await killed
    assert.match(await frr.ask(`show bgp neighbors ${lab.node(3).address}`), /Notification sent \(Cease\/BFD Down\)/)
    await lab.heal()
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 3, 'the path to come back')
  })

  test('a restarted speaker logs the reason for the end of its session and connects again', async () => {
    // on a busy machine BFD may have ended sessions too
    const established = async () => {
      const shown = await frr.ask(`show bgp neighbors ${lab.node(1).address}`)
      return Number(/Connections established (\d+)/.exec(shown)?.[1])
    }
    const before = await established()
    await lab.restartSpeaker('node1')
    await waitFor(async () => (await established()) > before, 'the next session')
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 3, 'the path to come back')
    assert.match(lab.logs('speaker-node1'), /"msg":"BGP session down".*"reason":"stopped"/)
  })

  test('a copy of the BGPPeer does not take its session at a restart, and status names it', async () => {
    await lab.apply(peerYaml('copy', '192.168.10.1')) // the router would not accept it without the password
    await lab.stopSpeaker('node1')
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 2, 'the path to be removed')
    await lab.restartSpeaker('node1')
    await waitFor(async () => (await hops('203.0.113.0/32')).length === 3, 'the path to come back')
    const events = () => kubectl(lab, 'get', 'events', '-n', 'metallb-system')
    await waitFor(async () => /Warning +duplicatePeer +bgppeer\/copy/.test(await events()), 'the event')
    const { text } = await metallbctl(lab, ['status', '--wait', '--timeout', '30s'])
    assert.match(text, /3\/3 established, 1 router\n.*BGPPeer copy duplicates the older BGPPeer tor/s)
  })

  test("status says how long the router keeps a dead node's routes", async () => {
    const says = (text: string) =>
      waitFor(
        async () => (await metallbctl(lab, ['status', '-o', 'json'])).text.includes(text),
        `status to say "${text}"`,
        30_000,
      )
    await says('for up to 2.1 s (BFD)')
    const timers = lab.plan.nodes.map(({ address }) => `neighbor ${address} timers 10 30`)
    // FRR 10.3 refuses a neighbor whose BFD session has gone down.
    const withoutBfd = lab.plan.nodes.map(({ address }) => `no neighbor ${address} bfd`)
    await frr.ask('configure terminal', 'router bgp 64513', ...timers, ...withoutBfd)
    await lab.apply(BGP_GUIDE.replace('bfdProfile: fast', "bfdProfile: ''").replace('holdTime: 9s', 'holdTime: 90s'))
    await says('for up to 30 s (negotiated hold time, no BFD)')
  })
})
