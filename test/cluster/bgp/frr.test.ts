/** The speaker's Pod in FRR mode, with FRR, its reloader and frr-metrics. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { bgpSessionStates, configurationStates, serviceBGPStatuses } from '../../../src/api/index.ts'
import {
  addressesOf,
  apply,
  configure,
  kube,
  kubectl,
  metallbctl,
  NAMESPACE as namespace,
  reach,
  rolledOut,
  setServiceType,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import {
  hasRoutes,
  INVALID_PEER,
  install,
  restartSpeakerUnready,
  startRouter,
} from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { assertLacks, takeBundle } from '../shared/bundle.ts'

const KEY = 'planted-key'

const setExtras = (extras: string) =>
  apply(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'bgpextras', namespace },
      data: { extras },
    }),
  )
const errorSummary = async () =>
  (await kube.get(configurationStates, { namespace, name: 'speaker-node1' })).status?.errorSummary

describe('FRR mode', () => {
  let router: Frr
  let address = ''

  before(async () => {
    await install('frr')
    router = await startRouter()
    await configure(BGP_GUIDE + webServers('web') + serviceYaml('web', 'web'))
    address = (await addressesOf('web'))[0]!
  })
  after(() => router?.stop())

  async function withdrawAndAnnounce(): Promise<void> {
    await setServiceType('web', 'ClusterIP')
    await hasRoutes(router)
    await setServiceType('web', 'LoadBalancer')
    await hasRoutes(router, `${address}/32`)
  }

  test('a Service is announced, reached, seen in every status, and withdrawn', async () => {
    await hasRoutes(router, `${address}/32`)
    await reach(address)
    await until(async () => / +1 +tor/.test((await metallbctl('show', 'bgp', 'summary')).stdout), 'the session')
    await until(async () => {
      const [state] = await kube.list(bgpSessionStates, { namespace })
      return state?.status?.bgpStatus === 'Established' && state.status.bfdStatus === 'Up'
    }, 'the BGPSessionState')
    const [status] = await kube.list(serviceBGPStatuses, { namespace })
    assert.deepEqual(status?.status?.peers, ['tor'])
    await withdrawAndAnnounce()
  })

  test('frr-metrics serves the series of the sessions to the authorised only', async () => {
    const curl = 'curl -sk https://192.168.10.11:9121/metrics'
    assert.match(await shell(curl), /Unauthorized/)
    const text = await shell(`kubectl create clusterrole metallb-metrics --verb=get --non-resource-url=/metrics
      kubectl create clusterrolebinding metallb-metrics --clusterrole=metallb-metrics --serviceaccount=default:default
      ${curl} -H "Authorization: Bearer $(kubectl create token default)"`)
    assert.match(text, /^metallb_bgp_session_up{peer="192.168.10.1:179",vrf="default"} 1$/m)
    assert.match(text, /^metallb_bgp_announced_prefixes_total{peer="192.168.10.1:179",vrf="default"} 1$/m)
    assert.match(text, /^metallb_bfd_session_up{peer="192.168.10.1",vrf="default"} 1$/m)
    assert.match(text, /^metallb_bfd_control_packet_input{peer="192.168.10.1",vrf="default"} [1-9]/m)
  })

  test('a restarted speaker goes on with the routes of FRR', async () => {
    await signalOn('node1', /metallb\.js speaker/, 'SIGTERM')
    await withdrawAndAnnounce()
  })

  test('a speaker that starts with an invalid second peer serves the first, and is unready meanwhile', async () => {
    await apply(INVALID_PEER)
    await restartSpeakerUnready('node1', /no Secret absent/)
    await withdrawAndAnnounce()
    await kubectl('delete', 'bgppeer/invalid')
    await rolledOut()
  })

  test('extras that FRR refuses are named in the ConfigurationState and by explain, and the route stays', async () => {
    await setExtras('no such command')
    await until(async () => /Unknown command.*line 1 of/s.test((await errorSummary()) ?? ''), 'the refusal')
    assert.match((await metallbctl('explain', 'service', 'default/web')).stdout, /line 1 of the ConfigMap bgpextras/)
    await hasRoutes(router, `${address}/32`)
    await setExtras('ip prefix-list mine seq 5 permit 10.0.0.0/8')
    await until(async () => !(await errorSummary()), 'the mended configuration')
    const running = await kubectl('exec', 'daemonset/speaker', '-c', 'frr', '--', 'vtysh', '-c', 'show running-config')
    assert.match(running, /prefix-list mine/)
  })

  test('a bundle has no key from the extras, although the logs of the Pod quote it', async () => {
    await setExtras(
      `key chain mine\n key 1\n  key-string ${KEY}\ninterface eth0\n ip ospf message-digest-key md5 ${KEY}`,
    )
    await until(async () => /Unknown command/.test((await errorSummary()) ?? ''), 'the refusal')
    assert.match(await kubectl('logs', 'daemonset/speaker', '--all-containers'), new RegExp(KEY))
    assertLacks(await kubectl('logs', 'daemonset/speaker', '--container=speaker'), KEY)
    const { text } = await takeBundle()
    assert.match(text, /Unknown command/)
    assertLacks(text, KEY)
  })

  test('a new speaker is unready while FRR refuses its configuration', async () => {
    await setExtras('no such command')
    await restartSpeakerUnready('node1', /Unknown command/)
    await setExtras('')
    await rolledOut()
  })
})
