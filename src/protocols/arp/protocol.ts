/** ARP for the `NeighborResponder`. Addresses are signed 32-bit numbers, which need no allocation. */
import { type Address, BROADCAST, formatAddress, type Mac, macFromBytes } from '../../core/ip/index.ts'
import {
  arpIneligible,
  decodeFrame,
  ETHERTYPE_ARP,
  encodeFrame,
  type InterfaceIdentity,
  MINIMUM_FRAME,
  type NeighborProtocol,
  type PacketDetails,
} from '../ethernet/index.ts'
import { decodeArp, encodeArp, REPLY, REQUEST } from './packet.ts'
import {
  type AnnouncedAddresses,
  answer,
  claimedAddress,
  readReply,
  requestedAddress,
  writeGratuitous,
} from './responder.ts'

export class ArpProtocol implements NeighborProtocol<number> {
  readonly ineligible = arpIneligible
  readonly reply = new Uint8Array(MINIMUM_FRAME)
  readonly claimed = claimedAddress
  readonly readReply = readReply
  /** A request and a reply, because hosts differ in which of them they believe. */
  readonly frames = 2

  get requested(): number {
    return requestedAddress(this.reply)
  }

  answer(frame: Uint8Array, length: number, on: InterfaceIdentity, addresses: AnnouncedAddresses): string {
    return answer(frame, length, on, addresses, this.reply)
  }

  describe(
    frame: Uint8Array,
    length: number,
    { name, mac }: InterfaceIdentity,
    ip: 'requested' | 'claimed',
  ): PacketDetails {
    const { senderIp, senderMac, targetIp } = decodeArp(decodeFrame(frame.subarray(0, length)).payload)
    return {
      interface: name,
      ip: formatAddress(ip === 'requested' ? targetIp : senderIp),
      senderIP: formatAddress(senderIp),
      senderMAC: senderMac,
      responseMAC: macFromBytes(mac),
    }
  }

  gratuitous(frame: number, key: number, on: InterfaceIdentity): Uint8Array {
    writeGratuitous(frame === 0 ? REQUEST : REPLY, on.mac, key, this.reply)
    return this.reply
  }

  /** If the interface has no address, the request is a probe, without a sender address (RFC 5227 section 1.1). */
  request(target: number, { mac, ipv4 = 0 }: InterfaceIdentity, to = BROADCAST): Uint8Array {
    return requestFrame(macFromBytes(mac), addressOf(ipv4), addressOf(target), to)
  }

  text(key: number): string {
    return formatAddress(addressOf(key))
  }
}

/** An ARP probe has no sender address, so it changes no host's cache (RFC 5227 section 2.1.1). */
export function arpProbe(targetIp: Address, source: Mac): Uint8Array {
  return requestFrame(source, addressOf(0), targetIp, BROADCAST)
}

export function requestFrame(source: Mac, senderIp: Address, targetIp: Address, destination: Mac): Uint8Array {
  const payload = encodeArp({ operation: REQUEST, senderMac: source, senderIp, targetMac: NO_MAC, targetIp })
  return encodeFrame({ destination, source, etherType: ETHERTYPE_ARP, payload })
}

const NO_MAC = '00:00:00:00:00:00' as Mac

const addressOf = (key: number) => ({ family: 'ipv4', value: BigInt(key >>> 0) }) as const
