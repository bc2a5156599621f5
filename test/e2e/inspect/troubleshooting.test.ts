/** Users search for the log lines, events and metrics that upstream's troubleshooting guide quotes. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, must, startLab, waitFor } from '../../../src/lab/index.ts'
import { kubectl, metricsOf } from '../../framework/lab/commands.ts'
import { addressOf, waitForOwner, whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, frrConfig, serveWeb, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { FrrPod } from '../../framework/routers/frr-pod.ts'
import { bgpYaml, fromPool, LAYER_2, poolYaml, resourceYaml, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const BAD_POOL = poolYaml('bad', '192.168.10.300/24')

const BAD_EXTRAS = `
apiVersion: v1
kind: ConfigMap
metadata: { name: bgpextras, namespace: metallb-system }
data: { extras: no such command }
---`

describe("the quotes of upstream's troubleshooting guide", { skip }, () => {
  let lab: Lab
  let router: Frr
  let pod: FrrPod | undefined

  const logged = (daemon: string, text: string) =>
    waitFor(() => lab.logs(daemon).includes(text), `"${text}" in the log of ${daemon}`)
  const described = (service: string, text: string) =>
    waitFor(async () => (await kubectl(lab, 'describe', 'service', service)).includes(text), `the event "${text}"`)
  const exported = (machine: Parameters<typeof metricsOf>[0], name: string, value: number) =>
    waitFor(
      async () => new RegExp(`^${name}(\\{.*\\})? ${value}$`, 'm').test(await metricsOf(machine)),
      `${name} to be ${value}`,
    )

  before(async () => {
    lab = await startLab({ name: 'quotes', nodes: 1, speakerFlags: ['--log-level=debug'] })
    router = new Frr({ netns: lab.router.netns, config: frrConfig(lab) })
    await router.start()
    await serveWeb(lab, BGP_GUIDE, ['web-1'])
  })
  after(async () => {
    await pod?.stop()
    await router?.stop()
    await lab?.close()
  })

  test('a BGP session and its announcement', async () => {
    await logged('speaker-node1', 'BGP session established')
    await exported(lab.node(1), 'metallb_bgp_session_up', 1)
    await described('web', 'announcing from node "node1" with protocol "bgp"')
  })

  test('an IPv6 route on a node without an IPv6 next hop', async () => {
    await must(['ip', '-n', lab.node(1).netns, '-6', 'address', 'flush', 'scope', 'global'])
    const neighbor = `neighbor ${lab.node(1).address} activate`
    await router.ask('configure terminal', 'router bgp', 'address-family ipv6 unicast', neighbor)
    await lab.apply(bgpYaml('six', '2001:db8:beef::/120'))
    await lab.apply(serviceYaml('six', 'web', 'ipFamilies: [IPv6]', fromPool('six')))
    const patch = '{"spec":{"dualStackAddressFamily":true}}'
    await kubectl(lab, 'patch', 'bgppeer', 'tor', '-n', 'metallb-system', '--type=merge', '-p', patch)
    await logged('speaker-node1', 'failed to send BGP update')
  })

  test('a session that the router ends', async () => {
    const before = lab.logs('speaker-node1').length
    await router.ask('configure terminal', 'router bgp', 'bgp shutdown')
    await exported(lab.node(1), 'metallb_bgp_session_up', 0)
    await waitFor(() => lab.logs('speaker-node1').includes('BGP session down', before), 'the log line')
  })

  test('a layer 2 announcement and an ARP request', async () => {
    await lab.apply(LAYER_2 + serviceYaml('lan', 'web', '', fromPool('lan')))
    await waitForOwner(lab, await addressOf(lab, 'lan'))
    await described('lan', 'announcing from node "node1" with protocol "layer2"')
    await logged('speaker-node1', 'got ARP request for service IP, sending response')
  })

  test('an interface that the elected node lacks', async () => {
    await lab.apply(resourceYaml('L2Advertisement', 'lan', 'ipAddressPools: [lan], interfaces: [absent]'))
    await described('lan', 'announceFailed')
  })

  test('a configuration that the webhook refuses', async () => {
    await assert.rejects(lab.apply(BAD_POOL))
    await logged('controller', 'invalid configuration')
    await exported(lab.control, 'metallb_k8s_client_config_stale_bool', 0)
  })

  test('a configuration that FRR refuses', async () => {
    await lab.stopSpeaker('node1') // it has the ports of BFD
    pod = new FrrPod(lab.node(1).netns)
    await pod.start()
    await lab.restartSpeaker('node1', pod.speakerEnv)
    await logged('speaker-node1', '"success":"reloaded config"')
    assert.doesNotMatch(lab.logs('speaker-node1'), /reload error/)
    await lab.apply(BAD_EXTRAS)
    await logged('speaker-node1', 'reload error')
    await waitFor(() => pod!.log.includes('Syntax error spotted'), "the line in the reloader's log")
  })

  test('an invalid configuration that has passed no webhook', async () => {
    await kubectl(lab, 'delete', 'validatingwebhookconfiguration', '--all')
    await lab.apply(BAD_POOL)
    for (const daemon of ['controller', 'speaker-node1']) await logged(daemon, 'failed to parse the configuration')
    for (const machine of [lab.control, lab.node(1)]) await exported(machine, 'metallb_k8s_client_config_stale_bool', 1)
  })
})
