/** ARP and NDP as the kernel of a machine speaks them. */
import { type Family, type Mac, macBytes, macFromBytes, parseAddress } from '../../../src/core/ip/index.ts'
import { ArpProtocol, SENDER_MAC } from '../../../src/protocols/arp/index.ts'
import {
  type AnnouncedOn,
  HEADER_LENGTH,
  type InterfaceIdentity,
  type NeighborProtocol,
} from '../../../src/protocols/ethernet/index.ts'
import { NdpProtocol } from '../../../src/protocols/ndp/index.ts'
import { type Key, keyOf } from '../../../src/protocols/node-responder/index.ts'
import { interfaceOf } from './plan.ts'
import type { Frame, Segment } from './segment.ts'

export class NeighborHost {
  readonly #machine: string
  readonly #segment: Segment
  readonly #identity: InterfaceIdentity
  readonly #protocols: Record<Family, NeighborProtocol<Key>> = { ipv4: new ArpProtocol(), ipv6: new NdpProtocol() }
  readonly #table = new Map<Key, AnnouncedOn & { text: string }>()
  readonly #requests = new Map<string, Uint8Array>()

  /** `addresses` are those that the host answers for, or those that it resolves. */
  constructor(machine: string, segment: Segment, addresses: readonly string[]) {
    const { name, mac, addresses: own } = interfaceOf(machine)
    this.#machine = machine
    this.#segment = segment
    this.#identity = {
      name,
      mac: macBytes(mac!),
      ipv4: Number(own[0]!.address.value),
      linkLocal: own[2]!.address.value,
    }
    for (const text of addresses) this.#table.set(keyOf(parseAddress(text)!), { interfaces: 'all', slot: 0, text })
  }

  answer({ family, bytes }: Frame): void {
    const protocol = this.#protocols[family]
    if (protocol.answer(bytes, bytes.length, this.#identity, this.#table) === 'answer')
      this.#segment.send(this.#machine, family, protocol.reply)
  }

  request(address: string, to?: Mac): void {
    const family = address.includes(':') ? 'ipv6' : 'ipv4'
    const key = to === undefined ? address : `${address} ${to}`
    if (!this.#requests.has(key))
      this.#requests.set(key, this.#protocols[family].request(keyOf(parseAddress(address)!), this.#identity, to))
    this.#segment.send(this.#machine, family, this.#requests.get(key)!)
  }

  /** What a reply or a gratuitous reply says about one of the addresses. */
  read({ family, bytes }: Frame): { address: string; mac: Mac } | undefined {
    const reply = this.#protocols[family].readReply(bytes, bytes.length)
    const address = reply && this.#table.get(reply.target)?.text
    return address === undefined ? undefined : { address, mac: reply!.mac }
  }

  /** What gratuitous ARP says about one of the addresses, also as a request (RFC 5227 section 3). */
  readGratuitousArp({ family, bytes }: Frame): { address: string; mac: Mac } | undefined {
    if (family !== 'ipv4') return undefined
    const sender = this.#protocols.ipv4.claimed(bytes, bytes.length, this.#table)
    if (sender === undefined) return undefined
    return { address: this.#table.get(sender)!.text, mac: macFromBytes(bytes, HEADER_LENGTH + SENDER_MAC) }
  }
}
