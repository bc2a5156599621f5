/** Finds the session of a packet: RFC 5880 section 6.3, RFC 5881 section 3, RFC 5883 section 3. */
import { type Address, sameAddress } from '../../core/ip/index.ts'
import type { LivenessStatus, LivenessTarget } from '../../ports/index.ts'
import { BfdError } from './errors.ts'
import { type ControlPacket, decodeControl } from './packet.ts'
import type { Session } from './session.ts'

export interface Entry {
  readonly target: LivenessTarget
  readonly session: Session
  /** Set by the table if the last packet for this session was discarded for its TTL. */
  lowTtl?: LivenessStatus['lowTtl']
}

/** A received datagram with its metadata. */
export interface Arrival {
  readonly bytes: Uint8Array
  /** A function, since it is needed only for packets without our discriminator. */
  readonly source: () => Address
  readonly destination: () => Address
  /** The device that the socket is bound to. */
  readonly interface?: string
  /** Known from the destination port. */
  readonly multihop: boolean
  readonly ttl: number
}

/** The sessions by our discriminator. */
export class SessionTable<E extends Entry> extends Map<number, E> {
  add(entry: E): void {
    this.set(entry.session.discriminator, entry)
  }

  /** Passes the packet to its session and returns the session's entry. @throws BfdError if it must be discarded */
  receive(arrival: Arrival, now: number): E {
    const packet = decodeControl(arrival.bytes)
    const entry = this.#find(packet, arrival)
    if (entry === undefined)
      throw new BfdError('NO_SESSION', `no session for discriminator ${packet.yourDiscriminator}`)
    // RFC 5881 section 5 demands 255; for multihop (RFC 5883) the limit is configured
    const least = arrival.multihop ? entry.session.settings.minimumTtl : 255
    entry.lowTtl = arrival.ttl < least ? { ttl: arrival.ttl, least } : undefined
    if (entry.lowTtl !== undefined) throw new BfdError('TTL', `TTL ${arrival.ttl}, at least ${least} is wanted`)
    entry.session.receive(packet, now)
    return entry
  }

  #find({ yourDiscriminator }: ControlPacket, arrival: Arrival): E | undefined {
    if (yourDiscriminator === 0) return this.#byAddresses(arrival)
    const entry = this.get(yourDiscriminator)
    return entry?.target.multihop === arrival.multihop ? entry : undefined
  }

  /** The matching session with the most specific address and device. */
  #byAddresses(arrival: Arrival): E | undefined {
    const source = arrival.source()
    const destination = arrival.destination()
    let best: E | undefined
    for (const entry of this.values()) {
      const { target, session } = entry
      if (target.multihop !== arrival.multihop || !sameAddress(target.peer, source)) continue
      if (target.local !== undefined && !sameAddress(target.local, destination)) continue
      if (target.interface !== undefined && target.interface !== arrival.interface) continue
      if (session.state === 'adminDown') continue // being removed, maybe already replaced by a new session
      if (best === undefined || closeness(target) > closeness(best.target)) best = entry
    }
    return best
  }
}

function closeness({ local, interface: device }: LivenessTarget): number {
  return (device === undefined ? 0 : 2) + (local === undefined ? 0 : 1)
}
