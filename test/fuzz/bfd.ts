/** Control and echo packets for a table of BFD sessions. */
import assert from 'node:assert/strict'
import { parseAddress } from '../../src/core/ip/index.ts'
import {
  BfdError,
  decodeEcho,
  type Entry,
  encodeControl,
  encodeEcho,
  Session,
  SessionTable,
  settingsOf,
} from '../../src/protocols/bfd/index.ts'
import { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, countRefusals, oneOf, type Target } from './target.ts'

const PEERS = ['192.0.2.1', '192.0.2.2', '192.0.2.3', '192.0.2.4'].map(text => parseAddress(text)!)

/** Fails if an error is not a BfdError, or if the time of a session's next step is not a number. */
export const bfd: Target<{ read: number; refused: number; changes: number; sent: number }> = {
  goodPacket,
  start() {
    const counts = { read: 0, refused: 0, changes: 0, sent: 0 }
    const table = new SessionTable<Entry>()
    for (const [index, peer] of PEERS.entries())
      table.add({ target: { peer, multihop: false }, session: sessionOf(index + 1, counts) })
    let nowMs = 0
    return {
      receive(bytes, how) {
        const source = () => PEERS[how & 3]!
        const arrival = { bytes, source, destination: source, multihop: how >= 240, ttl: how === 0 ? 254 : 255 }
        nowMs += how & 0b0111_1100
        countRefusals(counts, BfdError, () => table.receive(arrival, nowMs))
        receiveEcho(table, bytes, nowMs)
        for (const { session } of table.values()) {
          session.tick(nowMs)
          assert.ok(!Number.isNaN(session.nextAt()), 'the session has no next step')
        }
      },
      end: () => counts,
    }
  },
}

function sessionOf(discriminator: number, counts: { changes: number; sent: number }): Session {
  return new Session({
    discriminator,
    settings: settingsOf({ name: 'fuzz', echoMode: true, passiveMode: discriminator % 2 === 0 }),
    random: new FakeRandom(discriminator),
    returnsEcho: true,
    send: packet => {
      encodeControl(packet)
      counts.sent++
    },
    sendEcho: () => {},
    changed: () => counts.changes++,
  })
}

function receiveEcho(table: SessionTable<Entry>, bytes: Uint8Array, nowMs: number): void {
  try {
    const { discriminator, sequence } = decodeEcho(bytes)
    table.get(discriminator)?.session.receiveEcho(sequence, nowMs)
  } catch (error) {
    if (!(error instanceof BfdError)) throw error
  }
}

function goodPacket(random: FakeRandom): Uint8Array {
  const some = (limit: number) => below(limit, random)
  const discriminator = some(PEERS.length + 2)
  if (some(10) === 0) return encodeEcho({ discriminator, sequence: some(4) })
  return encodeControl({
    diagnostic: some(32),
    state: oneOf(['adminDown', 'down', 'init', 'up'] as const, random),
    poll: some(4) === 0,
    final: some(4) === 0,
    controlPlaneIndependent: some(2) === 0,
    demand: some(4) === 0,
    detectMultiplier: 1 + some(255),
    myDiscriminator: 1 + some(3),
    yourDiscriminator: discriminator,
    desiredMinTx: some(3) * 20_000,
    requiredMinRx: some(3) * 20_000,
    requiredMinEchoRx: some(3) * 20_000,
  })
}
