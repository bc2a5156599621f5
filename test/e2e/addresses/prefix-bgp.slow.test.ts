/** A pool that follows the prefix of its link, announced by BGP alone to a router with FRR. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { eventually } from '../../framework/eventually.ts'
import { sysctl } from '../../framework/lab/commands.ts'
import { whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { prefixOf, timeToAnswer, underLoad } from '../../framework/traffic/prefix-load.ts'
import { peerYaml, resourceYaml } from '../../framework/workloads/index.ts'
import { PrefixScene, skip } from './prefix-scene.ts'

const ROUTER = `router bgp 64513
 bgp router-id 192.168.10.1
 no bgp ebgp-requires-policy
 neighbor nodes peer-group
 neighbor nodes remote-as 64512
 bgp listen range fd00:192:168:10::/64 peer-group nodes
 address-family ipv6 unicast
  neighbor nodes activate
 exit-address-family
`
const advertisement = (length: number) => resourceYaml('BGPAdvertisement', 'lan', { aggregationLengthV6: length })
const PEER = peerYaml('router', 'fd00:192:168:10::1')

test('the routes follow the prefix, and open connections go on', { skip: skip || (whyNoFrr() ?? false) }, async t => {
  const scene = await PrefixScene.start('prefix-bgp', 3)
  const { lab } = scene
  const frr = new Frr({ netns: lab.router.netns, config: ROUTER, forwards: true })
  t.after(async () => {
    await frr.stop()
    await scene.close()
  })
  /** Each must have a path by every node. */
  const routesBecome = (prefixes: readonly string[]) =>
    eventually(async () => {
      const table = Object.entries(await frr.table('ipv6')).map(([prefix, paths]) => `${prefix} ${paths.length}`)
      assert.deepEqual(table.sort(), prefixes.map(prefix => `${prefix} ${lab.plan.nodes.length}`).sort())
    })
  const hostRoutes = (...nets: number[]) => nets.flatMap(net => scene.addresses(net).map(address => `${address}/128`))
  // By default the router hashes the flow label, which Linux changes when it retransmits.
  await sysctl(lab.router, 'net.ipv6.fib_multipath_hash_policy=1')
  await frr.start()
  await lab.apply(PEER + advertisement(128))
  await lab.kubectl(['delete', '-n', 'metallb-system', 'l2advertisement', 'lan'])
  await routesBecome(hostRoutes(1))
  await scene.noneAnswers(1)

  const summary = await underLoad(lab.client, scene.addresses(1), async () => {
    const ms = await timeToAnswer(lab.client, scene.addresses(2).at(-1)!, () => scene.advertise(prefixOf(2)))
    t.diagnostic(`the new address responded after ${ms} ms`)
    await routesBecome(hostRoutes(1, 2))
    await scene.allAnswer(2)
  })
  t.diagnostic(summary)
  assert.match(await scene.metallbctl('diagnose', 'service', 'default/web-100'), /no problem was found/)

  await underLoad(lab.client, scene.addresses(2), async () => {
    await scene.keepOnly(2)
    await routesBecome(hostRoutes(2))
  })

  await lab.apply(advertisement(116))
  await routesBecome(['2001:db8:2::1000/116'])
  await scene.advertise(prefixOf(3))
  await routesBecome(['2001:db8:2::1000/116', '2001:db8:3::1000/116'])
  await scene.allAnswer(3)
})
