/**
 * BGP unnumbered with FRR over link-local addresses: discovery of the router, BFD, routes of both families in its
 * kernel, and changes of links and addresses.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createServer } from 'node:http'
import { after, before, test } from 'node:test'
import { LinuxLayer2Responder, LinuxLiveness, openRouterLink } from '../../src/adapters/linux/index.ts'
import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import { responderWorkerUrl } from '../../src/apps/speaker/responder-worker-url.ts'
import { LinkRouters } from '../../src/control/speaker/bgp/index.ts'
import { must, run, waitFor } from '../../src/lab/index.ts'
import { silent } from '../../src/ports/index.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { Frr } from '../framework/routers/frr.ts'
import { besideRouter } from './bgp-scene.ts'
import { aPeer, BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-unnumbered-${process.pid}`
const CONFIG = `router bgp 64501
 bgp router-id 10.20.0.2
 no bgp ebgp-requires-policy
 neighbor eth0 interface remote-as external
 neighbor eth0 password secret
 neighbor eth0 timers connect 1
 neighbor eth0 bfd
 neighbor eth0 bfd profile fast
 address-family ipv6 unicast
  neighbor eth0 activate
 exit-address-family
`
const PEER = {
  ...aPeer('ipv6', { remoteAs: 'external', password: 'secret', gracefulRestart: true, bfdProfile: 'fast' }),
  endpoint: { interface: 'eth0' },
}

besideRouter('BGP unnumbered with FRR', NETNS, () => {
  const seams = { log: silent, metrics: new FakeMetrics(), clock }
  const netlink = new LinuxLayer2Responder({ worker: responderWorkerUrl, ...seams })
  const liveness = new LinuxLiveness({ worker: bfdWorkerUrl, ...seams })
  let frr: Frr
  let speaker: BgpSpeaker

  before(async () => {
    await addDecoy()
    await netlink.start()
    liveness.start()
    frr = new Frr({ netns: NETNS, config: CONFIG, forwards: true })
    await frr.start()
    speaker = new BgpSpeaker({
      interfaces: netlink,
      liveness,
      routers: new LinkRouters({ interfaces: netlink, clock, open: openRouterLink }),
    })
    await speaker.announce('web', '203.0.113.7/32', '2001:db8:beef::7/128')
    speaker.peer(PEER)
  })
  after(async () => {
    await speaker?.protocol.stop()
    await frr?.stop()
    await liveness.stop()
    await netlink.stop()
  })

  const sessions = () => speaker.logged('BGP session established').length
  const router = (...command: string[]) => must(['ip', '-n', NETNS, ...command])
  /**
   * Waits for FRR to see it. After a flap of milliseconds its bgpd can lose our address for good, while zebra still has
   * it.
   */
  const cutLink = async () => {
    await router('link', 'set', 'eth0', 'down')
    await waitFor(async () => (await frr.ask('show interface eth0')).includes('eth0 is down'), 'zebra to see it')
    await waitFor(async () => (await frr.ask('show bgp neighbors')).includes('BGP state = Idle'), 'bgpd to see it')
  }
  const kernelRoutes = async (family: '-4' | '-6') => {
    const { stdout } = await run(['ip', '-n', NETNS, family, 'route', 'show', 'proto', 'bgp'])
    return stdout
  }
  /**
   * Waits for the given number of sessions, the last one with the router's current address, and for its routes and BFD.
   */
  const untilWorking = async (count: number) => {
    const routerAt = await waitFor(() => linkLocal(NETNS) || undefined, 'the address of the router')
    const here = () =>
      speaker.protocol.state().some(seen => seen.state === 'established' && seen.linkLocal === routerAt)
    await waitFor(() => sessions() >= count && here(), `session ${count} with the router at ${routerAt}`, 60_000)
    await waitFor(async () => (await kernelRoutes('-4')).includes('203.0.113.7'), 'the IPv4 route in the kernel')
    await waitFor(async () => (await kernelRoutes('-6')).includes('2001:db8:beef::7'), 'the IPv6 route in the kernel')
    await waitFor(() => liveness.sessions().some(({ state }) => state === 'up'), 'BFD')
  }

  test('both sides discover each other, routes of both families have IPv6 next hops, and BFD is up', async () => {
    await untilWorking(1)
    assert.match(await kernelRoutes('-4'), new RegExp(`203\\.0\\.113\\.7.* via inet6 ${linkLocal()} dev eth0`))
    assert.match(await kernelRoutes('-6'), new RegExp(`2001:db8:beef::7.* via ${linkLocal()} dev eth0`))
    assert.equal(speaker.protocol.state()[0]?.address, 'eth0')
    await waitFor(() => liveness.sessions()[0]?.detectionTimeMs === 150, 'the negotiated interval')
    assert.equal(liveness.sessions()[0]?.interface, 'eth0')
    await waitFor(async () => (await frr.ask('show bfd peers')).includes('Status: up'), 'FRR to see it up')
  })

  test('traffic from the router reaches the address', async () => {
    execFileSync('ip', ['addr', 'add', '203.0.113.7/32', 'dev', 'lo'])
    const server = createServer((_request, response) => response.end('here'))
    await new Promise<void>(listening => server.listen(80, '203.0.113.7', listening))
    const curl = ['curl', '-s', '--max-time', '5', 'http://203.0.113.7/']
    const { stdout } = await run(['ip', 'netns', 'exec', NETNS, ...curl])
    server.close()
    assert.equal(stdout, 'here')
  })

  test('after a link flap the session is established again, and the log has the reason', async () => {
    const before = sessions()
    await cutLink()
    await waitFor(() => speaker.logged('BGP session down').includes('interface eth0 has no carrier'), 'the reason')
    await frr.setLinkUp('eth0')
    await untilWorking(before + 1)
  })

  test('BFD ends the session when the router drops packets, and it comes back', async () => {
    const [before, downs] = [sessions(), speaker.logged('BGP session down').length]
    await must([
      'ip',
      'netns',
      'exec',
      NETNS,
      'nft',
      'add table ip6 dead { chain c { type filter hook input priority 0; drop; }; }',
    ])
    await waitFor(() => speaker.logged('BGP session down').length > downs, 'BFD')
    await must(['ip', 'netns', 'exec', NETNS, 'nft', 'delete table ip6 dead'])
    // Ours, or that of FRR in a NOTIFICATION, which may arrive first.
    assert.match(String(speaker.logged('BGP session down').at(-1)), /BFD (session )?down/i)
    await untilWorking(before + 1)
  })

  test('the session comes back if the router has a new MAC and link-local address after a link failure', async () => {
    const before = sessions()
    const old = linkLocal(NETNS)
    await cutLink()
    await router('link', 'set', 'eth0', 'address', '02:00:00:00:99:01')
    await frr.setLinkUp('eth0')
    await untilWorking(before + 1)
    assert.notEqual(linkLocal(NETNS), old)
  })

  test('the session comes back after the node got a new MAC and link-local address', async () => {
    const before = sessions()
    const changeLink = (...change: string[]) => must(['ip', 'link', 'set', 'eth0', ...change])
    await changeLink('down')
    const sawFailure = async () =>
      (await run(['ip', '-n', NETNS, 'link', 'show', 'eth0'])).stdout.includes('NO-CARRIER')
    await waitFor(sawFailure, 'the router to see the link failure') // until then FRR uses the old address
    await changeLink('address', '02:00:00:00:77:01')
    await changeLink('up')
    await untilWorking(before + 1)
    assert.match(await kernelRoutes('-6'), new RegExp(`2001:db8:beef::7.* via ${linkLocal()} dev eth0`))
  })

  test('the session comes back after a restart of the router', async () => {
    const before = sessions()
    await frr.kill()
    await waitFor(() => speaker.protocol.state()[0]?.state !== 'established', 'the session to end', 30_000)
    await frr.start()
    await untilWorking(before + 1)
  })

  // These tests are last, because at the next link failure the router would get a second address from its new MAC.
  test('the session stays up if the router gets a new MAC and keeps its address', async () => {
    await router('link', 'set', 'eth0', 'address', '02:00:00:00:99:02')
    await untilWorking(sessions())
    await waitFor(() => neighbor(linkLocal(NETNS)) === '02:00:00:00:99:02', 'the new MAC', 60_000)
    await untilWorking(sessions())
  })

  test('the session comes back if the router gets a new link-local address while the link is up', async () => {
    const [before, old] = [sessions(), linkLocal(NETNS)]
    await router('addr', 'add', 'fe80::99/64', 'dev', 'eth0', 'nodad')
    await router('addr', 'del', `${old}/64`, 'dev', 'eth0')
    await untilWorking(before + 1)
  })
})

/** Adds an interface with a link-local address that is not connected to the router. */
async function addDecoy(): Promise<void> {
  const lines = ['link add decoy0 type veth peer name decoy1', 'link set decoy0 up', 'link set decoy1 up']
  await must(['ip', '-batch', '-'], { input: lines.join('\n') })
  await waitFor(() => linkLocal(undefined, 'decoy0') !== '', 'its address')
}

/** The link-local address of eth0. Empty until duplicate address detection has finished. */
function linkLocal(netns?: string, device = 'eth0'): string {
  const where = netns === undefined ? [] : ['-n', netns]
  const text = execFileSync(
    'ip',
    [...where, '-6', '-o', 'addr', 'show', 'dev', device, 'scope', 'link', '-tentative'],
    { encoding: 'utf8' },
  )
  return text.match(/inet6 (fe80::[0-9a-f:]+)/)?.[1] ?? ''
}

/** The MAC that our kernel uses for the address. */
function neighbor(address: string): string | undefined {
  return execFileSync('ip', ['neigh', 'show', address, 'dev', 'eth0'], { encoding: 'utf8' }).match(/lladdr (\S+)/)?.[1]
}
