/** Sessions opened by the router or by both sides, and the reports about a wrong password. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { parseAddress } from '../../src/core/ip/index.ts'
import { run, waitFor } from '../../src/lab/index.ts'
import { type Frr, frrRouter } from '../framework/routers/frr.ts'
import { OURS } from '../framework/routers/router.ts'
import { besideRouter, dropPackets, has, plain, ROUTERS, running } from './bgp-scene.ts'
import { aPeer } from './speaker.ts'

const NETNS = `bgp-listen-${process.pid}`
const DIALS = { ...plain(NETNS), dials: true }
const LISTENS = { listens: true }

besideRouter('BGP sessions that routers open', NETNS, () => {
  for (const [name, make] of ROUTERS) {
    for (const over of ['ipv4', 'ipv6'] as const)
      test(`${name} opens a session with a password over ${over}`, async t => {
        const { router, speaker } = await running(t, make({ ...DIALS, over, password: 'secret' }), LISTENS)
        await speaker.announce('web', '203.0.113.7/32')
        speaker.peer(aPeer(over, { password: 'secret', passive: true }))
        await has(router, 'ipv4', ['203.0.113.7/32'])
        assert.deepEqual(speaker.logged('failed to connect to peer'), [])
        assert.equal(
          speaker.native.sessions.get('tor')?.status.local?.port,
          179,
          'the router has opened the connection',
        )
      })

    test(`${name}: when both sides dial, one session remains`, async t => {
      const { router, speaker } = await running(t, make(DIALS), LISTENS)
      await speaker.announce('web', '203.0.113.7/32')
      for (let round = 1; round <= 5; round++) {
        speaker.peer(aPeer('ipv4'))
        await waitFor(() => speaker.logged('BGP session established').length === round, `session ${round}`, 30_000)
        await has(router, 'ipv4', ['203.0.113.7/32'])
        assert.equal(speaker.logged('BGP session down').length, round - 1, 'the session stays up')
        speaker.peer()
      }
    })
  }

  // GoBGP never has two connections.
  for (const [name, make] of ROUTERS.filter(([router]) => router !== 'GoBGP'))
    test(`${name}: after a connection collision one connection remains`, async t => {
      const { router, speaker } = await running(t, make(DIALS), LISTENS)
      await speaker.announce('web', '203.0.113.7/32')
      const stopDropping = await dropBgpMessages(t)
      speaker.peer(aPeer('ipv4'))
      await waitFor(async () => (await connections()).length === 2, 'a connection from each side')
      await stopDropping()
      // Which one depends on the order of messages: RFC 4271 section 6.8 compares only connections that have received
      // OPEN.
      await has(router, 'ipv4', ['203.0.113.7/32'])
      await waitFor(async () => {
        const [first = '', ...others] = await connections()
        return others.length === 0 && first.includes(`:${speaker.native.sessions.get('tor')?.status.local?.port} `)
      }, 'the other one to end')
    })

  test('TTL security with FRR dialling', async t => {
    const { router, speaker } = await running(t, frrRouter({ ...DIALS, gtsm: true }), LISTENS)
    await speaker.announce('web', '203.0.113.7/32')
    speaker.peer(aPeer('ipv4', { ttlSecurityHops: 1, passive: true }))
    await has(router, 'ipv4', ['203.0.113.7/32'])
  })

  test('a connection from an unknown host is refused with 6/5 and counted', async t => {
    const { speaker } = await running(t, frrRouter(plain(NETNS)), LISTENS)
    speaker.peer(aPeer('ipv4', { endpoint: { address: parseAddress('10.20.0.9')! }, passive: true }))
    const connect = `exec 3<>/dev/tcp/${OURS.ipv4}/179 && timeout 5 tail -c 2 <&3 | od -An -tx1`
    const dialled = async () => (await run(['ip', 'netns', 'exec', NETNS, 'bash', '-c', connect])).stdout.trim()
    await waitFor(async () => (await dialled()) === '06 05', 'the listener')
    const series = 'metallb_bgp_connections_refused_total{reason="unknownPeer"}'
    await waitFor(() => speaker.metrics.series.get(series) === 1, 'the refusal to be counted')
    assert.equal(speaker.log.lines.filter(({ fields }) => fields.msg === 'refused BGP connection').length, 1)
  })

  const REJECTED = /MD5 signature rejected \(segments: \d+ with another password\)/
  test('FRR dials with another password: the reason names the rejected signature', async t => {
    const { speaker } = await running(t, frrRouter({ ...DIALS, password: 'other' }), LISTENS)
    speaker.peer(aPeer('ipv4', { password: 'secret' }))
    const errors = () => speaker.logged('failed to connect to peer')
    await waitFor(() => errors().some(line => REJECTED.test(line)), 'the reason', 30_000)
    assert.match(speaker.protocol.state()[0]?.lastClose?.reason ?? '', REJECTED)
    assert.doesNotMatch(JSON.stringify(speaker.log.lines), /secret|other"/)
  })

  test('FRR dials with another password while we only listen: the log names the rejected signature', async t => {
    const { speaker } = await running(t, frrRouter({ ...DIALS, password: 'other' }), LISTENS)
    speaker.peer(aPeer('ipv4', { password: 'secret', passive: true }))
    await waitFor(() => REJECTED.test(speaker.logged('failed to connect to peer')[0] ?? ''), 'the reason', 30_000)
  })

  test('FRR dials without a password: the reason names the missing signature', async t => {
    const { speaker } = await running(t, frrRouter(DIALS), LISTENS)
    speaker.peer(aPeer('ipv4', { password: 'secret', passive: true }))
    const unsigned = /MD5 signature rejected \(segments: \d+ without a signature\)/
    await waitFor(() => unsigned.test(speaker.logged('failed to connect to peer')[0] ?? ''), 'the reason', 30_000)
  })

  test('FRR has another password and does not dial: the log has a timeout and a hint', async t => {
    const { speaker } = await running(t, frrRouter({ ...plain(NETNS), password: 'other' }))
    speaker.peer(aPeer('ipv4', { password: 'secret' }))
    await waitFor(() => speaker.logged('failed to connect to peer').length > 0, 'the timeout', 30_000)
    const hint = /(the peer did not answer in time|ETIMEDOUT.*): maybe the passwords differ, /
    assert.match(speaker.logged('failed to connect to peer')[0]!, hint)
  })

  test('after a password change on both sides the session is established again', async t => {
    const { router, speaker } = await running(t, frrRouter({ ...plain(NETNS), password: 'old' }))
    await speaker.announce('web', '203.0.113.7/32')
    speaker.peer(aPeer('ipv4', { password: 'old' }))
    await has(router, 'ipv4', ['203.0.113.7/32'])
    speaker.peer(aPeer('ipv4', { password: 'new' }))
    assert.deepEqual(speaker.logged('BGP session down'), [], 'the change on our side does not end the session')
    await (router as Frr).ask('configure terminal', 'router bgp 64501', `neighbor ${OURS.ipv4} password new`)
    await waitFor(() => speaker.logged('BGP session established').length === 2, 'the new session', 30_000)
    await has(router, 'ipv4', ['203.0.113.7/32'])
    t.diagnostic(`FRR ends the session for a new password: ${speaker.logged('BGP session down')}`)
  })
})

/** Drops BGP messages but no TCP handshakes, until the returned function is called. */
function dropBgpMessages(t: TestContext): Promise<() => Promise<unknown>> {
  const drops = ['sport', 'dport'].map(port => `tcp ${port} 179 tcp flags & psh == psh drop`).join('; ')
  const chains = ['input', 'output'].map(hook => `chain ${hook} { type filter hook ${hook} priority 0; ${drops}; };`)
  return dropPackets(t, 'inet', chains.join(' '))
}

/** The established BGP connections of this network namespace, as printed by ss. */
async function connections(): Promise<string[]> {
  const { stdout } = await run(['ss', '-Htn', 'state', 'established', '( sport = :179 or dport = :179 )'])
  return stdout.split('\n').filter(line => line !== '')
}
