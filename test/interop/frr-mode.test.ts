/** METALLB_BGP_TYPE=frr: FRR's daemons beside the speaker, the reloader of the image, and a router. */
import assert from 'node:assert/strict'
import { rmSync, statSync } from 'node:fs'
import { createServer } from 'node:net'
import { type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { queryFrrDaemon } from '../../src/adapters/system/frr-vty.ts'
import { frrSeries, liveness, type Query } from '../../src/apps/frr-metrics/answers.ts'
import type { Peer } from '../../src/core/config/index.ts'
import { parseAddress, parsePrefix } from '../../src/core/ip/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import { type Frr, frrRouter } from '../framework/routers/frr.ts'
import { FrrPod } from '../framework/routers/frr-pod.ts'
import { RELEASES } from '../framework/routers/frr-releases.ts'
import { besideRouter, has, plain } from './bgp-scene.ts'
import { FrrSpeaker } from './frr-speaker.ts'
import { aPeer, FAST } from './speaker.ts'

const NETNS = `frr-mode-${process.pid}`
const PEER = aPeer('ipv4', { connectMs: 1000, keepaliveMs: 3000, bfdProfile: FAST.name })
const WEB = '203.0.113.7/32'

async function scene(
  t: TestContext,
  root?: string,
  asn = 64501,
): Promise<{ pod: FrrPod; router: Frr; speaker: FrrSpeaker }> {
  const [pod, router] = [new FrrPod(undefined, root), frrRouter({ ...plain(NETNS), asn, bfd: true })]
  t.after(async () => {
    await speaker.protocol.stop()
    await pod.stop()
    await router.stop()
  })
  const speaker = new FrrSpeaker(pod)
  await pod.start()
  await router.start()
  speaker.follow([{ ...PEER, remoteAs: asn }])
  return { pod, router, speaker }
}

besideRouter('FRR mode', NETNS, () => {
  for (const [asn, path] of [
    [64501, '64500 64500 64500'],
    [64500, ''],
  ] as const)
    test(`with prepend 2 a router in AS ${asn} has the AS path "${path}"`, async t => {
      const { router, speaker } = await scene(t, undefined, asn)
      await speaker.announceWith({ prepend: 2 }, 'web', WEB)
      speaker.protocol.complete()
      await has(router, 'ipv4', [WEB])
      assert.equal((await router.table('ipv4'))[WEB]?.[0]?.path, path)
    })

  test('the speaker learns from FRR that the router lacks the family of a route', async t => {
    const { router, speaker } = await scene(t)
    await router.ask('configure', 'router bgp 64501', 'address-family ipv6 unicast', 'no neighbor 10.20.0.1 activate')
    await speaker.announce('six', '2001:db8::7/128')
    let reason: string | undefined
    speaker.protocol.onChange(service => {
      reason = speaker.protocol.notSent(service)[0]?.reason
    })
    speaker.protocol.complete()
    assert.equal(await waitFor(() => reason, 'the reason'), 'the router has not enabled IPv6 unicast for the session')
  })

  for (const [release, root] of RELEASES) {
    test(`${release}: an FRR that starts with a log file, as in upstream's 0.15, keeps it after a reload`, async t => {
      const { pod, router, speaker } = await scene(t, root)
      await pod.vtysh('configure\nlog file /etc/frr/frr.log informational\nend\nwrite memory')
      await speaker.announce('web', WEB)
      speaker.protocol.complete()
      await has(router, 'ipv4', [WEB])
      await waitFor(() => pod.log.includes('FRR reloaded successfully'), 'the reload to end')
      assert.match(await pod.vtysh('show running-config'), /^log file \/etc\/frr\/frr.log/m)
    })

    test(`${release}: a Service is announced and withdrawn; its route takes no reload`, async t => {
      const { pod, router, speaker } = await scene(t, root)
      await speaker.announce('web', WEB)
      speaker.protocol.complete()
      await has(router, 'ipv4', [WEB])
      await waitFor(() => speaker.state() === 'established', 'the speaker to know of the session')
      await speaker.announce('other', '203.0.113.8/32', { kind: 'standard', parts: [64500, 7] })
      await speaker.announce('six', '2001:db8::7/128')
      await has(router, 'ipv4', [WEB, '203.0.113.8/32'])
      await has(router, 'ipv6', ['2001:db8::7/128'])
      await speaker.withdraw('web')
      await has(router, 'ipv4', ['203.0.113.8/32'])
      assert.equal(pod.log.match(/FRR reloaded successfully/g)?.length, 1, pod.log)
      const [path] = (
        await router.json<{ paths: { community: { string: string } }[] }>('show bgp ipv4 unicast 203.0.113.8/32')
      ).paths
      assert.equal(path?.community.string, '64500:7')
      await waitFor(() => speaker.backend.seen()[0]?.bfd?.state === 'up', 'BFD')
      const view = speaker.protocol.view('tor', [WEB])
      assert.deepEqual(view, { peer: 'tor', state: 'established', notSent: [], bfd: 'up' })

      await t.test('frr-metrics reads the sessions, and finds the daemons', async () => {
        const query: Query = (daemon, command) => queryFrrDaemon(pod.sockets, daemon, command)
        const series = await frrSeries(query, speaker.log)
        assert.match(series, /^metallb_bgp_session_up\{peer="10.20.0.2:179".* 1$/m)
        assert.match(series, /^metallb_bfd_session_up\{peer="10.20.0.2".* 1$/m)
        assert.match(series, /^metallb_bfd_control_packet_input\{.* [1-9]\d*$/m)
        assert.match(await query('bgpd', 'show running-config'), /^router bgp 64500$.*^ neighbor 10.20.0.2 /ms)
        await assert.rejects(query('bgpd', 'show nothing'), /bgpd refused the command: .*Unknown command/)
        const probe = () => liveness(query)(new URL('https://127.0.0.1/livez'))
        assert.deepEqual(await probe(), { status: 404, body: 'missing: watchfrr\n' })
        pod.run('/usr/lib/frr/watchfrr', '--dry', 'bgpd')
        await waitFor(async () => (await probe()).status === 200, 'watchfrr')
      })

      // FRR 10 loses the change that it is making when any client of mgmtd disconnects.
      await t.test('the reloader follows the sessions without connecting to mgmtd', async t => {
        let connections = 0
        const path = `${pod.sockets}/mgmtd.vty`
        rmSync(path, { force: true })
        const mgmtd = createServer(socket => {
          connections++
          socket.destroy()
        }).listen(path)
        t.after(() => mgmtd.close())
        await router.ask('configure terminal', 'router bgp', 'bgp shutdown')
        await waitFor(() => connections > 0 || speaker.state() !== 'established', 'the next look at the sessions')
        assert.equal(connections, 0)
      })
    })

    test(`${release} refuses broken extras: an event on the ConfigMap says so, and routes stay advertised`, async t => {
      const { pod, router, speaker } = await scene(t, root)
      const refusals: (string | undefined)[] = []
      speaker.backend.onRefusal(why => refusals.push(why))
      await speaker.announce('web', WEB)
      speaker.protocol.complete()
      await has(router, 'ipv4', [WEB])
      speaker.follow([PEER], 'router bgp 64500\n neighbour 192.0.2.1 shutdown')
      await waitFor(() => refusals.length > 0, 'the refusal')
      assert.match(refusals[0] ?? '', /Unknown command.*neighbour 192.0.2.1 shutdown/)
      assert.match(speaker.recorder.events.at(-1) ?? '', /^Warning frrConfigurationRefused node "node-a": FRR refused/)
      await speaker.announce('other', '203.0.113.8/32')
      await has(router, 'ipv4', [WEB, '203.0.113.8/32'])
      speaker.follow([PEER], 'router bgp 64500\n neighbor 192.0.2.1 pasword hunter2')
      await waitFor(() => refusals.at(-1)?.includes('see line 2 of the ConfigMap bgpextras'), 'the next refusal')
      assert.doesNotMatch(JSON.stringify([refusals, speaker.recorder.events, speaker.log.lines]), /hunter2/)
      speaker.follow([PEER], 'ip prefix-list mine seq 5 permit 10.0.0.0/8')
      await waitFor(() => refusals.at(-1) === undefined, 'the mended extras')
      assert.match(await pod.vtysh('show running-config'), /ip prefix-list mine seq 5 permit 10.0.0.0\/8/)
    })

    test(`${release} takes every setting of a peer, a profile and a route`, async t => {
      const { pod, speaker } = await scene(t, root)
      const other = (name: string, address: string, change: Partial<Peer> = {}): Peer => ({
        ...PEER,
        name,
        bfdProfile: 'slow',
        dualStackAddressFamily: false,
        routerId: parseAddress('10.20.0.1')!,
        endpoint: { address: parseAddress(address)! },
        ...change,
      })
      const peers = [
        other('plain', '10.20.0.11', { holdMs: 0, keepaliveMs: 0, localAsn: 65010, gracefulRestart: true }),
        other('far', '10.20.0.12', { ebgpMultiHop: true, sourceAddress: parseAddress('10.20.0.1')!, port: 1179 }),
        other('secured', '10.20.0.13', { ttlSecurityHops: 1, passive: true, role: 'rs', password: 'a?b#c!' }),
        other('six', 'fd20::14', { longLivedStaleSeconds: 600 }),
        other('same', '10.20.0.15', { remoteAs: 64500 }),
        other('internal', 'fd20::16', { remoteAs: 'internal' }),
        other('unnumbered', '10.20.0.17', { endpoint: { interface: 'eth0' }, remoteAs: 'external' }),
        other('red', '10.20.0.11', { vrf: 'red' }),
      ]
      const slow = {
        name: 'slow',
        receiveIntervalMs: 300,
        transmitIntervalMs: 300,
        detectMultiplier: 5,
        minimumTtl: 250,
      }
      const bfdProfiles = [{ ...slow, echoIntervalMs: 100, echoMode: true, passiveMode: true }]
      speaker.protocol.setPeers({ peers, bfdProfiles, extras: '' })
      const large = { kind: 'large', parts: [64500, 1, 2] } as const
      const common = { advertisement: 'ad', peers: 'all' as const, localPref: 150, med: 7, prepend: 2 }
      const prefixes = [WEB, '2001:db8::7/128'].map(text => parsePrefix(text)!)
      const communities = [{ kind: 'standard', parts: [64500, 100] } as const, large]
      const routes = prefixes.map(prefix => ({ ...common, communities, prefix }))
      speaker.protocol.setBalancer('web', { pool: 'p', addresses: [], routes })
      speaker.protocol.complete()
      await waitFor(() => /reloaded successfully|aborting|Failed/.test(pod.log), 'the reload')
      assert.ok(pod.log.includes('reloaded successfully'), pod.log.slice(-2000))
      const running = await pod.vtysh('show running-config')
      // FRR leaves out what is its default, and says how many hops there may be.
      const shown = `${running.replace('ebgp-multihop 255', 'ebgp-multihop')}`.split('\n').map(line => line.trim())
      const kinds = /^(neighbor|network|set|match|ip prefix|ipv6 prefix|bgp (router|long))/
      const wanted = pod.config.split('\n').map(line => line.trim())
      const compared = wanted.filter(line => kinds.test(line) && !line.endsWith(' port 179'))
      assert.ok(compared.length > 100)
      assert.deepEqual(
        compared.filter(line => !shown.includes(line)),
        [],
      )
    })
  }

  test('without a peer the reloader does not query FRR, and a new peer makes it begin', async t => {
    const { pod, speaker } = await scene(t)
    const writtenAt = (file: string) => statSync(`${pod.volume}/${file}`, { throwIfNoEntry: false })?.mtimeMs ?? 0
    speaker.follow([])
    speaker.protocol.complete()
    await waitFor(() => pod.log.includes('FRR reloaded successfully'), 'the reload')
    await waitFor(() => writtenAt('.report') > 0 && writtenAt('.sessions') > writtenAt('.report'), 'a query')
    await sleep(4000) // that query may have begun before the reload ended, and then another follows
    const queriedAt = writtenAt('.sessions')
    await sleep(10_000) // longer than the reloader waits while all sessions are up
    assert.equal(writtenAt('.sessions'), queriedAt)
    speaker.follow([PEER])
    await waitFor(() => speaker.state() === 'established', 'the speaker to know of the session')
  })

  test('a restarted speaker leaves the routes in place until it knows all of them', async t => {
    const { pod, router, speaker } = await scene(t)
    await speaker.announce('web', WEB)
    await speaker.announce('gone', '203.0.113.9/32')
    speaker.protocol.complete()
    await has(router, 'ipv4', [WEB, '203.0.113.9/32'])
    await speaker.protocol.stop()
    const before = pod.config
    const next = new FrrSpeaker(pod)
    t.after(() => next.protocol.stop())
    next.follow([PEER])
    await waitFor(() => next.state() === 'established', 'the session that went on')
    assert.equal(pod.config, before)
    await next.announce('web', WEB)
    next.protocol.complete()
    await has(router, 'ipv4', [WEB])
  })

  test('a restarted FRR has the routes again, also those announced while it was down', async t => {
    const { pod, router, speaker } = await scene(t)
    await speaker.announce('web', WEB)
    speaker.protocol.complete()
    await has(router, 'ipv4', [WEB])
    await pod.killDaemons()
    await has(router, 'ipv4', [])
    await speaker.announce('other', '203.0.113.8/32')
    await pod.startDaemons()
    await has(router, 'ipv4', [WEB, '203.0.113.8/32'])
  })

  test('the log and an event say that a session came up, and why it went down', async t => {
    const { router, speaker } = await scene(t)
    const logged = (msg: string) => speaker.log.lines.find(({ fields }) => fields.msg === msg)
    const hasEvent = (reason: string) => speaker.recorder.events.some(event => event.includes(reason))
    // The shutdown would end BFD too, and FRR names whichever it notices first.
    speaker.follow([{ ...PEER, bfdProfile: undefined }])
    speaker.protocol.complete()
    await waitFor(() => hasEvent('bgpSessionUp'), 'the session')
    await router.ask('configure terminal', 'router bgp', 'bgp shutdown')
    await waitFor(() => hasEvent('bgpSessionDown'), 'its end')
    const down = logged('BGP session down')
    assert.deepEqual([down?.level, down?.fields.peer, down?.fields.bgpPeer], ['warn', '10.20.0.2', 'tor'])
    assert.match(String(down?.fields.reason), /notification received/i)
    assert.equal(logged('BGP session established')?.level, 'info')
  })

  test('a restarted reloader applies what was written meanwhile', async t => {
    const { pod, router, speaker } = await scene(t)
    speaker.protocol.complete()
    await waitFor(() => speaker.state() === 'established', 'the session')
    await pod.killReloader()
    await speaker.announce('web', WEB)
    pod.startReloader()
    await has(router, 'ipv4', [WEB])
  })

  test('a reload resets no session whose settings stay', async t => {
    const { pod, speaker } = await scene(t)
    const peer = { ...PEER, ebgpMultiHop: true, gracefulRestart: true }
    speaker.follow([peer])
    speaker.protocol.complete()
    await waitFor(() => speaker.state() === 'established', 'the session')
    const reloads = () => pod.log.match(/FRR reloaded successfully/g)?.length
    await waitFor(() => reloads() === 1, 'the first reload to end')
    speaker.follow([peer], '', [FAST, { ...FAST, name: 'another' }])
    await waitFor(() => reloads() === 2, 'the second')
    const neighbors = JSON.parse(await pod.vtysh('show bgp neighbors json'))
    assert.equal(neighbors['10.20.0.2'].connectionsDropped, 0)
  })

  test('no password is printed', async t => {
    const { pod, speaker } = await scene(t)
    speaker.follow([{ ...PEER, password: 's3cret' }])
    speaker.protocol.complete()
    await waitFor(() => pod.log.includes('password <retracted>'), 'the reload')
    await waitFor(() => pod.log.includes('reloaded successfully'), 'its end')
    assert.ok(!pod.log.includes('s3cret'))
    assert.match(await pod.vtysh('show running-config'), /password s3cret/)
  })
})
