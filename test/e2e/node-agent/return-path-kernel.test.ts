/**
 * The return path on one node, with real packets and a fake clock: kube-proxy's modes, sources of next hops, repairs
 * and clashes.
 */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import { after, afterEach, before, beforeEach, describe, type TestContext, test } from 'node:test'
import { LinuxNodeNetwork } from '../../../src/adapters/linux/index.ts'
import { LinuxReturnPath } from '../../../src/adapters/linux/return-path/index.ts'
import { bgpPeers, nodes, services } from '../../../src/api/index.ts'
import { NodeProblems } from '../../../src/control/node-agent/index.ts'
import { ReturnPathController } from '../../../src/control/node-agent/return-path/index.ts'
import { Listeners } from '../../../src/core/collections/listeners.ts'
import type { Family } from '../../../src/core/ip/index.ts'
import { findClashes, GATEWAYS_ANNOTATION, parseReservation } from '../../../src/core/return-path/index.ts'
import { nodeCommand, waitFor } from '../../../src/lab/index.ts'
import { FakeKube, FakeRecorder } from '../../../src/testing/kubernetes/fake-kube.ts'
import { aDataPlane } from '../../../src/testing/speaker/data-planes.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { FakeLog } from '../../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../../src/testing/system/fake-metrics.ts'
import { becomeNode, CLIENT, SERVICE, SNAPSHOT, type TwoNetworks } from '../../framework/lab/return-path-node.ts'
import { kernelLacks, whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'

const FAMILIES = ['ipv4', 'ipv6'] as const
const URLS = { ipv4: `http://${SERVICE.ipv4}/`, ipv6: `http://[${SERVICE.ipv6}]/` }
const POD = { ipv4: '10.0.2.2:8080', ipv6: '[fd00:2::2]:8080' }
const DEFAULTS = parseReservation('0x7c', 7900, 90)
const network = new LinuxNodeNetwork()

describe('the return path on one node', {
  skip: whyNoRoot() ?? whyNotInstalled('ip', 'nft', 'iptables-nft', 'curl'),
}, () => {
  let node: TwoNetworks
  let web: ChildProcess
  let kube: FakeKube
  let clock: FakeClock
  let recorder: FakeRecorder
  let controller: ReturnPathController | undefined
  let kernel: LinuxReturnPath | undefined

  before(async () => {
    node = becomeNode()
    web = node.pod.start(['env', 'PORT=8080', ...nodeCommand('web', [])])
    await waitFor(async () => (await node.pod.exec(['curl', '--noproxy', '*', POD.ipv4])).code === 0, 'the Pod')
  })
  after(() => {
    web?.kill()
    node?.close()
  })
  beforeEach(() => {
    kube = new FakeKube()
    putService('web', Object.values(SERVICE))
  })
  afterEach(() => {
    controller?.stop()
    kernel?.remove()
    node.sh('nft flush ruleset')
  })

  function putService(name: string, ips: readonly string[], loadBalancerClass?: string): void {
    const status = { loadBalancer: { ingress: ips.map(ip => ({ ip })) } }
    kube.put(services, {
      metadata: { name, namespace: 'default' },
      spec: { type: 'LoadBalancer', loadBalancerClass },
      status,
    })
  }

  /** An earlier controller is as good as killed, because its clock stops. */
  function start(reservation = DEFAULTS): void {
    clock = new FakeClock()
    recorder = new FakeRecorder()
    kernel = new LinuxReturnPath(reservation, network)
    const reporting = { node: 'n1', log: new FakeLog(), metrics: new FakeMetrics(), recorder }
    controller = new ReturnPathController({
      ...reporting,
      problems: new NodeProblems(reporting, 'returnPath'),
      verdictChanges: new Listeners(),
      lbClass: '',
      dataPlane: { current: aDataPlane },
      clock,
      network,
      reservation,
      services: kube.informer(services),
      nodes: kube.informer(nodes),
      peers: kube.informer(bgpPeers),
      kernel,
    })
    controller.start()
    assert.equal(controller.ready(), true)
  }

  function change(t: TestContext, script: string, undo: string): void {
    node.sh(script)
    t.after(() => node.sh(undo))
  }

  /** The rules of kube-proxy in iptables mode. */
  function proxy(variant = 'nft', isMasquerading = false): void {
    for (const family of FAMILIES) {
      const append = `${family === 'ipv4' ? 'iptables' : 'ip6tables'}-${variant} -w -t nat -A`
      if (isMasquerading)
        node.sh(
          `${append} PREROUTING -j MARK --or-mark 0x4000; ` +
            `${append} POSTROUTING -m mark --mark 0x4000/0x4000 -j MASQUERADE`,
        )
      node.sh(`${append} PREROUTING -d ${SERVICE[family]} -p tcp -j DNAT --to-destination '${POD[family]}'`)
    }
  }

  async function get(family: Family, seconds: number): Promise<string> {
    const limit = ['--connect-timeout', String(seconds), '--max-time', '20']
    return (
      await node.router.exec(['curl', '-sg', '--noproxy', '*', ...limit, '--interface', CLIENT[family], URLS[family]])
    ).stdout
  }

  /** The clock stands still, so the controller cannot learn anything meanwhile. */
  async function works(expected = /client=/): Promise<void> {
    for (const family of FAMILIES) assert.match(await get(family, 20), expected, family)
  }

  /** Requests fail until the controller has found their router. */
  async function learn(mac = node.router.mac): Promise<void> {
    await waitFor(async () => {
      assert.deepEqual(await Promise.all(FAMILIES.map(family => get(family, 0.2))), ['', ''])
      return ['ip', 'ip6'].every(table =>
        node.sh(`nft list set ${table} metallb-return-path routers_by_name`).includes(mac),
      )
    }, 'the kernel to record the router')
    clock.advance(400)
  }

  for (const variant of ['nft', 'legacy'])
    for (const isMasquerading of [false, true])
      test(`beside iptables-${variant}, ${isMasquerading ? 'with' : 'without'} masquerading`, async t => {
        t.after(() => node.sh(`iptables-${variant} -w -t nat -F; ip6tables-${variant} -w -t nat -F`))
        proxy(variant, isMasquerading)
        start()
        await learn()
        await works(isMasquerading ? /client=(10.0.2.1|fd00:2::1)/ : /client=(198|2001)/)
        assert.deepEqual(recorder.events, [])
      })

  test('the agent gets ready although the kernel refuses the rules, says so, and tries again', t => {
    const install = t.mock.method(LinuxReturnPath.prototype, 'install', () => assert.fail('a module is missing'))
    start()
    assert.match(JSON.stringify(recorder.events), /cannot install the rules: a module is missing/)
    install.mock.restore()
    clock.advance(2000)
    assert.match(node.sh('nft list tables'), /metallb-return-path/)
  })

  test("replies pass a reverse-path filter that looks at the mark, as firewalld's does", async () => {
    node.sh(`nft 'table inet wall { chain c { type filter hook prerouting priority 10
      iif pod0 meta l4proto tcp fib saddr . mark . iif oif missing drop; }; }'`)
    proxy()
    start()
    await learn()
    await works()
  })

  const serviceOnLoopback = (verb: string) =>
    FAMILIES.map(family => `ip addr ${verb} ${SERVICE[family]} dev lo`).join('\n')

  test('beside IPVS', {
    skip: existsSync('/proc/net/ip_vs') ? whyNotInstalled('ipvsadm') : kernelLacks('IPVS'),
  }, async t => {
    change(t, serviceOnLoopback('add'), serviceOnLoopback('del'))
    change(t, 'sysctl -qw net.ipv4.vs.conntrack=1', 'ipvsadm -C')
    for (const family of FAMILIES) {
      const service = `'${new URL(URLS[family]).host}:80'`
      node.sh(`ipvsadm -A -t ${service} -s rr; ipvsadm -a -t ${service} -r '${POD[family]}' -m`)
    }
    start()
    await learn()
    await works(/client=(198|2001)/)
    node.sh('for v in "" 6; do ip"$v"tables-nft -t nat -A POSTROUTING -o pod0 -j MASQUERADE; done')
    await works(/client=(10.0.2.1|fd00:2::1)/)
  })

  test('an endpoint in the network of the host', async t => {
    change(t, serviceOnLoopback('add'), serviceOnLoopback('del'))
    const server = createServer((_, response) => response.end('host')).listen(80)
    t.after(() => server.close())
    start()
    await learn()
    await works(/host/)
  })

  const sources: Readonly<Record<string, (t: TestContext) => unknown>> = {
    'the annotation': () =>
      kube.put(nodes, { metadata: { name: 'n1', annotations: { [GATEWAYS_ANNOTATION]: '10.0.1.2, fd00:1::2' } } }),
    'BGP peers': () =>
      ['10.0.1.2', 'fd00:1::2'].map((peerAddress, at) =>
        kube.put(bgpPeers, { metadata: { name: `p${at}`, namespace: 'm' }, spec: { myASN: 1, peerAddress } }),
      ),
    'default routes of the interface': t => {
      const routes = (verb: string) =>
        `ip route ${verb} default via 10.0.1.2 table 5; ip route ${verb} default via fd00:1::2 proto ra metric 2000`
      change(t, routes('add'), routes('del'))
    },
  }
  for (const [source, configure] of Object.entries(sources))
    test(`the first request works with next hops from ${source}`, async t => {
      node.sh(
        `for to in 10.0.1.2 fd00:1::2; do ip neigh replace $to lladdr ${node.router.mac} dev eth1 nud stale; done`,
      )
      proxy()
      configure(t)
      start()
      await works()
    })

  test('a second router on the interface of the default route gets its replies', async t => {
    const routes = (net: number, host: number) =>
      `ip route replace default via 10.0.${net}.${host}; ip route replace default via fd00:${net}::${host}`
    change(t, routes(1, 99), routes(0, 2))
    proxy()
    start()
    await learn()
    await works()
  })

  test('replies follow a router with a new MAC', async t => {
    proxy()
    start()
    await learn()
    const setMac = (mac: string) => `ip -n ${node.router.netns} link set eth0 address ${mac}; ip neigh flush dev eth1`
    change(t, setMac('02:00:00:00:01:03'), setMac(node.router.mac))
    await learn('02:00:00:00:01:03')
    await works()
  })

  test('strict rp_filter is reported and not changed, and the advice works, also with src_valid_mark', async t => {
    const set = (value: number) =>
      `for name in all.rp_filter eth1.rp_filter all.src_valid_mark; do sysctl -qw net.ipv4.conf.$name=${value}; done`
    change(t, set(1), set(0))
    proxy()
    start()
    await learn()
    assert.equal(await get('ipv4', 0.2), '')
    node.sh(/sysctl -w \S+eth1\S+=2/.exec(recorder.events.join())![0])
    await works()
  })

  test('it repairs a link that was down, deleted rules and a flushed firewall', async () => {
    proxy()
    start()
    await learn()
    node.sh('ip link set eth1 down; ip link set eth1 up')
    clock.advance(400)
    await works()
    node.sh('ip rule flush protocol 109; nft flush table ip6 metallb-return-path')
    clock.advance(10_400)
    await works()
    node.sh('nft flush ruleset')
    proxy()
    clock.advance(400)
    await learn()
    await works()
  })

  test('a successor with other flags keeps the routers of a killed process, and removes all its rules', async () => {
    proxy()
    const original = node.sh(SNAPSHOT)
    start()
    await learn()
    start(parseReservation('0xc0000000', 300, 500))
    await works()
    assert.doesNotMatch(node.sh(SNAPSHOT), /0x0*7c|table 79/)
    assert.equal(network.hasReturnPath(), true)
    kernel!.remove()
    assert.equal(node.sh(SNAPSHOT), original)
    assert.equal(network.hasReturnPath(), false)
  })

  test('the mark bits of others stay on connections and packets', async () => {
    node.sh(`nft 'add table inet other
      add chain inet other early { type filter hook prerouting priority -150; }
      add rule inet other early meta mark set 0x10001 ct state new ct mark set 0x20002
      add chain inet other late { type filter hook postrouting priority 0; }
      add rule inet other late meta l4proto tcp meta mark != 0x10001 drop
      add rule inet other late meta l4proto tcp ct mark and 0x20002 != 0x20002 drop'`)
    proxy()
    start()
    await learn()
    await works()
  })

  test('the set follows the Services of its class, also 10,000 addresses', async () => {
    const count = () => node.sh('nft list set ip6 metallb-return-path addresses').match(/2001:db8:/g)?.length
    start()
    putService('foreign', ['2001:db8:7::1'], 'other')
    putService('many', [SERVICE.ipv6, ...Array.from({ length: 9999 }, (_, at) => `2001:db8:6::${at}:1`)])
    clock.advance(400)
    // A listing repeats or misses elements while the kernel resizes the set.
    await waitFor(() => count() === 10_000, 'all addresses')
    kube.remove(services, { namespace: 'default', name: 'many' })
    clock.advance(400)
    await waitFor(() => count() === 1, 'only the shared address')
  })

  const nft = (rule: string) => `nft 'add table inet cni; add chain inet cni marks; add rule inet cni marks ${rule}'`
  const iptables = (rule: string) => `iptables-nft -t mangle -A PREROUTING ${rule}`
  for (const [script, expected] of [
    [nft('meta mark set 0x10'), /chain inet cni marks uses the mark bits 0x10:/],
    [nft('ct mark set ct mark or 0x4'), /bits 0x4:/],
    [nft('meta mark and 0xff == 1'), /^$/],
    [nft('meta mark and 0xff == 0x11'), /bits 0x11:/],
    [nft('meta mark and 0xf0 != 0'), /bits 0xf0:/],
    [iptables('-m mark --mark 0xa00/0xfffffeff -j ACCEPT'), /^$/], // Cilium's
    [iptables('-m mark --mark 0xa00/0xfffffeff -j MARK --set-xmark 0/0xff'), /bits 0xaff:/],
    ['ip rule add priority 7 fwmark 0x200/0xfff lookup 5', /^$/],
    [nft('ct mark 0x20'), /bits 0x20:/],
    [nft('meta mark set ct mark and 0xf0'), /bits 0xf0:/],
    [iptables('-j MARK --set-xmark 0x1/0xf'), /chain ip mangle PREROUTING uses the mark bits 0xf:/],
    [iptables('-m connmark --mark 0x40/0x40'), /bits 0x40:/],
    ['ip -6 rule add priority 7 fwmark 8/8 lookup 5', /ipv6 rule 7 \(fwmark 0x8\/0x8 lookup 5\) uses the mark bits/],
    ['ip rule add priority 91 lookup 5', /uses priority 91/],
    ['ip route add blackhole 10.9.0.0/16 table 7930', /uses routing table 7930/],
    ['ip route add blackhole 10.9.0.0/16 table 7931', /^$/],
    [nft('meta mark and 0x4000 != 0 meta mark set meta mark xor 0x4000'), /^$/],
    [nft('ct mark set meta mark and 0xffff0000'), /^$/],
    [iptables('-m mark --mark 0x4000/0x4000 -j MARK --set-xmark 0x0/0xffff0000'), /^$/],
  ] as const)
    test(`clashes with ${script}`, t => {
      change(t, script, script.startsWith('ip ') ? script.replace(' add ', ' del ') : '')
      const clashes = findClashes(DEFAULTS, new LinuxReturnPath(DEFAULTS, network).foreignUses())
      assert.match(clashes.map(({ message }) => message).join(), expected)
    })

  test('a clash that begins later is reported once', () => {
    start()
    node.sh(nft('meta mark set 0x10'))
    clock.advance(630_000)
    assert.equal(recorder.events.filter(event => event.includes('inet cni marks')).length, 1)
  })
})
