/** Messages for a BGP session. It is a target of its own, because it is many times slower than the decoder. */
import assert from 'node:assert/strict'
import { parseAddress } from '../../src/core/ip/index.ts'
import { encodeMessage, Session, type Settings } from '../../src/protocols/bgp/index.ts'
import { ourSettings, theirOpen } from '../../src/testing/bgp/bgp-settings.ts'
import { FakeStreams } from '../../src/testing/network/fake-stream.ts'
import { FakeClock } from '../../src/testing/system/fake-clock.ts'
import { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { bgp, framed } from './bgp.ts'
import type { Target } from './target.ts'

/** Fails as `fuzzSession` does. The first `how` decides whether the peer is polite. */
export const bgpSession: Target<void> = {
  goodPacket: bgp.goodPacket,
  start() {
    const pieces: Uint8Array[] = []
    let polite: boolean | undefined
    return {
      receive(packet, how) {
        pieces.push(framed(packet, how))
        polite ??= how < 128
      },
      end: () => fuzzSession(pieces, polite ?? true, new FakeRandom()),
    }
  },
}

const OPTIONS: Partial<Settings> = {
  connectRetryMs: 5000,
  extendedNextHop: true,
  extendedMessage: true,
  gracefulRestart: { seconds: 120, restarting: false },
  listens: true,
}
const ours = ourSettings({ ...OPTIONS, holdMs: 9000 })

/**
 * Runs a session with a peer that sends these pieces, after OPEN and KEEPALIVE if it is `polite`. The session must
 * report each failure, and leave no timer when it is stopped.
 */
export function fuzzSession(pieces: readonly Uint8Array[], polite: boolean, random: FakeRandom): void {
  const clock = new FakeClock()
  const streams = new FakeStreams(clock, random)
  const [local, peer] = [parseAddress('192.0.2.10')!, parseAddress('192.0.2.1')!]
  const ends: { write(bytes: Uint8Array): boolean }[] = []
  // The fake listens at once.
  void streams.host(peer).listen({ port: 179 }, stream => {
    ends.push(stream)
    if (polite) stream.write(encodeMessage(theirOpen({ ...OPTIONS, holdMs: 9000 })))
    if (polite) stream.write(encodeMessage({ kind: 'keepalive' }))
    return { connected() {}, data() {}, drained() {}, closed() {} }
  })
  const target = { address: peer, port: 179 }
  const options = { settings: ours, target, localAddresses: () => ({ connection: local }) }
  const session = new Session(options, { clock, random, streams: streams.host(local) })
  session.start()
  for (const piece of pieces) {
    clock.advance(50)
    ends.at(-1)?.write(piece)
  }
  clock.advance(20_000)
  assert.ok(session.status.state !== 'idle' || session.status.lastClose !== undefined)
  assert.ok(ends.length > 0)
  session.stop({ kind: 'deconfigured' })
  clock.advance(1000)
  assert.equal(clock.armed, 0, 'no timer is left')
}
