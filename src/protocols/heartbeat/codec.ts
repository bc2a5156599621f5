import type { Hmac } from '../../ports/index.ts'
import { decodeHeartbeat, decodeRepeated, encodeHeartbeat, encodeRepeated, type Heartbeat } from './packet.ts'

interface Known {
  readonly packet: Heartbeat
  readonly bytes: Uint8Array
}

/** Packets are cut from buffers of this size, because a buffer costs more than the rest of a packet. */
const BUFFER_BYTES = 8192

/**
 * Encodes and decodes with a set of keys. A heartbeat in the ring repeats the one before it, apart from its sequence number, checksum and
 * HMAC, so only these are written and read again.
 */
export class Codec {
  readonly #hmacs: readonly Hmac[]
  #sent: Known | undefined
  #received: Known | undefined
  #buffer = new Uint8Array(BUFFER_BYTES)
  #used = 0

  /** The first key signs. */
  constructor(hmacs: readonly Hmac[]) {
    this.#hmacs = hmacs
  }

  encode(packet: Heartbeat): Uint8Array {
    if (this.#sent !== undefined && repeats(this.#sent.packet, packet))
      return encodeRepeated(this.#copy(this.#sent.bytes), packet, this.#hmacs[0])
    const bytes = encodeHeartbeat(packet, this.#hmacs[0])
    if (packet.toSuccessor) this.#sent = { packet, bytes }
    return bytes
  }

  /** @throws HeartbeatError */
  decode(bytes: Uint8Array): Heartbeat {
    const known = this.#received
    const repeated = known && decodeRepeated(bytes, known.bytes, known.packet, this.#hmacs)
    if (repeated !== undefined) return repeated
    const packet = decodeHeartbeat(bytes, ...this.#hmacs)
    if (packet.toSuccessor) this.#received = { packet, bytes: this.#copy(bytes) }
    return packet
  }

  #copy(bytes: Uint8Array): Uint8Array {
    if (this.#used + bytes.length > BUFFER_BYTES) {
      this.#buffer = new Uint8Array(BUFFER_BYTES)
      this.#used = 0
    }
    this.#buffer.set(bytes, this.#used)
    this.#used += bytes.length
    return this.#buffer.subarray(this.#used - bytes.length, this.#used)
  }
}

/** Lists count as changed unless they are the same object. */
function repeats(before: Heartbeat, after: Heartbeat): boolean {
  return (
    before.toSuccessor === after.toSuccessor &&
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
    before.interfaces === after.interfaces
  )
}
