/** Pools contain the addresses of the gateway (.1), of the client (.2) and a floating address of a node (.3). */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { addressConflictsOf, configurationStates, events, hostAddressesOf, pods } from '../../../src/api/index.ts'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { peakRate } from '../../../src/testing/system/peak-rate.ts'
import { metallbctl, sh } from '../../framework/lab/commands.ts'
import { addressesOf, addressOf, whyNoLab } from '../../framework/lab/harness.ts'
import { type Capture, capture } from '../../framework/traffic/capture.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const namespace = 'metallb-system'
const NODES = ['node1', 'node2']
const FRAMES_PER_SECOND = 8
const four = (host: number) => `192.168.10.${host}`
const six = (host: number) => `fd00:192:168:10::${host}`

describe('addresses of other hosts', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let captured: Capture

  async function create(name: string, spec = ''): Promise<string> {
    await lab.apply(serviceYaml(name, 'web', spec))
    return addressOf(lab, name)
  }
  async function warningsOf(name: string): Promise<string> {
    const all = await lab.kube.list(events, { namespace: 'default' })
    const own = all.filter(({ reason, involvedObject }) => reason === 'AddressInUse' && involvedObject.name === name)
    return own.map(({ type, message }) => `${type} ${message}`).join()
  }
  const states = () => lab.kube.list(configurationStates, { namespace })
  const conflicts = async () =>
    (await states())
      .flatMap(addressConflictsOf)
      .map(({ ip }) => ip)
      .sort()
  const frames = (pattern: string) => captured.lines.filter(line => new RegExp(pattern).test(line))
  const probesFor = (ip: string) => frames(`who-has ${ip} tell 0.0.0.0| :: > .* who has ${ip},`).length
  const announcements = (node: string, ip: string) =>
    frames(`${lab.node(node).mac} > (ff|33).*(Reply ${ip} |tgt is ${ip},)`).length

  before(async () => {
    const speakerFlags = [`--arp-frames-per-second=${FRAMES_PER_SECOND}`]
    lab = await startLab({ name: 'otherhosts', nodes: NODES.length, metallb: false, speakerFlags })
    await sh(lab.node(2), `ip addr add ${four(3)}/32 dev eth0; ip addr add ${six(3)}/128 dev eth0 nodad`)
    // As kube-proxy in IPVS mode without strictARP. The kernel may have no dummy devices.
    const ipvs = `
      ip link add kube-ipvs0 type bridge
      ip link set kube-ipvs0 arp off
      ip addr add ${four(4)}/32 dev kube-ipvs0
      sysctl -w net.ipv4.conf.all.arp_ignore=0 net.ipv4.conf.eth0.arp_ignore=0`
    for (const node of NODES) await sh(lab.node(node), ipvs)
    await sh(lab.router, 'sysctl -w net.ipv4.conf.eth0.proxy_arp=1 net.ipv4.conf.eth0.proxy_arp_pvlan=1')
    captured = await capture('arp or icmp6', ['-ett', '-s200'], lab.client.netns)
  })
  after(() => lab?.close())

  test('Services that exist before the first speaker do not get the gateway', async () => {
    const body = { status: { conditions: [{ type: 'Ready', status: 'False' }] } }
    for (const { metadata } of await lab.kube.list(pods, { namespace }))
      if (metadata.name.startsWith('speaker')) await lab.kube.patch(pods, metadata, { type: 'merge', body }, 'status')
    await lab.apply(layer2Yaml('four', `${four(1)}-${four(9)}`) + layer2Yaml('six', `${six(1)}-${six(9)}`))
    await lab.apply(serviceYaml('taken4', 'web') + serviceYaml('taken6', 'web', 'ipFamilies: [IPv6]'))
    await lab.restartController()
    await Promise.all(NODES.map(node => lab.restartSpeaker(node)))
    assert.deepEqual([await addressOf(lab, 'taken4'), await addressOf(lab, 'taken6')], [four(2), six(2)])
  })

  test("the client's answer to the first announcement is a Warning with its MAC", async () => {
    await lab.apply(podYaml('web', 'web', 'node1'))
    for (const name of ['taken4', 'taken6']) {
      const warning = await waitFor(async () => (await warningsOf(name)) || undefined, `a warning for ${name}`)
      assert.ok(
        warning.startsWith(`Warning another host, ${lab.client.mac}, answers for ${await addressOf(lab, name)} `),
        warning,
      )
    }
    await waitFor(async () => (await conflicts()).join() === [four(2), six(2)].join(), 'both conflicts in the reports')
  })

  test('plan and controller skip a floating address, but not one on kube-ipvs0', async () => {
    await waitFor(
      async () => (await states()).flatMap(state => hostAddressesOf(state).gateways).length === 4,
      'all reports',
    )
    assert.match(
      (await metallbctl(lab, ['plan', '--live', '--with', '-'], serviceYaml('free4', 'web'))).text,
      /free4.*192\.168\.10\.4/,
    )
    assert.deepEqual([await create('free4'), await create('free6', 'ipFamilies: [IPv6]')], [four(4), six(4)])
  })

  test('a Service that requests the gateway gets it, with a Warning that explain and validate repeat', async () => {
    assert.equal(await create('gateway', `loadBalancerIP: ${four(1)}`), four(1))
    await waitFor(async () => (await warningsOf('gateway')).includes('the gateway of a node'), 'a warning')
    for (const command of ['explain service default/gateway', 'validate --live'])
      assert.match((await metallbctl(lab, command.split(' '))).text, /the\s+gateway\s+of\s+a\s+node/)
  })

  test('proxy ARP and kube-ipvs0 are no conflict, and a conflict ends with its Service', async () => {
    await waitFor(() => probesFor(four(4)) > 0 && probesFor(six(4)) > 0, 'the probes')
    const replies = await sh(lab.client, `arping -c 2 -i eth0 ${four(4)} || true`)
    for (const { name, mac } of [lab.router, lab.node(1), lab.node(2)])
      assert.ok(replies.includes(mac), `${name} answers clients`)
    await lab.kubectl(['delete', 'service', 'taken4', 'taken6', 'gateway'])
    await waitFor(async () => (await conflicts()).length === 0, 'the conflicts to end')
    assert.equal(await warningsOf('free4'), '')
  })

  test('probes count in --arp-frames-per-second', () => {
    const rates = NODES.map(node => {
      const sent = frames(`${lab.node(node).mac} > ff.*(Reply|tell 0.0.0.0|tell 192.168.10.\\d,)`)
      return peakRate(sent.map(line => ({ atMs: Number.parseFloat(line) * 1000 })))
    })
    assert.equal(Math.max(...rates), FRAMES_PER_SECOND)
  })

  test("only a request gets an address that the nodes' subnet reserves, and the Service is told", async () => {
    const edges = [`${four(0)}/32`, `${four(255)}-192.168.11.0`, 'fd00:192:168:10::/128', '2001:db8::/128']
    await lab.apply(layer2Yaml('edges', edges, 'autoAssign: false'))
    const fromEdges = 'annotations: { metallb.io/address-pool: edges }'
    await lab.apply(serviceYaml('outside', 'none', 'ipFamilyPolicy: RequireDualStack', fromEdges))
    assert.deepEqual(await addressesOf(lab, 'outside', 2), ['192.168.11.0', '2001:db8::'])

    await create('anycast', "ipFamilies: [IPv6], loadBalancerIP: 'fd00:192:168:10::'")
    const told = /fd00:192:168:10:: is the routers' anycast address/
    await waitFor(async () => told.test(await warningsOf('anycast')), 'a warning')
    assert.match((await metallbctl(lab, ['status', '-o', 'wide'])).text, told)
    await lab.kubectl(['delete', 'service', 'outside', 'anycast'])
  })

  test('neither a failover nor the restart of a speaker sends a probe', async () => {
    const ips = [four(4), six(4)]
    const owner = NODES.find(node => announcements(node, four(4)) > 0)!
    const other = NODES.find(node => node !== owner)!
    await lab.apply(podYaml('second', 'web', 'node2'))
    await lab.restartSpeaker(owner)
    await lab.kill(owner)
    await waitFor(() => ips.every(ip => announcements(other, ip) > 0), 'the failover')
    await create('last', `loadBalancerIP: ${four(9)}`)
    await waitFor(() => probesFor(four(9)) > 0, 'the probe for a later address')
    assert.deepEqual(ips.map(probesFor), [1, 1])
  })
})
