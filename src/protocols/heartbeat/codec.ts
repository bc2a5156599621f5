import type { Hmac } from '../../ports/index.ts'
import {
  decodeHeartbeat,
  encodeHeartbeat,
  encodeSeries,
  type Heartbeat,
  placeInSeries,
  SERIES,
  seriesOf,
} from './packet.ts'

interface Series {
  readonly number: number
  readonly packet: Heartbeat
  readonly bytes: Uint8Array
}

/**
 * Encodes and decodes with a set of keys. Heartbeats in the ring differ only in their sequence number, so those to send
 * and those to expect are signed in advance, a series at a time. That is cheaper than one at each wake-up, when the
 * processor's caches are cold.
 */
export class Codec {
  readonly #hmacs: readonly Hmac[]
  #toSend: Series | undefined
  #expected: Series | undefined

  /** The first key signs. */
  constructor(hmacs: readonly Hmac[]) {
    this.#hmacs = hmacs
  }

  encode(packet: Heartbeat): Uint8Array {
    if (!packet.toSuccessor) return encodeHeartbeat(packet, this.#hmacs[0])
    this.#toSend = this.#seriesFor(packet, this.#toSend)
    if (!repeats(this.#toSend.packet, packet)) return encodeHeartbeat(packet, this.#hmacs[0])
    const length = this.#toSend.bytes.length / SERIES
    const start = (packet.sequence % SERIES) * length
    return this.#toSend.bytes.subarray(start, start + length)
  }

  /** @throws HeartbeatError */
  decode(bytes: Uint8Array): Heartbeat {
    const expected = this.#expected
    const place = expected && placeInSeries(bytes, expected.bytes)
    if (place !== undefined) return { ...expected!.packet, sequence: expected!.number * SERIES + place }
    const packet = decodeHeartbeat(bytes, ...this.#hmacs)
    if (packet.toSuccessor) this.#expected = this.#seriesFor(packet, expected)
    return packet
  }

  /** A series is signed only once, also if its packets turn out to differ, as during a key change. */
  #seriesFor(packet: Heartbeat, before: Series | undefined): Series {
    const number = seriesOf(packet.sequence)
    return before?.number === number ? before : { number, packet, bytes: encodeSeries(packet, this.#hmacs[0]) }
  }
}

/** Lists count as changed unless they are the same object. */
function repeats(before: Heartbeat, after: Heartbeat): boolean {
  return (
    before.ring === after.ring &&
    before.node === after.node &&
    before.boot === after.boot &&
    before.receiverBoot === after.receiverBoot &&
    before.intervalMs === after.intervalMs &&
    before.joining === after.joining &&
    before.held === after.held &&
    before.leaving === after.leaving &&
    before.respond === after.respond &&
    before.alert === after.alert &&
    before.missing === after.missing &&
    before.interfaces === after.interfaces &&
    before.report === after.report
  )
}
