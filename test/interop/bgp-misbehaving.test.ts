/** Peers that stop reading, send invalid messages, or end the session with any NOTIFICATION. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { waitFor } from '../../src/lab/index.ts'
import { encodeMessage } from '../../src/protocols/bgp/index.ts'
import { hex } from '../../src/testing/network/hex.ts'
import { besideRouter, has, plain, ROUTERS, running } from './bgp-scene.ts'
import { ScriptedPeer } from './scripted-peer.ts'
import { aPeer, BgpSpeaker } from './speaker.ts'

const NETNS = `bgp-misbehaving-${process.pid}`
const MARKER = 'ffffffffffffffffffffffffffffffff'

/** Invalid messages in an established session, and the text of our NOTIFICATION (RFC 4271 section 6). */
const GARBAGE: [name: string, bytes: Uint8Array, answer: string][] = [
  ['random bytes', hex`00010203 04050607 08090a0b 0c0d0e0f 10111213`, 'Connection not synchronized'],
  ['a message of 18 bytes', hex`${MARKER} 0012 04`, 'Bad message length'],
  ['a KEEPALIVE longer than any message', hex`${MARKER} ffff 04`, 'Bad message length'],
  ['an unknown type', hex`${MARKER} 0013 09`, 'Bad message type'],
  ['a prefix of 33 bits', hex`${MARKER} 001c 02 0005 21cb007107 0000`, 'Invalid Network Field'],
  ['attributes longer than the message', hex`${MARKER} 0017 02 0000 ffff`, 'Malformed Attribute List'],
  [
    'two KEEPALIVEs and random bytes',
    hex`${MARKER} 0013 04 ${MARKER} 0013 04 ${'5a'.repeat(64)}`,
    'Connection not synchronized',
  ],
]

/** The texts of each code by subcode. Undefined subcodes are not tested. */
const NOTIFICATIONS: Record<number, readonly (string | undefined)[]> = {
  1: ['Message header error (unspecific)', 'Connection not synchronized', 'Bad message length', 'Bad message type'],
  2: [
    'OPEN message error (unspecific)',
    'Unsupported version number',
    'Bad peer AS',
    'Bad BGP identifier',
    'Unsupported optional parameter',
    'Authentication Failure (deprecated)',
    'Unacceptable hold time',
    'Unsupported capability',
    undefined,
    undefined,
    undefined,
    'Role Mismatch',
  ],
  3: [
    'UPDATE message error (unspecific)',
    'Malformed Attribute List',
    'Unrecognized Well-known Attribute',
    'Missing Well-known Attribute',
    'Attribute Flags Error',
    'Attribute Length Error',
    'Invalid ORIGIN Attribute',
    'AS Routing Loop (deprecated)',
    'Invalid NEXT_HOP Attribute',
    'Optional Attribute Error',
    'Invalid Network Field',
    'Malformed AS_PATH',
  ],
  4: ['Hold Timer Expired (unspecific)'],
  5: [
    'BGP FSM state error (unspecific)',
    'Receive Unexpected Message in OpenSent State',
    'Receive Unexpected Message in OpenConfirm State',
    'Receive Unexpected Message in Established State',
  ],
  6: [
    'Cease (unspecific)',
    'Maximum Number of Prefixes Reached',
    'Administrative Shutdown',
    'Peer De-configured',
    'Administrative Reset',
    'Connection Rejected',
    'Other Configuration Change',
    'Connection Collision Resolution',
    'Out of Resources',
    'Hard Reset',
    'BFD Down',
  ],
  7: ['ROUTE-REFRESH message error (unspecific)', 'Invalid Message Length'],
  8: ['Send Hold Timer Expired'],
}

besideRouter('BGP peers that misbehave', NETNS, () => {
  for (const [name, make] of ROUTERS)
    test(`${name} stops reading: the session ends after the hold time, and the next has current routes`, async t => {
      const { router, speaker } = await running(t, make(plain(NETNS)))
      await speaker.announce('web', '203.0.113.7/32')
      speaker.peer(aPeer('ipv4', { holdMs: 3000 }))
      await has(router, 'ipv4', ['203.0.113.7/32'])
      router.freeze()
      await speaker.announce('many', ...Array.from({ length: 20_000 }, (_, n) => `10.100.${n >> 8}.${n & 255}/32`))
      await waitFor(() => speaker.logged('BGP session down').length === 1, 'the hold timer', 30_000)
      assert.match(speaker.logged('BGP session down')[0]!, /hold timer|Hold Timer/i)
      await speaker.announce('many')
      await speaker.announce('web', '203.0.113.8/32')
      router.thaw()
      await waitFor(() => speaker.logged('BGP session established').length === 2, 'the session to come back', 60_000)
      await has(router, 'ipv4', ['203.0.113.8/32'])
    })

  for (const [name, bytes, answer] of GARBAGE)
    test(`${name}: answered with "${answer}", and the session is established again`, async t => {
      const { peer, speaker } = await established(t)
      peer.send(bytes)
      await waitFor(() => speaker.logged('BGP session established').length === 2, 'the session to come back', 30_000)
      assert.ok(speaker.logged('BGP session down')[0]?.includes(answer), speaker.logged('BGP session down')[0])
      assert.equal(peer.received.filter(({ kind }) => kind === 'notification').length, 1)
    })

  for (const [code, texts] of Object.entries(NOTIFICATIONS))
    test(`NOTIFICATIONs of code ${code} are described as text, and the session is established again`, async t => {
      const received = texts.flatMap((text, subcode) => (text === undefined ? [] : [{ text, subcode }]))
      await Promise.all(
        received.map(async ({ text, subcode }) => {
          const { peer, speaker } = await established(t)
          peer.send(encodeMessage({ kind: 'notification', code: Number(code), subcode, data: new Uint8Array() }))
          await waitFor(
            () => speaker.logged('BGP session established').length === 2,
            `${text}: the session again`,
            30_000,
          )
          const digits = (Number(code) * 256 + subcode).toString(16).padStart(4, '0')
          assert.deepEqual(speaker.logged('peer sent notification, closing session'), [
            `got BGP notification code 0x${digits} (${text})`,
          ])
          assert.deepEqual(
            peer.received.filter(({ kind }) => kind === 'notification'),
            [],
            'a NOTIFICATION is not answered',
          )
        }),
      )
    })
})

/** An established session with a scripted peer. */
async function established(t: { after: (end: () => Promise<void>) => void }) {
  const peer = await ScriptedPeer.start()
  const speaker = new BgpSpeaker()
  t.after(async () => {
    await speaker.protocol.stop()
    peer.stop()
  })
  speaker.peer(aPeer('ipv4', { endpoint: peer.endpoint, port: peer.port }))
  await waitFor(() => speaker.logged('BGP session established').length === 1, 'the session')
  return { peer, speaker }
}
