/** Avoiding dead nodes and answering ping on one node, with real packets and a fake clock. */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { after, before, beforeEach, describe, test } from 'node:test'
import { LinuxAvoidance } from '../../../src/adapters/linux/avoid-dead-nodes/index.ts'
import { InterfaceList } from '../../../src/adapters/linux/index.ts'
import { LinuxPassing } from '../../../src/adapters/linux/keep-connections/index.ts'
import { interfaceIndex } from '../../../src/adapters/linux/netlink/route-query.ts'
import { joinLogGroup } from '../../../src/adapters/linux/nftables/log-group.ts'
import { LinuxPing } from '../../../src/adapters/linux/ping/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { openUdp } from '../../../src/adapters/system/udp.ts'
import {
  bgpAdvertisements,
  endpointSlices,
  ipAddressPools,
  nodes,
  SERVICE_NAME_LABEL,
  services,
} from '../../../src/api/index.ts'
import { detectDataPlane } from '../../../src/apps/node-agent/data-plane.ts'
import { asJson, FEATURES } from '../../../src/apps/node-agent/features.ts'
import { AvoidDeadNodes } from '../../../src/control/node-agent/avoid-dead-nodes/index.ts'
import { type FeatureName, NodeProblems } from '../../../src/control/node-agent/index.ts'
import { Ping } from '../../../src/control/node-agent/ping/index.ts'
import type { DataPlaneSource } from '../../../src/control/shared/data-plane/index.ts'
import { encodeNotice } from '../../../src/control/shared/node-verdict/notice.ts'
import { passingCheck } from '../../../src/control/speaker/forwarding/index.ts'
import { Listeners } from '../../../src/core/collections/listeners.ts'
import { FAMILY_NAMES, parseAddress } from '../../../src/core/ip/index.ts'
import { nodeCommand, waitFor } from '../../../src/lab/index.ts'
import { CONNECTIONS_PATH, type Datagram, type DatagramSocket } from '../../../src/ports/index.ts'
import { FakeKube, FakeRecorder } from '../../../src/testing/kubernetes/fake-kube.ts'
import { aDataPlane } from '../../../src/testing/speaker/data-planes.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { FakeLog } from '../../../src/testing/system/fake-log.ts'
import { FakeMetrics } from '../../../src/testing/system/fake-metrics.ts'
import { becomeNode, SERVICE, type TwoNetworks } from '../../framework/lab/return-path-node.ts'
import { whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'
import { urlOf } from '../../framework/traffic/url.ts'

const FAMILIES = ['ipv4', 'ipv6'] as const
const LIVING = { ipv4: '10.0.2.2', ipv6: 'fd00:2::2' }
/** Behind the default route, where packets are lost. */
const DEAD = { ipv4: '10.0.9.2', ipv6: 'fd00:9::2' }
const NOTICE_PORT = 7949
const CURL_EXITS: Record<number, string> = { 0: 'answered', 7: 'refused', 28: 'lost' }

describe("the node agent's rules for Services", {
  skip: whyNoRoot() ?? whyNotInstalled('ip', 'nft', 'curl', 'ping', 'conntrack'),
}, () => {
  let node: TwoNetworks
  let web: ChildProcess
  let kube: FakeKube
  let clock: FakeClock
  let dataPlane: DataPlaneSource

  before(async () => {
    node = becomeNode()
    node.sh('sysctl -qw net.ipv4.icmp_ratelimit=0 net.ipv6.icmp.ratelimit=0')
    web = node.pod.start(['env', 'PORT=8080', ...nodeCommand('web', [])])
    await waitFor(async () => (await fetchBoth(LIVING, 8080)) === 'answered', 'the Pod')
  })
  after(() => {
    web?.kill()
    node?.close()
  })
  beforeEach(() => {
    node.sh('nft flush ruleset; conntrack --flush')
    kube = new FakeKube()
    clock = new FakeClock()
    dataPlane = { current: aDataPlane }
    putService()
  })

  function putService(spec: object = {}, addresses: typeof LIVING = SERVICE): void {
    kube.put(services, {
      metadata: { name: 'web', namespace: 'default' },
      spec: { type: 'LoadBalancer', ports: [{ port: 80 }], ...spec },
      status: { loadBalancer: { ingress: Object.values(addresses).map(ip => ({ ip })) } },
    })
  }

  /** Stands for kube-proxy. It chooses these Pods in turn. */
  function proxyTo(...pods: (typeof LIVING)[]): void {
    for (const family of FAMILIES) {
      const ip = family === 'ipv4' ? 'ip' : 'ip6'
      const choice = `numgen inc mod ${pods.length} map { ${pods.map((pod, at) => `${at} : ${pod[family]} . 8080`)} }`
      node.sh(`nft 'table ${ip} proxy { chain in { type nat hook prerouting priority -100
        ${ip} daddr ${SERVICE[family]} tcp dport 80 dnat ${ip} addr . port to ${choice}; }; }'`)
    }
  }

  /** The outcome for both families, or both outcomes if they differ. */
  async function fetchBoth(addresses: typeof LIVING = SERVICE, port = 80, ...flags: string[]): Promise<string> {
    const curl = ['curl', '-g', '--noproxy', '*', '--connect-timeout', '0.8', ...flags]
    const results = await Promise.all(
      FAMILIES.map(family => node.router.exec([...curl, `${urlOf(addresses[family])}:${port}`])),
    )
    return [...new Set(results.map(({ code, stderr }) => CURL_EXITS[code!] ?? stderr))].join()
  }

  function optionsOf(feature: FeatureName) {
    const reporting = { node: 'n1', log: new FakeLog(), metrics: new FakeMetrics(), recorder: new FakeRecorder() }
    const caches = { services: kube.informer(services), nodes: kube.informer(nodes) }
    const problems = new NodeProblems(reporting, feature)
    return { ...reporting, ...caches, problems, verdictChanges: new Listeners(), lbClass: '', dataPlane, clock }
  }

  /** Other programs save and restore all rules of a node, also before its interfaces exist. */
  const nftReadsTheRules = () => node.sh('nft list ruleset | unshare --net nft -f -')
  const hasRules = () => node.sh('nft list tables').includes('metallb')

  test('where the kernel refuses to keep connections, the agent says so and the speaker does not wait', async t => {
    t.mock.method(LinuxPassing.prototype, 'test', () => assert.fail('a module is missing'))
    const check = passingCheck(() => openUdp({ address: '127.0.0.1', port: 0 }), 7948, systemClock)
    assert.match((await check())!, /not in place/)
    const create = FEATURES.find(({ name }) => name === 'keepConnections')!
    const options = optionsOf('keepConnections')
    const { tasks, probeRoutes } = await create({ flags: { 'keep-connections-port': 7948 } } as never).compose(options)
    t.after(() => tasks[0]!.stop())
    await tasks[0]!.start()
    assert.deepEqual([await check(), options.problems.current[0]?.code, hasRules()], [undefined, 'kernelError', false])
    const unknown = 'cannot install the rules: a module is missing'
    assert.equal(options.problems.current[0]!.message, unknown)
    assert.deepEqual(await probeRoutes![CONNECTIONS_PATH]!(new URLSearchParams()), asJson({ unknown }))
  })

  test('the agent learns that another program has flushed the ruleset', async () => {
    const kernel = new LinuxPassing(7952)
    kernel.install({ addresses: [], links: [], routes: [], resetsUnknown: true })
    let changes = 0
    kernel.onRulesetChange(() => changes++)
    node.sh('nft flush ruleset')
    await waitFor(() => changes > 0, 'the notification')
    assert.equal(kernel.isIntact(), false)
  })

  for (const [how, port, isGroupTaken] of [
    ['by a log group', 7950, false],
    ['to a poll, if that group cannot be had', 7951, true],
  ] as const)
    test(`the rules that keep connections report a first connection and a passed packet ${how}`, async t => {
      if (isGroupTaken) joinLogGroup(port, () => {})
      proxyTo(LIVING)
      const events: string[] = []
      const kernel = new LinuxPassing(port)
      t.after(kernel.watch(event => events.push(event)))
      const index = interfaceIndex('eth1')!
      const addresses = Object.values(SERVICE).map(text => parseAddress(text)!)
      const routes = [{ index, address: addresses[0]!, first: parseAddress('10.0.1.77')! }]
      kernel.install({ addresses, links: [index], routes, resetsUnknown: true })
      nftReadsTheRules()
      assert.equal(node.sh('nft list ruleset').includes(`group ${port}`), !isGroupTaken)
      if (isGroupTaken) await waitFor(() => events.length > 0, 'the first poll')

      events.length = 0
      const client = node.router.start(['bash', '-c', `exec 3<>/dev/tcp/${SERVICE.ipv4}/80; exec sleep 600`])
      t.after(() => client.kill())
      await waitFor(() => events.includes('held'), 'the first connection')
      assert.deepEqual(kernel.held(), [{ index, address: addresses[0] }])

      events.length = 0
      await node.router.exec(['curl', '--noproxy', '*', SERVICE.ipv4])
      node.sh('conntrack --flush')
      client.kill() // its FIN belongs to no known connection
      await waitFor(() => events.includes('passed'), 'the passed packet')
      assert.deepEqual(new Set(events), new Set(['passed']))
    })

  describe('avoiding dead nodes', () => {
    function start() {
      for (const family of FAMILIES)
        kube.put(endpointSlices, {
          metadata: { name: family, namespace: 'default', labels: { [SERVICE_NAME_LABEL]: 'web' } },
          addressType: FAMILY_NAMES[family],
          ports: [{ port: 8080 }],
          endpoints: [
            { addresses: [LIVING[family]], nodeName: 'n1' },
            { addresses: [DEAD[family]], nodeName: 'n2' },
          ],
        })
      let deliver: (datagram: Datagram) => void
      const socket = {
        receive(listener) {
          deliver = listener
        },
      } as DatagramSocket
      const options = optionsOf('avoidDeadNodes')
      const kernel = new LinuxAvoidance(NOTICE_PORT)
      kernel.test()
      const slices = kube.informer(endpointSlices)
      new AvoidDeadNodes({ ...options, kernel, socket, port: NOTICE_PORT, watches: {}, slices }).start()
      const tell = (dead: string[], { port = NOTICE_PORT, mayBePaused = false } = {}) => {
        const data = encodeNotice(new Map(dead.map(name => [name, { code: 'unreachable', mayBePaused }])))
        deliver({ data, from: '127.0.0.1', port })
      }
      return { tell, problems: options.problems }
    }

    test('the first SYN reaches a living Pod, and no rule exists before or after', async () => {
      proxyTo(DEAD)
      const { tell, problems } = start()
      tell([])
      assert.deepEqual([await fetchBoth(), hasRules()], ['lost', false])
      tell(['n2'])
      assert.deepEqual([await fetchBoth(), problems.current], ['answered', []])
      nftReadsTheRules()
      tell([])
      assert.equal(hasRules(), false)
    })

    test('with source ranges kube-proxy still decides, and chooses anew for the second SYN', async () => {
      putService({ loadBalancerSourceRanges: ['192.0.2.0/24'] })
      start().tell(['n2'])
      assert.equal(await fetchBoth(), 'lost')
      proxyTo(DEAD, LIVING)
      assert.equal(await fetchBoth(SERVICE, 80, '--connect-timeout', '10'), 'answered')
      nftReadsTheRules()
    })

    test('a reused source port leads to the dead Pod until its conntrack entry is deleted', async () => {
      proxyTo(DEAD, LIVING)
      const fetch = async () =>
        (
          await node.router.exec([
            'curl',
            '--noproxy',
            '*',
            '--connect-timeout',
            '0.8',
            '--local-port',
            '4000',
            SERVICE.ipv4,
          ])
        ).code
      assert.deepEqual([CURL_EXITS[(await fetch())!], CURL_EXITS[(await fetch())!]], ['lost', 'lost'])
      start().tell(['n2'])
      await waitFor(async () => (await fetch()) === 0, 'an answer')
    })

    test('an answered UDP flow keeps its Pod until a pause is ruled out, and any other leaves it at once', async () => {
      const addFlow = (port: number, status: string) =>
        node.sh(`conntrack -I -p udp -t 100 -s 192.0.2.99 --sport ${port} -d ${SERVICE.ipv4} --dport 80 \\
          --dst-nat ${DEAD.ipv4}:8080 ${status}`)
      const flows = (): string[] => node.sh('conntrack -L -p udp -s 192.0.2.99').match(/(?<=sport=)400\d/g) ?? []
      proxyTo(DEAD)
      addFlow(4001, '-u SEEN_REPLY')
      addFlow(4002, '')
      const { tell } = start()
      tell(['n2'], { mayBePaused: true })
      await waitFor(() => !flows().includes('4002'), 'the unanswered flow to be released')
      assert.deepEqual(flows(), ['4001'])
      tell(['n2'])
      await waitFor(() => flows().length === 0, 'the answered flow to be released')
    })

    test('the rules stop working without the process', async () => {
      proxyTo(DEAD)
      start().tell(['n2'])
      assert.equal(await fetchBoth(), 'answered')
      await waitFor(() => !node.sh('sleep 0.5; nft list ruleset').includes('expires'), 'the lease to end')
      assert.equal(await fetchBoth(), 'lost')
    })

    test('a verdict counts only from the speaker, and only while that repeats it', async () => {
      const { tell, problems } = start()
      tell(['n2'], { port: NOTICE_PORT + 1 })
      assert.equal(hasRules(), false)
      tell(['n2'])
      assert.equal(hasRules(), true)
      await clock.advanceAsync(11_000, 1000)
      assert.equal(hasRules(), false)
      await clock.advanceAsync(60_000, 1000)
      assert.equal(problems.current[0]?.code, 'noSpeaker')
    })

    for (const [name, chain, code] of [
      ['cni0', 'ip kube-proxy services', undefined],
      ['cni0', 'ip6 nat KUBE-NODEPORTS', undefined],
      ['cni0', 'ip nat other', 'unknownDataPlane'],
      ['kube-ipvs0', 'ip nat other', 'ipvs'],
      ['bpfin.cali', 'ip kube-proxy services', 'ebpf'],
      ['ovn-k8s-mp0', 'ip nat other', 'ovn'],
      ['cilium_host', 'ip kube-proxy services', 'unknownDataPlane'],
    ] as const)
      test(`a node with ${name} and the chain ${chain} ${code ? `reports ${code}` : 'gets rules'}`, async t => {
        const table = chain.replace(/ \S+$/, '')
        node.sh(`ip link add ${name} type bridge; nft add table ${table}; nft add chain ${chain}`)
        t.after(() => node.sh(`ip link delete ${name}`))
        dataPlane = await detectDataPlane(clock)
        const { tell, problems } = start()
        tell(['n2'])
        assert.deepEqual([hasRules(), problems.current[0]?.code], [code === undefined, code])
      })

    test('a node with Cilium gets rules if kube-proxy translates connections beside it', async t => {
      const metricsPort = createServer((_, response) => response.end('iptables')).listen(10_249, '127.0.0.1')
      t.after(() => metricsPort.close())
      await once(metricsPort, 'listening')
      node.sh('ip link add cilium_host type bridge')
      t.after(() => node.sh('ip link delete cilium_host'))
      assert.match((await detectDataPlane(clock)).current().message, /conntrack shows no DNAT/)
      proxyTo(LIVING)
      assert.equal(await fetchBoth(), 'answered')
      dataPlane = await detectDataPlane(clock)
      const { tell, problems } = start()
      tell(['n2'])
      assert.deepEqual([hasRules(), problems.current], [true, []])
    })
  })

  describe('ping', () => {
    async function start(): Promise<void> {
      const options = optionsOf('ping')
      const [pools, advertisements] = [kube.informer(ipAddressPools), kube.informer(bgpAdvertisements)]
      new Ping({
        ...options,
        kernel: new LinuxPing(),
        interfaces: new InterfaceList(),
        allNodes: options.nodes,
        pools,
        advertisements,
      }).start()
      await clock.advanceAsync(100, 50)
      assert.deepEqual(options.problems.current, [])
      nftReadsTheRules()
    }

    const pings = () =>
      Promise.all(
        FAMILIES.map(async family => (await node.router.exec(['ping', '-c1', '-W0.8', SERVICE[family]])).code === 0),
      )

    test('an address answers and refuses unused ports, but not its own without kube-proxy', async () => {
      assert.deepEqual(await pings(), [false, false])
      await start()
      assert.deepEqual(await pings(), [true, true])
      assert.deepEqual([await fetchBoth(SERVICE, 81), await fetchBoth()], ['refused', 'lost'])
      proxyTo(LIVING)
      assert.equal(await fetchBoth(), 'answered')
    })

    test('a client outside the source ranges learns nothing', async () => {
      putService({ loadBalancerSourceRanges: ['10.0.1.0/30', 'fd00:1::/64'] })
      await start()
      assert.deepEqual(await pings(), [true, true])
      putService({ loadBalancerSourceRanges: ['10.0.1.0/31', 'fd00:7::/64'] })
      await clock.advanceAsync(100, 50)
      assert.deepEqual([await pings(), await fetchBoth(SERVICE, 81)], [[false, false], 'lost'])
    })

    for (const [where, addresses, route] of [
      ['in a subnet of the node', { ipv4: '10.0.2.77', ipv6: 'fd00:2::77' }, ''],
      ['to which the node has a direct route', { ipv4: '10.0.7.7', ipv6: 'fd00:7::7' }, 'dev pod0'],
    ] as const)
      test(`the ports of a host ${where} are not refused, also if it gets the address later`, async t => {
        const configure = (verb: string) => {
          for (const ip of Object.values(addresses)) node.sh(`ip -n ${node.pod.netns} addr ${verb} ${ip} dev eth0`)
        }
        if (route) for (const ip of Object.values(addresses)) node.sh(`ip route add ${ip} ${route}`)
        putService({}, addresses)
        await start()
        configure('add')
        t.after(() => configure('del'))
        assert.equal(await fetchBoth(addresses, 8080), 'answered')
        putService({ loadBalancerSourceRanges: ['10.0.1.0/31', 'fd00:8::/64'] }, addresses)
        await clock.advanceAsync(100, 50)
        assert.equal(await fetchBoth(addresses, 8080), 'answered')
      })

    test("the ports of another node's address are not refused behind a router", async () => {
      await start()
      assert.equal(await fetchBoth(SERVICE, 81), 'refused')
      const addresses = Object.values(SERVICE).map(address => ({ type: 'ExternalIP', address }))
      kube.put(nodes, { metadata: { name: 'n2' }, status: { addresses } })
      await clock.advanceAsync(100, 50)
      assert.equal(await fetchBoth(SERVICE, 81), 'lost')
    })

    test('an IPv4 address is refused if its route has an IPv6 next hop', async t => {
      node.sh(`ip route add ${SERVICE.ipv4} via inet6 fd00::2 dev eth0`)
      t.after(() => node.sh(`ip route delete ${SERVICE.ipv4}`))
      await start()
      assert.equal(await fetchBoth(SERVICE, 81), 'refused')
    })

    test('an unassigned address is refused only inside an aggregate', async () => {
      const metadata = { name: 'routed', namespace: 'metallb-system' }
      kube.put(ipAddressPools, { metadata, spec: { addresses: ['203.0.113.0/24', '2001:db8:5::/120'] } })
      kube.put(bgpAdvertisements, { metadata, spec: { aggregationLength: 28, aggregationLengthV6: 124 } })
      await start()
      assert.equal(await fetchBoth({ ipv4: '203.0.113.15', ipv6: '2001:db8:5::f' }), 'refused')
      assert.equal(await fetchBoth({ ipv4: '203.0.113.16', ipv6: '2001:db8:5::10' }), 'lost')
    })
  })
})
