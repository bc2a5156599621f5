/** Sends ARP and NDP requests for addresses, and reads who claims them on the wire. */
import { NdpSocket } from '../../../src/adapters/linux/sockets/ndp-socket.ts'
import { HOST_AND_BROADCAST, PacketSocket } from '../../../src/adapters/linux/sockets/packet-socket.ts'
import { type Address, formatAddress, type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { decodeArp } from '../../../src/protocols/arp/index.ts'
import { decodeFrame, ETHERTYPE_ARP } from '../../../src/protocols/ethernet/index.ts'
import { readFrame } from '../../../src/protocols/ndp/index.ts'
import { requestFrame } from '../../framework/traffic/request-frame.ts'

export interface ProbeLink {
  readonly index: number
  readonly mac: string
}

export interface Claim {
  readonly address: string
  readonly mac: string
  /** To a request of this probe. Other claims are broadcasts. */
  readonly isReply: boolean
}

const SENDER = { ipv4: parseAddress('192.168.10.3')!, ipv6: parseAddress('fe80::3')! }

export class NeighborProbe {
  readonly #mac: string
  readonly #addresses: readonly string[]
  readonly #sockets: { readonly ipv4: PacketSocket; readonly ipv6: PacketSocket }
  readonly #requests: readonly { socket: PacketSocket; frame: Uint8Array }[]
  readonly #buffer = new Uint8Array(256)

  constructor({ index, mac }: ProbeLink, addresses: readonly string[]) {
    this.#mac = mac
    this.#addresses = addresses
    this.#sockets = { ipv4: new PacketSocket(index, ETHERTYPE_ARP, HOST_AND_BROADCAST), ipv6: new NdpSocket(index) }
    this.#requests = addresses.map(text => {
      const target = parseAddress(text)!
      return { socket: this.#sockets[target.family], frame: requestFrame(mac as Mac, SENDER[target.family], target) }
    })
  }

  request(): void {
    for (const { socket, frame } of this.#requests) socket.send(frame)
  }

  /** The claims since the last call. */
  receive(): Claim[] {
    return [...this.#frames()].flatMap(frame => {
      const claimed = claimedBy(frame)
      const address = claimed && formatAddress(claimed)
      if (address === undefined || !this.#addresses.includes(address)) return []
      const { source, destination } = decodeFrame(frame)
      return { address, mac: source, isReply: destination === this.#mac }
    })
  }

  *#frames(): Generator<Uint8Array> {
    for (const socket of Object.values(this.#sockets))
      for (let length = socket.receive(this.#buffer); length >= 0; length = socket.receive(this.#buffer))
        yield this.#buffer.slice(0, length)
  }
}

function claimedBy(frame: Uint8Array): Address | undefined {
  const { etherType, payload } = decodeFrame(frame)
  if (etherType === ETHERTYPE_ARP) return decodeArp(payload).senderIp
  const message = readFrame(frame)?.packet.message
  return message?.kind === 'advertisement' ? { family: 'ipv6', value: message.target } : undefined
}
