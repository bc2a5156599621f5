/** From a Service to a route at a router, through the Pods of frr-k8s. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { bgpAdvertisements, frrConfigurations, frrNodeStates } from '../../../src/api/index.ts'
import { ip } from '../../../src/lab/network/network.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  kube,
  kubectl,
  metallbctl,
  NAMESPACE,
  plan,
  reach,
  rolledOut,
  setServiceType,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import {
  hasRoutes,
  INVALID_PEER,
  install,
  restartSpeaker,
  restartSpeakerUnready,
  startRouter,
} from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { BFD_MS, BGP_GUIDE, linkLocalOn } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { bgpYaml, peerYaml, resourceYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const USERS = { name: 'mine', namespace: NAMESPACE }
const TOR = '192.168.10.1'

/**
 * A second link to the router without addresses, a Service with an IPv6 address, and a VRF, which needs no device here.
 */
const FURTHER = [
  resourceYaml('BGPPeer', 'cable', 'myASN: 64512, peerASN: 64513, interface: uplink'),
  peerYaml('red', TOR, 'vrf: red'),
  bgpYaml('six', '2001:db8:7::7/128'),
  serviceYaml('six', 'web', 'ipFamilies: [IPv6], ipFamilyPolicy: SingleStack'),
].join('')
/** For the other end of that link. */
const CABLE = `router bgp 64513
 neighbor node1 interface remote-as 64512
 neighbor node1 timers connect 1
 address-family ipv6 unicast
  neighbor node1 activate
 exit-address-family
`

const FROM_GATEWAYS = 'annotations: { metallb.io/peer-from: default-gateways }'
const GATEWAYS = resourceYaml('BGPPeer', 'gateways', 'myASN: 64512, dynamicASN: external', FROM_GATEWAYS)
const NODE = plan.nodes[0]!
const OVER_IPV6 = ` neighbor ${NODE.address6} remote-as 64512
 address-family ipv6 unicast
  neighbor ${NODE.address6} activate
 exit-address-family
`
const SECOND_ROUTER = `router bgp 64514
 bgp router-id ${client.address}
 no bgp ebgp-requires-policy
 neighbor ${NODE.address} remote-as 64512
`

/** The node's TCP port in each established session, by its name at the router. A new session has another port. */
async function portsAt(frr: Frr): Promise<Record<string, number>> {
  const neighbors = await frr.json<Record<string, { bgpState: string; portForeign: number }>>('show bgp neighbors')
  const established = Object.entries(neighbors).filter(([, { bgpState }]) => bgpState === 'Established')
  return Object.fromEntries(established.map(([name, { portForeign }]) => [name, portForeign]))
}

const PREPEND_FIELD = ['spec', 'bgp', 'routers/items', 'neighbors/items', 'toAdvertise', 'withAsPathPrepend']
const setPrepend = (asPathPrepend: number | null) =>
  kubectl('patch', 'bgpadvertisement', 'bgp', '--type=merge', '-p', JSON.stringify({ spec: { asPathPrepend } }))
const events = () => kubectl('get', 'events', '-o', 'jsonpath={.items[*].message}')
const vtysh = (command: string) =>
  kubectl('exec', 'daemonset/frr-k8s-daemon', '-c', 'frr', '--', 'vtysh', '-c', command)
const generation = async () =>
  (await kube.get(frrConfigurations, { namespace: NAMESPACE, name: 'metallb-node1' })).metadata.generation!

describe('frr-k8s mode', () => {
  let router: Frr
  let prefix = ''

  before(async () => {
    await install('frr-k8s')
    router = await startRouter(CABLE + OVER_IPV6)
    await configure(BGP_GUIDE + webServers('web') + serviceYaml('web', 'web'))
    prefix = `${(await addressesOf('web'))[0]}/32`
  })
  after(() => router?.stop())

  /** Withdraws the address and announces it again. Only these two writes may have followed the given generation. */
  async function withdrawAndAnnounce(since: number): Promise<void> {
    await setServiceType('web', 'ClusterIP')
    await hasRoutes(router)
    await setServiceType('web', 'LoadBalancer')
    await hasRoutes(router, prefix)
    assert.equal(await generation(), since + 2)
  }

  test('the router learns the address of a Service, with its community, over a session with a password', async () => {
    await hasRoutes(router, prefix)
    await reach(prefix.replace('/32', ''))
    assert.match(await router.ask(`show bgp ipv4 unicast ${prefix}`), /Community: 64512:7/)
    await until(async () => /Status: up/.test(await vtysh('show bfd peers')), 'BFD to be up')
    assert.doesNotMatch(await kubectl('logs', 'daemonset/speaker'), /too old/)
  })

  const pathBecomes = (path: string) =>
    until(async () => (await router.table('ipv4'))[prefix]?.[0]?.path === path, `the AS path ${path}`)

  test('asPathPrepend lengthens the AS path at the router, and the webhook refuses a second value', async () => {
    await setPrepend(3)
    await pathBecomes('64512 64512 64512 64512')
    assert.match((await metallbctl('explain', 'service', 'default/web')).stdout, /with AS path prepend 3/)
    const second = { metadata: { name: 'second', namespace: NAMESPACE }, spec: { asPathPrepend: 2 } }
    await assert.rejects(kube.create(bgpAdvertisements, second), /invalid as path prepend 2: as path prepend 3 was/)
  })

  test('with a CRD that lacks withAsPathPrepend the route stays, and an event names the field', async () => {
    const path = ['/spec/versions/0/schema/openAPIV3Schema', ...PREPEND_FIELD].join('/properties/')
    const patch = JSON.stringify([{ op: 'remove', path }])
    await kubectl('patch', 'crd', 'frrconfigurations.frrk8s.metallb.io', '--type=json', '-p', patch)
    await until(async () => !/withAsPathPrepend:/.test(await kubectl('get', 'frrconfigurations', '-o=yaml')), 'the CRD')
    await kubectl('annotate', 'bgpadvertisement', 'bgp', 'metallb.io/as-path-prepend=1')
    await setPrepend(null)
    await until(async () => /lacks withAsPathPrepend/.test(await events()), 'the event')
    await pathBecomes('64512')
    await kubectl('annotate', 'bgpadvertisement', 'bgp', 'metallb.io/as-path-prepend-')
  })

  test('an unnumbered peer gets IPv6 routes too, and a VRF has a router of its own', async () => {
    await apply(FURTHER)
    await until(async () => (await router.prefixes('ipv6')).join() === '2001:db8:7::7/128', 'the IPv6 route')
    const running = await vtysh('show running-config')
    assert.match(running, /^router bgp 64512 vrf red\n(?: .*\n)* neighbor 192\.168\.10\.1 remote-as 64513$/m)
    await kubectl('delete', 'bgppeer', 'cable', 'red')
    await until(async () => (await router.prefixes('ipv6')).length === 0, 'the peers to be gone')
  })

  test('metallbctl shows the session that frr-k8s reports', async () => {
    const summary = /192\.168\.10\.1 +4 +64513 .* 1 +tor/
    await until(
      async () => summary.test((await metallbctl('show', 'bgp', 'summary')).stdout),
      'the session to be shown',
    )
  })

  test('each default gateway gets a session, and a changed route disturbs no other', async t => {
    const second = new Frr({ netns: client.netns, config: SECOND_ROUTER })
    t.after(() => second.stop())
    await second.start()
    const sessionsBecome = (...names: string[]) =>
      eventually(async () => assert.deepEqual(Object.keys(await portsAt(router)).sort(), names))
    const lasting = async () => [(await portsAt(router))[NODE.address], await portsAt(second)]
    await ip(NODE.netns, [`route add default via ${client.address} metric 9`])
    await apply(GATEWAYS)
    await hasRoutes(second, prefix)
    await sessionsBecome(NODE.address, NODE.address6)
    const before = await lasting()

    await ip(NODE.netns, [`route replace ::/0 via ${await linkLocalOn(plan.router, 'node1')} dev uplink`])
    await sessionsBecome(NODE.address, 'node1')
    await eventually(async () => {
      const { stdout } = await metallbctl('explain', 'service', 'default/web')
      assert.match(stdout, /to gateways at 192\.168\.10\.2, gateways at uplink, .*BGPPeer tor already has the session/)
    })
    assert.match(await events(), /"node1" has 192\.168\.10\.2, uplink, 192\.168\.10\.1, and no longer fd00:/)
    assert.deepEqual(await lasting(), before)

    await kubectl('delete', 'bgppeer', 'gateways')
    await ip(NODE.netns, [`route del default via ${client.address}`, `route replace ::/0 via ${plan.router.address6}`])
    await sessionsBecome(NODE.address)
  })

  test("a user's own FRRConfiguration is merged with it", async () => {
    const neighbor = {
      address: TOR,
      asn: 64513,
      port: 179,
      toAdvertise: { allowed: { prefixes: ['198.51.100.0/24'] } },
    }
    const same = { holdTime: '9s', keepaliveTime: '3s', passwordSecret: { name: 'tor-password' }, bfdProfile: 'fast' }
    const bfdProfiles = [
      {
        name: 'fast',
        receiveInterval: BFD_MS,
        transmitInterval: BFD_MS,
        detectMultiplier: 3,
        echoMode: false,
        passiveMode: false,
      },
    ]
    const routers = [{ asn: 64512, prefixes: ['198.51.100.0/24'], neighbors: [{ ...neighbor, ...same }] }]
    await kube.create(frrConfigurations, { metadata: USERS, spec: { bgp: { routers, bfdProfiles } } })
    await hasRoutes(router, prefix, '198.51.100.0/24')
  })

  test('a configuration that frr-k8s refuses leaves the routes, and is reported on the FRRConfiguration', async () => {
    const body = { spec: { bgp: { routers: [{ asn: 64999 }] } } }
    // The webhook of frr-k8s would refuse it at once.
    await kubectl('delete', 'validatingwebhookconfiguration', 'frr-k8s-validating-webhook-configuration')
    await until(
      () => kube.patch(frrConfigurations, USERS, { type: 'merge', body }).catch(() => undefined),
      'the webhook to go',
    )
    await until(async () => /different asns/.test(await events()), 'the event')
    assert.match((await metallbctl('explain', 'service', 'default/web')).stdout, /different asns/)
    await hasRoutes(router, prefix, '198.51.100.0/24')
    await kube.delete(frrConfigurations, USERS)
    const accepted = async () =>
      (await kube.get(frrNodeStates, { name: 'node1' })).status?.lastConversionResult === 'success'
    await until(accepted, 'the configuration to be accepted again')
    await hasRoutes(router, prefix)
  })

  test('a configuration that FRR refuses is reported, and the route stays', async () => {
    await kube.create(frrConfigurations, { metadata: USERS, spec: { raw: { rawConfig: 'no such command' } } })
    await until(async () => /FRR has not taken the configuration/.test(await events()), 'the event')
    assert.deepEqual(await router.prefixes('ipv4'), [prefix])
    await kube.delete(frrConfigurations, USERS)
  })

  test('diagnose asks FRR, and names the FRRConfiguration that keeps the route from the router', async () => {
    const rawConfig = `route-map ${TOR}-out deny 1`
    await kube.create(frrConfigurations, { metadata: USERS, spec: { raw: { rawConfig } } })
    await hasRoutes(router)
    const { stdout } = await metallbctl('diagnose', 'service', 'default/web', '--verbose')
    assert.match(stdout, new RegExp(`FRRConfiguration \\S+/${USERS.name} keeps it back`))
    await kube.delete(frrConfigurations, USERS)
    await hasRoutes(router, prefix)
  })

  test('a speaker that starts with an invalid second peer serves the first, and is unready meanwhile', async () => {
    await apply(INVALID_PEER)
    await restartSpeakerUnready('node1', /no Secret absent/)
    await withdrawAndAnnounce(await generation())
    await kubectl('delete', 'bgppeer/invalid')
    await rolledOut()
  })

  test('a speaker that starts without the Secret of its only peer leaves the FRRConfiguration as it is', async () => {
    const before = await generation()
    await kubectl('delete', 'secret', 'tor-password')
    await restartSpeakerUnready('node1', /secret ref not found/)
    await apply(BGP_GUIDE)
    await withdrawAndAnnounce(before)
  })

  test('no change is lost while the controller or the reloader of frr-k8s restarts', async () => {
    await signalOn('node1', /^\/frr-k8s /, 'SIGKILL')
    await setServiceType('web', 'ClusterIP')
    await hasRoutes(router)
    await signalOn('node1', /frr-reloader\.sh/, 'SIGKILL')
    await setServiceType('web', 'LoadBalancer')
    await hasRoutes(router, prefix)
  })

  test('the route comes back after a crash of FRR', async () => {
    await signalOn('node1', /^\/usr\/lib\/frr\//, 'SIGKILL')
    await hasRoutes(router)
    await hasRoutes(router, prefix)
  })

  test("with the Roles of upstream's manifests it works too, without knowing how the sessions are", async () => {
    await shell('kubectl apply -f test/contract/deploy/upstream-rbac.yaml')
    const verbs = ['get', 'list', 'watch', 'create', 'update', 'delete']
    // In those for frr-k8s mode.
    const value = { apiGroups: ['frrk8s.metallb.io'], resources: ['frrconfigurations'], verbs }
    const patch = JSON.stringify([{ op: 'add', path: '/rules/-', value }])
    await kubectl('patch', 'clusterrole', 'metallb-system:speaker', '--type=json', '-p', patch)
    const before = await generation()
    await restartSpeaker('node1')
    await withdrawAndAnnounce(before)
    assert.match(await kubectl('logs', 'daemonset/speaker'), /bgpsessionstates.* is forbidden/)
  })

  test('a speaker in native mode removes the FRRConfiguration', async () => {
    await kubectl('set', 'env', 'daemonset/speaker', 'METALLB_BGP_TYPE=native')
    await kubectl('wait', '--for=delete', '--timeout=4m', 'frrconfiguration/metallb-node1')
  })
})
