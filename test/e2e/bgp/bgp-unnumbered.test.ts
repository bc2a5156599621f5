/** BGP unnumbered over a direct link between each node and a router with FRR. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctlOnNode, sh } from '../../framework/lab/commands.ts'
import { answers, whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, prepareRouter, serveWeb, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const PREFIX = '203.0.113.0/32'
const PODS = ['web-1', 'web-2', 'web-3']
/**
 * The objects of the guide with an interface instead of an address, and without BFD, which `interop/bgp-unnumbered`
 * tests.
 */
const UNNUMBERED = BGP_GUIDE.replace('peerAddress: 192.168.10.1', 'interface: uplink').replace(
  /^ +bfdProfile: .*\n/m,
  '',
)

const frrConfig = ({ plan }: Lab) => `router bgp 64513
 bgp router-id 192.168.10.1
 no bgp ebgp-requires-policy
 bgp bestpath as-path multipath-relax
${plan.nodes
  .map(
    ({ name }) => ` neighbor ${name} interface remote-as 64512
 neighbor ${name} password secret
 neighbor ${name} timers connect 1`,
  )
  .join('\n')}
 address-family ipv4 unicast
  maximum-paths 16
 exit-address-family
`

describe('BGP unnumbered to a router with FRR', { skip }, () => {
  let lab: Lab
  let frr: Frr

  before(async () => {
    assert.match(UNNUMBERED, /interface: uplink\n/)
    assert.doesNotMatch(UNNUMBERED, /bfdProfile/)
    lab = await startLab({ name: 'bgpunnum', notReadyAfterMs: 1000, uplinks: true })
    await prepareRouter(lab)
    frr = new Frr({ netns: lab.router.netns, config: frrConfig(lab), forwards: true })
    await frr.start()
    await serveWeb(lab, UNNUMBERED, PODS)
  })
  after(async () => {
    await frr?.stop()
    await lab?.close()
  })

  /** The links in the router's kernel route. */
  const links = async () => {
    const { stdout } = await lab.router.exec(['ip', 'route', 'show', PREFIX])
    return [...stdout.matchAll(/via inet6 fe80::\S+ dev (\S+)/g)].map(([, device]) => device!).sort()
  }
  const show = async (...args: string[]) => (await metallbctlOnNode(lab, ['show', 'bgp', ...args])).text
  const nodes = () => lab.plan.nodes.map(({ name }) => name)

  test('each node and the router discover each other, and IPv4 routes have IPv6 next hops', async () => {
    await waitFor(async () => (await links()).join() === nodes().join(), 'a path over each link', 60_000)
    assert.match(
      await show('neighbor', 'uplink', '--node', 'node2'),
      /BGP neighbor on uplink: fe80::\S+, remote AS 64513/,
    )
  })

  test('a client behind the router reaches every back end', async () => {
    const seen = await answers(lab.client, 'http://203.0.113.0/', 60)
    assert.deepEqual([...new Set(seen.map(({ pod }) => pod))].sort(), PODS)
  })

  test('the path disappears with its link, and the session returns with it', async () => {
    await sh(lab.router, 'ip link set node3 down')
    await waitFor(async () => (await links()).join() === 'node1,node2', 'the path to be removed')
    await waitFor(
      async () => /interface uplink has no carrier/.test(await show('neighbor', 'tor', '--node', 'node3')),
      'the reason in the output',
    )
    await frr.setLinkUp('node3')
    // Checked in bgpd: after a flap, zebra 8.4 installs only two of the three paths in the kernel.
    await waitFor(async () => (await frr.table('ipv4'))[PREFIX]?.length === 3, 'the path to return', 60_000)
    assert.match(await show('neighbor', 'tor', '--node', 'node3'), /BGP state = Established/)
  })
})
