/** Heartbeats for the decoder and a peer table, and with a valid signature for a speaker that has a key. */
import assert from 'node:assert/strict'
import { hmacSha256 } from '../../src/adapters/system/hmac.ts'
import {
  decodeHeartbeat,
  Endpoint,
  encodeHeartbeat,
  type Heartbeat,
  HeartbeatError,
  PeerTable,
} from '../../src/protocols/heartbeat/index.ts'
import type { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, countRefusals, type Target } from './target.ts'

const SELF = { node: 'self', boot: 1n }
const MAX_PEERS = 50
const hmac = hmacSha256(new Uint8Array(32))
/** The byte with the flags, and the flag that says that the packet is signed. */
const FLAGS = 5
const INTERFACE_COUNT = 34
const AUTHENTICATED = 8

/**
 * Fails if an error is not a HeartbeatError, if encoding a packet again gives other bytes, if the speaker sends a
 * packet that cannot be read, or if the peer table grows without limit.
 */
export const heartbeat: Target<{ read: number; refused: number; peers: number; answers: number }> = {
  goodPacket,
  start() {
    const counts = { read: 0, refused: 0, peers: 0, answers: 0 }
    const table = new PeerTable({ ...SELF, authenticated: true, maxPeers: MAX_PEERS }, 0)
    const send = (bytes: Uint8Array) => {
      decodeHeartbeat(bytes, hmac)
      counts.answers++
    }
    const speaker = new Endpoint({ ...SELF, hmacs: [hmac], send }, 0)
    let nowMs = 0
    return {
      receive(bytes, how) {
        const from = `10.0.0.${how >> 2}`
        nowMs += how & 0b1111
        countRefusals(counts, HeartbeatError, () => table.receive(roundTrip(bytes), from, nowMs))
        counts.peers = Math.max(counts.peers, table.evidence().size)
        assert.ok(counts.peers <= MAX_PEERS, `${counts.peers} peers`)
        speaker.receive(how % 8 === 7 ? bytes : signed(bytes), from, nowMs)
        if (how !== 255) return
        nowMs += 200
        table.tick(nowMs)
        speaker.tick(nowMs)
      },
      end: () => counts,
    }
  },
}

function signed(packet: Uint8Array): Uint8Array {
  const bytes = packet.map((byte, at) => (at === FLAGS ? byte | AUTHENTICATED : byte))
  return Uint8Array.from([...bytes, ...hmac(bytes)])
}

function roundTrip(bytes: Uint8Array): Heartbeat {
  const packet = decodeHeartbeat(bytes)
  const again = encodeHeartbeat(packet)
  // The encoder leaves out missing nodes that would make the packet large.
  const isWhole = decodeHeartbeat(again).missing.length === packet.missing.length
  // The decoder skips entries of a report that it does not know, and forgets their order.
  const hasReport = bytes[INTERFACE_COUNT] !== (packet.interfaces?.length ?? 0)
  if (hasReport) assert.equal(decodeHeartbeat(again).report?.forwarding, packet.report?.forwarding)
  else if (isWhole) assert.deepEqual(again, bytes)
  return packet
}

function goodPacket(random: FakeRandom): Uint8Array {
  const some = (limit: number) => below(limit, random)
  return encodeHeartbeat({
    node: `n${some(200)}`,
    boot: BigInt(some(4)),
    receiverBoot: BigInt(some(3)),
    sequence: some(1000),
    intervalMs: some(300),
    missing: Array.from({ length: some(4) }, () => `n${some(200)}`),
    interfaces: some(2) === 0 ? undefined : Array.from({ length: some(4) }, () => `eth${some(9)}`),
    joining: some(2) === 0,
    leaving: some(8) === 0,
    respond: some(2) === 0,
  })
}
