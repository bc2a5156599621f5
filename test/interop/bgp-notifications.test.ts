/** NOTIFICATIONs of FRR, BIRD and GoBGP in our log, and our NOTIFICATIONs as FRR and BIRD show them. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import type { Peer } from '../../src/core/config/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import { type Bird, birdRouter } from '../framework/routers/bird.ts'
import { type Frr, frrRouter } from '../framework/routers/frr.ts'
import { GoBgp } from '../framework/routers/gobgp.ts'
import { OURS, type Router } from '../framework/routers/router.ts'
import { besideRouter, has, plain, ROUTERS, running } from './bgp-scene.ts'
import { aPeer, type BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-notifications-${process.pid}`
const US = OURS.ipv4

interface ReceivedCase {
  readonly name: string
  readonly make: () => Router
  readonly trigger: (router: Router) => Promise<unknown>
  readonly text: string
  readonly peer?: Partial<Peer>
}

const frr = (...lines: string[]) => {
  const typed = ['configure terminal', 'router bgp 64501', ...lines]
  return { make: () => frrRouter(plain(NETNS)), trigger: (router: Router) => (router as Frr).ask(...typed) }
}
const bird = (...words: string[]) => ({
  make: () => birdRouter(plain(NETNS)),
  trigger: (router: Router) => (router as Bird).ask(...words),
})
const gobgp = (...words: string[]) => ({
  make: () => new GoBgp(plain(NETNS)),
  trigger: (router: Router) => (router as GoBgp).ask('neighbor', ...words),
})

const RECEIVED: ReceivedCase[] = [
  {
    ...frr('address-family ipv4 unicast', `neighbor ${US} maximum-prefix 1`),
    name: 'FRR: too many prefixes',
    text: '0x0601 (Maximum Number of Prefixes Reached)',
  },
  {
    ...frr(`neighbor ${US} shutdown message going home`),
    name: 'FRR: shut down with a text',
    text: '0x0602 (Administrative Shutdown): "going home"',
  },
  { ...frr(`no neighbor ${US}`), name: 'FRR: deconfigured', text: '0x0603 (Peer De-configured)' },
  { ...frr(`do clear bgp ${US}`), name: 'FRR: reset', text: '0x0604 (Administrative Reset)' },
  {
    ...frr(`do clear bgp ${US}`),
    name: 'FRR: reset with graceful restart',
    text: '0x0609 (Hard Reset), 0x0604 (Administrative Reset)',
    peer: { gracefulRestart: true },
  },
  {
    ...frr(`neighbor ${US} local-as 64999`),
    name: 'FRR: another configuration',
    text: '0x0606 (Other Configuration Change)',
  },
  {
    ...bird('disable', 'speaker', '"going home"'),
    name: 'BIRD: disabled with a text',
    text: '0x0602 (Administrative Shutdown): "going home"',
  },
  { ...bird('restart', 'speaker'), name: 'BIRD: restarted', text: '0x0604 (Administrative Reset)' },
  {
    ...gobgp(US, 'shutdown', '--reason', 'going home'),
    name: 'GoBGP: shut down with a text',
    text: '0x0602 (Administrative Shutdown): "going home"',
  },
  { ...gobgp(US, 'reset'), name: 'GoBGP: reset', text: '0x0604 (Administrative Reset)' },
  { ...gobgp('del', US), name: 'GoBGP: deconfigured', text: '0x0603 (Peer De-configured)' },
]

/** The command that shows the last NOTIFICATION that the router received. */
const LAST_NOTIFICATION: Record<string, (router: Router) => Promise<string>> = {
  FRR: router => (router as Frr).ask(`show bgp neighbors ${US}`),
  BIRD: router => (router as Bird).ask('show', 'protocols', 'all', 'speaker'),
}
const SENT: [name: string, end: (speaker: BgpSpeaker) => unknown, frr: RegExp, bird: RegExp][] = [
  [
    'the speaker stops',
    speaker => speaker.protocol.stop(),
    /Notification received \(Cease\/Administrative Shutdown\)/,
    /Received: Administrative shutdown/,
  ],
  [
    'the peer is deconfigured',
    speaker => speaker.peer(),
    /Notification received \(Cease\/Peer De-configured\)/,
    /Received: Peer de-configured/,
  ],
  [
    'the interface of the peer changes to a missing one',
    speaker => speaker.peer(aPeer('ipv4', { vrf: 'absent0' })),
    /Notification received \(Cease\/Other Configuration Change\)/,
    /Received: Other configuration change/,
  ],
]

besideRouter('BGP NOTIFICATIONs', NETNS, () => {
  for (const { name, make, trigger, text, peer } of RECEIVED)
    test(`${name}: ${text}`, async t => {
      const { router, speaker } = await established(t, make(), peer)
      await trigger(router)
      await waitFor(() => receivedNotifications(speaker).length > 0, 'the NOTIFICATION')
      assert.equal(receivedNotifications(speaker)[0], `got BGP notification code ${text}`)
    })

  for (const [name, make] of ROUTERS) {
    test(`${name}: an unexpected AS number`, async t => {
      const { speaker } = await running(t, make(plain(NETNS)))
      speaker.peer(aPeer('ipv4', { myAsn: 64999 }))
      await waitFor(() => speaker.logged('failed to connect to peer').length > 0, 'the refusal')
      assert.match(speaker.logged('failed to connect to peer')[0]!, /0x0202 \(Bad peer AS\)/)
    })
  }

  for (const [name, make] of ROUTERS.filter(([router]) => router in LAST_NOTIFICATION)) {
    const lastNotification = LAST_NOTIFICATION[name]!
    for (const [what, end, byFrr, byBird] of SENT)
      test(`${name} shows the reason when ${what}`, async t => {
        const { router, speaker } = await established(t, make(plain(NETNS)))
        await end(speaker)
        const expected = name === 'FRR' ? byFrr : byBird
        await waitFor(async () => expected.test(await lastNotification(router)), `${name} to show ${expected}`)
      })
  }
})

async function established<R extends Router>(t: TestContext, made: R, change: Partial<Peer> = {}) {
  const { router, speaker } = await running(t, made)
  await speaker.announce('web', '203.0.113.7/32', '203.0.113.8/32')
  speaker.peer(aPeer('ipv4', change))
  await has(router, 'ipv4', ['203.0.113.7/32', '203.0.113.8/32'])
  return { router, speaker }
}

function receivedNotifications(speaker: BgpSpeaker): string[] {
  return speaker.logged('peer sent notification, closing session')
}
