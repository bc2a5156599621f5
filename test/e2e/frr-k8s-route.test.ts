/** From a Service to a route at a router, through the real frr-k8s and its FRR. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { frrConfigurations, frrNodeStates } from '../../src/api/index.ts'
import { type Lab, startLab, waitFor } from '../../src/lab/index.ts'
import { Frr } from '../interop/frr.ts'
import { BFD_MS, BGP_GUIDE, frrConfig, serveWeb, whyNoFrr } from './bgp-router.ts'
import { FrrK8sDaemon, frrK8sCrds, whyNoFrrK8s } from './frr-k8s-daemon.ts'
import { addressOf, serviceYaml, whyNoLab } from './harness.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? whyNoFrrK8s() ?? false
const NAMESPACE = 'metallb-system'
const USERS = { name: 'mine', namespace: NAMESPACE }
const TOR = '192.168.10.1'
/** frr-k8s gathers changes for 3 s, and looks at the result of a reload every 30 s. */
const REPORTED_MS = 90_000

/** A second link to the router without addresses, a Service with an IPv6 address, and a VRF, which needs no device here. */
const FURTHER = `
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: cable, namespace: ${NAMESPACE} }
spec: { myASN: 64512, peerASN: 64513, interface: uplink }
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: red, namespace: ${NAMESPACE} }
spec: { myASN: 64512, peerASN: 64513, peerAddress: ${TOR}, vrf: red }
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: six, namespace: ${NAMESPACE} }
spec: { addresses: ["2001:db8:7::7/128"] }
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: six, namespace: ${NAMESPACE} }
spec: { ipAddressPools: [six] }
---${serviceYaml('six', 'web', 'ipFamilies: [IPv6], ipFamilyPolicy: SingleStack')}`
/** For the other end of that link. */
const CABLE = `router bgp 64513
 neighbor node1 interface remote-as 64512
 neighbor node1 timers connect 1
 address-family ipv6 unicast
  neighbor node1 activate
 exit-address-family
`

describe('a route through frr-k8s', { skip }, () => {
  let lab: Lab
  let router: Frr
  let daemon: FrrK8sDaemon
  let prefix = ''
  const has = (wanted: readonly string[], what: string) =>
    waitFor(async () => (await router.prefixes('ipv4')).sort().join() === [...wanted].sort().join(), what, 60_000)

  const events = async () =>
    (await lab.kubectl(['get', 'events', '-n', NAMESPACE, '-o', 'jsonpath={.items[*].message}'])).stdout

  before(async () => {
    const speakerEnv = { METALLB_BGP_TYPE: 'frr-k8s' }
    lab = await startLab({ name: 'frrk8sd', nodes: 1, speakerEnv, uplinks: true, manifests: frrK8sCrds() })
    router = new Frr({ netns: lab.router.netns, config: frrConfig(lab) + CABLE, forwards: true })
    await router.start()
    daemon = new FrrK8sDaemon(lab, 'node1')
    await daemon.start()
    await serveWeb(lab, BGP_GUIDE, ['one'])
    prefix = `${await addressOf(lab)}/32`
  })
  after(async () => {
    await daemon?.stop()
    await router?.stop()
    await lab?.close()
  })

  test('the router learns the address of a Service, with its community, over a session with a password', async () => {
    await has([prefix], 'the route at the router')
    assert.match(await router.ask(`show bgp ipv4 unicast ${prefix}`), /Community: 64512:7/)
    await waitFor(async () => /Status: up/.test(await daemon.vtysh('show bfd peers')), 'BFD to be up')
  })

  test('an unnumbered peer gets IPv6 routes too, and a VRF has a router of its own', async () => {
    await lab.apply(FURTHER)
    const six = async () => (await router.prefixes('ipv6')).join() === '2001:db8:7::7/128'
    await waitFor(six, 'the IPv6 route at the router', 60_000)
    const running = await daemon.vtysh('show running-config')
    assert.match(running, /^router bgp 64512 vrf red\n(?: .*\n)* neighbor 192\.168\.10\.1 remote-as 64513$/m)
    for (const name of ['cable', 'red']) await lab.kubectl(['delete', 'bgppeer', name, '-n', NAMESPACE])
    await waitFor(async () => (await router.prefixes('ipv6')).length === 0, 'the peers to be gone', 60_000)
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
    await lab.kube.create(frrConfigurations, { metadata: USERS, spec: { bgp: { routers, bfdProfiles } } })
    await has([prefix, '198.51.100.0/24'], 'both routes at the router')
  })

  test('a configuration that frr-k8s refuses leaves the routes, and is reported on the FRRConfiguration', async () => {
    const body = { spec: { bgp: { routers: [{ asn: 64999 }] } } }
    await lab.kube.patch(frrConfigurations, USERS, { type: 'merge', body })
    await waitFor(async () => /different asns/.test(await events()), 'the event', REPORTED_MS)
    await has([prefix, '198.51.100.0/24'], 'the routes to stay')
    await lab.kube.delete(frrConfigurations, USERS)
    const accepted = async () =>
      (await lab.kube.get(frrNodeStates, { name: 'node1' })).status?.lastConversionResult === 'success'
    await waitFor(accepted, 'the configuration to be accepted again', REPORTED_MS)
    await has([prefix], 'the route of the Service alone')
  })

  test('a configuration that FRR refuses is reported, and the route stays', async () => {
    await lab.kube.create(frrConfigurations, { metadata: USERS, spec: { raw: { rawConfig: 'no such command' } } })
    await waitFor(async () => /FRR has not taken the configuration/.test(await events()), 'the event', REPORTED_MS)
    assert.deepEqual(await router.prefixes('ipv4'), [prefix])
    await lab.kube.delete(frrConfigurations, USERS)
  })

  test('a restart of any part keeps the route, and no change is lost', async () => {
    await lab.restartSpeaker('node1')
    await daemon.killController()
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "ClusterIP"}}'])
    assert.deepEqual(await router.prefixes('ipv4'), [prefix])
    daemon.startController()
    await has([], 'the route to be withdrawn')
    await daemon.killReloader()
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "LoadBalancer"}}'])
    await daemon.startReloader()
    await has([prefix], 'the route to be back')
    await daemon.killFrr()
    await has([], 'the router to notice')
    await daemon.startFrr()
    await has([prefix], 'the route to be back with FRR')
  })
})
