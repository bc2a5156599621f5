/** NDP for the `NeighborResponder`. Addresses are 128-bit numbers. */
import { type Mac, macFromBytes } from '../../core/ip/index.ts'
import { type InterfaceIdentity, type NeighborProtocol, ndpIneligible, type PacketDetails } from '../ethernet/index.ts'
import { textOf } from './address.ts'
import { InPlace, mayBe, mayClaim } from './in-place.ts'
import { ADVERTISEMENT } from './message.ts'
import {
  type AnnouncedIpv6Addresses,
  answerNdp,
  claimedAddressNdp,
  readFrame,
  requestNdp,
  senderMac,
} from './responder.ts'

export class NdpProtocol implements NeighborProtocol<bigint> {
  readonly ineligible = ndpIneligible
  readonly request = requestNdp
  readonly text = textOf
  readonly frames = 1
  reply: Uint8Array = new Uint8Array(0)
  requested = 0n
  readonly #inPlace = new InPlace()

  answer(frame: Uint8Array, length: number, on: InterfaceIdentity, addresses: AnnouncedIpv6Addresses): string {
    if (this.#inPlace.answer(frame, length, on, addresses)) {
      this.reply = this.#inPlace.frame
      this.requested = this.#inPlace.requested
      return 'answer'
    }
    const bytes = frame.subarray(0, length)
    const answer = answerNdp(bytes, on, addresses)
    if (typeof answer === 'string') return answer
    this.reply = answer
    this.requested = readFrame(bytes)!.packet.message.target
    return 'answer'
  }

  claimed(frame: Uint8Array, length: number, addresses: AnnouncedIpv6Addresses): bigint | undefined {
    if (!mayClaim(frame, length)) return undefined
    return claimedAddressNdp(frame.subarray(0, length), addresses)
  }

  /** The target field holds the address that is requested or claimed. */
  describe(frame: Uint8Array, length: number, { name, mac }: InterfaceIdentity): PacketDetails {
    const received = readFrame(frame.subarray(0, length))!
    return {
      interface: name,
      ip: textOf(received.packet.message.target),
      senderIP: textOf(received.packet.source),
      senderMAC: senderMac(received),
      responseMAC: macFromBytes(mac),
    }
  }

  gratuitous(_frame: number, key: bigint, on: InterfaceIdentity): Uint8Array {
    return this.#inPlace.gratuitous(key, on)
  }

  readReply(frame: Uint8Array, length: number): { target: bigint; mac: Mac } | undefined {
    if (!mayBe(frame, length, ADVERTISEMENT)) return undefined
    const received = readFrame(frame.subarray(0, length))
    if (received?.packet.message.kind !== 'advertisement') return undefined
    return { target: received.packet.message.target, mac: senderMac(received) }
  }
}
